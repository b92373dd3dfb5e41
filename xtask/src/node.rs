//! Node.js and the packages of package.json: the JavaScript lints and the browser tests come from there.

use std::path::Path;

use crate::paths;
use crate::problem::{Outcome, Problem};
use crate::run::{answer, command, run, step};

/// On Windows, npm is a batch file, and `Command` only adds `.exe` by itself.
pub(crate) const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// The oldest major version that `package.json` allows.
const OLDEST: u32 = 26;

/// Copies of the lock file as of the last installation, of all packages or of only those that go into the site.
const ALL_STAMP: &str = "node_modules/.installed-lock";
const SITE_STAMP: &str = "node_modules/.installed-site-lock";

/// Checks for Node.js, and installs the packages if they differ from package-lock.json.
pub(crate) fn ensure_packages() -> Outcome {
    install(ALL_STAMP, &[])
}

/// Adds the video encoders and the zip reader, which come from npm, to a development build.
pub(crate) fn bundle_libraries(site: &Path) -> Outcome {
    let exists = |path| paths::root().join(path).exists();
    // The tools for tests and lints would delay the first picture, but they are kept once they are there.
    if exists("node_modules") && !exists(SITE_STAMP) {
        ensure_packages()?;
    } else {
        install(SITE_STAMP, &["--omit=dev"])?;
    }
    run(command("node").arg("xtask/publish/libraries.mjs").arg(site))
}

fn install(stamp: &str, options: &[&str]) -> Outcome {
    ensure_node()?;
    let stamp = paths::root().join(stamp);
    let wanted = std::fs::read(paths::root().join("package-lock.json"))
        .map_err(|error| Problem::new(format!("Failed to read package-lock.json: {error}.")))?;
    if std::fs::read(&stamp).is_ok_and(|installed| installed == wanted) {
        return Ok(());
    }
    step("Installing npm packages", || {
        run(command(NPM).args(["ci", "--no-audit", "--no-fund"]).args(options))
    })?;
    std::fs::write(stamp, wanted)
        .map_err(|error| Problem::new(format!("Failed to write to node_modules: {error}.")))
}

/// Checks for Node.js. It isn't installed with apt, because Debian's version is too old.
pub(crate) fn ensure_node() -> Outcome {
    if node_major().is_some_and(|major| major >= OLDEST) && answer(NPM, &["--version"]).is_some() {
        return Ok(());
    }
    Err(Problem::new(format!(
        "Node.js {OLDEST} or later wasn't found, or has no npm. Install it with your package manager \
         or from nodejs.org."
    )))
}

/// The major version of Node.js, such as 26 for `v26.15.1`.
fn node_major() -> Option<u32> {
    let version = answer("node", &["--version"])?;
    version.trim_start_matches('v').split('.').next()?.parse().ok()
}
