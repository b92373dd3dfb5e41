//! Receives the files that the visitor drops or picks.
#![expect(unreachable_pub, reason = "wasm-bindgen exports public functions only")]

use switchyard_inputs::input_file::{MOST_BYTES, MOST_IN_PAGE};
use wasm_bindgen::prelude::*;

use crate::driver::{offer_file, offer_stored};
use crate::platform::browser::wasm::shell;

/// Hands over a file that was dropped or picked. A large one is not copied into the app's memory.
#[wasm_bindgen]
pub fn switchyard_open_file(name: &str, bytes: &js_sys::Uint8Array) {
    match bytes.length() as usize {
        ..=MOST_IN_PAGE => offer_file(name, bytes.to_vec()),
        size => offer_stored(name, size as u64, if size > MOST_BYTES { 0 } else { shell::store(bytes) }),
    }
}

/// Opens a file that the JavaScript shell stores under this ID.
#[wasm_bindgen]
pub fn switchyard_open_stored(name: &str, size: f64, id: u32) {
    offer_stored(name, size as u64, id);
}
