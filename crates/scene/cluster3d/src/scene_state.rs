//! The 3D scene as plain data: its objects and their states at one point in time.
//!
//! The scene draws only what is in a [`SceneState`], and [`layout`](crate::layout) computes the positions.
//! Job colors are palette indexes.

use std::ops::Range;
use std::sync::Arc;

use switchyard_actions::coloring::Palette;
use switchyard_actions::operations::chain::Chain;
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::Network;
use switchyard_model::{GpuFault, JobId, Names, NodeId, RackId, ReplicaId};
use switchyard_sim::{Endpoint, Stall};

use crate::gap::Gap;
use crate::layout::pose::Pose;
use crate::scene_hardware::HardwareState;
use crate::staging::{Formation, Staging};

/// The log entries on a replica's front.
pub const LOG_CELLS: usize = 4;
/// A model replica's GPUs fill in this many steps while it loads.
pub const LOADING_STEPS: u8 = 12;

/// Everything that the scene shows at one point in time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SceneState {
    pub staging: Staging,
    /// The log index of every replica's first cell.
    pub first_index: u64,
    /// The jobs that hold GPUs without working.
    pub stalls: Vec<Stall>,
    /// The leases that are running out, because their nodes are down or cut off.
    pub leases: Vec<Lease>,
    /// The palette for job colors.
    pub palette: Palette,
    /// Racks in the order of their ids.
    pub racks: Vec<Rack>,
    pub hardware: HardwareState,
    /// The host names of the nodes, in the order of their ids.
    pub node_names: Vec<Arc<str>>,
    /// What the jobs are called.
    pub names: Names,
    /// Replicas of the control plane, in the order of their ids.
    pub replicas: Vec<Replica>,
    /// The storage and accounting services.
    pub services: Vec<Service>,
    /// The services of [`Staging::chain`], which the app fills in.
    pub chain: Chain,
    /// How far the chain still has to slide in, from 1 to 0.
    pub chain_slide: f32,
    /// Whether the blocks are GPUs rather than CPUs.
    pub has_gpus: bool,
    /// Set if every node has GPUs, and the same number of them.
    pub gpus_per_node: Option<u32>,
    /// Whether Kubernetes runs the cluster.
    pub is_kubernetes: bool,
    /// Which hosts can talk to each other.
    pub network: Network,
    /// Racks whose leaf switch doesn't work.
    pub dead_leaves: Vec<RackId>,
    /// Power feeds in the order of their numbers, each with its racks.
    pub feeds: Vec<Feed>,
    /// The direction in which messages still cross a one-way partition.
    pub passes: Option<Passes>,

    /// Spine switches: each one's traffic, 0 to 1.
    pub spines: Vec<f32>,
    /// The pending jobs that are drawn, in priority order.
    pub queue: Vec<Waiting>,
    /// The priorities that a script gives the jobs in `queue`.
    pub scores: Vec<(JobId, f64)>,
    /// The first of the jobs that the login host keeps trying to submit, and the number of all of them.
    pub unsubmitted: Vec<Waiting>,
    pub unsubmitted_count: usize,
    /// What backfill would do or has just done, if the scene marks that.
    pub gap: Option<Gap>,
    /// The reservation of the first job in the queue, if any.
    pub kept: Option<HeadReservation>,
    /// Total number of pending jobs, including those not in `queue`.
    pub pending: usize,
    /// The signal light at the front of the queue.
    pub signal: Signal,
    /// In-flight messages.
    pub messages: Vec<Message>,
    /// Animations for the events since the previous scene state, in order.
    pub animations: Vec<Animation>,
}

impl SceneState {
    /// The number of racks that the floor is laid out for. The last places may be empty.
    pub const fn floor_size(&self) -> usize {
        if self.racks.len() > self.staging.least_racks { self.racks.len() } else { self.staging.least_racks }
    }

    /// A node's host name.
    pub fn node_name(&self, id: NodeId) -> String {
        self.node_names.get(id.index()).map_or_else(|| format!("node {id}"), ToString::to_string)
    }

