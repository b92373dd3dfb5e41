//! Finds or installs the tools that the selected parts of the check need.

use super::plan::{Part, Plan};
use crate::problem::{Outcome, Problem};
use crate::run::{answer, step};
use crate::{apt, browsers, install, node, paths, python};

/// A program whose tests are skipped without it, its version argument, and its package.
type Optional = (&'static str, &'static str, &'static str);

const SITE_BUILDERS: &[Optional] = &[("hugo", "version", "hugo")];
const NETWORK_TOOLS: &[Optional] = &[("nft", "--version", "nftables"), ("ip", "-V", "iproute2")];

/// The error lists everything that is missing.
pub(super) fn ensure(plan: &Plan) -> Outcome {
    let needs_node = plan.has(Part::Lint) || plan.has(Part::Browser);
    let needs_python = plan.has(Part::Lint) || plan.has(Part::Python);
    let outcomes = [
        Some(git()),
        needs_node.then(node::ensure_node),
        needs_python.then(python::ensure_python),
        plan.has(Part::Browser).then(|| browsers::ensure(&plan.browsers()).map(drop)),
    ];
    let problems: Vec<_> =
        outcomes.into_iter().flatten().filter_map(Result::err).map(|problem| problem.to_string()).collect();
    if !problems.is_empty() {
        return Err(Problem::new(format!(
            "This check needs more tools. `cargo xtask test` runs without them.\n\n{}",
            problems.join("\n\n")
        )));
    }
    if needs_node {
        node::ensure_packages()?;
    }
    if needs_python {
        python::ensure_tools()?;
    }
    if plan.has(Part::Browser) {
        install::MDBOOK.ensure()?;
        if plan.is_release() {
            install_optional(SITE_BUILDERS)?;
        } else {
            browsers::install_headless_shell();
        }
    }
    if plan.has(Part::Hosts) {
        install_optional(NETWORK_TOOLS)?;
    }
    Ok(())
}

pub(super) fn git() -> Outcome {
    if answer("git", &["--version"]).is_some() && paths::root().join(".git").exists() {
        return Ok(());
    }
    Err(Problem::new("Git is required. Install it, and run this in a clone of the repository."))
}

fn install_optional(programs: &[Optional]) -> Outcome {
    let missing =
        programs.iter().copied().filter(|&(program, version, _)| answer(program, &[version]).is_none());
    let packages: Vec<_> = missing.map(|(.., package)| package).collect();
    if packages.is_empty() {
        return Ok(());
    }
    let names = packages.join(", ");
    if apt::may_be_used() {
        return step(&format!("Installing {names}"), || apt::install(&packages));
    }
    println!("Some tests will be skipped, because these aren't installed: {names}.");
    Ok(())
}
