//! The reasons why the world refuses a command.

use std::sync::Arc;

use switchyard_model::{NodeId, RackId, ReplicaId};
use thiserror::Error;

use crate::cluster_state::OrderError;
use crate::faults::FaultKind;
use crate::policies::PolicyProblem;

/// Why a command can't be applied, in one sentence.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum CommandError {
    /// The replica is already down.
    #[error("Replica {} is already down.", .0.letter())]
    ReplicaIsDown(ReplicaId),
    /// The replica is already running.
    #[error("Replica {} is already running.", .0.letter())]
    ReplicaIsUp(ReplicaId),
    /// The host is a spare, on which no replica was ever installed.
    #[error("Replica {} is a spare; add it to the control plane first.", .0.letter())]
    IsSpare(ReplicaId),
    /// No such replica.
    #[error(
        "Replica {} does not exist. This control plane has replicas A to {}; set `spares` in the scenario for more.",
        .replica.letter(),
        ReplicaId(*.replicas as u32 - 1).letter()
    )]
    NoSuchReplica {
        replica: ReplicaId,
        /// The number of replicas.
        replicas: usize,
    },
    /// The node is already down.
    #[error("Node {0} is already down.")]
    NodeIsDown(String),
    /// The node is already running.
    #[error("Node {0} is already running.")]
    NodeIsUp(String),
    /// No such node.
    #[error("Node index {} is out of range; the number of nodes is {nodes}.", .node.0)]
    NoSuchNode {
        node: NodeId,
        /// The number of nodes.
        nodes: usize,
    },
    /// No such GPU.
    #[error("Node {node} has no GPU {gpu}; it has {gpus}, numbered from 0.")]
    NoSuchGpu {
        /// The node's name.
        node: String,
        gpu: u32,
        /// The number of GPUs in the node.
        gpus: u32,
    },
    /// The node has no power, so its GPUs can't be failed or reset.
    #[error("Node {0} is down; restart it first.")]
    GpuHasNoPower(String),
    /// The GPU already has a memory error.
    #[error("This GPU already has a memory error.")]
    GpuIsBroken,
    /// The GPU has fallen off the bus.
    #[error("This GPU has fallen off the bus; restart its node to recover it.")]
    GpuIsOffBus,
    /// The GPU has no fault to reset.
    #[error("This GPU is healthy and does not need a reset.")]
    GpuIsSound,
    /// The partition would leave every endpoint on the same side.
    #[error("A network partition needs at least one host on each side.")]
    OneSided,
    /// There is no matching network fault to heal.
    #[error("The network has no such cut, so there is nothing to heal.")]
    NothingToHeal,
    /// The order isn't valid in the current state.
    #[error(transparent)]
    Order(#[from] OrderError),
    /// The disk has no fault to repair.
    #[error("The disk of replica {} has no fault that can be repaired.", .0.letter())]
    DiskIsSound(ReplicaId),
    /// The topology needs more replicas than there are.
    #[error("This topology needs {needed} replicas, but the control plane has {replicas}.")]
    TooFewReplicas {
        /// The number of replicas that it needs.
        needed: u32,
        /// The number of replicas.
        replicas: u32,
    },
    /// The command needs a leader, and there is none.
    #[error("There is no leader right now; wait for an election.")]
    NobodyLeads,
    /// Only another voter can take over.
    #[error("Cannot transfer leadership to replica {}; choose a running voter other than the leader.", .0.letter())]
    CantLead(ReplicaId),
    /// The link conditions are invalid.
    #[error("Invalid link conditions: {0}.")]
    Weather(&'static str),
    /// The clock setting is out of range.
    #[error("Clock drift cannot exceed 50% (a `drift_ppm` of 500000).")]
    Clock,
    /// No matching message is held.
    #[error("No matching message is being held.")]
    NothingHeld,
    /// No such rack.
    #[error("Rack index {} is out of range; the number of racks is {racks}.", .rack.0)]
    NoSuchRack {
        rack: RackId,
        /// The number of racks.
        racks: u32,
    },
    /// No such power feed.
    #[error("Power feed {feed} does not exist; this cluster has {feeds}.")]
    NoSuchFeed {
        feed: u32,
        /// The number of power feeds.
        feeds: u32,
    },
    /// The switch or power feed has already failed.
    #[error("It is already down.")]
    IsOut,
    /// The switch or power feed hasn't failed.
    #[error("It is already working.")]
    IsNotOut,
    /// A host without power can't boot.
    #[error("Power feed {feed} is down; restore it first.")]
    NoPower {
        /// The feed of that host.
        feed: u32,
    },
    /// The endpoint has no running replica or agent process.
    #[error("There is no running process to pause on that host.")]
    NothingToPause,
    /// The process isn't paused.
    #[error("That process is not paused.")]
    NothingToResume,
    /// The database is already frozen.
    #[error("The database is already frozen.")]
    DatabaseIsFrozen,
    /// The database isn't frozen.
    #[error("The database is not frozen.")]
    DatabaseRuns,
    /// The accounting daemon is already down.
    #[error("The accounting daemon is already down.")]
    AccountingIsDown,
    /// The accounting daemon is already running.
    #[error("The accounting daemon is already running.")]
    AccountingIsUp,
    /// The storage is already read-only.
    #[error("The storage is already read-only.")]
    StorageIsReadOnly,
    /// The storage is already writable.
    #[error("The storage is already writable.")]
    StorageIsWritable,
    /// The rule is already broken.
    #[error("This safety rule is already disabled.")]
    RuleIsBroken,
    /// The rule isn't broken.
    #[error("This safety rule is already enabled.")]
    RuleIsKept,
    /// The policy is unknown, or can't be used in this world.
    #[error("{}", sentence(.0))]
    Policy(PolicyProblem),
    /// No such limit model.
    #[error("{}", sentence(.0))]
    LimitModel(String),
    /// The arrival rate is out of range.
    #[error("The arrival rate must be from 10 to 1,000 percent, not {0}.")]
    ArrivalRate(u32),
    /// A job or a reservation that this cluster can't accept.
    #[error("{}", sentence(.0))]
    Request(String),
    /// The queues are invalid, or have no place for a job.
    #[error("{}", sentence(.0))]
    Queues(String),
    /// The policy has no quotas.
    #[error("Only Kueue, Volcano and KAI reclaim quota; switch to one of them first.")]
    NoReclaim,
    /// The hardware has no such part.
    #[error("{}", sentence(.0))]
    Part(String),
    /// A GPU only becomes unavailable through another part.
    #[error("The command break_gpu takes memory_error or off_bus; to fail a part, use inject.")]
    NotOwnGpuFault,
    /// No job uses the account that a fault names.
    #[error("No job uses account \"{0}\".")]
    NoSuchAccount(Arc<str>),
    /// No more faults can begin.
    #[error("At most {limit} faults can be active at once; repair some first.")]
    TooManyFaults { limit: usize },
    /// The drain reason isn't a single line of at most 1,000 characters.
    #[error("The reason must be a single line of at most 1,000 characters, without control characters.")]
    Reason,
    /// The fault's target doesn't match its kind.
    #[error("The fault {} takes {}.", .0.word(), .0.scope().needs())]
    FaultTarget(FaultKind),
    /// The fault is already active.
    #[error("This fault is already active.")]
    FaultStands,
    /// The fault isn't active, so there is nothing to repair.
    #[error("This fault is not active, so there is nothing to repair.")]
    NoSuchFault,
    /// A hardware fault needs a scenario with `hardware`.
    #[error("The fault {} needs a cluster with modeled hardware, such as dgx-h100.", .0.word())]
    NoHardware(FaultKind),
    /// The GPU is unavailable because another part has failed, so a reset doesn't help.
    #[error("This GPU is unavailable because a part has failed; repair that part instead.")]
    GpuIsUnavailable,
}

/// Turns a phrase into a full sentence.
fn sentence(problem: &dyn std::fmt::Display) -> String {
    let said = problem.to_string();
    let mut letters = said.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).chain(['.']).collect()
}
