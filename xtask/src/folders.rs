//! Copies, replaces and removes folders.

use std::path::Path;
use std::time::Duration;
use std::{fs, io};

use crate::problem::{Outcome, Problem};

/// Replaces `folder` with the one that `make` creates, so that a running server never sees a partial build.
pub(crate) fn replace(folder: &Path, make: impl FnOnce(&Path) -> Outcome) -> Outcome {
    let next = folder.with_extension("next");
    remove(&next)?;
    make(&next)?;
    remove(folder)?;
    retry_while_locked(|| fs::rename(&next, folder)).map_err(|error| problem(folder, &error))
}

/// On Windows, a virus scanner locks new files for a moment. This keeps trying for about ten seconds.
fn retry_while_locked(mut attempt: impl FnMut() -> io::Result<()>) -> io::Result<()> {
    const SHARING_VIOLATION: i32 = 32;
    let is_locked = |error: &io::Error| {
        error.kind() == io::ErrorKind::PermissionDenied
            || (cfg!(windows) && error.raw_os_error() == Some(SHARING_VIOLATION))
    };
    for doublings in 0..10 {
        match attempt() {
            Err(error) if is_locked(&error) => std::thread::sleep(Duration::from_millis(10 << doublings)),
            outcome => return outcome,
        }
    }
    attempt()
}

/// Copies a file, or the contents of a folder.
pub(crate) fn copy(from: &Path, to: &Path) -> Outcome {
    if !from.is_dir() {
        return fs::copy(from, to).map(drop).map_err(|error| problem(from, &error));
    }
    fs::create_dir_all(to).map_err(|error| problem(to, &error))?;
    for entry in fs::read_dir(from).map_err(|error| problem(from, &error))? {
        let name = entry.map_err(|error| problem(from, &error))?.file_name();
        copy(&from.join(&name), &to.join(&name))?;
    }
    Ok(())
}

pub(crate) fn remove(folder: &Path) -> Outcome {
    match retry_while_locked(|| fs::remove_dir_all(folder)) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(problem(folder, &error)),
        _ => Ok(()),
    }
}

fn problem(path: &Path, error: &io::Error) -> Problem {
    Problem::new(format!("{}: {error}.", path.display()))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn only_a_locked_folder_is_tried_again() {
        let succeeds_after = |kind: io::ErrorKind| {
            let mut outcomes = [Err(kind.into()), Err(kind.into()), Ok(())].into_iter();
            retry_while_locked(|| outcomes.next().unwrap()).is_ok()
        };
        assert!(succeeds_after(io::ErrorKind::PermissionDenied));
        assert!(!succeeds_after(io::ErrorKind::NotFound));
    }
}
