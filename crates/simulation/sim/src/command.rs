//! External inputs: fault injection and operator requests. They are part of a run's identity.
//!
//! # Adding a command to the world
//!
//! Add a variant to [`Command`]. The compiler then lists the matches that must handle it, such as those in
//! `crates/simulation/sim/src/world/execute.rs` and `crates/simulation/actions/src/commands.rs`. Then regenerate the manual's tables and schemas.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{AdvanceReservation, GpuFault, NodeId, RackId, ReplicaId, SimDuration, SimTime};
use switchyard_queues::Queues;

use crate::client::ReadConsistency;
use crate::cluster_state::{Order, queues_as_text};
use crate::disk::DiskFault;
use crate::endpoint::Endpoint;
use crate::faults::Fault;
use crate::net::{LinkParameter, MessageFilter, Topology};
use crate::operations::{Daemon, Mode};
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
    /// The operator drains a node and notes why (`scontrol update ... reason=...`), or changes the note. The `resume` order undoes it.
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
            _ => self.fault().iter().map(|(fault, _)| fault.target.host()).collect(),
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
