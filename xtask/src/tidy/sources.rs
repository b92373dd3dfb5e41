//! Rules for Rust sources: file headers, file length and names that library crates may not use.

use super::Finding;
use super::files::File;

/// Maximum file length. A longer file should be split.
const MOST_LINES: usize = 500;

/// What no crate may name, except those that are listed with it.
const RESTRICTED: [(&str, &[&str]); 3] = [
    ("bevy", &["cluster3d", "hero"]),
    ("egui", &["drawing", "panels"]),
    ("all_faults", &["sim", "terminal"]),
];

pub(super) fn check(file: &File, findings: &mut Vec<Finding>) {
    if !file.path.ends_with(".rs") {
        return;
    }
    check_shape(file, findings);
    if let Some(library) = file.library() {
        check_names(file, library.name, findings);
        if !is_test_file(library.path_inside) {
            check_includes(file, library.path_inside, findings);
        }
    }
}

fn check_shape(file: &File, findings: &mut Vec<Finding>) {
    if !file.text.starts_with("//!") {
        let says = "the file must start with a `//!` comment that explains its purpose";
        findings.push(Finding::new(file, 1, says));
    }
    let lines = file.text.lines().count();
    if lines > MOST_LINES {
        let says = format!("the file has {lines} lines, but the limit is {MOST_LINES}; split it");
        findings.push(Finding::new(file, 0, says));
    }
}

fn check_names(file: &File, library: &str, findings: &mut Vec<Finding>) {
    for (number, line) in code_lines(&file.text) {
        for (name, users) in RESTRICTED {
            if !users.contains(&library) && names(line, name) {
                let says = format!("the {library} crate must not use `{name}`");
                findings.push(Finding::new(file, number, says));
            }
        }
    }
}

/// Reports includes from outside the crate's folder, which would be missing from its package.
fn check_includes(file: &File, path_inside: &str, findings: &mut Vec<Finding>) {
    let outside = format!("!(\"{}", "../".repeat(path_inside.split('/').count()));
    for (number, line) in code_lines(&file.text) {
        if line.contains("include") && line.contains(&outside) {
            findings.push(Finding::new(
                file,
                number,
                "this includes a file outside the crate, which would be missing from its package",
            ));
        }
    }
}

/// Whether a file is test or build code, which is exempt from the rule on includes.
fn is_test_file(path: &str) -> bool {
    let is_test =
        |part| matches!(part, "tests" | "benches" | "examples" | "tests.rs" | "testing.rs" | "build.rs");
    path.ends_with("_tests.rs") || path.split('/').any(is_test)
}

/// Lines outside comments and outside `#[cfg(test)] mod ... { }`, with their numbers from one.
pub(super) fn code_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut after_attribute = false;
    let mut in_tests = false;
    text.lines().enumerate().filter_map(move |(index, line)| {
        if in_tests {
            in_tests = line != "}";
            return None;
        }
        in_tests = after_attribute && line.starts_with("mod ") && line.ends_with('{');
        after_attribute = line == "#[cfg(test)]";
        let code = line.split("//").next().unwrap_or_default();
        (!in_tests && !code.trim().is_empty()).then_some((index + 1, code))
    })
}

/// Whether `name` appears in the line as a whole word.
fn names(line: &str, name: &str) -> bool {
    let is_word = |character: char| character.is_alphanumeric() || character == '_';
    line.match_indices(name).any(|(start, _)| {
        let before = line[..start].chars().next_back();
        let after = line[start + name.len()..].chars().next();
        !before.is_some_and(is_word) && !after.is_some_and(is_word)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(path: &str, text: &str) -> Vec<usize> {
        let mut findings = Vec::new();
        check(&File::new(path, text), &mut findings);
        findings.iter().map(|finding| finding.line).collect()
    }

    #[test]
    fn a_file_opens_with_its_reason_and_ends_in_time() {
        assert_eq!(found("src/main.rs", "//! Why.\n"), [0; 0]);
        assert_eq!(found("src/main.rs", "fn main() {}\n"), [1]);
        let long = format!("//! Why.\n{}", "\n".repeat(MOST_LINES));
        assert_eq!(found("src/main.rs", &long), [0]);
    }

    #[test]
    fn names_are_found_in_code_alone() {
        let text = "//! egui in words.\nuse egui::Ui;\n// bevy\nfn beguile() {}\n";
        assert_eq!(found("crates/simulation/sim/src/world.rs", text), [2]);
        assert_eq!(found("crates/page/panels/src/lib.rs", text), [0; 0]);
    }

    #[test]
    fn inline_tests_are_free_but_what_follows_is_not() {
        let text = "//! Why.\n#[cfg(test)]\nmod tests {\n    use egui::Ui;\n}\nuse bevy::app;\n";
        assert_eq!(found("crates/simulation/raft/src/log.rs", text), [6]);
        let text = "//! Why.\n#[cfg(test)]\nmod tests;\nuse bevy::app;\n";
        assert_eq!(found("crates/simulation/raft/src/log.rs", text), [4]);
    }

    #[test]
    fn included_files_are_inside_the_crate() {
        let text = "//! Why.\ninclude_str!(\"../a\");\ninclude_bytes!(\"../../a\");\n";
        assert_eq!(found("crates/page/panels/src/fonts.rs", text), [3]);
    }

    #[test]
    fn only_the_app_draws() {
        assert_eq!(found("crates/page/view/src/lib.rs", "//! No bevy.\nuse bevy::prelude;\n"), [2]);
        assert_eq!(found("src/scene.rs", "//! Why.\nuse bevy::prelude;\n"), [0; 0]);
    }
}