    /// A dead replica says "Down" in place of its log, unless the logs are lined up for comparison.
    pub fn shows_log(&self, replica: &Replica) -> bool {
        replica.role != Role::Down || self.staging.formation == Formation::Columns
    }

    /// Whether the network is partitioned.
    pub fn is_cut(&self) -> bool {
        let hosts = self.racks.iter().flat_map(|rack| rack.nodes.iter().map(|node| node.apart));
        let mut sides = hosts.chain(self.replicas.iter().map(|replica| replica.apart));
        sides.any(|is_apart| is_apart)
    }

    /// The pending jobs that backfill would start.
    pub fn circled(&self) -> &[JobId] {
        self.gap.as_ref().map_or(&[], Gap::circled)
    }

    /// The jobs that backfill has just started. They share the spotlight.
    pub fn backfilled(&self) -> &[JobId] {
        self.gap.as_ref().filter(|_| self.staging.spotlight.is_some()).map_or(&[], Gap::started)
    }

    /// Whether the idle GPUs are the subject, so that the working ones step back.
    pub fn fades_work(&self) -> bool {
        self.staging.shows_gap && self.gap.as_ref().is_some_and(|gap| !gap.is_filled && !gap.idle.is_empty())
    }

    pub fn lease(&self, node: NodeId) -> Option<&Lease> {
        self.leases.get(self.leases.binary_search_by_key(&node, |lease| lease.node).ok()?)
    }

    pub fn replica(&self, id: ReplicaId) -> Option<&Replica> {
        self.replicas.iter().find(|replica| replica.id == id)
    }

    pub fn node(&self, id: NodeId) -> Option<&Node> {
        self.find_node(id).map(|(rack, place)| &self.racks[rack].nodes[place])
    }

    /// Returns the index of a node's rack, and the node's index within that rack.
    pub fn find_node(&self, id: NodeId) -> Option<(usize, usize)> {
        let place = |rack: usize| {
            let place = self.racks.get(rack)?.nodes.iter().position(|node| node.id == id)?;
            Some((rack, place))
        };
        // Nodes are usually numbered rack by rack, so try a binary search before scanning all racks.
        let begins = self.racks.partition_point(|rack| rack.nodes.first().is_none_or(|node| node.id <= id));
        place(begins.saturating_sub(1)).or_else(|| (0..self.racks.len()).find_map(place))
    }
}

/// The time that a silent node has left.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Lease {
    pub node: NodeId,
    pub secs: u32,
    /// The remaining time as a fraction of a whole lease.
    pub share: f32,
}

impl Lease {
    /// The remaining time, such as `4:05`.
    pub fn text(&self) -> String {
        format!("{}:{:02}", self.secs / 60, self.secs % 60)
    }
}

/// A power feed that supplies adjacent racks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Feed {
    /// The indexes of its racks.
    pub racks: Range<usize>,
    /// Whether it carries power.
    pub is_live: bool,
}

/// The direction in which messages still cross a one-way partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Passes {
    /// Toward the isolated hosts.
    In,
    /// From the isolated hosts.
    Out,
}

/// A rack: its nodes from below, and its switch on top.
#[derive(Clone, Debug, PartialEq)]
pub struct Rack {
    pub id: RackId,
    /// The short name on its front.
    pub name: Arc<str>,
    /// Its nodes, bottom to top.
    pub nodes: Vec<Node>,
    /// Traffic through its leaf switch, 0 to 1.
    pub traffic: f32,
}

impl Rack {
    /// Whether most of the rack's nodes are in the group that was cut off.
    pub fn is_apart(&self) -> bool {
        self.nodes.iter().filter(|node| node.apart).count() * 2 > self.nodes.len()
    }
}

