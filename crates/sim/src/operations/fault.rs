//! The faults that nothing reports by itself: their kinds, what each is done to, and how soon it reaches the next component.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, NodeId, Placement};

use crate::scenario_syntax::{self, SpellingError};

/// What a kind of fault is done to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// A service, or everything.
    Cluster,
    /// An account.
    Account,
    /// A node.
    Node,
    /// A node, or all of them if none is named.
    AnyNodes,
    /// One GPU of a node.
    Gpu,
    /// A job.
    Job,
}

impl Scope {
    /// What has to be named.
    pub const fn needs(self) -> &'static str {
        match self {
            Scope::Cluster => "no target",
            Scope::Account => "an account",
            Scope::Node => "a node",
            Scope::AnyNodes => "a node, or none for all",
            Scope::Gpu => "a node and a GPU",
            Scope::Job => "a job",
        }
    }
}

macro_rules! kinds {
    ($($name:ident $word:literal $scope:ident $about:literal;)*) => {
        /// A kind of fault.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        #[serde(into = "&str", try_from = "String")]
        #[non_exhaustive]
        pub enum FaultKind {
            $(#[doc = $about] $name,)*
        }

        impl FaultKind {
            /// All kinds.
            pub const ALL: &[FaultKind] = &[$(FaultKind::$name,)*];

            /// Its word in files and in the terminal.
            pub const fn word(self) -> &'static str {
                match self { $(FaultKind::$name => $word,)* }
            }

            /// What it is done to.
            pub const fn scope(self) -> Scope {
                match self { $(FaultKind::$name => Scope::$scope,)* }
            }

            /// What it does.
            pub const fn about(self) -> &'static str {
                match self { $(FaultKind::$name => $about,)* }
            }
        }
    };
}

kinds! {
    StorageStall "storage_stall" Cluster "The volume under the accounting database stops responding to I/O.";
    DatabaseStall "database_stall" Cluster "The database process stalls: sacct hangs, and jobs start late.";
    DatabaseLock "database_lock" Cluster "A session holds a write lock on the job table.";
    RpcFlood "rpc_flood" Cluster "Scripts that poll squeue and sinfo tie up all of the controller's threads.";
    StaleKeys "stale_keys" Cluster "The controller has a new key but the nodes still have the old one, so it rejects them.";
    RandomFailures "random_failures" Cluster "One job in 50 fails without leaving any evidence.";
    JobLimit "job_limit" Account "The account can only run one job at a time (GrpJobs=1).";
    DriverHang "driver_hang" Node "The GPU driver hangs until the node restarts, and the node's jobs stall.";
    PortErrors "port_errors" Node "The fabric port retransmits packets, so multi-node jobs run at a fifth of their speed.";
    LogsLost "logs_lost" Node "The node's existing logs are lost.";
    GpuEcc "gpu_ecc" Gpu "The GPU has uncorrectable memory errors and a failed row remap. Every job on it fails.";
    GpuRemapPending "gpu_remap_pending" Gpu "A row remap is pending until the next reset. Jobs are not affected.";
    GpuHot "gpu_hot" Gpu "The GPU runs at 91 C and throttles slightly.";
    GpuSlowdown "gpu_slowdown" Gpu "Hardware throttling halves the GPU's clock and the speed of its job.";
    GpuNarrowLink "gpu_narrow_link" Gpu "The PCIe link reports x8 instead of x16. Jobs are not affected.";
    JobIdle "job_idle" Job "The job holds its GPUs without running anything on them.";
    JobHung "job_hung" Job "The job deadlocks while holding GPU memory.";
    JobStarved "job_starved" Job "The job spends most of its time waiting for data.";
    TelemetryMissing "telemetry_missing" AnyNodes "The collector reports no samples.";
    TelemetryLate "telemetry_late" AnyNodes "The collector's samples are five minutes old.";
    TelemetryUnreadable "telemetry_unreadable" AnyNodes "The collector reports [N/A] for every value.";
    TelemetryWrong "telemetry_wrong" AnyNodes "The collector always reports 0% utilization.";
}

impl From<FaultKind> for &str {
    fn from(kind: FaultKind) -> Self {
        kind.word()
    }
}

impl TryFrom<String> for FaultKind {
    type Error = SpellingError;

