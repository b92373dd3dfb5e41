//! Keeps the pages that people read short, and the paths in the architecture guide current.

use super::Finding;
use super::files::File;

/// The most words that `docs/start` and `docs/tasks` may have together.
const WORD_BUDGET: usize = 12_000;

/// The folders whose paths `ARCHITECTURE.md` names.
const FOLDERS: [&str; 8] = ["bench/", "crates/", "docs/", "src/", "tests/", "traces/", "web/", "xtask/"];

pub(super) fn check(files: &[File], findings: &mut Vec<Finding>) {
    let is_guide =
        |file: &&File| file.path.starts_with("docs/start/") || file.path.starts_with("docs/tasks/");
    let words: usize = files.iter().filter(is_guide).map(|file| file.text.split_whitespace().count()).sum();
    if words > WORD_BUDGET {
        let says = format!(
            "Start and Tasks have {words} words, and the limit is {WORD_BUDGET}; move details to Reference"
        );
        findings.push(Finding { path: "docs/tasks".to_owned(), line: 0, says });
    }
    let Some(guide) = files.iter().find(|file| file.path == "ARCHITECTURE.md") else { return };
    for (number, line) in (1..).zip(guide.text.lines()) {
        for path in line.split('`').skip(1).step_by(2) {
            let is_path = FOLDERS.iter().any(|folder| path.starts_with(folder));
            if is_path && !files.iter().any(|file| file.path.starts_with(path)) {
                findings.push(Finding::new(guide, number, format!("{path} does not exist")));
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
    fn start_and_tasks_share_one_budget() {
        let full = "word ".repeat(WORD_BUDGET);
        assert_eq!(found(&[("docs/start/a.md", &full), ("docs/models/b.md", "more")]), []);
        assert_eq!(
            found(&[("docs/start/a.md", &full), ("docs/tasks/b.md", "more")]),
            [("docs/tasks".into(), 0)]
        );
    }

    #[test]
    fn a_path_that_is_gone_is_found() {
        let guide = "`src/a.rs` and `src/` hold `World`.\n`src/b.rs` is gone.";
        assert_eq!(found(&[("ARCHITECTURE.md", guide), ("src/a.rs", "")]), [("ARCHITECTURE.md".into(), 2)]);
    }
}
