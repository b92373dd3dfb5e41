//! `cargo xtask check-package`: the crates can be packaged, and the installed command runs outside the checkout.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::paths;
use crate::problem::Outcome;
use crate::run::{cargo, command, for_check, low_priority, output_to, run, step};

pub(crate) fn check() -> Outcome {
    package_crates()?;
    step("Installing the command-line tool", "several minutes the first time", || {
        run(&mut install())?;
        run_outside(&paths::program(&root().join("bin"), "switchyard"))
    })
}

/// Runs a command that is already built. `cargo install` chooses its own features, so it would compile everything again.
pub(crate) fn check_built(program: &Path) -> Outcome {
    package_crates()?;
    run_outside(program)
}

fn package_crates() -> Outcome {
    // Verifying would compile every crate again; `tidy` finds files that are included from outside a crate.
    step("Packaging the crates", "under a minute", || {
        run(cargo(&["package", "--workspace", "--locked", "--allow-dirty", "--no-verify", "--quiet"])
            .args(["--exclude", "real-hosts"]))
    })
}

fn run_outside(program: &Path) -> Outcome {
    let replay = ["replay", "--generate", "yard:20:1", "--policy", "easy"];
    run(command(program).args(replay).current_dir(std::env::temp_dir()))
}

fn install() -> Command {
    let mut install = low_priority("cargo");
    install.args(["install", "--path", "crates/cli", "--locked", "--debug", "--force", "--quiet"]);
    build_unoptimized(install.arg("--root").arg(root()));
    install
}

/// Leaves the command that the browser tests are using in place.
pub(crate) fn build_unoptimized(command: &mut Command) -> &mut Command {
    output_to(for_check(command), &root().join("target"))
}

fn root() -> PathBuf {
    paths::target().join("installed")
}
