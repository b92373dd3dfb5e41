//! `cargo xtask check-package`: the crates can be packaged, and the installed command runs outside the checkout.

use std::path::PathBuf;

use crate::paths;
use crate::problem::Outcome;
use crate::run::{cargo, command, run, step};

/// Answers where the installed `switchyard` is.
pub(crate) fn check() -> Outcome<PathBuf> {
    // Verifying would compile every crate again; `tidy` finds files that are included from outside a crate.
    step("Packaging the crates", "under a minute", || {
        run(cargo(&["package", "--workspace", "--locked", "--allow-dirty", "--no-verify", "--quiet"])
            .args(["--exclude", "real-hosts"]))
    })?;
    step("Installing the command-line tool", "several minutes the first time", || {
        let root = paths::target().join("installed");
        let mut install = cargo(&["install", "--path", "crates/cli", "--locked", "--debug", "--force"]);
        // Nothing here needs debug information, and it slows down the build.
        run(install.env("CARGO_PROFILE_DEV_DEBUG", "false").arg("--root").arg(&root))?;
        let program = paths::program(&root.join("bin"), "switchyard");
        let replay = ["replay", "--generate", "yard:20:1", "--policy", "easy"];
        run(command(&program).args(replay).current_dir(std::env::temp_dir()))?;
        Ok(program)
    })
}
