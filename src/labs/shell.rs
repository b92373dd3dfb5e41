//! What labs ask of the browser: to remember which are finished, and to open their further reading.

use wasm_bindgen::prelude::*;

#[wasm_bindgen(js_namespace = ["switchyardShell", "progress"])]
extern "C" {
    /// Their names, separated by spaces.
    #[wasm_bindgen(js_name = finishedLabs)]
    pub(super) fn finished_labs() -> String;

    #[wasm_bindgen(js_name = finishLab)]
    pub(super) fn finish_lab(name: &str);

    #[wasm_bindgen(js_name = resetProgress)]
    pub(super) fn reset_progress();
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = window)]
    pub(super) fn open(address: &str, target: &str, features: &str);
}
