//! The functions of `web/shell/webgl.mjs`, which owns the context and the buffers that are drawn into.

use wasm_bindgen::prelude::*;

#[wasm_bindgen(js_namespace = ["switchyardShell", "webgl"])]
extern "C" {
    #[wasm_bindgen(js_name = contextNumber)]
    pub(super) fn context_number() -> u32;
    #[wasm_bindgen(js_name = beginScene)]
    pub(super) fn begin_scene(width: u32, height: u32);
    #[wasm_bindgen(js_name = endScene)]
    pub(super) fn end_scene(quality: u8);
}
