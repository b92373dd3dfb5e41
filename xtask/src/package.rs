//! `cargo xtask check-package`: the crates can be packaged, and the installed command runs outside the checkout.

use std::path::PathBuf;
use std::process::Command;

use crate::paths;
use crate::problem::Outcome;
use crate::run::{cargo, command, run, step};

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

/// It has its own target directory, so that it can run during the tests without replacing the command that they use.
pub(crate) fn install() -> Command {
    let mut install = cargo(&["install", "--path", "crates/cli", "--locked", "--debug", "--force"]);
    install.arg("--root").arg(root()).arg("--target-dir").arg(target());
    // Nothing here needs debug information, and it slows down the build.
    install.env("CARGO_PROFILE_DEV_DEBUG", "false");
    install
}

/// The target directory of [`install`].
pub(crate) fn target() -> PathBuf {
    root().join("target")
}

fn root() -> PathBuf {
    paths::target().join("installed")
}
