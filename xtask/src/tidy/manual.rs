//! Keeps the paths in the architecture guide and in module comments current.

use super::Finding;
use super::files::File;

/// Code in backticks that starts with one of these is a path.
const FOLDERS: [&str; 8] = ["bench/", "crates/", "docs/", "src/", "tests/", "traces/", "web/", "xtask/"];

pub(super) fn check(files: &[File], findings: &mut Vec<Finding>) {
    for file in files {
        check_paths(file, files, findings);
    }
}

/// A path can start at the root of the workspace, or at that of the file's crate.
fn check_paths(file: &File, files: &[File], findings: &mut Vec<Finding>) {
    let exists = |path: &str| files.iter().any(|file| file.path.starts_with(path));
    let is_guide = |line: &&str| file.path == "ARCHITECTURE.md" || line.starts_with("//!");
    for (number, line) in (1..).zip(file.text.lines().take_while(is_guide)) {
        for path in line.split('`').skip(1).step_by(2) {
            // C files belong to Slurm, whose source some modules cite.
            let is_path = FOLDERS.iter().any(|folder| path.starts_with(folder)) && !path.ends_with(".c");
            let folder = file.library().and_then(|owner| file.path.strip_suffix(owner.path_inside));
            if is_path && !exists(path) && !folder.is_some_and(|folder| exists(&format!("{folder}{path}"))) {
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
    fn a_path_that_is_gone_is_found() {
        let guide = "`src/a.rs` and `src/` hold `World`.\n`src/b.rs` is gone.";
        assert_eq!(found(&[("ARCHITECTURE.md", guide), ("src/a.rs", "")]), [("ARCHITECTURE.md".into(), 2)]);
        let module = "//! Edit `src/a.rs`,\n//! and `docs/b.md`.";
        assert_eq!(found(&[("crates/base/x/src/a.rs", module)]), [("crates/base/x/src/a.rs".into(), 2)]);
    }
}
