//! Replaces files atomically through a temporary file, so that a full disk or a signal leaves the old file intact.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use crate::interrupt;

/// Creates or replaces the regular file at `path`.
pub(super) fn replace<T>(path: &Path, fill: impl FnOnce(&File) -> io::Result<T>) -> io::Result<T> {
    // Preserve a symlink and replace its target.
    let place = path.canonicalize().unwrap_or_else(|_| path.to_owned());
    // Open the existing file first, to fail if it is read-only.
    let old = place.exists().then(|| File::options().write(true).open(&place)?.metadata()).transpose()?;
    let (aside, file) = interrupt::create_partial_file(|| temporary_beside(&place)).map_err(|error| {
        io::Error::new(error.kind(), format!("can't create a file in its directory: {error}"))
    })?;
    if let Some(old) = old {
        // Not every file system has permissions.
        let _ = file.set_permissions(old.permissions());
    }
    let written = fill(&file).and_then(|result| {
        // A network file system may report a full disk only now.
        file.sync_all().or_else(ignore_unsupported)?;
        fs::rename(&aside, &place).map(|()| result)
    });
    if written.is_err() {
        let _ = fs::remove_file(&aside);
    }
    interrupt::forget_partial_file();
    written
}

/// On macOS, syncing uses `F_FULLFSYNC`, which most SMB servers don't support. The file has still been written.
fn ignore_unsupported(error: io::Error) -> io::Result<()> {
    #[cfg(unix)]
    if error.raw_os_error() == Some(libc::ENOTSUP) {
        return Ok(());
    }
    Err(error)
}

/// Creates a temporary file with an unused name in the same folder as `place`.
fn temporary_beside(place: &Path) -> io::Result<(PathBuf, File)> {
    let mut number = std::process::id();
    loop {
        let path = place.with_file_name(format!(".switchyard-{number}.part"));
        match File::create_new(&path) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => number = number.wrapping_add(1),
            made => return Ok((path, made?)),
        }
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn only_a_sync_that_is_unsupported_may_fail() {
        let is_ignored = |code| ignore_unsupported(io::Error::from_raw_os_error(code)).is_ok();
        assert_eq!([libc::ENOTSUP, libc::ENOSPC, libc::EIO].map(is_ignored), [true, false, false]);
    }
}
