//! Keeps the manual short, and the paths in the architecture guide and in module comments current.

use super::Finding;
use super::files::File;

/// The most handwritten words that the Markdown files under each path may have together.
const BUDGETS: [(&str, usize); 8] = [
    ("ARCHITECTURE.md", 1_900),
    ("docs/open/", 3_575),
    ("docs/teach/", 9_075),
    ("docs/embed/", 8_350),
    ("docs/cluster/", 8_000),
    ("docs/models/", 6_375),
    ("docs/reference/", 7_925),
    ("docs/evidence/", 5_850),
];

/// How the first and last lines of examples and generated tables begin.
const UNCOUNTED: [(&str, &str); 3] =
    [("```", "```"), ("<!-- generated:", "<!-- end"), ("<!-- bench ", "<!-- /bench")];

/// Code in backticks that starts with one of these is a path.
const FOLDERS: [&str; 8] = ["bench/", "crates/", "docs/", "src/", "tests/", "traces/", "web/", "xtask/"];

pub(super) fn check(files: &[File], findings: &mut Vec<Finding>) {
    for (path, budget) in BUDGETS {
        let pages = files.iter().filter(|file| file.path.starts_with(path) && file.path.ends_with(".md"));
        let words: usize = pages.map(|file| handwritten_words(&file.text)).sum();
        if words > budget {
            let says = format!(
                "it has {words} words, but the limit is {budget}; see \"The manual\" in CONTRIBUTING.md"
            );
            findings.push(Finding { path: path.to_owned(), line: 0, says });
        }
    }
    for file in files {
        check_paths(file, files, findings);
    }
}

fn handwritten_words(page: &str) -> usize {
    let (mut lines, mut words) = (page.lines(), 0);
    while let Some(line) = lines.next() {
        if let Some((_, end)) = UNCOUNTED.iter().find(|(start, _)| line.starts_with(start)) {
            lines.find(|line| line.starts_with(end));
        } else if !line.starts_with("<!--") {
            words += line.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count();
        }
    }
    words
}

/// A path can start at the root of the workspace, or at that of the file's crate.
fn check_paths(file: &File, files: &[File], findings: &mut Vec<Finding>) {
    let exists = |path: &str| files.iter().any(|file| file.path.starts_with(path));
    let is_guide = |line: &&str| file.path == "ARCHITECTURE.md" || line.starts_with("//!");
    for (number, line) in (1..).zip(file.text.lines().take_while(is_guide)) {
        for path in line.split('`').skip(1).step_by(2) {
            // C files belong to Slurm, whose source some modules cite.
            let is_path = FOLDERS.iter().any(|folder| path.starts_with(folder)) && !path.ends_with(".c");
            let is_in_crate = |name| exists(&format!("crates/{name}/{path}"));
            if is_path && !exists(path) && !file.library().is_some_and(is_in_crate) {
                findings.push(Finding::new(file, number, format!("{path} does not exist")));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(files: &[(&str, &str)]) -> Vec<(String, usize)> {
        let files: Vec<_> = files.iter().map(|(path, text)| File::new(path, text)).collect();
        let mut findings = Vec::new();
        check(&files, &mut findings);
        findings.into_iter().map(|finding| (finding.path, finding.line)).collect()
    }

    #[test]
    fn the_pages_of_a_part_share_one_budget() {
        let full = "word ".repeat(BUDGETS[1].1);
        assert_eq!(found(&[("docs/open/a.md", &full), ("docs/models/b.md", "more")]), []);
        assert_eq!(
            found(&[("docs/open/a.md", &full), ("docs/open/b.md", "more")]),
            [("docs/open/".into(), 0)]
        );
    }

    #[test]
    fn examples_markup_and_generated_tables_are_free() {
        let page =
            "# One\n<!-- live -->\n```sh\nls\n```\n<!-- generated: a -->\nb\n<!-- end -->\n| two | three |";
        assert_eq!(handwritten_words(page), 3);
    }

    #[test]
    fn a_path_that_is_gone_is_found() {
        let guide = "`src/a.rs` and `src/` hold `World`.\n`src/b.rs` is gone.";
        assert_eq!(found(&[("ARCHITECTURE.md", guide), ("src/a.rs", "")]), [("ARCHITECTURE.md".into(), 2)]);
        let module = "//! Edit `src/a.rs`,\n//! and `docs/b.md`.";
        assert_eq!(found(&[("crates/x/src/a.rs", module)]), [("crates/x/src/a.rs".into(), 2)]);
    }
}
