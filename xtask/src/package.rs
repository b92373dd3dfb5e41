//! `cargo xtask check-package`: the crates can be packaged, and the installed command runs outside the checkout.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::paths;
use crate::problem::{Outcome, Problem};
use crate::run::{cargo, command, for_check, low_priority, output_to, run, step};

pub(crate) fn check() -> Outcome {
    package_crates()?;
    step("Installing the command-line tool", || {
        let program = paths::program(&root().join("bin"), "switchyard");
        run(install().arg("--no-default-features"))?;
        run_outside(&program)?;
        check_missing_features(&program)?;
        run(&mut install())?;
        run_outside(&program)
    })
}

/// A command without its default features must fail when it needs one, and name it.
fn check_missing_features(program: &Path) -> Outcome {
    let failed = |error| Problem::new(format!("Failed to test {}: {error}.", program.display()));
    std::fs::write(root().join("jobs.parquet"), b"PAR1\0\0\0\0PAR1").map_err(failed)?;
    for (feature, arguments) in [
        ("mcp", "mcp"),
        ("png", "replay --generate yard:20:1 --policy easy --gantt jobs.png"),
        ("parquet", "inspect jobs.parquet"),
    ] {
        let output =
            command(program).args(arguments.split(' ')).current_dir(root()).output().map_err(failed)?;
        let message = String::from_utf8_lossy(&output.stderr);
        if output.status.success() || !message.contains(&format!("`{feature}`")) {
            return Err(Problem::new(format!(
                "`switchyard {arguments}` should have asked for the `{feature}` feature, but printed: {message}"
            )));
        }
    }
    Ok(())
}

/// Runs a command that is already built. `cargo install` chooses its own features, so it would compile everything again.
pub(crate) fn check_built(program: &Path) -> Outcome {
    package_crates()?;
    run_outside(program)
}

fn package_crates() -> Outcome {
    // Verifying would compile every crate again; `tidy` finds files that are included from outside a crate.
    step("Packaging the crates", || {
        run(cargo(&["package", "--workspace", "--locked", "--allow-dirty", "--no-verify", "--quiet"]).args([
            "--exclude",
            "real-hosts",
            "--exclude",
            "scheduler-benchmarks",
        ]))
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
