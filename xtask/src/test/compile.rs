//! Compiles the Rust tests, in a way that lets the larger checks reuse everything that the short one compiled.

use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Command, Stdio};

use serde_json::Value;

use super::{Plan, Tier};
use crate::problem::Outcome;
use crate::run::{cargo, for_check, run, spawn, step, wait};
use crate::{paths, wrapper};

/// Includes the Python package's native module.
pub(super) const EXTENSION: &str = "--features=switchyard-python/extension";

/// The short check's targets: the app's tests, and each integration test with one of these names. It selects targets
/// rather than packages, because other packages would give dependencies other features, and so compile them again.
const SHORT_TARGETS: [&str; 3] = ["--bin=switchyard-app", "--test=all", "--test=raft"];
/// The slowest modules of those targets, which the short check leaves to the gate.
const SLOW_MODULES: [&str; 6] = [
    "tests::truth::",
    "tests::recorded::",
    "seed_lab_slurm::",
    "failover::laws::",
    "damaged_files::",
    "write::",
];

/// A compiled test executable.
#[derive(Debug, PartialEq)]
pub(super) struct Executable {
    pub(super) path: PathBuf,
    /// The folder of its package.
    pub(super) package: PathBuf,
    /// Its root source file.
    pub(super) source: PathBuf,
    /// The arguments that select which of its tests to run.
    pub(super) filter: Vec<&'static str>,
}

/// A Cargo command with the settings that all test builds share.
pub(super) fn test_cargo(arguments: &[&str]) -> Outcome<Command> {
    let mut command = cargo(arguments);
    wrapper::enable(for_check(&mut command).arg("--locked"))?;
    Ok(command)
}

/// Adds the plan's executables to `compiled`, even if some others fail to compile.
pub(super) fn compile(plan: &Plan, compiled: &mut Vec<Executable>) -> Outcome {
    let mut command = if plan.tier == Tier::Short {
        test_cargo(&[["test", "--no-run", "--workspace"], SHORT_TARGETS].concat())?
    } else {
        test_cargo(&["build", "--profile=test", "--workspace", "--tests", "--keep-going"])?
    };
    let mut child = spawn(command.arg("--message-format=json-render-diagnostics").stdout(Stdio::piped()))?;
    if let Some(output) = child.stdout.take() {
        let executables =
            BufReader::new(output).lines().map_while(Result::ok).filter_map(|line| parse(&line, plan));
        compiled.extend(executables);
    }
    wait(&command, child)
}

/// Builds the command and the harness for real hosts. After the Rust tests, there is nothing left to compile.
pub(super) fn programs() -> Outcome {
    step("Compiling the command", || {
        run(with_test_libraries()?.args(["--bin=switchyard", "--bin=real-hosts"]))
    })
}

/// The command that [`programs`] builds.
pub(super) fn switchyard() -> PathBuf {
    paths::program(&paths::target().join("debug"), "switchyard")
}

/// Builds the Python package's native module for Linux, and returns its path.
pub(super) fn python_module() -> Outcome<PathBuf> {
    step("Compiling the Python module", || {
        run(with_test_libraries()?.args(["--lib", EXTENSION]).env("PYO3_BUILD_EXTENSION_MODULE", "1"))
    })?;
    Ok(paths::target().join("debug/libswitchyard_native.so"))
}

/// A build that reuses the tests' libraries. Cargo enables the features of dev-dependencies only if a test is
/// selected, so this selects a small one.
fn with_test_libraries() -> Outcome<Command> {
    test_cargo(&["build", "--profile=test", "--workspace", "--test=replica"])
}

/// The arguments that select the plan's tests in this target.
fn filter(target: &str, plan: &Plan) -> Vec<&'static str> {
    if plan.tier == Tier::Short {
        SLOW_MODULES.into_iter().flat_map(|module| ["--skip", module]).collect()
    } else if plan.skip_short && SHORT_TARGETS.contains(&target) {
        SLOW_MODULES.to_vec()
    } else {
        Vec::new()
    }
}

/// Reads one of Cargo's JSON messages.
fn parse(line: &str, plan: &Plan) -> Option<Executable> {
    let message =
        serde_json::from_str::<Value>(line).ok().filter(|message| message["profile"]["test"] == true)?;
    let path = |value: &Value| value.as_str().map(PathBuf::from);
    let target = &message["target"];
    let option = format!("--{}={}", target["kind"][0].as_str()?, target["name"].as_str()?);
    Some(Executable {
        path: path(&message["executable"])?,
        package: path(&message["manifest_path"])?.parent()?.to_owned(),
        source: path(&target["src_path"])?,
        filter: filter(&option, plan),
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn only_test_executables_are_collected() {
        let test = r#"{"profile":{"test":true},"executable":"x","manifest_path":"a/Cargo.toml",
            "target":{"kind":["test"],"name":"raft","src_path":"a/lib.rs"}}"#;
        assert_eq!(
            parse(test, &Plan::parse("--gate --skip-short")),
            Some(Executable {
                path: "x".into(),
                package: "a".into(),
                source: "a/lib.rs".into(),
                filter: SLOW_MODULES.to_vec()
            })
        );
        assert_eq!(parse(&test.replace("true", "false"), &Plan::parse("")), None);
        assert_eq!(parse(r#"{"reason":"build-finished"}"#, &Plan::parse("")), None);
    }

    #[test]
    fn skip_short_runs_what_the_short_check_left_out() {
        let rest = Plan::parse("--gate --skip-short");
        let mut skipped = filter("--test=raft", &Plan::parse(""));
        skipped.retain(|argument| *argument != "--skip");
        assert_eq!(filter("--test=raft", &rest), skipped);
        assert!(filter("--lib=raft", &rest).is_empty());
        assert!(filter("--test=raft", &Plan::parse("--release --skip-short")).is_empty());
        assert!(filter("--test=raft", &Plan::parse("--gate")).is_empty());
    }
}
