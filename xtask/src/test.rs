//! `cargo xtask test`: the short check, and with `--all`, the whole one.

mod compile;
mod native;
mod prerequisites;
mod results;
mod site;
pub(crate) mod wrapper;

use std::path::Path;
use std::thread;
use std::time::Instant;

use crate::problem::Outcome;
use crate::run::{cargo, command, for_check, run, step, step_table};
use crate::skipped::{self, Skipped};
use crate::{node, package, paths, python, real_hosts, tidy, tools};
use compile::HEADLESS;
use results::Results;

/// Which checks to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// What needs only rustup and a C compiler.
    Short,
    /// Everything that `Short` leaves out.
    Rest,
    /// Both.
    All,
}

impl Scope {
    /// Whether this scope tests the package in `folder`.
    fn includes(self, folder: &Path) -> bool {
        let is_short = SHORT_CRATES.iter().any(|name| folder.ends_with(Path::new("crates").join(name)));
        self == Scope::All || is_short == (self == Scope::Short)
    }
}

/// The folders in `crates/` that the short check tests.
const SHORT_CRATES: &[&str] = &[
    "model",
    "fabric",
    "kube",
    "pods",
    "queues",
    "site",
    "workload",
    "scheduler",
    "raft",
    "sim",
    "format",
    "settings",
    "inputs",
    "forecast",
    "incident",
    "engine",
    "report",
];

const LEFT_OUT: &str = "\
This was the short check, which tests the simulation and the engine. It left out:
  - the tests of the command, the page, the labs and the libraries
  - the compatibility tests and the examples in the documentation
  - Clippy, and the JavaScript and Python lints
  - packaging, the browser tests and the faults on real hosts
Run `cargo xtask test --all` to check everything.";

/// Runs the checks, and prints how long each step took and what was skipped. A failure stops only the steps that
/// depend on it.
pub(crate) fn test(scope: Scope) -> Outcome {
    let start = Instant::now();
    let mut results = Results::default();
    if scope == Scope::Short {
        check_conventions(&mut results);
        native::test(scope, &mut results);
    } else {
        whole_check(scope, &prerequisites::ensure()?, &mut results);
    }
    println!("\n{}\n\n{}", step_table(start), skipped::summary(&results.skipped, &paths::traces()));
    if scope == Scope::Short {
        println!("\n{LEFT_OUT}");
    }
    println!("\n{}", results.verdict()?);
    Ok(())
}

/// Linking and compressing the site use one core each, and browser tests often wait, so other work runs alongside them.
fn whole_check(scope: Scope, chromium: &Path, results: &mut Results) {
    if scope == Scope::All {
        check_conventions(results);
    }
    results.record(step("Linting JavaScript", "a few seconds", || {
        run(command(node::NPM).args(["run", "lint"]))
    }));
    results.record(python::lint());
    thread::scope(|threads| {
        let site = threads.spawn(|| {
            let mut results = Results::default();
            results.record(lint_app());
            (site::build(&mut results), results)
        });
        results.record(lint_native());
        let is_compiled = native::test(scope, results);
        if is_compiled {
            native::test_documentation(results);
        }
        let packages = threads.spawn(|| [package::check(), python::test()]);
        let (has_site, site_results) = join(site);
        results.merge(site_results);
        if is_compiled {
            let outcome = real_hosts::check(&mut results.skipped);
            results.record(outcome);
        }
        if is_compiled && has_site {
            site::test(chromium, results);
        } else {
            results.skipped.push(Skipped::new("all browser tests", "a build failed"));
        }
        for outcome in join(packages) {
            results.record(outcome);
        }
    });
}

fn join<T>(thread: thread::ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

fn check_conventions(results: &mut Results) {
    results.record(step("Formatting", "a few seconds", || run(&mut cargo(&["fmt", "--all", "--check"]))));
    if prerequisites::git().is_ok() {
        results.record(step("Repository conventions", "a few seconds", tidy::tidy));
    } else {
        results.skipped.push(Skipped::new("repository conventions", "needs git and a clone"));
    }
}

/// This is also the step that checks the examples and benchmarks.
fn lint_native() -> Outcome {
    step("Linting native code", "several minutes the first time", || {
        run(for_check(&mut cargo(&["clippy", "--locked", "--keep-going", "--workspace", "--all-targets"]))
            .args([HEADLESS, "--features=switchyard-python/extension", "--", "-D", "warnings"]))
    })
}

/// Uses the site's own profile, so that build scripts and macros are compiled once for both.
fn lint_app() -> Outcome {
    step("Linting the app", "several minutes the first time", || {
        run(cargo(&["clippy", "--locked", "--keep-going", "-p", "switchyard-app", "-p", "switchyard-js"])
            .args(["--features=switchyard-js/readers", "--target", tools::WASM])
            .args(["--profile", "wasm-published", "--", "-D", "warnings"]))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_package_is_in_exactly_one_part() {
        for (folder, is_short) in
            [("a/crates/sim", true), ("a/crates/cli", false), ("a/xtask", false), ("sim", false)]
        {
            let included =
                [Scope::Short, Scope::Rest, Scope::All].map(|scope| scope.includes(Path::new(folder)));
            assert_eq!(included, [is_short, !is_short, true], "{folder}");
        }
    }
}