    fn try_from(word: String) -> Result<Self, SpellingError> {
        SpellingError::choose("fault", &word, FaultKind::ALL, FaultKind::word)
    }
}

impl FaultKind {
    /// Seconds until slurmdbd's queries hang, if this leads there. The database's two are what slurm-rca-bench gives (S01, measured, and
    /// S02); the storage reaches the database within a minute by inference only.
    pub const fn stalls_accounting_after(self) -> Option<u64> {
        match self {
            FaultKind::StorageStall => Some(60),
            FaultKind::DatabaseStall => Some(5),
            FaultKind::DatabaseLock => Some(30),
            _ => None,
        }
    }

    /// Seconds until the scheduler's passes become rare, if this leads there.
    pub(crate) const fn slows_scheduler_after(self) -> Option<u64> {
        match self {
            FaultKind::RpcFlood => Some(0),
            _ => self.stalls_accounting_after(),
        }
    }

    /// Thousandths of its usual speed that a job has under it. A bad port's are the 900 of 4,200 samples a second that
    /// ib-slurm-exporter tells of.
    pub(crate) const fn speed(self) -> u32 {
        match self {
            FaultKind::DriverHang | FaultKind::JobIdle | FaultKind::JobHung => 0,
            FaultKind::JobStarved => 80,
            FaultKind::PortErrors => 214,
            FaultKind::GpuSlowdown => 500,
            _ => 1_000,
        }
    }

    pub(crate) const fn ends_with_power(self) -> bool {
        matches!(self, FaultKind::DriverHang | FaultKind::GpuRemapPending)
    }
}

/// A fault and its target. In a scenario file: `{"fault": "gpu_ecc", "node": "n3", "gpu": 2}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
#[allow(missing_docs, reason = "the kind's scope says which targets it has")]
pub struct Fault {
    #[serde(rename = "fault")]
    pub kind: FaultKind,
    #[serde(default, with = "scenario_syntax::perhaps_node", skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    /// Its place in the node, from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gpu: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub job: Option<JobId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub account: Option<Arc<str>>,
}

impl Fault {
    /// Without a target.
    pub const fn new(kind: FaultKind) -> Self {
        Fault { kind, node: None, gpu: None, job: None, account: None }
    }

    /// With those of these targets that its kind takes.
    pub fn on(kind: FaultKind, node: NodeId, gpu: u32, job: JobId, account: &str) -> Self {
        let scope = kind.scope();
        Fault {
            kind,
            node: matches!(scope, Scope::Node | Scope::AnyNodes | Scope::Gpu).then_some(node),
            gpu: (scope == Scope::Gpu).then_some(gpu),
            job: (scope == Scope::Job).then_some(job),
            account: (scope == Scope::Account).then(|| account.into()),
        }
    }

    /// Whether it is done to a job, or to something that the job runs on.
    pub fn concerns(&self, job: JobId, placement: &Placement) -> bool {
        match (self.kind, self.node.and_then(|node| placement.share_of(node))) {
            (FaultKind::PortErrors, Some(_)) => placement.0.len() > 1,
            (FaultKind::DriverHang, Some(share)) => !share.gpus.is_empty(),
            (_, Some(share)) => self.gpu.is_some_and(|slot| share.gpus.contains(slot)),
            (_, None) => self.job == Some(job),
        }
    }

    /// Whether it names just what its kind takes.
    pub(crate) fn has_its_targets(&self) -> bool {
        let named = (self.node.is_some(), self.gpu.is_some(), self.job.is_some(), self.account.is_some());
        match self.kind.scope() {
            Scope::Cluster => named == (false, false, false, false),
            Scope::Account => named == (false, false, false, true),
            Scope::Node => named == (true, false, false, false),
            Scope::AnyNodes => matches!(named, (_, false, false, false)),
            Scope::Gpu => named == (true, true, false, false),
            Scope::Job => named == (false, false, true, false),
        }
    }
}

/// Whether this job is among those of [`FaultKind::RandomFailures`]: slurm-rca-bench's rule (S10), a multiplicative hash of its number.
pub const fn fails_at_random(job: JobId) -> bool {
    ((job.0 as u32).wrapping_mul(2_654_435_761) >> 16).is_multiple_of(50)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_the_first_ten_thousand_jobs_198_fail() {
        assert_eq!((1..=10_000).filter(|id| fails_at_random(JobId(*id))).count(), 198);
    }
}
