//! The WebAssembly module behind `web/engine/`. It is empty on other targets, and `cargo xtask engine` builds it.
#![cfg(target_arch = "wasm32")]

#[cfg(feature = "figures")]
mod figure;
#[cfg(feature = "library")]
mod scheduler;
#[cfg(feature = "library")]
mod simulation;
#[cfg(feature = "readers")]
mod worker;

use wasm_bindgen::prelude::wasm_bindgen;

/// The version of this build.
#[wasm_bindgen]
pub fn version() -> String {
    switchyard::VERSION.to_owned()
}