/// A node.
#[derive(Clone, Debug, PartialEq)]
pub struct Node {
    pub id: NodeId,
    /// The node's state as the leader sees it, unless the node is down or has fenced itself.
    pub health: Health,
    /// Its GPUs, or else its CPUs; at most `SLOTS_PER_NODE`. A node with more units shows eight that each stand for a share.
    pub slots: Vec<Slot>,
    /// On a node with GPUs, the jobs that use none of them, each with its percentage of the node's CPUs.
    pub cpu_jobs: Vec<(Run, u8)>,
    /// The color of the job that has reserved the whole node, if any.
    pub reserved: Option<u8>,
    /// Whether it is in the group that a partition cut off.
    pub apart: bool,
}

impl Node {
    pub fn runs(&self) -> impl Iterator<Item = Run> {
        self.slots.iter().filter_map(|slot| slot.run)
    }

    /// Its [`cpu_jobs`](Self::cpu_jobs) next to each other, on a scale from 0 to 100.
    pub fn cpu_spans(&self) -> impl Iterator<Item = (Run, Range<u8>)> {
        self.cpu_jobs.iter().filter(|(_, percent)| *percent > 0).scan(0, |end, &(run, percent)| {
            *end += percent;
            Some((run, *end - percent..*end))
        })
    }

    /// Whether some of its GPUs are exchanging data with each other.
    pub fn has_nvlink_traffic(&self) -> bool {
        let has_peer = |run: &Run| self.runs().filter(|other| other.job == run.job).count() > 1;
        self.runs().any(|run| run.communicates && run.is_lit() && has_peer(&run))
    }

    /// The color of the job that has reserved the node or some of its GPUs, if any.
    pub fn kept_for(&self) -> Option<u8> {
        self.reserved.or_else(|| self.slots.iter().find_map(|slot| slot.reserved))
    }
}

/// A node's state, ordered from best to worst.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Health {
    /// Heartbeats arrive on time.
    #[default]
    Up,
    /// Accepts no new jobs, but is still running existing ones.
    Draining,
    /// Out of service, empty.
    Drained,
    /// Not responding, though its jobs may still be running.
    Suspect,
    /// Could not renew its lease and stopped its jobs itself.
    Fenced,
    /// Without power, or crashed.
    Down,
}

/// One place for a GPU on a node's face.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Slot {
    /// The job on it.
    pub run: Option<Run>,
    /// The partially started job whose idle pod holds this slot.
    pub held: Option<Run>,
    /// The color of the job that has reserved this slot, if any.
    pub reserved: Option<u8>,
    /// The GPU's fault, or the first fault if the slot represents several GPUs. `None` while the node is down.
    pub fault: Option<GpuFault>,
    /// Whether it is marked as idle, because backfill is off.
    pub is_wasted: bool,
}

/// A job that runs on a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Run {
    pub job: JobId,
    /// The job's color index.
    pub color: u8,
    pub phase: Phase,
    /// Whether its GPUs exchange data.
    pub communicates: bool,
}

impl Run {
    /// A job that is at work.
    pub const fn new(job: JobId, color: u8) -> Self {
        Run { job, color, phase: Phase::Working, communicates: false }
    }

    pub const fn is_lit(&self) -> bool {
        !matches!(self.phase, Phase::Stuck)
    }
}

/// What a job is doing with its GPUs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Working,
    /// A model replica has loaded this many of the [`LOADING_STEPS`].
    Loading(u8),
    /// It was preempted, and is in its grace period.
    Evicting,
    /// It makes no progress.
    Stuck,
}

/// A replica of the control plane.
#[derive(Clone, Debug, PartialEq)]
pub struct Replica {
    pub id: ReplicaId,
    /// The replica's Raft role.
    pub role: Role,
    pub term: u64,
    /// Its entries from [`SceneState::first_index`] on.
    pub log: [Option<LogEntry>; LOG_CELLS],
    pub last_index: u64,
    /// Where it is, which may be on the way to its place in the formation.
    pub pose: Pose,
    /// What is left of its election timeout, 0 to 1; not shown for a leader.
    pub timer: f32,
    /// Whether its process is paused.
    pub paused: bool,
    /// Whether it is cut off, or its log is still being repaired after that.
    pub is_in_minority: bool,
    /// Whether it is in a group that a partition cut off.
    pub apart: bool,
}

