//! The WebAssembly module behind `web/engine/`. It is empty on other targets, and `cargo xtask engine` builds it.
#![cfg(target_arch = "wasm32")]

// Both modules have figures, because only the full one can open a link.
mod figure;
mod scheduler;
mod simulation;

use wasm_bindgen::prelude::wasm_bindgen;

/// The version of this build.
#[wasm_bindgen]
pub fn version() -> String {
    switchyard::VERSION.to_owned()
}
