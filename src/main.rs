//! Switchyard's page: the Bevy app that displays the simulation and handles user input.
//!
//! It runs only in a browser. It also compiles natively, without its renderer, for its tests and for Cargo's tools.
#![allow(
    clippy::needless_pass_by_value,
    clippy::too_many_arguments,
    reason = "Bevy hands a system its parameters by value, and they are what it touches"
)]
#![cfg_attr(
    not(target_arch = "wasm32"),
    allow(
        dead_code,
        unused_imports,
        reason = "the renderer and the JavaScript callers exist only in the browser"
    )
)]

mod app;
mod driver;
mod features;
mod host;
mod input;
mod navigation;
mod output;
mod platform;
mod state;
#[cfg(test)]
mod tests;
mod views;

/// Replaces Rust's default allocator for the browser, which is too slow for the simulation's many allocations.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

#[cfg(target_arch = "wasm32")]
fn main() {
    // The baseline's web worker runs this module too, and only answers requests.
    if web_sys::window().is_some() {
        platform::browser::wasm::run();
    }
}

#[cfg(not(target_arch = "wasm32"))]
#[expect(clippy::print_stderr, reason = "there is nothing else that a terminal could be told")]
fn main() -> std::process::ExitCode {
    eprintln!("The Switchyard web app runs in a browser: build and serve it with `cargo xtask serve`.");
    std::process::ExitCode::from(2)
}
