//! The hero: a small Bevy app that plays a run with the scene's plugins, without a window, panels or labs.
//!
//! `web/shell/hero/worker.mjs` runs it in a web worker, and draws on an `OffscreenCanvas`. For anything that it leaves out, the
//! element switches to the page. Every function that this crate calls adds to the download of a host's front page.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]
#![allow(clippy::needless_pass_by_value, reason = "Bevy passes a system its parameters by value")]

#[cfg(target_arch = "wasm32")]
pub mod app;
#[cfg(any(target_arch = "wasm32", test))]
mod run;
#[cfg(target_arch = "wasm32")]
mod systems;
#[cfg(test)]
mod tests;

/// Rust's default allocator is too slow for the simulation's many allocations.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();
