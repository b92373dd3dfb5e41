//! Checks the manual's chapters, examples and schemas against the program.

mod examples;
mod output;
mod schemas;

use std::fs;
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn text_of(path: &str) -> String {
    fs::read_to_string(root().join(path)).expect(path)
}

/// The paths of the Markdown files in `docs/` and its folders, relative to `docs/`.
fn pages() -> impl Iterator<Item = String> {
    let paths = ["", "open/", "teach/", "embed/", "cluster/", "models/", "reference/", "evidence/"]
        .into_iter()
        .flat_map(|folder| {
            let entries = fs::read_dir(root().join("docs").join(folder)).unwrap();
            entries.map(move |entry| format!("{folder}{}", entry.unwrap().file_name().display()))
        });
    paths.filter(|path| path.ends_with(".md") && path != "SUMMARY.md")
}

#[test]
fn every_page_is_a_chapter() {
    let contents = text_of("docs/SUMMARY.md");
    for page in pages() {
        assert!(contents.contains(&format!("({page})")), "add {page} to docs/SUMMARY.md");
    }
}
