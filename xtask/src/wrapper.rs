//! Wraps rustc, so that test code is compiled unoptimized while the libraries that it calls are optimized.
//!
//! A Cargo profile has one level for a whole package, and most tests take far longer to optimize than to run.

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

/// Of several levels, rustc uses the last.
fn adjust(mut arguments: Vec<OsString>) -> Vec<OsString> {
    if arguments.iter().any(|argument| argument == "--test") {
        arguments.push("-Copt-level=0".into());
    }
    arguments
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_tests_lose_their_optimization() {
        let adjusted = |line: &str| adjust(line.split(' ').map(Into::into).collect());
        assert_eq!(adjusted("lib.rs -Copt-level=s"), ["lib.rs", "-Copt-level=s"]);
        assert_eq!(adjusted("--test -Copt-level=s"), ["--test", "-Copt-level=s", "-Copt-level=0"]);
    }
}
