//! A trace against a policy, as fast as the machine goes: no control plane and no messages.
//!
//! At one instant all ends come first, then all submissions, then one scheduling pass (rule 1 of the reference rules); another
//! one if that pass freed nodes at once by preemption. Under [`Conditions`], repairs and failures come between the ends and the
//! submissions, and speeds are updated after the pass.

mod conditions;
mod driver;
mod environment;
mod forecast;
mod hand_over;
mod ledger;
mod overrun;
mod queues;
mod resume;
mod run;
mod snapshot;
mod stepwise;
mod stopping;

use std::fmt;
use std::sync::Arc;

use switchyard_fabric::{HardwareError, PartError};
use switchyard_model::{Fleet, Job, JobId, ReliabilityError, SimTime, Site};
use switchyard_queues::QueueError;
use thiserror::Error;

use crate::metrics::UsageLedger;
use crate::{ClusterError, Policy};

pub use conditions::{Conditions, PartFault, Stopped};
use driver::Driver;
pub use environment::abort_cause;
pub use forecast::Forecast;
pub use overrun::Overrun;
pub use queues::EvictionLoop;
pub use run::{Run, Span};
pub use snapshot::Snapshot;
pub use stepwise::StepwiseReplay;

/// How to replay.
#[derive(Default)]
pub struct ReplayOptions<'a> {
    /// What becomes of a job that would run longer than its limit.
    pub overrun: Overrun,
    /// Partitions, limits, licences and so on.
    pub site: Arc<Site>,
    /// The Unix time at which the trace's clock stood at zero, if that is known: Slurm's plans depend on it a little.
    pub unix_start: Option<u64>,
    /// Is told now and then how far it is.
    pub progress: Option<&'a mut dyn FnMut(Progress)>,
}

impl fmt::Debug for ReplayOptions<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ReplayOptions").field("overrun", &self.overrun).finish_non_exhaustive()
    }
}

/// How far a replay is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Jobs that have started.
    pub started: usize,
    /// Jobs in all.
    pub jobs: usize,
}

/// Why a trace can't be replayed.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ReplayError {
    /// Two jobs have one number.
    #[error("job {job} appears twice in the workload; job IDs must be unique")]
    DuplicateJob {
        /// The number.
        job: JobId,
    },
    /// The policy doesn't start whole jobs: see [`Discipline::is_per_pod`](crate::Discipline::is_per_pod).
    #[error(
        "policy \"{policy}\" schedules each pod independently, which is not supported here; use kubernetes instead"
    )]
    PerPod {
        /// Its name.
        policy: Arc<str>,
    },
    /// The scheduler chose what the cluster can't do.
    #[error("policy \"{policy}\" made an invalid decision: {source}; please report this as a bug")]
    ImpossiblePlan {
        /// Its name.
        policy: Arc<str>,
        /// What was wrong with it.
        source: ClusterError,
    },
    /// The settings for failures and checkpoints are impossible.
    #[error(transparent)]
    Reliability(#[from] ReliabilityError),
    /// The cluster can't be made of the hardware.
    #[error(transparent)]
    Hardware(#[from] HardwareError),
    /// A fault names a part that doesn't exist.
    #[error(transparent)]
    Part(#[from] PartError),
    /// There are faults of parts, but no hardware that has parts.
    #[error("faults in individual parts require a hardware description")]
    PartFaultsWithoutHardware,
    /// The queues are invalid, or a job's account has none.
    #[error(transparent)]
    Queues(#[from] QueueError),
}

/// Runs `jobs` on `fleet` under `policy` until all that can run have ended.
///
/// # Errors
/// When two jobs have the same number.
pub fn replay(
    fleet: Arc<Fleet>,
    jobs: &[Job],
    policy: &Policy,
    options: ReplayOptions<'_>,
) -> Result<Run, ReplayError> {
    let mut replay = StepwiseReplay::new(fleet, jobs, policy, options)?;
    while replay.advance(SimTime::MAX)? {}
    Ok(replay.finish())
}

/// Like [`replay`], and also returns where the GPU time went.
///
/// # Errors
/// When two jobs have the same number.
pub fn replay_with_ledger(
    fleet: Arc<Fleet>,
    jobs: &[Job],
    policy: &Policy,
    options: ReplayOptions<'_>,
) -> Result<(Run, UsageLedger), ReplayError> {
    let mut replay = StepwiseReplay::new(fleet, jobs, policy, options)?;
    while replay.advance(SimTime::MAX)? {}
    let ledger = replay.ledger();
    Ok((replay.finish(), ledger))
}

/// Runs `jobs` on `fleet` under `policy` until everything that happens up to `at` has happened, and gives a reason for every job
/// that waits then. The schedule is the one of [`replay`].
///
/// # Errors
/// When two jobs have the same number.
pub fn replay_until(
    fleet: Arc<Fleet>,
    jobs: &[Job],
    policy: &Policy,
    options: ReplayOptions<'_>,
    at: SimTime,
) -> Result<Snapshot, ReplayError> {
    Snapshot::take(StepwiseReplay::new(fleet, jobs, policy, options)?, at)
}

/// The same by the yardstick of each discipline that has one: by the letter of its rules, without any cleverness.
#[cfg(test)]
pub(crate) fn replay_plainly(
    fleet: Arc<Fleet>,
    jobs: &[Job],
    policy: &Policy,
    options: ReplayOptions<'_>,
) -> Result<Run, ReplayError> {
    let mut driver = StepwiseReplay::new(fleet, jobs, policy, options)?.driver;
    driver.scheduler.plan_plainly();
    while driver.advance(SimTime::MAX)? {}
    Ok(driver.finish())
}
