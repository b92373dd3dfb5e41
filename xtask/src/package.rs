//! `cargo xtask check-package`: the crates can be packaged, and the installed command runs outside the checkout.

use std::path::PathBuf;
use std::process::Command;

use crate::paths;
use crate::problem::Outcome;
use crate::run::{cargo, command, for_check, low_priority, run, step};

pub(crate) fn check() -> Outcome {
    // Verifying would compile every crate again; `tidy` finds files that are included from outside a crate.
    step("Packaging the crates", "under a minute", || {
        run(cargo(&["package", "--workspace", "--locked", "--allow-dirty", "--no-verify", "--quiet"])
            .args(["--exclude", "real-hosts"]))
    })?;
    step("Installing the command-line tool", "several minutes the first time", || {
        run(&mut install())?;
        let program = paths::program(&root().join("bin"), "switchyard");
        let replay = ["replay", "--generate", "yard:20:1", "--policy", "easy"];
        run(command(&program).args(replay).current_dir(std::env::temp_dir()))
    })
}

fn install() -> Command {
    let mut install = low_priority("cargo");
    install.args(["install", "--path", "crates/cli", "--locked", "--debug", "--force", "--quiet"]);
    build_unoptimized(install.arg("--root").arg(root()));
    install
}

/// Reuses the dependencies that the tests compiled, without replacing the command that the browser tests are using.
pub(crate) fn build_unoptimized(command: &mut Command) -> &mut Command {
    for_check(command)
        .env("CARGO_BUILD_BUILD_DIR", paths::target())
        .env("CARGO_TARGET_DIR", root().join("target"))
}

fn root() -> PathBuf {
    paths::target().join("installed")
}
