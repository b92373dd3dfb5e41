//! The command's [`Session`], which prints its notes right away.

use std::path::Path;

use switchyard_inputs::{Error, Session};

use crate::{paths, show};

/// A session that prints each note once, and refuses to read a file that this call writes.
pub(crate) fn new() -> Session {
    let guard = |path: &Path| paths::check_found(path).map_err(|failure| Error::Usage(failure.to_string()));
    Session::default().with_listener(show::say).with_guard(guard)
}
