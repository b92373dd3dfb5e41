//! Downloads and the clipboard, by `web/shell/save.mjs`.

use wasm_bindgen::prelude::*;

#[wasm_bindgen(js_namespace = ["switchyardShell", "save"])]
extern "C" {
    /// Offers a file for download.
    #[wasm_bindgen(js_name = file)]
    pub(crate) fn save(name: &str, mime: &str, bytes: &[u8]);

    /// Offers a picture of an SVG document for download.
    #[wasm_bindgen(js_name = svgAsPng)]
    pub(crate) fn save_as_png(name: &str, svg: &str);

    /// Offers a part of the frame that was just drawn: left, top, width and height, as fractions of the canvas.
    #[wasm_bindgen(js_name = scene)]
    pub(super) fn save_canvas(name: &str, part: &[f32]);

    /// Puts text on the clipboard.
    pub(crate) fn copy(text: &str);
}
