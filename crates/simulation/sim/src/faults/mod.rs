//! Faults and their targets. `catalog.rs` defines every kind of fault, and is the place to add one.
//!
//! Conditions that take parameters are separate: see [`DiskFault`](crate::DiskFault) and the network's [`Command`]s.
//!
//! # How silent faults end and propagate
//!
//! At most 256 faults can be active. `driver_hang` and `gpu_remap_pending` end when their node loses power, and a
//! job's faults end with the job.
//!
//! Slowdowns are sampled every 15 s. A job loses work for the whole interval according to its worst fault, and runs
//! longer, up to its time limit.
//!
//! Faults only propagate in these ways:
//!
//! | from | to | after | source |
//! |---|---|---|---|
//! | `storage_stall` | database commits; slurmdbd | 30 s; 60 s | inferred in cluster-sre-agent |
//! | `database_stall` | slurmdbd: `sacct` hangs, and records queue up | 5 s | measured in slurm-rca-bench |
//! | `database_lock` | the same | 30 s | a slurm-rca-bench scenario |
//! | a stalled slurmdbd, `rpc_flood` | the scheduler, which then runs every 30 s | immediately | assumed from a measured "tens of seconds" |
//! | `driver_hang` | the health check, which drains the node | the next full minute | a slurm-rca-bench scenario |
//! | `stale_keys` | leases, which expire, so nodes stop their jobs | the scenario's `timing` | slinky-gitops, with assumed times |
//!
//! The `freeze_database` command stalls only accounting, immediately.

mod catalog;
mod entry;
mod outages;
mod parts;
mod silence;
mod target;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, NodeId, Placement};

pub use self::catalog::FaultKind;
use self::entry::Jobs;
pub(crate) use self::entry::NORMAL_UTILIZATION;
pub use self::entry::{Action, Component, FaultEntry, LogLine, Scope, When};
pub use self::outages::{Outage, Outages, VisibleFaults};
pub use self::silence::Silence;
use self::target::StoredFault;
pub use self::target::Target;
use crate::command::Command;
use crate::endpoint::Endpoint;
use crate::scenario_syntax::SpellingError;

/// Whether a command starts a fault or repairs it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The fault starts.
    Begin,
    /// The fault is repaired.
    End,
}

impl From<FaultKind> for &str {
    fn from(kind: FaultKind) -> Self {
        kind.word()
    }
}

impl TryFrom<String> for FaultKind {
    type Error = SpellingError;

    fn try_from(word: String) -> Result<Self, SpellingError> {
        SpellingError::choose("fault", &word, &FaultKind::injectable().collect::<Vec<_>>(), FaultKind::word)
    }
}

impl FaultKind {
    /// Its name in files and in the terminal.
    pub const fn word(self) -> &'static str {
        self.entry().word
    }

    /// The kind of target that it has.
    pub const fn scope(self) -> Scope {
        self.entry().scope
    }

    /// A description of its effect.
    pub const fn about(self) -> &'static str {
        self.entry().about
    }

    /// Seconds until slurmdbd's queries hang, if it causes that.
    pub const fn stalls_accounting_after(self) -> Option<u64> {
        self.entry().stalls_accounting_after
    }

    /// Seconds until scheduling passes become rare, if it causes that.
    pub(crate) const fn slows_scheduler_after(self) -> Option<u64> {
        if self.entry().slows_scheduler { Some(0) } else { self.stalls_accounting_after() }
    }

    /// The speed of an affected job, in thousandths of normal.
    pub(crate) const fn speed(self) -> u32 {
        self.entry().speed
    }

    pub(crate) const fn fails_jobs(self) -> bool {
        self.entry().job_error.is_some()
    }
}

/// A fault and its target.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "StoredFault", try_from = "StoredFault")]
pub struct Fault {
    /// Its entry in the catalog.
    pub kind: FaultKind,
    /// What it is in. The world refuses a target that the kind's scope doesn't take.
    pub target: Target,
}

impl Fault {
    /// Creates a fault of the whole cluster.
    pub const fn new(kind: FaultKind) -> Self {
        Fault { kind, target: Target::Cluster }
    }

    /// Creates a fault that `inject` accepts, from the arguments that its kind takes. `number` is that of a GPU, NVSwitch,
    /// NIC, leaf or spine.
    pub fn on(kind: FaultKind, node: NodeId, number: u32, job: JobId, account: &str) -> Self {
        let target = match kind.scope() {
            Scope::Node | Scope::AnyNodes | Scope::Host => Target::Node(node),
            Scope::Gpu => Target::Gpu(node, number),
            Scope::NvSwitch => Target::NvSwitch(node, number),
            Scope::Nic => Target::Nic(node, number),
            Scope::Leaf => Target::Leaf(number),
            Scope::Spine => Target::Spine(number),
            Scope::Job => Target::Job(job),
            Scope::Account => Target::Account(account.into()),
            Scope::Cluster | Scope::Replica | Scope::Rack | Scope::Feed => Target::Cluster,
        };
        Fault { kind, target }
    }

    /// The command that starts or repairs it. Some faults have no repair of their own.
    pub fn command(&self, phase: Phase) -> Option<Command> {
        (self.kind.entry().action(phase).command)(self)
    }

    /// Whether it affects a job with this placement.
    pub fn concerns(&self, job: JobId, placement: &Placement) -> bool {
        let Some(share) = self.target.node().and_then(|node| placement.share_of(node)) else {
            return self.target == Target::Job(job);
        };
        match self.kind.entry().affects {
            Jobs::MultiNode => placement.0.len() > 1,
            Jobs::UsingGpus => !share.gpus.is_empty(),
            Jobs::None => matches!(self.target, Target::Gpu(_, slot) if share.gpus.contains(slot)),
        }
    }

    /// Whether `inject` accepts its kind, and the kind takes its target.
    pub(crate) fn can_be_injected(&self) -> bool {
        FaultKind::injectable().any(|kind| kind == self.kind) && self.kind.scope().takes(&self.target)
    }
}

impl Command {
    /// The fault from the catalog that this command starts or repairs.
    pub fn fault(&self) -> Option<(Fault, Phase)> {
        use Command::*;

        let target = match *self {
            Inject(ref fault) => return Some((fault.clone(), Phase::Begin)),
            Repair(ref fault) => return Some((fault.clone(), Phase::End)),
            CrashReplica(id)
            | RestartReplica(id)
            | Pause(Endpoint::Replica(id))
            | Resume(Endpoint::Replica(id)) => Target::Replica(id),
            CrashNode(id) | RestartNode(id) | Pause(Endpoint::Node(id)) | Resume(Endpoint::Node(id)) => {
                Target::Node(id)
            }
            BreakGpu { node, gpu, .. } | ResetGpu { node, gpu } => Target::Gpu(node, gpu),
            FailLeaf(rack) | RestoreLeaf(rack) => Target::Rack(rack),
            FailFeed(feed) | RestoreFeed(feed) => Target::Feed(feed),
            _ => Target::Cluster,
        };
        FaultKind::CATALOG[FaultKind::ALL.len()..].iter().find_map(|&kind| {
            let fault = Fault { kind, target: target.clone() };
            let phase = [Phase::Begin, Phase::End]
                .into_iter()
                .find(|phase| fault.command(*phase).as_ref() == Some(self))?;
            Some((fault, phase))
        })
    }
}

/// Whether [`FaultKind::RandomFailures`] affects this job. This uses a multiplicative hash of its ID, as
/// slurm-rca-bench does (S10).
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
