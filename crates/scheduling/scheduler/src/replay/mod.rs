//! Replays a trace under a policy as fast as possible, without a control plane or messages.
//!
//! Within one instant, job ends come first, then submissions, and then one scheduling pass. Another pass follows if
//! preemption freed nodes immediately. Under [`Conditions`], repairs and failures come between the ends and the
//! submissions, and speeds are updated after the pass. Services scale down right after the ends.
//!
//! # Failures and checkpoints
//!
//! At one instant, nodes are repaired first, then nodes fail, and then parts fail or are repaired.
//!
//! The scheduler plans with each limit plus its checkpoint writes, up to the site's maximum time limits. It isn't
//! told about restarts or slowdowns, and treats a job that is overdue as about to end. Such a job can delay a
//! reservation, and end later than `explain` says.

mod advice;
mod conditions;
mod driver;
mod environment;
mod forecast;
mod hand_over;
mod ledger;
mod overrun;
mod preemption;
mod queues;
mod resume;
mod run;
mod services;
mod snapshot;
mod spares;
mod stepwise;
mod stopping;

use std::fmt;
use std::sync::Arc;

use switchyard_fabric::{HardwareError, PartError};
use switchyard_model::{Fleet, Job, JobId, ReliabilityError, ServiceError, SimTime, Site};
use switchyard_queues::QueueError;
use thiserror::Error;

use crate::metrics::UsageLedger;
use crate::{ClusterError, CustomError, Policy};

pub use advice::{Advice, Proposal};
pub use conditions::{Conditions, PartFault, Stopped};
use driver::Driver;
pub use environment::abort_cause;
pub use forecast::Forecast;
pub use overrun::Overrun;
pub use queues::EvictionLoop;
pub use run::{Run, Span};
pub use snapshot::Snapshot;
pub use stepwise::StepwiseReplay;

/// Options for a replay.
#[derive(Default)]
pub struct ReplayOptions<'a> {
    /// What happens to a job whose runtime exceeds its time limit.
    pub overrun: Overrun,
    /// Partitions, limits, licenses and so on.
    pub site: Arc<Site>,
    /// The Unix time that corresponds to time zero in the trace, if known. It has a small effect on Slurm's plans.
    pub unix_start: Option<u64>,
    /// A callback that periodically receives the replay's progress.
    pub progress: Option<&'a mut dyn FnMut(Progress)>,
}

impl fmt::Debug for ReplayOptions<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ReplayOptions").field("overrun", &self.overrun).finish_non_exhaustive()
    }
}

/// The progress of a replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Jobs that have started.
    pub started: usize,
    /// The total number of jobs.
    pub jobs: usize,
}

/// Why a trace can't be replayed.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ReplayError {
    /// Two jobs have the same ID.
    #[error("job {job} appears twice in the workload; job IDs must be unique")]
    DuplicateJob {
        /// The duplicate ID.
        job: JobId,
    },
    /// The policy runs each pod independently, which a replay doesn't support: see
    /// [`Discipline::is_per_pod`](crate::Discipline::is_per_pod).
    #[error(
        "policy \"{policy}\" schedules each pod independently, which is not supported here; use kubernetes instead"
    )]
    PerPod {
        /// The policy's name.
        policy: Arc<str>,
    },
    /// The scheduler returned a plan that the cluster rejected.
    #[error("policy \"{policy}\" made an invalid decision: {source}; please report this as a bug")]
    ImpossiblePlan {
        /// The policy's name.
        policy: Arc<str>,
        /// The cluster's error.
        source: ClusterError,
    },
    /// The failure or checkpoint settings are invalid.
    #[error(transparent)]
    Reliability(#[from] ReliabilityError),
    /// The hardware description doesn't fit the cluster.
    #[error(transparent)]
    Hardware(#[from] HardwareError),
    /// A fault names a part that doesn't exist.
    #[error(transparent)]
    Part(#[from] PartError),
    /// The conditions include part faults, but no hardware description.
    #[error("faults in individual parts require a hardware description")]
    PartFaultsWithoutHardware,
    /// The queues are invalid, or a job's account has none.
    #[error(transparent)]
    Queues(#[from] QueueError),
    /// A service is invalid, or can't run on the cluster.
    #[error(transparent)]
    Service(#[from] ServiceError),
    /// A custom scheduler failed, or a textbook policy can't run these jobs.
    #[error("{}{}", if .0.is_built_in { "" } else { "your scheduler failed: " }, .0.with_output())]
    Custom(CustomError),
}

/// Runs `jobs` on `fleet` under `policy` until all that can run have ended.
///
/// # Errors
/// When two jobs have the same ID.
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
/// When two jobs have the same ID.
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

/// Like [`replay`], but stops after the events at `at` and gives a reason for every job that is pending then.
///
/// # Errors
/// When two jobs have the same ID.
pub fn replay_until(
    fleet: Arc<Fleet>,
    jobs: &[Job],
    policy: &Policy,
    options: ReplayOptions<'_>,
    at: SimTime,
) -> Result<Snapshot, ReplayError> {
    Snapshot::take(StepwiseReplay::new(fleet, jobs, policy, options)?, at)
}
