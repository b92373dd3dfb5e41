//! The page around the canvas: what it may ask and hand over, and what it is told.

mod exports;
pub(crate) mod guest;
mod live_region;
mod preferences;
mod report;

use bevy::prelude::*;
use wasm_bindgen::prelude::*;

pub(crate) use exports::StateExtras;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((
        exports::plugin,
        guest::plugin,
        live_region::plugin,
        preferences::plugin,
        report::plugin,
    ));
}

#[wasm_bindgen(js_namespace = switchyardShell)]
extern "C" {
    /// Opens the browser's file dialog.
    #[wasm_bindgen(js_name = pickFile)]
    pub(crate) fn pick_file();

    /// Opens the browser's dialog for folders.
    #[wasm_bindgen(js_name = pickFolder)]
    pub(crate) fn pick_folder();

    /// Shows a failure page of this kind.
    pub(crate) fn fail(kind: &str, detail: &str);
}

/// The element of the page with this id.
fn element(id: &str) -> Option<web_sys::Element> {
    web_sys::window()?.document()?.get_element_by_id(id)
}
