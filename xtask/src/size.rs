//! `cargo xtask size`: measures the download size, breaks it down and checks it against the budget.

use crate::problem::{Outcome, Problem};
use crate::run::{cargo, command, run};
use crate::{dist, node, paths};

/// Measures the published site, and fails if a first visit exceeds the size budget.
pub(crate) fn size() -> Outcome {
    let mut folder = paths::site();
    if !folder.join("index.html").exists() {
        return Err(Problem::new("The site hasn't been built. Run `cargo xtask build --release` first."));
    }
    node::ensure_packages()?;
    if !folder.join("manifest.json").exists() {
        folder = paths::target().join("weighed");
        dist::package_into(&folder, None)?;
    }
    run(command("node").arg("xtask/publish/size.mjs").arg(folder.join("manifest.json")))
}

/// Prints the module's size by crate.
pub(crate) fn crates() -> Outcome {
    let module = paths::target().join("wasm32-unknown-unknown/wasm-published/switchyard-app.wasm");
    run(cargo(&["bindgen", "--sizes"]).arg(module))
}
