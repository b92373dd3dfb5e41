//! Node.js and the packages of package.json: the JavaScript lints and the browser tests come from there.

use std::path::{Path, PathBuf};

use crate::problem::{Outcome, Problem};
use crate::run::{answer, command, run, step};
use crate::{apt, paths};

/// On Windows, npm is a batch file, and `Command` only adds `.exe` by itself.
pub(crate) const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// The oldest major version that the browser tests run on.
const OLDEST: u32 = 18;

/// Installs Node.js where that is possible, and the packages if they differ from package-lock.json.
pub(crate) fn ensure_packages() -> Outcome {
    ensure_node()?;
    let lock = paths::root().join("package-lock.json");
    let wanted = std::fs::read(&lock)
        .map_err(|error| Problem::new(format!("Failed to read package-lock.json: {error}.")))?;
    if std::fs::read(stamp()).is_ok_and(|installed| installed == wanted) {
        return Ok(());
    }
    step("Installing npm packages", || run(command(NPM).args(["ci", "--no-audit", "--no-fund"])))?;
    std::fs::write(stamp(), wanted)
        .map_err(|error| Problem::new(format!("Failed to write to node_modules: {error}.")))
}

/// Adds the video encoders and the zip reader, which come from npm, to a development build.
pub(crate) fn bundle_libraries(site: &Path) -> Outcome {
    ensure_packages()?;
    run(command("node").arg("xtask/publish/libraries.mjs").arg(site))
}

/// A copy of the lock file as of the last installation.
fn stamp() -> PathBuf {
    paths::root().join("node_modules/.installed-lock")
}

/// Checks for Node.js, and installs it if needed and possible.
pub(crate) fn ensure_node() -> Outcome {
    let is_ready =
        || node_major().is_some_and(|major| major >= OLDEST) && answer(NPM, &["--version"]).is_some();
    if !is_ready() && apt::may_be_used() {
        step("Installing Node.js", || apt::install(&["nodejs", "npm"]))?;
    }
    if is_ready() {
        return Ok(());
    }
    Err(Problem::new(format!(
        "Node.js {OLDEST} or later is required, along with npm. Install it with your package manager \
         or from nodejs.org, and try again."
    )))
}

/// The major version of Node.js, such as 20 for `v20.20.2`.
fn node_major() -> Option<u32> {
    let version = answer("node", &["--version"])?;
    version.trim_start_matches('v').split('.').next()?.parse().ok()
}
