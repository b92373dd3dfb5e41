//! The WebAssembly module behind `web/engine/`. It is empty on other targets, and `cargo xtask engine` builds it.
//!
//! # The two modules
//!
//! The library has two WebAssembly modules, and loads each on first use. The small one runs generated jobs and
//! inline scenarios. A call with a file or a table of jobs loads the one with the readers instead.
#![cfg(target_arch = "wasm32")]

#[cfg(feature = "figures")]
mod figure;
#[cfg(feature = "library")]
mod scheduler;
#[cfg(feature = "library")]
mod simulation;
#[cfg(feature = "library")]
mod views;
#[cfg(feature = "readers")]
mod worker;

use wasm_bindgen::prelude::wasm_bindgen;

/// The version of this build.
#[wasm_bindgen]
pub fn version() -> String {
    switchyard::VERSION.to_owned()
}
