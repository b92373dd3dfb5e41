//! The platform of the page: what rustup adds to the compiler.

use std::path::Path;

use crate::problem::{Outcome, Problem};
use crate::run::{answer, command, run, step};

/// The platform of the page.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// The platform of the page, if it is missing.
pub(crate) fn ensure_wasm_target() -> Outcome {
    let sysroot = answer("rustc", &["--print", "sysroot"]).unwrap_or_default();
    if Path::new(&sysroot).join("lib/rustlib").join(WASM).is_dir() {
        return Ok(());
    }
    if answer("rustup", &["--version"]).is_none() {
        return Err(Problem::new(format!(
            "This compiler has no {WASM}; install Rust by rustup, or add that target to yours."
        )));
    }
    step(&format!("Adding the target {WASM}"), "under a minute", || {
        run(command("rustup").args(["target", "add", WASM]))
    })
}
