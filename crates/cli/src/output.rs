//! Replaces files atomically through a temporary file, so that a full disk or a signal leaves the old file intact.

use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};

use crate::failure::Failure;
use crate::interrupt;

/// Paths of open file descriptors. These are written in place, since a rename would bypass the shell's open file.
const DESCRIPTORS: [&str; 4] = ["/dev/stdout", "/dev/stderr", "/dev/fd", "/proc"];

pub(crate) fn replace(path: &Path, content: impl AsRef<[u8]>) -> Result<(), Failure> {
    write(path, |out| out.write_all(content.as_ref()))
}

pub(crate) fn write<T>(
    path: &Path,
    fill: impl FnOnce(&mut dyn Write) -> io::Result<T>,
) -> Result<T, Failure> {
    let fill = |file: &File| {
        let mut out = BufWriter::with_capacity(1 << 16, file);
        fill(&mut out).and_then(|result| out.flush().map(|()| result))
    };
    write_aside(path, fill).map_err(|source| Failure::Write { path: path.to_owned(), source })
}

fn write_aside<T>(path: &Path, fill: impl FnOnce(&File) -> io::Result<T>) -> io::Result<T> {
    let is_special = path.symlink_metadata().is_ok() && !path.is_file();
    if is_special || DESCRIPTORS.iter().any(|name| path.starts_with(name)) {
        return fill(&File::create(path)?);
    }
    // Preserve a symlink and replace its target.
    let place = path.canonicalize().unwrap_or_else(|_| path.to_owned());
    // Open the existing file first, to fail if it is read-only.
    let old = place.exists().then(|| File::options().write(true).open(&place)?.metadata()).transpose()?;
    let (aside, file) = match temporary_beside(&place) {
        Err(error) if error.kind() == ErrorKind::PermissionDenied => return fill(&File::create(path)?),
        made => made?,
    };
    interrupt::removes(Some(aside.clone()));
    if let Some(old) = old {
        // Not every file system has permissions.
        let _ = file.set_permissions(old.permissions());
    }
    let written = fill(&file).and_then(|result| {
        // A network file system may report a full disk only now.
        file.sync_all()?;
        fs::rename(&aside, &place).map(|()| result)
    });
    if written.is_err() {
        let _ = fs::remove_file(&aside);
    }
    interrupt::removes(None);
    written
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
