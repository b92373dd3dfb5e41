//! The daemons that a world can run, what they report, and what they have cost and saved.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, NodeId};

use super::reaper::{Signature, Verdict};

/// A program that watches the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Daemon {
    /// Finds jobs that hold GPUs and do no work: [`reaper`](super::reaper).
    Reaper,
    /// Checks a job's GPUs when it ends: [`validator`](super::validator).
    Validator,
    /// Attributes a fabric port's errors to a job: [`attribution`](super::attribution).
    Ports,
}

impl Daemon {
    /// Every daemon.
    pub const ALL: [Daemon; 3] = [Daemon::Reaper, Daemon::Validator, Daemon::Ports];

    /// Its name in files and in the terminal.
    pub const fn word(self) -> &'static str {
        ["reaper", "validator", "ports"][self as usize]
    }
}

/// What a daemon may do.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Mode {
    /// It does not run.
    #[default]
    Off,
    /// It reports, and changes nothing.
    Observe,
    /// It drains nodes, and the reaper cancels jobs.
    Enforce,
}

impl Mode {
    /// Every mode.
    pub const ALL: [Mode; 3] = [Mode::Off, Mode::Observe, Mode::Enforce];

    /// Its name in files and in the terminal.
    pub const fn word(self) -> &'static str {
        ["off", "observe", "enforce"][self as usize]
    }
}

/// What a daemon has found.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Finding {
    /// The reaper escalated a job to a new stage.
    Waste { job: JobId, signature: Signature, verdict: Verdict, enforced: bool },
    /// The validator found a GPU of this job unfit.
    UnfitGpu { node: NodeId, job: JobId, reason: Arc<str>, enforced: bool },
    /// A port retransmits too much.
    PortErrors {
        node: NodeId,
        /// The job that the errors are attributed to.
        job: Option<JobId>,
        per_second: u32,
        enforced: bool,
    },
    /// `nvidia-smi` did not answer the node's health check, which always runs and always drains.
    HealthCheckFailed { node: NodeId },
}

/// The true cost of faults and daemons so far, which only a simulation can know. Times are in GPU-seconds, sampled
/// every 15 s.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// GPU time held by stalled or slowed jobs, or spent on jobs that a GPU fault or a daemon later ended.
    pub wasted: u64,
    /// Idle GPU time on nodes that a daemon drained.
    pub drained: u64,
    /// Jobs without a fault that the reaper canceled, or whose nodes it drained.
    pub healthy_jobs_hurt: BTreeSet<JobId>,
    /// Checks for which a daemon lacked the evidence.
    pub blind_checks: u64,
    /// Jobs that have failed, whatever the cause. This is a copy from the [ledger](crate::World::ledger).
    #[serde(default)]
    pub failed_jobs: u64,
    /// The time of failed, interrupted and canceled attempts, also from the ledger.
    #[serde(default)]
    pub lost: u64,
}
