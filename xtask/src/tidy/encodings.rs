//! Only `compat` modules may know how newer data is stored inside the fields of released structs.

use super::Finding;
use super::files::File;
use super::sources::{code_lines, is_test_file};

/// The crates that schedule and simulate. They decode their input once, and then read real fields.
const ENGINES: &[&str] = &["scheduler", "kube", "queues", "pods", "sim"];

/// The crates that a rule applies to.
#[derive(Clone, Copy)]
enum Scope {
    AllCratesAndApp,
    AllCrates,
    Only(&'static [&'static str]),
}

struct Rule {
    scope: Scope,
    /// Pieces of code without whitespace.
    patterns: &'static [&'static str],
    advice: &'static str,
}

const RULES: &[Rule] = &[
    Rule {
        scope: Scope::AllCratesAndApp,
        patterns: &["Command::SetLimits", ".as_extended()"],
        advice: "`SetLimits` also carries other commands; match on `decode()`, or call `Command::time_limits`",
    },
    Rule {
        scope: Scope::AllCrates,
        patterns: &[
            "STORED_PREFIX",
            "::parse_feature",
            "JobConstraints::is_option",
            "::InEnvironment",
            "::OnHardware",
        ],
        advice: "only a `compat` module may know this encoding; use or add an accessor there",
    },
    Rule {
        scope: Scope::AllCrates,
        patterns: &["scenario.workload", "scenario().workload"],
        advice: "this field also stores the site, hardware and queues; use `jobs()` or `jobs_mut()`",
    },
    Rule {
        scope: Scope::AllCrates,
        patterns: &[".qos.len()", "site.qos.is_empty()"],
        advice: "`Site::qos` also stores the quotas; use `qos_count()`",
    },
    Rule {
        scope: Scope::Only(ENGINES),
        patterns: &["site.qos", "site().qos", ".qos.iter()", "site.quotas()", "site().quotas()"],
        advice: "`Site::qos` also stores the quotas; read the decoded `QosTable`",
    },
    Rule {
        scope: Scope::Only(ENGINES),
        patterns: &[
            "terms.features",
            "terms.resources()",
            ".plain_features()",
            ".has_options()",
            ".option(JobOption",
            ".flag(JobOption",
        ],
        advice: "a job's `features` also store its named resources and options; read the decoded `JobExtras`",
    },
    Rule {
        scope: Scope::Only(ENGINES),
        patterns: &["class.features", "class.resources()"],
        advice: "a class's `features` also store named resources and the topology; read the `Fleet`",
    },
    Rule {
        scope: Scope::Only(ENGINES),
        patterns: &[".extended()"],
        advice: "this parses labels; use `extended_resources()` of a `DecodedPod` or `DecodedNode`",
    },
    Rule {
        scope: Scope::Only(&["kube", "queues"]),
        patterns: &[".policies()"],
        advice: "this parses selector terms; read the spread rules of a `DecodedPod`",
    },
];

pub(super) fn check(file: &File, findings: &mut Vec<Finding>) {
    let library = file.library();
    let is_app = file.path.starts_with("src/") && !file.path.starts_with("src/tests/");
    let is_compat = file.path.split('/').any(|part| part == "compat" || part == "compat.rs");
    if !file.path.ends_with(".rs") || is_compat || is_test_file(&file.path) {
        return;
    }
    let applies = |rule: &&Rule| match rule.scope {
        Scope::AllCratesAndApp => is_app || library.is_some(),
        Scope::AllCrates => library.is_some(),
        Scope::Only(libraries) => library.is_some_and(|name| libraries.contains(&name)),
    };
    for (number, code) in joined_lines(&file.text) {
        for rule in RULES.iter().filter(applies) {
            if let Some(pattern) = rule.patterns.iter().find(|pattern| contains(&code, pattern)) {
                findings.push(Finding::new(file, number, format!("`{pattern}`: {}", rule.advice)));
            }
        }
    }
}

/// Lines of code without whitespace or string literals. A method chain that rustfmt has wrapped becomes one line again.
fn joined_lines(text: &str) -> Vec<(usize, String)> {
    let mut lines: Vec<(usize, String)> = Vec::new();
    for (number, line) in code_lines(text) {
        let code: String = line.split('"').step_by(2).flat_map(str::split_whitespace).collect();
        match lines.last_mut() {
            Some((_, previous)) if code.starts_with('.') => previous.push_str(&code),
            _ => lines.push((number, code)),
        }
    }
    lines
}

/// Whether the code contains the pattern, other than as the start of a longer name such as `site.qos_table`.
fn contains(code: &str, pattern: &str) -> bool {
    let is_name = |character: char| character.is_alphanumeric() || character == '_';
    code.match_indices(pattern)
        .any(|(start, _)| !pattern.ends_with(is_name) || !code[start + pattern.len()..].starts_with(is_name))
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
    fn commands_are_decoded_before_they_are_matched() {
        let text = "Command::SetLimits(_) => 1,\nOp::SetLimits(_) => 2,\ncommand.as_extended();\n";
        for path in ["crates/link/src/origin.rs", "src/driver/new_run.rs"] {
            assert_eq!(found(path, text), [1, 3], "{path}");
        }
        assert_eq!(found("crates/sim/src/compat/command.rs", text), [0; 0]);
    }

    #[test]
    fn engines_may_not_read_encoded_fields() {
        let text = "let a = &site.qos;\nlet b = site.qos_table();\nlet c = job\n    .terms\n    .features\n    .len();\n\
                    fail(\"site.qos\"); // site.qos\nlet d = pod.extended();\nlet e = pod.extended_resources();\n";
        assert_eq!(found("crates/scheduler/src/pass.rs", text), [1, 3, 8]);
        assert_eq!(found("crates/site/src/reader.rs", text), [0; 0]);
    }

    #[test]
    fn only_compat_modules_and_tests_may_know_an_encoding() {
        let text = "name.strip_prefix(NamedResources::STORED_PREFIX);\nscenario.workload = jobs;\n";
        assert_eq!(found("crates/run/src/planner.rs", text), [1, 2]);
        for path in
            ["crates/kube/src/compat.rs", "crates/model/src/compat/quotas.rs", "crates/sim/tests/all/a.rs"]
        {
            assert_eq!(found(path, text), [0; 0], "{path}");
        }
    }
}
