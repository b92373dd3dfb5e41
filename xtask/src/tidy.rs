//! `cargo xtask tidy`: automated checks of the repository's conventions.

mod app_layers;
mod files;
mod imports;
mod manual;
mod sources;
mod traces;
mod version;

use crate::problem::{Outcome, Problem};
use files::File;

/// A rule violation, with its location and how to fix it.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Finding {
    path: String,
    /// The line number starting at 1, or 0 for the whole file.
    line: usize,
    says: String,
}

impl Finding {
    fn new(file: &File, line: usize, says: impl Into<String>) -> Self {
        Self { path: file.path.clone(), line, says: says.into() }
    }
}

/// Checks all files of the repository.
pub(crate) fn tidy() -> Outcome {
    let files = files::all()?;
    let mut findings = Vec::new();
    for file in &files {
        sources::check(file, &mut findings);
        app_layers::check(file, &mut findings);
        traces::check(file, &mut findings);
        version::check(file, &mut findings);
    }
    imports::check(&files, &mut findings);
    manual::check(&files, &mut findings);
    findings.sort();
    for finding in &findings {
        println!("{}:{}: {}", finding.path, finding.line, finding.says);
    }
    match findings.len() {
        0 => {
            println!("Checked {} files and found no problems.", files.len());
            Ok(())
        }
        count => Err(Problem::new(format!("Convention violations found: {count}. See the list above."))),
    }
}
