//! Installs the page's compilation target with rustup.

use std::path::Path;

use crate::problem::{Outcome, Problem};
use crate::run::{answer, command, run, step};

/// The page's target triple.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// Installs the wasm target if it is missing.
pub(crate) fn ensure_wasm_target() -> Outcome {
    let sysroot = answer("rustc", &["--print", "sysroot"]).unwrap_or_default();
    if Path::new(&sysroot).join("lib/rustlib").join(WASM).is_dir() {
        return Ok(());
    }
    if answer("rustup", &["--version"]).is_none() {
        return Err(Problem::new(format!(
            "The {WASM} target isn't installed. Add it to your Rust toolchain, or install Rust with rustup."
        )));
    }
    step(&format!("Adding the {WASM} target"), || run(command("rustup").args(["target", "add", WASM])))
}
