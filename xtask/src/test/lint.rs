//! Checks formatting and the repository's conventions, and runs the linters.

use std::process::Command;

use super::compile::EXTENSION;
use super::prerequisites;
use super::results::Results;
use crate::problem::Outcome;
use crate::run::{cargo, command, for_check, low_priority, run, step};
use crate::skipped::Skipped;
use crate::{node, python, tidy, tools};

pub(super) fn conventions(results: &mut Results) {
    results.record(step("Formatting", || run(&mut cargo(&["fmt", "--all", "--check"]))));
    if prerequisites::git().is_ok() {
        results.record(step("Repository conventions", tidy::tidy));
    } else {
        results.skipped.push(Skipped::new("repository conventions", "needs git and a clone"));
    }
}

pub(super) fn scripts(results: &mut Results) {
    results.record(step("Linting JavaScript", || run(command(node::NPM).args(["run", "lint"]))));
    results.record(python::lint());
}

pub(super) fn rust(release: bool, results: &mut Results) {
    // This is also the step that checks the examples and benchmarks.
    let mut native = clippy(&["--workspace", "--all-targets", EXTENSION]);
    results.record(lint("native code", for_check(&mut native)));

    // The workspace always turns the plugins on, but `cargo test -p switchyard-cli` builds the 3D cluster without them.
    results.record(lint(
        "the 3D cluster without its plugins",
        for_check(&mut clippy(&["-pswitchyard-cluster3d"])),
    ));

    // With the site's own profile, build scripts and macros are compiled once for both.
    let profile = if release { "wasm-published" } else { "wasm-release" };
    // The other crates have no code that is only for the browser, so the first run has covered them.
    let mut app = clippy(&[
        "--no-deps",
        "-pswitchyard-inputs",
        "-pswitchyard-cluster3d",
        "-pswitchyard-app",
        "-pswitchyard-js",
        "-pswitchyard-hero",
        "--features=switchyard-js/readers",
    ]);
    results.record(lint("the app", app.args(["--target", tools::WASM, "--profile", profile])));

    // Its dependencies have other features than in the workspace, so they are all checked again.
    if release {
        let mut lean = clippy(&["-pswitchyard-cli", "--no-default-features"]);
        results.record(lint("the command without default features", for_check(&mut lean)));
    }
}

pub(super) fn rustdoc() -> Outcome {
    let mut cargo = low_priority("cargo");
    cargo.args(["doc", "--locked", "--keep-going", "--no-deps"]).env("RUSTDOCFLAGS", "-D warnings");
    step("Linting doc comments", || run(for_check(&mut cargo)))
}

fn clippy(arguments: &[&str]) -> Command {
    let mut cargo = low_priority("cargo");
    cargo.args(["clippy", "--locked", "--keep-going"]).args(arguments);
    cargo
}

fn lint(what: &str, clippy: &mut Command) -> Outcome {
    step(&format!("Linting {what}"), || run(clippy.args(["--", "-D", "warnings"])))
}
