//! Paths of the workspace and build outputs.

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use crate::problem::{Outcome, Problem};

/// The folder of the workspace.
pub(crate) fn root() -> PathBuf {
    // Prefer the runtime value, since a shared target directory may hold a binary built from another checkout.
    let here = env::var_os("CARGO_MANIFEST_DIR").unwrap_or_else(|| env!("CARGO_MANIFEST_DIR").into());
    let here = Path::new(&here);
    here.parent().unwrap_or(here).to_path_buf()
}

/// The folder that cargo builds into.
pub(crate) fn target() -> PathBuf {
    let chosen = env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into());
    root().join(chosen)
}

/// The folder with the built site.
pub(crate) fn site() -> PathBuf {
    root().join("dist")
}

/// The folder of third-party traces, as `tests/data/lib.rs` finds it.
pub(crate) fn traces() -> PathBuf {
    root().join(env::var_os("SWITCHYARD_TRACES").unwrap_or_else(|| "traces/external".into()))
}

/// This program.
pub(crate) fn xtask() -> Outcome<PathBuf> {
    env::current_exe().map_err(|error| Problem::new(format!("Failed to find xtask: {error}.")))
}

/// An executable in a folder.
pub(crate) fn program(folder: &Path, name: &str) -> PathBuf {
    folder.join(name).with_extension(env::consts::EXE_EXTENSION)
}

/// A value for `PATH` in which `folder` comes first.
pub(crate) fn search_first(folder: PathBuf) -> Outcome<OsString> {
    let rest = env::var_os("PATH").unwrap_or_default();
    env::join_paths([folder].into_iter().chain(env::split_paths(&rest)))
        .map_err(|error| Problem::new(format!("Failed to extend PATH: {error}.")))
}
