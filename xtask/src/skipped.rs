//! The tests that did not run, usually because a third-party trace is missing.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// How many of the missing traces the summary names.
const TRACES_NAMED: usize = 3;

/// A test that its runner left out.
#[derive(Debug, PartialEq)]
pub(crate) struct Skipped {
    name: String,
    reason: Reason,
}

#[derive(Debug, PartialEq)]
enum Reason {
    MissingTraces(Vec<String>),
    Stated(String),
}

impl Skipped {
    pub(crate) fn new(name: &str, reason: &str) -> Self {
        Self { name: name.to_owned(), reason: Reason::Stated(reason.to_owned()) }
    }

    /// Reads `test kth::log_prefix_easy ... ignored, needs a.swf`.
    pub(crate) fn by_cargo(line: &str) -> Option<Self> {
        let (name, reason) = line.strip_prefix("test ")?.split_once(" ... ignored")?;
        Some(Self::new(name, reason.strip_prefix(", ").unwrap_or("ignored")))
    }

    /// Reads `﹣ a.swf plays to the end (0.1ms) # needs a.swf`, from Node's spec reporter.
    pub(crate) fn by_node(line: &str) -> Option<Self> {
        let (test, reason) = line.split_once("﹣ ")?.1.rsplit_once(" # ")?;
        let name = test.rsplit_once(" (").filter(|_| test.ends_with("ms)")).map_or(test, |(name, _)| name);
        Some(Self::new(name, reason))
    }
}

/// Removes the tests whose traces are all in `folder` and returns their names. The others keep only their missing
/// traces as the reason. A very slow test lists `--release` among its needs.
pub(crate) fn take_runnable(ignored: &mut Vec<Skipped>, folder: &Path, release: bool) -> Vec<String> {
    let is_met = |need: &str| if need == "--release" { release } else { is_present(folder, need) };
    let mut runnable = Vec::new();
    for mut test in std::mem::take(ignored) {
        if let Reason::Stated(reason) = &test.reason
            && let Some(needed) = reason.strip_prefix("needs ")
        {
            let missing: Vec<_> = needed.split(", ").filter(|need| !is_met(need)).collect();
            if missing.is_empty() {
                runnable.push(test.name);
                continue;
            }
            test.reason = if missing.contains(&"--release") {
                Reason::Stated("only in the release check".to_owned())
            } else {
                Reason::MissingTraces(missing.into_iter().map(str::to_owned).collect())
            };
        }
        ignored.push(test);
    }
    runnable
}

/// A name that ends in `*` is present if any file matches it.
fn is_present(folder: &Path, trace: &str) -> bool {
    let Some(pattern) = trace.strip_suffix('*') else { return folder.join(trace).is_file() };
    let (subfolder, prefix) = pattern.rsplit_once('/').unwrap_or(("", pattern));
    let mut files = fs::read_dir(folder.join(subfolder)).into_iter().flatten().flatten();
    files.any(|file| file.file_name().to_string_lossy().starts_with(prefix))
}

/// Counts the tests for each reason, and names a test that is the only one with its reason.
pub(crate) fn summary(skipped: &[Skipped], folder: &Path) -> String {
    let mut groups = BTreeMap::<&str, Vec<&str>>::new();
    let mut traces = BTreeSet::new();
    for test in skipped {
        let reason = match &test.reason {
            Reason::MissingTraces(missing) => {
                traces.extend(missing.iter().map(String::as_str));
                "missing third-party traces"
            }
            Reason::Stated(reason) => reason,
        };
        groups.entry(reason).or_default().push(&test.name);
    }
    let mut text = "Skipped:".to_owned();
    for (reason, names) in groups {
        text += &match names[..] {
            [name] => format!("\n  - {name}: {reason}"),
            _ => format!("\n  - {} tests: {reason}", names.len()),
        };
    }
    if !traces.is_empty() {
        let mut named = traces.iter().copied().take(TRACES_NAMED).collect::<Vec<_>>().join(", ");
        if traces.len() > TRACES_NAMED {
            named += &format!(" and {} more", traces.len() - TRACES_NAMED);
        }
        text += &format!(
            "\nNot found in {}: {named}.\nThe traces are optional. See docs/evidence/validation.md#third-party-traces.",
            folder.display()
        );
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::paths;

    #[test]
    fn skipped_tests_are_read_from_both_runners() {
        let expected = Some(Skipped::new("a (b)", "needs c.swf"));
        assert_eq!(Skipped::by_cargo("test a (b) ... ignored, needs c.swf"), expected);
        assert_eq!(Skipped::by_node("    ﹣ a (b) (0.31ms) # needs c.swf"), expected);
        assert_eq!(Skipped::by_cargo("test a ... ok"), None);
        assert_eq!(Skipped::by_cargo("test result: ok. 1 passed; 0 failed; 1 ignored"), None);
        assert_eq!(Skipped::by_node("✔ job # 1 starts (81ms)"), None);
    }

    #[test]
    fn a_slow_test_waits_for_the_release_check() {
        let ignored = || vec![Skipped::new("slow", "needs Cargo.toml, --release")];
        assert!(take_runnable(&mut ignored(), &paths::root(), false).is_empty());
        assert_eq!(take_runnable(&mut ignored(), &paths::root(), true), ["slow"]);
    }

    #[test]
    fn a_test_runs_only_if_all_its_files_are_present() {
        let lines = [
            "test present ... ignored, needs Cargo.toml, src/skip*",
            "test partly ... ignored, needs Cargo.toml, a.swf, src/z*, golden/*",
            "test absent ... ignored, needs a.swf, b.swf",
            "test other ... ignored",
        ];
        let mut ignored = lines.into_iter().filter_map(Skipped::by_cargo).collect();
        assert_eq!(take_runnable(&mut ignored, &paths::root().join("xtask"), false), ["present"]);
        assert_eq!(
            summary(&ignored, Path::new("here")),
            "Skipped:\n  - other: ignored\n  - 2 tests: missing third-party traces\n\
             Not found in here: a.swf, b.swf, golden/* and 1 more.\n\
             The traces are optional. See docs/evidence/validation.md#third-party-traces."
        );
    }
}
