//! Adds the commit to the version, so that a result names the build that produced it.
#![allow(clippy::disallowed_methods)]

use std::path::Path;
use std::process::Command;
use std::{env, fs};

fn main() {
    println!("cargo::rerun-if-env-changed=SWITCHYARD_COMMIT");
    let commit = env::var("SWITCHYARD_COMMIT").ok().or_else(packaged_commit).or_else(checked_out_commit);
    let commit = commit.filter(|commit| !commit.is_empty());
    let suffix = commit.map(|commit| format!("+{commit:.7}")).unwrap_or_default();
    println!("cargo::rustc-env=SWITCHYARD_VERSION={}{suffix}", env!("CARGO_PKG_VERSION"));
}

/// `cargo package` records the commit in the package.
fn packaged_commit() -> Option<String> {
    let info = fs::read_to_string(".cargo_vcs_info.json").ok()?;
    info.split_once("\"sha1\"")?.1.split('"').nth(1).map(str::to_owned)
}

fn checked_out_commit() -> Option<String> {
    // A copy of the sources may lie untracked inside some other repository.
    git(&["ls-files", "--error-unmatch", "build.rs"])?;
    for name in ["HEAD", "logs/HEAD"] {
        if let Some(path) = git(&["rev-parse", "--git-path", name]).filter(|path| Path::new(path).exists()) {
            println!("cargo::rerun-if-changed={path}");
        }
    }
    // The version is part of the page's modules, so a commit to the docs would make every visitor download them again.
    git(&["rev-list", "-1", "HEAD", "--", ":(top)", ":(top,exclude)docs", ":(top,exclude)*.md"])
}

fn git(arguments: &[&str]) -> Option<String> {
    let output =
        Command::new("git").args(arguments).output().ok().filter(|output| output.status.success())?;
    Some(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