/// A service, drawn next to the control plane and connected to it by a pipe.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Service {
    pub kind: ServiceKind,
    /// The service's health.
    pub state: ServiceState,
    /// The backlog, shown as how full the pipe is, from 0 to 1.
    pub queue: f32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceKind {
    /// The shared file system.
    Storage,
    /// The accounting daemon and its database.
    Accounting,
}

impl ServiceKind {
    /// The service as a selectable object.
    pub const fn thing(self) -> Thing {
        match self {
            ServiceKind::Storage => Thing::Storage,
            ServiceKind::Accounting => Thing::Accounting,
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ServiceState {
    /// Working normally.
    #[default]
    Up,
    /// Hung and not responding.
    Frozen,
    /// Serves reads but rejects writes.
    ReadOnly,
    /// Not running.
    Down,
}

/// A replica's Raft role.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Role {
    /// Follows a leader, or waits for one.
    #[default]
    Follower,
    /// Asks for votes or pre-votes.
    Candidate,
    /// Leads its term.
    Leader,
    /// Still believes that it leads, but can't reach a majority.
    StaleLeader,
    /// Follows without a vote, until it has caught up.
    Learner,
    /// A host on which nothing runs yet.
    Spare,
    /// Crashed.
    Down,
}

/// One log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogEntry {
    /// The term in which a leader wrote it.
    pub term: u64,
    /// Whether this replica knows it as committed.
    pub committed: bool,
    /// Whether it has just replaced an entry of an older term.
    pub is_replacement: bool,
}

/// A pending job in the queue lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Waiting {
    pub job: JobId,
    /// The job's color index.
    pub color: u8,
    pub nodes: u32,
    /// The slots that it needs on each node, 1 to 8.
    pub slots_per_node: u8,
    /// Time limit in minutes: height of the block.
    pub limit_min: u32,
}

/// The reservation of the first job in line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeadReservation {
    pub job: JobId,
    /// When its reservation begins, in words.
    pub from: String,
    /// Whether the reservation can still move, as it can under a real site's scheduler.
    pub may_move: bool,
}

/// The state of the signal light at the front of the queue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Signal {
    /// There is no leader to start jobs.
    #[default]
    Dark,
    /// The first job can't start now.
    Wait,
    /// The first job starts.
    Go,
}

/// What a message is; each kind has its own shape.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// This many log entries from a leader: one slab each.
    Append(u8),
    /// A leader's heartbeat, or an agent's: a bead.
    Heartbeat,
    /// A response to entries or a heartbeat: a wedge.
    Answer,
    /// A request for a vote, or the vote: a square ring.
    Vote,
    /// A snapshot of the log: a drum.
    Snapshot,
    /// A lease or its renewal: a round ring.
    Lease,
    /// The order to start a job: an arrowhead.
    Start,
}

/// A message's color.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tint {
    /// A job's color index.
    Job(u8),
    Plain,
}

/// An in-flight message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Message {
    pub kind: Kind,
    pub tint: Tint,
    pub from: Endpoint,
    pub to: Endpoint,
    /// The fraction of the distance traveled.
    pub progress: f32,
    /// Whether a cut keeps it from arriving.
    pub is_blocked: bool,
}

/// Something that is shown once, as a short animation.
#[derive(Clone, Debug, PartialEq)]
pub enum Animation {
    /// A message was lost at its `progress`.
    Lost(Message),
    /// A sample of the messages that have arrived since the previous scene state.
    Sent(Message),
    /// A job left the queue for these slots, given as node and slot index.
    Started {
        job: JobId,
        /// The job's color index.
        color: u8,
        /// Where it will run.
        slots: Vec<(NodeId, u8)>,
    },
}
