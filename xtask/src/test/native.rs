//! Runs the Rust tests, two executables at a time, so that one long test doesn't leave the other cores idle.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::{env, thread};

use super::compile::{Executable, compile, test_cargo};
use super::results::{Results, require_tests};
use super::{Plan, Tier};
use crate::paths;
use crate::problem::{Outcome, Problem};
use crate::run::{command, join, run_reading, step};
use crate::skipped::{self, Skipped};

/// Multiplies the size of random searches and generated inputs (`tests/data/lib.rs`).
const SCALE: &str = "SWITCHYARD_TEST_SCALE";

/// Compiles and runs the plan's tests. Returns whether all of them compiled.
pub(super) fn test(plan: &Plan, results: &mut Results) -> bool {
    let mut executables = Vec::new();
    let is_compiled = results.record(step("Compiling the Rust tests", || compile(plan, &mut executables)));
    // The last ones to compile tend to run the longest.
    executables.reverse();
    let outcome = step("Rust tests", || {
        results.merge(run_all(&executables, plan.tier));
        require_tests(results.rust_tests)
    });
    results.record(outcome);
    is_compiled
}

pub(super) fn test_documentation(results: &mut Results) {
    let outcome = step("Examples in doc comments", || {
        run_reading(&mut test_cargo(&["test", "--workspace", "--doc", "--no-fail-fast"])?, |line| {
            count(line, results);
        })
    });
    results.record(outcome);
}

fn run_all(executables: &[Executable], tier: Tier) -> Results {
    let next = AtomicUsize::new(0);
    let work = || {
        let mut results = Results::default();
        while let Some(executable) = executables.get(next.fetch_add(1, Ordering::Relaxed)) {
            results.merge(run_with_traces(executable, tier));
        }
        results
    };
    thread::scope(|threads| {
        let other = threads.spawn(work);
        let mut results = work();
        results.merge(join(other));
        results
    })
}

/// Runs the ordinary tests, then the ignored ones whose third-party traces are present.
fn run_with_traces(executable: &Executable, tier: Tier) -> Results {
    let mut results = Results::default();
    let outcome = run_once(executable, tier, &[], &mut results);
    results.record(outcome);
    let mut arguments = skipped::take_runnable(&mut results.skipped, &paths::traces(), tier == Tier::Release);
    if !arguments.is_empty() {
        arguments.extend(["--ignored", "--exact"].map(str::to_owned));
        let outcome = run_once(executable, tier, &arguments, &mut results);
        results.record(outcome);
    }
    results
}

/// Starts it as Cargo would. Prints its summary, and if it fails, everything but the tests that passed.
fn run_once(executable: &Executable, tier: Tier, arguments: &[String], results: &mut Results) -> Outcome {
    let Executable { path, package, source, filter } = executable;
    let name = source.strip_prefix(paths::root()).unwrap_or(source).display();
    println!("Running {name}{}", if arguments.is_empty() { "" } else { " on third-party traces" });
    let mut test = command(path);
    if tier == Tier::Release && env::var_os(SCALE).is_none() {
        test.env(SCALE, "1");
    }
    let output =
        test.args(filter).args(arguments).current_dir(package).env("CARGO_MANIFEST_DIR", package).output();
    let output =
        output.map_err(|error| Problem::new(format!("Failed to start {}: {error}.", path.display())))?;
    let printed = String::from_utf8_lossy(&output.stdout);
    printed.lines().for_each(|line| count(line, results));
    if output.status.success() {
        println!("{name}: {}", printed.trim_end().lines().last().unwrap_or_default());
        return Ok(());
    }
    let lines: Vec<_> = printed.lines().filter(|line| !line.ends_with(" ... ok")).collect();
    println!("{}\n{}", lines.join("\n"), String::from_utf8_lossy(&output.stderr));
    let failed = lines.iter().filter_map(|line| line.strip_prefix("test ")?.strip_suffix(" ... FAILED"));
    let failed: String = failed.flat_map(|test| ["\n    ", test]).collect();
    Err(Problem::new(format!("Tests of {name} failed ({}) in {}{failed}", output.status, path.display())))
}

/// Counts skipped tests, and reads `test result: ok. 12 passed; 0 failed; ...`.
fn count(line: &str, results: &mut Results) {
    let passed = line.strip_prefix("test result: ok. ").and_then(|rest| rest.split(' ').next()?.parse().ok());
    results.rust_tests += passed.unwrap_or(0);
    results.skipped.extend(Skipped::by_cargo(line));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_successful_runs_are_counted() {
        let mut results = Results::default();
        count("test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured", &mut results);
        count("test result: FAILED. 11 passed; 1 failed", &mut results);
        assert_eq!(results.rust_tests, 12);
    }

    #[cfg(unix)]
    #[test]
    fn every_failing_executable_is_reported() {
        let executables = [("false", "a.rs"), ("true", "b.rs"), ("false", "c.rs"), ("./missing", "d.rs")]
            .map(|(path, source)| Executable {
                path: path.into(),
                package: paths::root(),
                source: source.into(),
                filter: Vec::new(),
            });
        let message =
            run_all(&executables, Tier::Gate).verdict().unwrap_or_else(|problem| problem.to_string());
        assert_eq!(
            ["a.rs", "b.rs", "c.rs", "missing"].map(|name| message.contains(name)),
            [true, false, true, true]
        );
    }
}
