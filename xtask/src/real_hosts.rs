//! One run of the control plane on five real hosts under faults. See `docs/evidence/raft.md`.

use crate::paths;
use crate::problem::Outcome;
use crate::run::{command, run_reading, step};
use crate::skipped::Skipped;

/// The check has built the harness. Where it can't create its hosts, it says so and is listed as skipped.
pub(crate) fn check(skipped: &mut Vec<Skipped>) -> Outcome {
    step("Faults on five real hosts", || {
        let mut harness = command(paths::program(&paths::target().join("debug"), "real-hosts"));
        let mut reason = None;
        let outcome = run_reading(harness.arg("faults"), |line| {
            reason = reason.take().or_else(|| line.strip_prefix("Skipped: ").map(str::to_owned));
        });
        match reason {
            Some(reason) => skipped.push(Skipped::new("faults on five real hosts", &reason)),
            None => outcome?,
        }
        Ok(())
    })
}
