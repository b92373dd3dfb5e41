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
mod parts;

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, NodeId, Placement, RackId, ReplicaId};

pub use self::catalog::FaultKind;
use self::entry::Jobs;
pub(crate) use self::entry::NORMAL_UTILIZATION;
pub use self::entry::{Action, Component, FaultEntry, LogLine, Scope, When};
use crate::command::Command;
use crate::endpoint::Endpoint;
use crate::scenario_syntax::{self, SpellingError};
use crate::world::World;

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

/// A fault and its target. In a scenario file: `{"fault": "gpu_ecc", "node": "n3", "gpu": 2}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "silent_fault"))]
#[serde(deny_unknown_fields)]
#[allow(missing_docs, reason = "the kind's scope says which targets it has")]
pub struct Fault {
    #[serde(rename = "fault")]
    pub kind: FaultKind,
    #[serde(default, with = "scenario_syntax::perhaps_node", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Node"))]
    pub node: Option<NodeId>,
    /// The GPU's index in the node, starting at 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gpu: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub job: Option<JobId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub account: Option<Arc<str>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub nvswitch: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub nic: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub leaf: Option<u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub spine: Option<u32>,
    // The target replica. Only faults that have their own commands use this field.
    #[serde(skip)]
    pub replica: Option<ReplicaId>,
    #[serde(skip)]
    pub rack: Option<RackId>,
    #[serde(skip)]
    pub feed: Option<u32>,
}

impl Fault {
    /// Creates a fault without a target.
    pub const fn new(kind: FaultKind) -> Self {
        Fault {
            kind,
            node: None,
            gpu: None,
            job: None,
            account: None,
            nvswitch: None,
            nic: None,
            leaf: None,
            spine: None,
            replica: None,
            rack: None,
            feed: None,
        }
    }

    /// Creates a fault, using only the targets that its kind takes. `gpu` also numbers an NVSwitch, NIC, leaf or spine.
    pub fn on(kind: FaultKind, node: NodeId, gpu: u32, job: JobId, account: &str) -> Self {
        let scope = kind.scope();
        Fault {
            node: matches!(scope, Scope::Node | Scope::AnyNodes | Scope::Gpu | Scope::NvSwitch | Scope::Nic)
                .then_some(node),
            gpu: (scope == Scope::Gpu).then_some(gpu),
            job: (scope == Scope::Job).then_some(job),
            account: (scope == Scope::Account).then(|| account.into()),
            nvswitch: (scope == Scope::NvSwitch).then_some(gpu),
            nic: (scope == Scope::Nic).then_some(gpu),
            leaf: (scope == Scope::Leaf).then_some(gpu),
            spine: (scope == Scope::Spine).then_some(gpu),
            ..Fault::new(kind)
        }
    }

    /// The command that starts or repairs it. Some faults have no repair of their own.
    pub fn command(&self, phase: Phase) -> Option<Command> {
        (self.kind.entry().action(phase).command)(self)
    }

    /// Whether it is in effect in this world.
    pub fn is_active(&self, world: &World) -> bool {
        (self.kind.entry().is_active)(world, self)
    }

    /// Its node or replica, or the login host if it has neither.
    pub fn host(&self) -> Endpoint {
        self.node.map(Endpoint::Node).or(self.replica.map(Endpoint::Replica)).unwrap_or(Endpoint::Login)
    }

    /// Whether it affects a job with this placement.
    pub fn concerns(&self, job: JobId, placement: &Placement) -> bool {
        let Some(share) = self.node.and_then(|node| placement.share_of(node)) else {
            return self.job == Some(job);
        };
        match self.kind.entry().affects {
            Jobs::MultiNode => placement.0.len() > 1,
            Jobs::UsingGpus => !share.gpus.is_empty(),
            Jobs::None => self.gpu.is_some_and(|slot| share.gpus.contains(slot)),
        }
    }

    /// Whether `inject` accepts its kind, and it names exactly the targets that the kind takes.
    pub(crate) fn can_be_injected(&self) -> bool {
        let account = self.account.as_deref().unwrap_or_default();
        let node = self.node.unwrap_or(NodeId(0));
        let number = self.gpu.or(self.nvswitch).or(self.nic).or(self.leaf).or(self.spine);
        let complete = Fault::on(self.kind, node, number.unwrap_or(0), self.job.unwrap_or(JobId(0)), account);
        let is_on_all_nodes = self.kind.scope() == Scope::AnyNodes && *self == Fault::new(self.kind);
        FaultKind::injectable().any(|kind| kind == self.kind) && (*self == complete || is_on_all_nodes)
    }
}

impl Command {
    /// The fault from the catalog that this command starts or repairs.
    pub fn fault(&self) -> Option<(Fault, Phase)> {
        use Command::*;

        // The loop below sets the kind.
        let mut fault = Fault::new(FaultKind::NodeDown);
        match *self {
            Inject(ref fault) => return Some((fault.clone(), Phase::Begin)),
            Repair(ref fault) => return Some((fault.clone(), Phase::End)),
            CrashReplica(id)
            | RestartReplica(id)
            | Pause(Endpoint::Replica(id))
            | Resume(Endpoint::Replica(id)) => fault.replica = Some(id),
            CrashNode(id) | RestartNode(id) | Pause(Endpoint::Node(id)) | Resume(Endpoint::Node(id)) => {
                fault.node = Some(id);
            }
            BreakGpu { node, gpu, .. } | ResetGpu { node, gpu } => {
                (fault.node, fault.gpu) = (Some(node), Some(gpu));
            }
            FailLeaf(rack) | RestoreLeaf(rack) => fault.rack = Some(rack),
            FailFeed(feed) | RestoreFeed(feed) => fault.feed = Some(feed),
            _ => {}
        }
        for kind in &FaultKind::CATALOG[FaultKind::ALL.len()..] {
            fault.kind = *kind;
            for phase in [Phase::Begin, Phase::End] {
                if fault.command(phase).as_ref() == Some(self) {
                    return Some((fault, phase));
                }
            }
        }
        None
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
