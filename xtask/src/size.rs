//! `cargo xtask size`: how many bytes a visitor loads, whose they are, and whether that is still little enough.

use crate::problem::{Outcome, Problem};
use crate::run::{command, run};
use crate::{build, node, paths};

/// Weighs the published folder and fails if a first visit has become too heavy.
pub(crate) fn size() -> Outcome {
    let manifest = paths::site().join("manifest.json");
    if !manifest.exists() {
        return Err(Problem::new("Only the published folder is weighed; make it with `cargo xtask dist`."));
    }
    node::ensure_node()?;
    run(command("node").arg("xtask/publish/size.mjs").arg(manifest))
}

/// Tells whose the bytes are.
pub(crate) fn crates() -> Outcome {
    let module = paths::target().join("wasm32-unknown-unknown/wasm-published/switchyard-app.wasm");
    build::compile_bindgen()?;
    run(command(build::bindgen()).arg("--sizes").arg(module))
}
