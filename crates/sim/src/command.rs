//! External inputs: fault injection and operator requests. They are part of a run's identity.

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
use crate::scenario::{DetailedJob, reservation, without_time};
use crate::scenario_syntax::{self, Link};

/// A fault, a repair or a request. In a scenario file: `{"crash_replica": "C"}`, `"heal"`, `{"set_backfill": false}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Command {
    /// A replica's process dies; what its disk had not synced is lost.
    CrashReplica(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// It starts again from its disk.
    RestartReplica(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// Something befalls a replica's disk.
    BreakDisk {
        #[serde(with = "scenario_syntax::replica")]
        replica: ReplicaId,
        fault: DiskFault,
    },
    /// All lasting faults of a replica's disk are over; what was destroyed stays so.
    MendDisk(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// A compute node loses power; what runs there is gone.
    CrashNode(#[serde(with = "scenario_syntax::node")] NodeId),
    /// It boots, without jobs.
    RestartNode(#[serde(with = "scenario_syntax::node")] NodeId),
    /// A GPU breaks, and what runs on it dies.
    BreakGpu {
        #[serde(with = "scenario_syntax::node")]
        node: NodeId,
        /// Its place in the node, from 0.
        gpu: u32,
        /// What befalls it.
        #[serde(deserialize_with = "own_gpu_fault")]
        fault: GpuFault,
    },
    /// A GPU with a memory error is reset, and works again (`nvidia-smi --gpu-reset`).
    ResetGpu {
        #[serde(with = "scenario_syntax::node")]
        node: NodeId,
        /// Its place in the node, from 0.
        gpu: u32,
    },
    /// The network splits: those named on one side, all others on the other.
    Partition(BTreeSet<Endpoint>),
    /// These links stop carrying messages.
    CutLink(Link),
    /// Nothing that these say reaches anyone else; they still hear the others.
    Mute(BTreeSet<Endpoint>),
    /// The links among the replicas break into a shape of this name, around the one that leads.
    Topology(Topology),
    /// The leaf switch of this rack fails: its hosts reach nobody, not even each other.
    FailLeaf(RackId),
    /// It works again.
    RestoreLeaf(RackId),
    /// The cut that has just these on one side is mended.
    HealSide(BTreeSet<Endpoint>),
    /// These links are mended.
    HealLink(Link),
    /// Everything that was done to the network is taken back; what was held back arrives.
    Heal,
    /// The conditions on these links change: what isn't named stays as it is.
    Weather {
        /// The links.
        on: Link,
        set: BTreeMap<LinkParameter, u64>,
    },
    /// These links let nothing through for a time, and then everything.
    Clog {
        /// The links.
        on: Link,
        /// How long.
        #[serde(rename = "for", with = "scenario_syntax::duration")]
        lasts: SimDuration,
    },
    /// These messages are held back from now on when they arrive.
    Hold(MessageFilter),
    /// They go through from now on; those that are held stay so.
    Pass(MessageFilter),
    /// The held ones arrive now, in their old order.
    Release(MessageFilter),
    /// They arrive, and are kept to arrive again.
    Replay(MessageFilter),
    /// The held ones are gone.
    Drop(MessageFilter),
    /// A power feed fails: replicas and nodes in its racks go down.
    FailFeed(u32),
    /// It is back, and everything on it boots.
    RestoreFeed(u32),
    /// A process stands still; its timers and messages wait.
    Pause(Endpoint),
    /// It goes on.
    Resume(Endpoint),
    /// The clock by which a host measures time drifts from now on.
    SetClock {
        of: Endpoint,
        /// Microseconds that it gains in a second.
        #[serde(default)]
        drift_ppm: i32,
        /// It jumps ahead by this.
        #[serde(default, with = "scenario_syntax::duration")]
        ahead: SimDuration,
    },
    /// The accounting's database stands still: it answers nobody, without an error.
    FreezeDatabase,
    /// It goes on.
    ThawDatabase,
    /// The accounting daemon dies; its database stays.
    CrashAccounting,
    /// It starts again.
    RestartAccounting,
    /// The shared file system, where the controller keeps the scripts of jobs, takes no writes any more.
    MakeStorageReadOnly,
    /// It takes writes again.
    MakeStorageWritable,
    /// The leader hands over to this replica.
    Transfer(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// A replica's election timer fires now.
    Campaign(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// The operator asks a replica how many jobs are accepted, and which was the last.
    Ask {
        #[serde(with = "scenario_syntax::replica")]
        at: ReplicaId,
        /// How it makes sure that it isn't behind.
        #[serde(default)]
        by: ReadConsistency,
    },
    /// From now on nobody keeps this rule: a bug on purpose.
    BreakRule(Sabotage),
    /// Everyone keeps it again; what came of it stays.
    MendRule(Sabotage),
    /// The operator asks the control plane to switch backfill on or off.
    SetBackfill(bool),
    /// The operator asks the control plane to schedule by the policy of this name.
    SetPolicy(Arc<str>),
    /// The operator asks the control plane to do something about one job or node.
    Order(Order),
    /// Waiting and later jobs get their time limits by this [`LimitModel`](switchyard_workload::LimitModel): `exact`, `padded:3`.
    SetLimits(Arc<str>),
    /// A job of whole nodes is submitted, with the number after the highest of the workload.
    Submit {
        nodes: u32,
        /// How long it runs, if it is let.
        #[serde(with = "scenario_syntax::duration")]
        runs: SimDuration,
        /// How long it asks for.
        #[serde(with = "scenario_syntax::duration")]
        limit: SimDuration,
    },
    /// The operator drains a node and notes why (`scontrol update ... reason=...`), or changes the note. [`Order::Resume`] undoes it.
    Drain {
        #[serde(with = "scenario_syntax::node")]
        node: NodeId,
        /// One line of at most 1,000 characters.
        reason: Arc<str>,
        /// Its jobs go back to the queue at once (`state=down`).
        #[serde(default)]
        down: bool,
    },
    /// A fault from the [catalog](crate::faults) begins.
    Inject(Fault),
    /// It ends; what came of it stays.
    Repair(Fault),
    /// A daemon is switched on or off, and forgets what it has seen.
    SetDaemon { daemon: Daemon, mode: Mode },
    /// The daemons take a missing reading for a bad one from now on, or no longer do.
    ActOnAbsentEvidence(bool),
    /// Like [`Submit`](Self::Submit), with all the options of a listed job. It is submitted now, so its `at` is ignored.
    SubmitJob(#[serde(serialize_with = "without_time")] Box<DetailedJob>),
    /// The operator reserves nodes (`scontrol create reservation`). Jobs that are already running on them keep running.
    CreateReservation(#[serde(with = "reservation")] Box<AdvanceReservation>),
    /// The operator deletes the reservation with this name.
    DeleteReservation(Arc<str>),
    /// The operator replaces the queues of Kueue, Volcano and KAI. Running jobs keep running.
    SetQueues(#[serde(with = "queues_as_text")] Arc<Queues>),
    /// The operator turns reclaim on or off in all queues.
    SetReclaim(bool),
}

impl Command {
    /// The hosts that it names.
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
fn own_gpu_fault<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<GpuFault, D::Error> {
    #[derive(Deserialize)]
    #[serde(rename = "GpuFault", rename_all = "snake_case")]
    enum Own {
        MemoryError,
        OffBus,
    }
    Ok(match Own::deserialize(deserializer)? {
        Own::MemoryError => GpuFault::MemoryError,
        Own::OffBus => GpuFault::OffBus,
    })
}

/// A command and its time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Intervention {
    /// When, since the start.
    #[serde(with = "scenario_syntax::moment")]
    pub at: SimTime,
    /// What.
    #[serde(rename = "do")]
    pub command: Command,
}

/// Why a command can't be applied, in one sentence.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum CommandError {
    /// It is dead already.
    #[error("Replica {} is already down.", .0.letter())]
    ReplicaIsDown(ReplicaId),
    /// It runs already.
    #[error("Replica {} is already running.", .0.letter())]
    ReplicaIsUp(ReplicaId),
    /// Nothing was ever installed there.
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
        /// How many there are.
        replicas: usize,
    },
    /// It is dead already.
    #[error("Node {0} is already down.")]
    NodeIsDown(String),
    /// It runs already.
    #[error("Node {0} is already running.")]
    NodeIsUp(String),
    /// No such node.
    #[error("Node index {} is out of range; the number of nodes is {nodes}.", .node.0)]
    NoSuchNode {
        node: NodeId,
        /// How many there are.
        nodes: usize,
    },
    /// No such GPU.
    #[error("Node {node} has no GPU {gpu}; its {gpus} GPUs are numbered from 0.")]
    NoSuchGpu {
        /// The node's name.
        node: String,
        gpu: u32,
        /// How many there are.
        gpus: u32,
    },
    /// A node without power has no GPU that could break or be reset.
    #[error("Node {0} is down; restart it first.")]
    GpuHasNoPower(String),
    /// It has a memory error already.
    #[error("This GPU already has a memory error.")]
    GpuIsBroken,
    /// Nothing reaches it.
    #[error("This GPU has fallen off the bus; restart its node to recover it.")]
    GpuIsOffBus,
    /// Nothing to mend.
    #[error("This GPU is healthy and does not need a reset.")]
    GpuIsSound,
    /// Everyone would be on one side.
    #[error("A network partition needs at least one host on each side.")]
    OneSided,
    /// No cut anywhere.
    #[error("The network is not partitioned, so there is nothing to heal.")]
    NothingToHeal,
    /// The job or the node is not in a state for that.
    #[error(transparent)]
    Order(#[from] OrderError),
    /// Nothing to mend.
    #[error("The disk of replica {} has no fault that can be repaired.", .0.letter())]
    DiskIsSound(ReplicaId),
    /// A shape that needs more replicas.
    #[error("This topology needs {needed} replicas, but the control plane has {replicas}.")]
    TooFewReplicas {
        /// How many it takes.
        needed: u32,
        /// How many there are.
        replicas: u32,
    },
    /// Shapes are laid around the leader.
    #[error("There is no leader right now; wait for an election.")]
    NobodyLeads,
    /// Only another voter can take over.
    #[error("Cannot transfer leadership to replica {}; choose a running voter other than the leader.", .0.letter())]
    CantLead(ReplicaId),
    /// Link conditions that can't be.
    #[error("Invalid link conditions: {0}.")]
    Weather(&'static str),
    /// No clock is as wrong as that.
    #[error("Clock drift cannot exceed 50% (a `drift_ppm` of 500000).")]
    Clock,
    /// No message to let go.
    #[error("No matching message is being held.")]
    NothingHeld,
    /// No such rack.
    #[error("Rack index {} is out of range; the number of racks is {racks}.", .rack.0)]
    NoSuchRack {
        rack: RackId,
        /// How many there are.
        racks: u32,
    },
    /// No such power feed.
    #[error("Power feed {feed} does not exist; this cluster has {feeds}.")]
    NoSuchFeed {
        feed: u32,
        /// How many there are.
        feeds: u32,
    },
    /// The switch or feed failed before.
    #[error("It is already down.")]
    IsOut,
    /// The switch or feed works.
    #[error("It is already working.")]
    IsNotOut,
    /// A host without power can't boot.
    #[error("Power feed {feed} is down; restore it first.")]
    NoPower {
        /// The feed of that host.
        feed: u32,
    },
    /// No running process of a replica or a node.
    #[error("There is no running process to pause on that host.")]
    NothingToPause,
    /// It is not paused.
    #[error("That process is not paused.")]
    NothingToResume,
    /// The database stands still already.
    #[error("The database is already frozen.")]
    DatabaseIsFrozen,
    /// The database runs.
    #[error("The database is not frozen.")]
    DatabaseRuns,
    /// The accounting daemon is dead already.
    #[error("The accounting daemon is already down.")]
    AccountingIsDown,
    /// The accounting daemon runs.
    #[error("The accounting daemon is already running.")]
    AccountingIsUp,
    /// The storage takes no writes already.
    #[error("The storage is already read-only.")]
    StorageIsReadOnly,
    /// The storage takes writes.
    #[error("The storage is already writable.")]
    StorageIsWritable,
    /// It is broken already.
    #[error("This safety rule is already disabled.")]
    RuleIsBroken,
    /// It is not broken.
    #[error("This safety rule is already enabled.")]
    RuleIsKept,
    /// No such policy, or none for a world like this.
    #[error("{}", sentence(.0))]
    Policy(PolicyProblem),
    /// No such limit model, or a job that this fleet can't run.
    #[error("{}", sentence(.0))]
    Workload(String),
    /// A note on a node that no listing could show.
    #[error("The reason must be a single line of at most 1,000 characters, without control characters.")]
    Reason,
    /// A fault names too much, or too little.
    #[error("The fault {} takes {}.", .0.word(), .0.scope().needs())]
    FaultTarget(FaultKind),
    /// It was injected before.
    #[error("This fault is already active.")]
    FaultStands,
    /// Nothing to repair.
    #[error("This fault is not active, so there is nothing to repair.")]
    NoSuchFault,
    /// A hardware fault needs a scenario with `hardware`.
    #[error("The fault {} needs a cluster with modeled hardware, such as dgx-h100.", .0.word())]
    NoHardware(FaultKind),
    /// A reset doesn't help.
    #[error("This GPU is unavailable because a part has failed; repair that part instead.")]
    GpuIsUnavailable,
}

/// Half a sentence, made whole.
fn sentence(problem: &dyn std::fmt::Display) -> String {
    let said = problem.to_string();
    let mut letters = said.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).chain(['.']).collect()
}
