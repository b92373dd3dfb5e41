//! `cargo xtask test`: the short check, the whole check, the release check, or single parts of them.

mod compile;
mod lint;
mod native;
mod plan;
mod prerequisites;
mod results;
mod schedule;
mod site;
pub(crate) mod wrapper;

use std::path::Path;
use std::thread;
use std::time::Instant;

use crate::problem::Outcome;
use crate::run::step_table;
use crate::{paths, skipped};
pub(crate) use plan::Plan;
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

/// Runs the checks, and prints how long each step took and what was skipped. A failure stops only the steps that
/// depend on it.
pub(crate) fn test(plan: &Plan) -> Outcome {
    let start = Instant::now();
    let mut results = Results::default();
    if plan.scope == Scope::Short {
        lint::conventions(&mut results);
        native::test(plan, &mut results);
    } else {
        schedule::run(plan, &mut results)?;
    }
    println!("\n{}\n\n{}", step_table(start), skipped::summary(&results.skipped, &paths::traces()));
    if let Some(left_out) = plan.left_out() {
        println!("\n{left_out}");
    }
    println!("\n{}", results.verdict()?);
    Ok(())
}

fn join<T>(thread: thread::ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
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
