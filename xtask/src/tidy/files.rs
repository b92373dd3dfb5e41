//! The text files of the repository: tracked ones, and new ones that git would track.

use super::imports::is_product;
use crate::paths;
use crate::problem::{Outcome, Problem};
use crate::run::answer;

/// A text file.
#[derive(Debug)]
pub(super) struct File {
    /// The path relative to the workspace root, with forward slashes.
    pub(super) path: String,
    pub(super) text: String,
}

impl File {
    #[cfg(test)]
    pub(super) fn new(path: &str, text: &str) -> Self {
        Self { path: path.to_owned(), text: text.to_owned() }
    }

    /// The crate below `crates/` that it belongs to.
    pub(super) fn library(&self) -> Option<Crate<'_>> {
        let (first, rest) = self.path.strip_prefix("crates/")?.split_once('/')?;
        Some(match rest.split_once('/').filter(|_| !is_product(first)) {
            Some((name, path_inside)) => Crate { layer: Some(first), name, path_inside },
            None => Crate { layer: None, name: first, path_inside: rest },
        })
    }
}

/// Where a file lies below `crates/`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Crate<'a> {
    /// The folder that holds the crate, unless it is directly in `crates/`.
    pub(super) layer: Option<&'a str>,
    pub(super) name: &'a str,
    /// The file's path from the crate's folder.
    pub(super) path_inside: &'a str,
}

/// Reads all of the repository's text files.
pub(super) fn all() -> Outcome<Vec<File>> {
    let arguments = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
    let names = answer("git", &arguments).ok_or_else(|| {
        Problem::new("Failed to list files with git. Install git, and run this in a clone of the repository.")
    })?;
    let mut files = Vec::new();
    for path in names.split('\0').filter(|name| !name.is_empty()) {
        // A tracked file may have been deleted a moment ago.
        if let Ok(bytes) = std::fs::read(paths::root().join(path))
            && let Ok(text) = String::from_utf8(bytes)
        {
            files.push(File { path: path.to_owned(), text });
        }
    }
    Ok(files)
}
