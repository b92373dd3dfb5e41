//! One run of the control plane on five real hosts under faults. See `docs/evidence/real-hosts.md`.

use crate::problem::Outcome;
use crate::run::{answer, command, run_reading, step};
use crate::skipped::Skipped;
use crate::{apt, paths};

/// The Rust tests have built the harness. Where it can't create its hosts, it says so and is listed as skipped.
pub(crate) fn check(skipped: &mut Vec<Skipped>) -> Outcome {
    if apt::may_be_used() && (answer("nft", &["--version"]).is_none() || answer("ip", &["-V"]).is_none()) {
        step("Installing nftables and iproute2", "under a minute", || {
            apt::install(&["nftables", "iproute2"])
        })?;
    }
    step("Faults on five real hosts", "about a minute", || {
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
