//! External inputs: fault injection and operator requests. They are part of a run's identity.
//!
//! # Adding a command to the world
//!
//! Add a variant to [`Command`]. The compiler then lists the matches that must handle it, such as those in
//! `crates/simulation/sim/src/world/execute.rs` and `crates/interaction/actions/src/commands.rs`. Then regenerate the manual's tables and schemas.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{AdvanceReservation, GpuFault, NodeId, RackId, ReplicaId, SimDuration, SimTime};
use switchyard_queues::Queues;
use thiserror::Error;

use crate::client::ReadConsistency;
use crate::cluster_state::{Order, OrderError, queues_as_text};
use crate::disk::DiskFault;
use crate::endpoint::Endpoint;
use crate::faults::{Fault, FaultKind};
use crate::net::{LinkParameter, MessageFilter, Topology};
use crate::operations::{Daemon, Mode};
use crate::policies::PolicyProblem;
use crate::sabotage::Sabotage;
use crate::scenario::{ListedJob, reservation, without_time};
use crate::scenario_syntax::{self, Link};

/// A fault, a repair or a request. In a scenario file: `{"crash_replica": "C"}`, `"heal"`, `{"set_backfill": false}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "command"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Command {
    /// Kills a replica's process. Writes that its disk hasn't synced are lost.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
    CrashReplica(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// Restarts a replica from its disk.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
    RestartReplica(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// Injects a fault into a replica's disk.
    BreakDisk {
        #[serde(with = "scenario_syntax::replica")]
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
        replica: ReplicaId,
        fault: DiskFault,
    },
    /// Clears all ongoing faults of a replica's disk. Lost data stays lost.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
    MendDisk(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// Cuts a compute node's power, which kills everything on it.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Node"))]
    CrashNode(#[serde(with = "scenario_syntax::node")] NodeId),
    /// Boots a node, without any jobs.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Node"))]
    RestartNode(#[serde(with = "scenario_syntax::node")] NodeId),
    /// Fails a GPU, which kills the processes on it.
    BreakGpu {
        #[serde(with = "scenario_syntax::node")]
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Node"))]
        node: NodeId,
        /// The GPU's index in the node, starting at 0.
        gpu: u32,
        /// The GPU's fault.
        #[serde(deserialize_with = "own_gpu_fault")]
        #[cfg_attr(feature = "schemars", schemars(with = "OwnGpuFault"))]
        fault: GpuFault,
    },
    /// Resets a GPU to clear a memory error (`nvidia-smi --gpu-reset`).
    ResetGpu {
        #[serde(with = "scenario_syntax::node")]
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Node"))]
        node: NodeId,
        /// The GPU's index in the node, starting at 0.
        gpu: u32,
    },
    /// Partitions the network, with these endpoints on one side and all others on the other.
    Partition(BTreeSet<Endpoint>),
    /// These links stop carrying messages.
    CutLink(Link),
    /// Drops the messages that these endpoints send to the others. They can still receive messages.
    Mute(BTreeSet<Endpoint>),
    /// Cuts the links between replicas into this pattern, relative to the current leader.
    Topology(Topology),
    /// Fails the rack's leaf switch. Its hosts can't reach any host, including each other.
    FailLeaf(RackId),
    /// Repairs the rack's leaf switch.
    RestoreLeaf(RackId),
    /// Heals the partition that has exactly these endpoints on one side.
    HealSide(BTreeSet<Endpoint>),
    /// Heals these links.
    HealLink(Link),
    /// Undoes all network faults, and delivers all held messages.
    Heal,
    /// Changes the conditions on these links. Parameters that aren't listed keep their values.
    Weather {
        /// The links.
        on: Link,
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Conditions"))]
        set: BTreeMap<LinkParameter, u64>,
    },
    /// Blocks these links for a while, and then delivers everything that was sent.
    Clog {
        /// The links.
        on: Link,
        /// How long the links are blocked.
        #[serde(rename = "for", with = "scenario_syntax::duration")]
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
        lasts: SimDuration,
    },
    /// Starts holding matching messages when they arrive.
    Hold(MessageFilter),
    /// Stops holding matching messages. Those already held stay held.
    Pass(MessageFilter),
    /// Delivers the matching held messages in their original order.
    Release(MessageFilter),
    /// Delivers the matching held messages, and keeps them so that they can be delivered again.
    Replay(MessageFilter),
    /// Drops the matching held messages.
    Drop(MessageFilter),
    /// A power feed fails: replicas and nodes in its racks go down.
    FailFeed(u32),
    /// Restores a power feed, which boots everything on it.
    RestoreFeed(u32),
    /// Pauses a process. Its timers and messages wait until it resumes.
    Pause(Endpoint),
    /// Resumes a paused process.
    Resume(Endpoint),
    /// Sets the drift of a host's clock, and can move the clock forward.
    SetClock {
        of: Endpoint,
        /// The microseconds that the clock gains per second.
        #[serde(default)]
        drift_ppm: i32,
        /// How far the clock jumps forward.
        #[serde(default, with = "scenario_syntax::duration")]
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
        ahead: SimDuration,
    },
    /// Freezes the accounting database, so that it stops responding without reporting an error.
    FreezeDatabase,
    /// Unfreezes the accounting database.
    ThawDatabase,
    /// Kills the accounting daemon. Its database is kept.
    CrashAccounting,
    /// Restarts the accounting daemon.
    RestartAccounting,
    /// Makes the shared file system read-only. The controller saves job scripts there.
    MakeStorageReadOnly,
    /// Makes the shared file system writable again.
    MakeStorageWritable,
    /// Transfers leadership to this replica.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
    Transfer(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// A replica's election timer fires now.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
    Campaign(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// The operator asks a replica how many jobs are accepted, and which was the last.
    Ask {
        #[serde(with = "scenario_syntax::replica")]
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
        at: ReplicaId,
        /// How the replica ensures that its answer isn't stale.
        #[serde(default)]
        by: ReadConsistency,
    },
    /// Deliberately breaks this rule everywhere, to show what it prevents.
    BreakRule(Sabotage),
    /// Restores a broken rule. Any damage remains.
    MendRule(Sabotage),
    /// The operator asks the control plane to switch backfill on or off.
    SetBackfill(bool),
    /// The operator asks the control plane to schedule by the policy of this name.
    SetPolicy(Arc<str>),
    /// The operator asks the control plane to do something about one job or node.
    Order(Order),
    /// Sets the time limits of pending and future jobs with this [`LimitModel`](switchyard_workload::LimitModel):
    /// `exact`, `padded:3`.
    #[cfg_attr(
        feature = "schemars",
        schemars(description = "A model of `replay --limits`, such as exact or padded:3.")
    )]
    SetLimits(Arc<str>),
    /// Submits a whole-node job. Its ID is one more than the highest in the workload.
    Submit {
        #[cfg_attr(feature = "schemars", schemars(range(min = 1)))]
        nodes: u32,
        /// The job's true runtime.
        #[serde(with = "scenario_syntax::duration")]
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
        runs: SimDuration,
        /// The job's time limit.
        #[serde(with = "scenario_syntax::duration")]
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
        limit: SimDuration,
    },
    /// The operator drains a node and notes why (`scontrol update ... reason=...`), or changes the note. [`Order::Resume`] undoes it.
    Drain {
        #[serde(with = "scenario_syntax::node")]
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Node"))]
        node: NodeId,
        /// One line of at most 1,000 characters.
        #[cfg_attr(feature = "schemars", schemars(length(max = 1000)))]
        reason: Arc<str>,
        /// Whether the node's jobs are requeued immediately (`state=down`).
        #[serde(default)]
        down: bool,
    },
    /// A fault from the [catalog](crate::faults) begins.
    Inject(Fault),
    /// Repairs a fault from the catalog. Any damage remains.
    Repair(Fault),
    /// Sets a daemon's mode, and clears what it has observed.
    SetDaemon { daemon: Daemon, mode: Mode },
    /// Sets whether the daemons treat a missing reading as a bad one.
    ActOnAbsentEvidence(bool),
    /// Like [`Submit`](Self::Submit), with all the options of a listed job. It is submitted now, so its `at` is ignored.
    SubmitJob(#[serde(serialize_with = "without_time")] Box<ListedJob>),
    /// The operator reserves nodes (`scontrol create reservation`). Jobs that are already running on them keep running.
    #[cfg_attr(feature = "schemars", schemars(with = "reservation::ReservationFile"))]
    CreateReservation(#[serde(with = "reservation")] Box<AdvanceReservation>),
    /// The operator deletes the reservation with this name.
    DeleteReservation(Arc<str>),
    /// The operator replaces the queues of Kueue, Volcano and KAI. Running jobs keep running.
    #[cfg_attr(feature = "schemars", schemars(with = "Queues"))]
    SetQueues(#[serde(with = "queues_as_text")] Arc<Queues>),
    /// The operator turns reclaim on or off in all queues.
    SetReclaim(bool),
    /// The operator asks the control plane to schedule by this [`Script`](switchyard_scheduler::Script), with EASY backfill if
    /// backfill is on.
    SetScript(Arc<str>),
    /// The remaining jobs arrive at this percentage of the workload's own rate, from 10 to 1,000.
    SetArrivalRate(#[cfg_attr(feature = "schemars", schemars(range(min = 10, max = 1_000)))] u32),
}

impl Command {
    /// The hosts that the command refers to.
    pub(crate) fn named(&self) -> Vec<Endpoint> {
        match self {
            Command::MendDisk(id)
            | Command::Transfer(id)
            | Command::Campaign(id)
            | Command::Ask { at: id, .. }
            | Command::BreakDisk { replica: id, .. } => vec![Endpoint::Replica(*id)],
            Command::Drain { node, .. } => vec![Endpoint::Node(*node)],
            Command::CreateReservation(reservation) => {
                reservation.nodes.iter().copied().map(Endpoint::Node).collect()
            }
            Command::Partition(side) | Command::Mute(side) | Command::HealSide(side) => {
                side.iter().copied().collect()
            }
            Command::CutLink(on)
            | Command::HealLink(on)
            | Command::Weather { on, .. }
            | Command::Clog { on, .. }
            | Command::Hold(MessageFilter { on, .. })
            | Command::Pass(MessageFilter { on, .. })
            | Command::Release(MessageFilter { on, .. })
            | Command::Replay(MessageFilter { on, .. })
            | Command::Drop(MessageFilter { on, .. }) => on.named().collect(),
            Command::SetClock { of: host, .. } => vec![*host],
            Command::Order(Order::Drain(node) | Order::Resume(node)) => vec![Endpoint::Node(*node)],
            Command::Order(Order::AddReplica(id) | Order::RemoveReplica(id) | Order::ReplaceReplica(id)) => {
                vec![Endpoint::Replica(*id)]
            }
            _ => self.fault().iter().map(|(fault, _)| fault.host()).collect(),
        }
    }
}

/// A GPU becomes [unavailable](GpuFault::Unavailable) only through another part, so files can't name that.
#[derive(Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename = "GpuFault", rename_all = "snake_case")]
enum OwnGpuFault {
    MemoryError,
    OffBus,
}

fn own_gpu_fault<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<GpuFault, D::Error> {
    Ok(match OwnGpuFault::deserialize(deserializer)? {
        OwnGpuFault::MemoryError => GpuFault::MemoryError,
        OwnGpuFault::OffBus => GpuFault::OffBus,
    })
}

/// A command and its time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Intervention {
    /// When the command is applied, counted from the start of the run.
    #[serde(with = "scenario_syntax::moment")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    pub at: SimTime,
    /// The command to apply.
    #[serde(rename = "do")]
    pub command: Command,
}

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
