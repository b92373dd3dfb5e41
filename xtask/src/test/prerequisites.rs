//! Finds or installs every tool that the whole check needs, before anything is compiled.

use std::path::PathBuf;

use crate::problem::{Outcome, Problem};
use crate::run::{answer, step};
use crate::{apt, browsers, docs, node, paths, python, tools};

/// Programs whose tests are skipped without them, each with its version argument and its package.
const OPTIONAL: [(&str, &str, &str); 3] =
    [("hugo", "version", "hugo"), ("nft", "--version", "nftables"), ("ip", "-V", "iproute2")];

/// Returns the path of Chromium, or an error that lists everything that is missing.
pub(super) fn ensure() -> Outcome<PathBuf> {
    let others = [git(), tools::ensure_wasm_target(), node::ensure_node(), python::ensure_python()];
    let chromium = browsers::ensure();
    let problems = others.iter().filter_map(|outcome| outcome.as_ref().err()).chain(chromium.as_ref().err());
    let problems: Vec<_> = problems.map(ToString::to_string).collect();
    if !problems.is_empty() {
        return Err(Problem::new(format!(
            "The whole check needs more tools. `cargo xtask test` runs without them.\n\n{}",
            problems.join("\n\n")
        )));
    }
    install_optional()?;
    node::ensure_packages()?;
    python::ensure_tools()?;
    docs::mdbook::ensure()?;
    chromium
}

pub(super) fn git() -> Outcome {
    if answer("git", &["--version"]).is_some() && paths::root().join(".git").exists() {
        return Ok(());
    }
    Err(Problem::new("Git is required. Install it, and run this in a clone of the repository."))
}

fn install_optional() -> Outcome {
    let missing = OPTIONAL.into_iter().filter(|&(program, version, _)| answer(program, &[version]).is_none());
    let packages: Vec<_> = missing.map(|(.., package)| package).collect();
    if packages.is_empty() {
        return Ok(());
    }
    let names = packages.join(", ");
    if apt::may_be_used() {
        return step(&format!("Installing {names}"), "under a minute", || apt::install(&packages));
    }
    println!("Some tests will be skipped, because these aren't installed: {names}.");
    Ok(())
}
