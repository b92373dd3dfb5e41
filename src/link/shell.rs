//! The address, the card of a link that is being opened, and the Share dialog, by `web/shell/link.mjs`.

use wasm_bindgen::prelude::*;

#[wasm_bindgen(js_namespace = ["switchyardShell", "link"])]
extern "C" {
    /// The link with which the page starts, or an empty text.
    pub(super) fn first() -> String;

    #[wasm_bindgen(js_name = inAddress)]
    pub(super) fn in_address() -> String;

    #[wasm_bindgen(js_name = figureStart)]
    pub(super) fn figure_start() -> Option<String>;

    #[wasm_bindgen(js_name = setAddress)]
    pub(super) fn set_address(fragment: &str);

    /// Whether there is a place for a lab's questions.
    #[wasm_bindgen(js_name = hasControls)]
    pub(super) fn has_controls() -> bool;

    /// Shows the card of this kind. Answers its button that was pressed since the last call, or an empty text.
    #[wasm_bindgen(js_name = showOpening)]
    pub(super) fn show_opening(kind: &str, words: &str, share: f64, covers: bool) -> String;

    #[wasm_bindgen(js_name = hideOpening)]
    pub(super) fn hide_opening();

    #[wasm_bindgen(js_name = hasManual)]
    pub(crate) fn has_manual() -> bool;

    #[wasm_bindgen(js_name = openManual)]
    pub(crate) fn open_manual();

    /// An empty sentence removes the last one.
    pub(super) fn notify(sentence: &str);

    /// Opens the Share dialog. Without a fragment, `about` says why there is none.
    pub(super) fn share(fragment: &str, about: &str, report: &str);
}
