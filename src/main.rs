//! Switchyard's page: the Bevy app that shows the simulation and hands it what the visitor does.
#![allow(
    clippy::needless_pass_by_value,
    clippy::too_many_arguments,
    reason = "Bevy hands a system its parameters by value, and they are what it touches"
)]

#[cfg(target_arch = "wasm32")]
mod access;
#[cfg(target_arch = "wasm32")]
mod app;
#[cfg(target_arch = "wasm32")]
mod baseline;
#[cfg(target_arch = "wasm32")]
mod camera;
#[cfg(target_arch = "wasm32")]
mod captions;
#[cfg(target_arch = "wasm32")]
mod compare;
#[cfg(target_arch = "wasm32")]
mod driver;
#[cfg(target_arch = "wasm32")]
mod export;
#[cfg(target_arch = "wasm32")]
mod host;
#[cfg(target_arch = "wasm32")]
mod input;
#[cfg(target_arch = "wasm32")]
mod labs;
#[cfg(target_arch = "wasm32")]
mod link;
#[cfg(target_arch = "wasm32")]
mod now;
#[cfg(target_arch = "wasm32")]
mod panels;
#[cfg(target_arch = "wasm32")]
mod redraw;
#[cfg(target_arch = "wasm32")]
mod render;
#[cfg(target_arch = "wasm32")]
mod scene;
#[cfg(target_arch = "wasm32")]
mod theme;
#[cfg(target_arch = "wasm32")]
mod web;
#[cfg(target_arch = "wasm32")]
mod worker;

/// The simulation allocates a lot, and the allocator that comes with Rust for browsers is a slow one.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// The app is built for the browser only; what of it needs none is tested natively.
#[cfg(all(test, not(target_arch = "wasm32")))]
#[path = "render/arena.rs"]
mod arena;

#[cfg(target_arch = "wasm32")]
fn main() {
    // A web worker runs this module too, and only answers requests.
    if web_sys::window().is_some() {
        app::run();
    }
}

#[cfg(not(target_arch = "wasm32"))]
#[expect(clippy::print_stderr, reason = "there is nothing else that a terminal could be told")]
fn main() -> std::process::ExitCode {
    eprintln!("Switchyard's page runs in a browser: build and serve it with `cargo xtask serve`.");
    std::process::ExitCode::from(2)
}
