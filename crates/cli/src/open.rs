//! Opens files for the commands that need no [session](crate::session) of their own; `-` is standard input.

use std::path::{Path, PathBuf};

use switchyard_inputs::Error;
pub(crate) use switchyard_inputs::open::{json_in, name_of};

use crate::failure::Failure;
use crate::session;

/// Reads a data file that isn't a table.
pub(crate) fn data_of(path: &Path) -> Result<String, Failure> {
    Ok(session::new().data_of(path)?)
}

/// Reads a configuration file as text.
pub(crate) fn text_of(path: &Path) -> Result<String, Failure> {
    Ok(session::new().text_of(path)?)
}

/// A folder's entries, sorted.
pub(crate) fn entries_of(path: &Path) -> Result<Vec<PathBuf>, Failure> {
    let entries = path.read_dir().and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut entries: Vec<PathBuf> =
        entries.map_err(|source| Error::Open { path: path.to_owned(), source })?;
    entries.sort();
    Ok(entries)
}

/// Expands `*` and `?` in file names, which shells on Windows leave to the program. As in a Unix shell, a pattern
/// without a match stays as it is.
pub(crate) fn expand_wildcards(paths: &[PathBuf]) -> Vec<PathBuf> {
    let matches = |path: &Path| {
        let pattern = wildmatch::WildMatch::new(path.file_name().filter(|_| !path.exists())?.to_str()?);
        let entries = entries_of(&path.with_file_name(".")).ok()?;
        let names = entries.iter().filter_map(|entry| entry.file_name()?.to_str());
        let found: Vec<_> =
            names.filter(|name| pattern.matches(name)).map(|name| path.with_file_name(name)).collect();
        (!found.is_empty()).then_some(found)
    };
    paths.iter().flat_map(|path| matches(path).unwrap_or_else(|| vec![path.clone()])).collect()
}
