//! The command's [`Session`], which prints its notes right away and remembers every file that it reads.

use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};

use switchyard_inputs::Session;

use crate::show;

/// A session that prints each note once. All of the command's inputs are read through one.
pub(crate) fn new() -> Session {
    Session::default().with_listener(show::say).with_read_listener(|path| files_read().push(path.to_owned()))
}

/// The files that this call has opened so far. `-` is standard input.
pub(crate) fn files_read() -> MutexGuard<'static, Vec<PathBuf>> {
    static FILES: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());
    FILES.lock().unwrap_or_else(PoisonError::into_inner)
}
