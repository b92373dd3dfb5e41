//! Tests of the workspace's build setup.
//!
//! For an integration test, Cargo would build xtask again, and replace the executable that is running the check.
#![allow(clippy::unwrap_used)]

#[cfg(target_os = "linux")]
mod ci_run;
mod features;

use std::path::Path;
use std::process::Command;

/// In a Git hook, these variables would point Git at the real repository.
fn command(program: &str) -> Command {
    let mut command = Command::new(program);
    command.env_remove("GIT_DIR").env_remove("GIT_WORK_TREE").env_remove("GIT_INDEX_FILE");
    command
}

/// Runs a command that must succeed and has no spaces within its arguments, and returns its output.
fn run(folder: &Path, line: &str) -> String {
    let mut words = line.split_whitespace();
    let output = command(words.next().unwrap()).args(words).current_dir(folder).output().unwrap();
    assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}
