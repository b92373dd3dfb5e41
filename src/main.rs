//! Switchyard's page: the Bevy app that displays the simulation and handles user input.
#![allow(
    clippy::needless_pass_by_value,
    clippy::too_many_arguments,
    reason = "Bevy hands a system its parameters by value, and they are what it touches"
)]

#[cfg(any(target_arch = "wasm32", all(test, feature = "headless")))]
use modules::*;

/// All modules of the app. Their files are next to this one.
#[cfg(any(target_arch = "wasm32", all(test, feature = "headless")))]
#[cfg_attr(
    not(target_arch = "wasm32"),
    allow(
        dead_code,
        unused_imports,
        reason = "the renderer and the JavaScript callers exist only in the browser"
    )
)]
#[path = ""]
mod modules {
    pub(crate) mod access;
    pub(crate) mod app;
    pub(crate) mod baseline;
    pub(crate) mod browser;
    pub(crate) mod camera;
    pub(crate) mod captions;
    pub(crate) mod classroom;
    #[cfg_attr(not(target_arch = "wasm32"), path = "tests/clock.rs")]
    pub(crate) mod clock;
    pub(crate) mod compare;
    pub(crate) mod driver;
    pub(crate) mod export;
    pub(crate) mod files;
    pub(crate) mod follow;
    #[cfg_attr(not(target_arch = "wasm32"), path = "tests/gui.rs")]
    pub(crate) mod gui;
    pub(crate) mod hero;
    pub(crate) mod host;
    pub(crate) mod idle;
    pub(crate) mod input;
    pub(crate) mod intents;
    pub(crate) mod labs;
    pub(crate) mod link;
    pub(crate) mod modes;
    pub(crate) mod navigation;
    pub(crate) mod now;
    pub(crate) mod open_scene;
    pub(crate) mod panels;
    pub(crate) mod planner;
    pub(crate) mod present;
    pub(crate) mod redraw;
    pub(crate) mod render;
    pub(crate) mod replay_check;
    pub(crate) mod runtime;
    pub(crate) mod scene;
    pub(crate) mod script;
    pub(crate) mod situation;
    pub(crate) mod split;
    #[cfg(not(target_arch = "wasm32"))]
    mod tests;
    pub(crate) mod text;
    pub(crate) mod theme;
    pub(crate) mod web;
    pub(crate) mod worker;

    /// Replaces Rust's default allocator for the browser, which is too slow for the simulation's many allocations.
    #[cfg(target_arch = "wasm32")]
    #[global_allocator]
    static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();
}

#[cfg(target_arch = "wasm32")]
fn main() {
    // The baseline's web worker runs this module too, and only answers requests.
    if web_sys::window().is_some() {
        browser::wasm::run();
    }
}

#[cfg(not(target_arch = "wasm32"))]
#[expect(clippy::print_stderr, reason = "there is nothing else that a terminal could be told")]
fn main() -> std::process::ExitCode {
    eprintln!("The Switchyard web app runs in a browser: build and serve it with `cargo xtask serve`.");
    std::process::ExitCode::from(2)
}
