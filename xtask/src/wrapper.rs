//! Wraps rustc, to give single targets the options that a Cargo profile can only give to whole packages.

use std::env;
use std::ffi::OsString;
use std::process::{Command, ExitCode};

use crate::problem::{Outcome, Problem};

/// Tells xtask that Cargo started it in place of rustc.
const MARKER: &str = "SWITCHYARD_WRAP_RUSTC";

/// Makes this Cargo command compile the workspace's crates through xtask.
pub(crate) fn enable(cargo: &mut Command) -> Outcome {
    let xtask =
        env::current_exe().map_err(|error| Problem::new(format!("Failed to find xtask: {error}.")))?;
    cargo.env("RUSTC_WORKSPACE_WRAPPER", xtask).env(MARKER, "1");
    Ok(())
}

/// Runs rustc if this process is the wrapper, and otherwise returns `None`.
pub(crate) fn run_rustc() -> Option<ExitCode> {
    env::var_os(MARKER)?;
    let mut arguments = env::args_os().skip(1);
    match Command::new(arguments.next()?).args(adjust(arguments.collect())).status() {
        Ok(status) if status.success() => return Some(ExitCode::SUCCESS),
        Ok(status) if status.code().is_some() => {}
        Ok(status) => eprintln!("error: rustc was killed ({status})."),
        Err(error) => eprintln!("error: Failed to start rustc: {error}."),
    }
    Some(ExitCode::FAILURE)
}

fn adjust(mut arguments: Vec<OsString>) -> Vec<OsString> {
    if arguments.contains(&"--test".into()) {
        // Most tests take far longer to optimize than to run. Of several levels, rustc uses the last.
        arguments.push("-Copt-level=0".into());
    } else if arguments.contains(&"lto=fat".into()) {
        // Even at level "z", link-time optimization inlines freely into the crates that were compiled for speed. This is
        // LLVM's threshold for that level.
        arguments.push("-Cllvm-args=-inline-threshold=5".into());
    }
    arguments
}

#[cfg(test)]
mod tests {
    use super::*;

    fn adjusted(line: &str) -> Vec<OsString> {
        adjust(line.split(' ').map(Into::into).collect())
    }

    #[test]
    fn only_link_time_optimization_inlines_less() {
        assert_eq!(adjusted("-C lto=off"), ["-C", "lto=off"]);
        assert_eq!(adjusted("-C lto=fat"), ["-C", "lto=fat", "-Cllvm-args=-inline-threshold=5"]);
    }

    #[test]
    fn only_tests_lose_their_optimization() {
        assert_eq!(adjusted("lib.rs -Copt-level=s"), ["lib.rs", "-Copt-level=s"]);
        assert_eq!(adjusted("--test -Copt-level=s"), ["--test", "-Copt-level=s", "-Copt-level=0"]);
    }
}
