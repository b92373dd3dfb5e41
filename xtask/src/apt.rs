//! Installs Debian packages when that is possible without prompting.

use crate::problem::Outcome;
use crate::run::{answer, command, run};

/// Whether apt is available and we are root, so that installing needs no prompt.
pub(crate) fn may_be_used() -> bool {
    answer("apt-get", &["--version"]).is_some() && answer("id", &["-u"]).as_deref() == Some("0")
}

/// Whether this is Ubuntu, or a system that is based on it.
pub(crate) fn is_ubuntu() -> bool {
    let release = std::fs::read_to_string("/etc/os-release").unwrap_or_default();
    release.lines().any(|line| line.starts_with("ID") && line.contains("ubuntu"))
}

/// Installs system packages.
pub(crate) fn install(packages: &[&str]) -> Outcome {
    run(command("apt-get").args(["-qq", "update"]))?;
    run(command("apt-get")
        .env("DEBIAN_FRONTEND", "noninteractive")
        .args(["-qq", "install", "--yes", "--no-install-recommends"])
        .args(packages))
}
