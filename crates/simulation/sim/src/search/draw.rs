//! What a seed draws: the cluster, its link conditions, and which kinds of faults it will see.
//!
//! Every option is drawn for each seed (swarm testing): a run with a few kinds of faults gets deeper than one that
//! has them all, since faults hide each other.

use std::collections::{BTreeMap, VecDeque};

use rand::RngExt as _;
use switchyard_model::{
    FleetSpec, GpuFault, JobId, NodeId, RackId, ReplicaId, SimDuration, SimTime, Stream, stream,
};
use switchyard_scheduler::Family;

use crate::client::ReadConsistency;
use crate::cluster_state::Order;
use crate::command::{Command, Intervention};
use crate::control::Replica;
use crate::disk::DiskFault;
use crate::endpoint::Endpoint;
use crate::net::{LinkParameter, MessageClass, MessageFilter, Topology};
use crate::random_partitions::Split;
use crate::scenario::{ListedJob, Scenario, WorkloadSource};
use crate::scenario_syntax::{End, Link};
use crate::world::World;

use super::fault_patterns::{FaultPattern, leaders};

const JOBS: u64 = 10;

/// Kinds of faults, each with a weight in a run that has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    CrashLeader,
    CrashReplica,
    RestartReplica,
    CrashNode,
    RestartNode,
    Partition,
    CutLink,
    Heal,
    Topology,
    MessageFilter,
    Clog,
    Weather,
    Pause,
    Resume,
    Disk,
    Power,
    Clock,
    Policy,
    Backfill,
    Campaign,
    Transfer,
    Ask,
    Regroup,
    Orders,
    Pattern,
    Gpu,
}

const KINDS: [(Kind, u32); 25] = [
    (Kind::CrashLeader, 4),
    (Kind::CrashReplica, 2),
    (Kind::RestartReplica, 6),
    (Kind::CrashNode, 2),
    (Kind::RestartNode, 3),
    (Kind::Partition, 4),
    (Kind::CutLink, 2),
    (Kind::Heal, 4),
    (Kind::Topology, 2),
    (Kind::MessageFilter, 4),
    (Kind::Clog, 2),
    (Kind::Weather, 1),
    (Kind::Pause, 2),
    (Kind::Resume, 3),
    (Kind::Disk, 4),
    (Kind::Power, 1),
    (Kind::Clock, 1),
    (Kind::Policy, 1),
    (Kind::Backfill, 8),
    (Kind::Campaign, 1),
    (Kind::Transfer, 2),
    (Kind::Ask, 4),
    (Kind::Regroup, 2),
    (Kind::Orders, 4),
    (Kind::Pattern, 8),
];

/// The fraction of runs with GPU faults, and the weight of those faults. This uses a separate random stream,
/// so that it doesn't affect the other runs.
const GPUS: (f64, u32) = (0.3, 6);

/// Whether this kind is a repair. Repairs are always enabled, or a run would soon stall.
const fn mends(kind: Kind) -> bool {
    matches!(kind, Kind::RestartReplica | Kind::RestartNode | Kind::Heal | Kind::Resume)
}

/// The scenario and fault schedule drawn from a seed.
pub(super) struct Plan {
    pub(super) scenario: Scenario,
    /// The number of faults left to inject.
    faults: u32,
    next_fault: SimTime,
    /// The remaining steps of the current fault pattern.
    pattern: VecDeque<Intervention>,
    /// Whether other faults wait until the current fault pattern is over.
    undisturbed: bool,
    gap_millis: u64,
    kinds: Vec<(Kind, u32)>,
    nodes: u32,
    /// The number of replicas whose disks may be destroyed, and that are never repaired.
    doomed: u32,
}

impl Plan {
    pub(super) fn new(seed: u64, chance: &mut Stream) -> Plan {
        let replicas = if chance.random_bool(0.6) { 3 } else { 5 };
        let nodes = chance.random_range(2..6);
        let mut fleet = FleetSpec::uniform("search", nodes, ListedJob::NODE);
        fleet.classes.iter_mut().for_each(|class| class.nodes_per_rack = 2);
        let mut scenario = Scenario {
            name: format!("seed {seed}").into(),
            fleet: Some(fleet),
            workload: WorkloadSource::Jobs(jobs(chance, nodes)),
            replicas,
            ..Scenario::yard(seed)
        };
        conditions(&mut scenario, chance);
        scenario.spares = if chance.random_bool(0.3) { chance.random_range(1..3) } else { 0 };
        if chance.random_bool(0.5) {
            scenario.timing.snapshot_entries = chance.random_range(1..40);
        }
        let share = if chance.random_bool(0.3) { 0.1 } else { 0.5 };
        let wanted = |(kind, _): &(Kind, u32)| {
            chance.random_bool(if *kind == Kind::Pattern { 0.5 } else { share }) || mends(*kind)
        };
        let mut kinds: Vec<(Kind, u32)> = KINDS.into_iter().filter(wanted).collect();
        if stream(seed, "search gpus").random_bool(GPUS.0) {
            kinds.push((Kind::Gpu, GPUS.1));
        }
        // Half of the runs have a leader and some jobs before anything happens.
        let calm = if chance.random_bool(0.5) { chance.random_range(5..60) } else { 0 };
        Plan {
            scenario,
            faults: chance.random_range(4..40),
            next_fault: SimTime::from_secs(calm),
            pattern: VecDeque::new(),
            undisturbed: chance.random_bool(0.5),
            gap_millis: [30, 200, 1_000, 3_000, 9_000][chance.random_range(0..5)],
            kinds,
            nodes,
            doomed: if chance.random_bool(0.3) { chance.random_range(1..=replicas / 2) } else { 0 },
        }
    }

    /// The time of the next intervention, if any are left.
    pub(super) fn next_at(&self) -> Option<SimTime> {
        let pattern = self.pattern.front().map(|intervention| intervention.at);
        let fault = (self.faults > 0).then_some(self.next_fault);
        if self.undisturbed { pattern.or(fault) } else { pattern.into_iter().chain(fault).min() }
    }

    /// The command to apply now.
    pub(super) fn intervention(&mut self, world: &World, chance: &mut Stream) -> Option<Command> {
        if let Some(intervention) = self.pattern.pop_front_if(|intervention| intervention.at <= world.now()) {
            return Some(intervention.command);
        }
        self.faults = self.faults.saturating_sub(1);
        self.next_fault = world.now() + SimDuration::from_millis(chance.random_range(1..=self.gap_millis));
        match self.kind(chance) {
            Kind::Pattern if self.pattern.is_empty() => {
                self.pattern = FaultPattern::new(world, self, chance).draw();
                None
            }
            kind => Some(self.fault(kind, world, chance)),
        }
    }

    /// Whether this replica is repaired at the end. The last `doomed` initial replicas are not.
    pub(super) const fn is_in_core(&self, replica: ReplicaId) -> bool {
        replica.0 < self.scenario.replicas - self.doomed || replica.0 >= self.scenario.replicas
    }

    pub(super) const fn has_doomed(&self) -> bool {
        self.doomed > 0
    }

    fn endpoint(&self, chance: &mut Stream) -> Endpoint {
        let all = self.endpoints();
        all[chance.random_range(0..all.len())]
    }

    /// All endpoints except the spare hosts.
    pub(super) fn endpoints(&self) -> Vec<Endpoint> {
        let replicas = (0..self.scenario.replicas).map(|id| Endpoint::Replica(ReplicaId(id)));
        let nodes = (0..self.nodes).map(|id| Endpoint::Node(NodeId(id)));
        replicas.chain(nodes).chain([Endpoint::Login]).collect()
    }

    fn kind(&self, chance: &mut Stream) -> Kind {
        let mut place = chance.random_range(0..self.kinds.iter().map(|(_, weight)| weight).sum());
        let kind = self.kinds.iter().find(|(_, weight)| {
            let here = place < *weight;
            place = place.saturating_sub(*weight);
            here
        });
        kind.map_or(Kind::Heal, |(kind, _)| *kind)
    }

    /// Draws a fault or repair of this kind.
    fn fault(&self, kind: Kind, world: &World, chance: &mut Stream) -> Command {
        let replica = ReplicaId(chance.random_range(0..self.scenario.replicas));
        let node = NodeId(chance.random_range(0..self.nodes));
        match kind {
            Kind::CrashLeader => {
                Command::CrashReplica(world.leader().map_or(replica, |(leader, _)| leader.id()))
            }
            Kind::CrashReplica => Command::CrashReplica(replica),
            Kind::RestartReplica => {
                let down = world.replicas().iter().find(|replica| !replica.is_up());
                Command::RestartReplica(down.map_or(replica, Replica::id))
            }
            Kind::CrashNode => Command::CrashNode(node),
            Kind::RestartNode => {
                let down = world.agents().iter().position(|agent| !agent.is_up());
                Command::RestartNode(down.map_or(node, |place| NodeId(place as u32)))
            }
            Kind::Partition => {
                let split = Split::ALL[chance.random_range(0..Split::ALL.len())];
                Command::Partition(split.side(&self.endpoints(), chance))
            }
            Kind::CutLink => Command::CutLink(self.link(chance)),
            Kind::Heal => Command::Heal,
            Kind::Topology => Command::Topology(Topology::ALL[chance.random_range(0..Topology::ALL.len())]),
            Kind::MessageFilter => self.filter(chance),
            Kind::Gpu => gpu(node, world, chance),
            Kind::Clog => {
                let lasts = SimDuration::from_millis(chance.random_range(1..20_000));
                Command::Clog { on: self.link(chance), lasts }
            }
            Kind::Weather => {
                let set = BTreeMap::from([(LinkParameter::LossPpm, chance.random_range(0..500_000))]);
                Command::Weather { on: self.link(chance), set }
            }
            Kind::Pause => Command::Pause(self.endpoint(chance)),
            Kind::Resume => {
                let paused = self.endpoints().into_iter().find(|host| world.is_paused(*host));
                Command::Resume(paused.unwrap_or(Endpoint::Replica(replica)))
            }
            Kind::Disk => self.disk(replica, chance),
            Kind::Power => match chance.random_range(0..4) {
                0 => Command::FailLeaf(RackId(0)),
                1 => Command::FailFeed(0),
                2 => Command::RestoreLeaf(RackId(0)),
                _ => Command::RestoreFeed(0),
            },
            Kind::Clock => {
                let most = self.scenario.timing.drift_ppm.cast_signed();
                let drift_ppm = chance.random_range(-most..=most);
                Command::SetClock { of: self.endpoint(chance), drift_ppm, ahead: SimDuration::ZERO }
            }
            Kind::Campaign => Command::Campaign(replica),
            Kind::Transfer => Command::Transfer(replica),
            Kind::Ask => {
                let by =
                    if chance.random_bool(0.5) { ReadConsistency::Quorum } else { ReadConsistency::Lease };
                // Prefer replicas that consider themselves leader, even deposed ones.
                let leaders = leaders(world);
                let at = leaders.get(chance.random_range(0..=leaders.len())).copied().unwrap_or(replica);
                Command::Ask { at, by }
            }
            Kind::Regroup => Command::Order(self.regroup(chance)),
            Kind::Orders => Command::Order(self.order(node, chance)),
            // This is a cheap way to create log entries that can conflict.
            Kind::Backfill | Kind::Pattern => Command::SetBackfill(chance.random_bool(0.5)),
            Kind::Policy => Command::SetPolicy(
                Family::WholeJobs.names()[chance.random_range(0..Family::WholeJobs.names().len())].into(),
            ),
        }
    }

    /// Draws a membership change. Of the initial replicas, only doomed ones are replaced if there are any, or
    /// a majority could be lost at once.
    fn regroup(&self, chance: &mut Stream) -> Order {
        let any = ReplicaId(chance.random_range(0..self.hosts()));
        let kind = chance.random_range(0..3);
        if self.doomed > 0 && any.0 < self.scenario.replicas {
            return Order::ReplaceReplica(ReplicaId(self.scenario.replicas - 1 - any.0 % self.doomed));
        }
        match kind {
            0 if self.doomed == 0 => Order::RemoveReplica(any),
            1 if self.doomed == 0 => Order::ReplaceReplica(any),
            _ => Order::AddReplica(any),
        }
    }

    fn order(&self, node: NodeId, chance: &mut Stream) -> Order {
        let job = JobId(chance.random_range(1..=JOBS));
        match chance.random_range(0..6) {
            0 => Order::Drain(node),
            1 => Order::Resume(node),
            2 => Order::Hold(job),
            3 => Order::Release(job),
            4 => Order::Requeue(job),
            _ => Order::Cancel(job),
        }
    }

    /// How many hosts the control plane has.
    pub(super) const fn hosts(&self) -> u32 {
        self.scenario.replicas + self.scenario.spares
    }

    fn link(&self, chance: &mut Stream) -> Link {
        let end = End::One(self.endpoint(chance));
        match chance.random_range(0..3) {
            0 => Link { from: end, to: End::Everyone, both: true },
            1 => Link { from: End::Everyone, to: end, both: false },
            _ => Link { from: end, to: End::Everyone, both: false },
        }
    }

    /// Draws a command that holds, releases, replays or drops messages.
    fn filter(&self, chance: &mut Stream) -> Command {
        let kinds = [
            MessageClass::VoteRequest,
            MessageClass::Vote,
            MessageClass::Append,
            MessageClass::Answer,
            MessageClass::Reply,
            MessageClass::Launch,
            MessageClass::Lease,
        ];
        let only = chance.random_bool(0.7).then(|| kinds[chance.random_range(0..kinds.len())]);
        let filter = MessageFilter { on: self.link(chance), only };
        match chance.random_range(0..6) {
            0 | 1 => Command::Hold(filter),
            2 => Command::Pass(filter),
            3 => Command::Release(filter),
            4 => Command::Replay(filter),
            _ => Command::Drop(filter),
        }
    }

    fn disk(&self, replica: ReplicaId, chance: &mut Stream) -> Command {
        let faults = [
            DiskFault::Slow(SimDuration::from_millis(chance.random_range(1..2_000))),
            DiskFault::Hung,
            DiskFault::Reorders,
            DiskFault::Tears,
            DiskFault::FsyncFails,
            DiskFault::Full,
            DiskFault::ReadOnly,
            DiskFault::Rots(chance.random_range(1..40)),
            DiskFault::Lies,
            DiskFault::Wiped,
        ];
        if chance.random_bool(0.3) {
            return Command::MendDisk(replica);
        }
        // The last three faults destroy data, so only doomed replicas get them.
        let possible = if self.is_in_core(replica) { faults.len() - 3 } else { faults.len() };
        Command::BreakDisk { replica, fault: faults[chance.random_range(0..possible)] }
    }
}

/// A GPU breaks, or one that has a memory error is reset.
fn gpu(node: NodeId, world: &World, chance: &mut Stream) -> Command {
    let gpu = chance.random_range(0..ListedJob::NODE.gpus);
    let broken = world.agents().get(node.index()).map(|agent| agent.gpus().with(GpuFault::MemoryError));
    match chance.random_range(0..6) {
        0 => Command::BreakGpu { node, gpu, fault: GpuFault::OffBus },
        1 | 2 => Command::BreakGpu { node, gpu, fault: GpuFault::MemoryError },
        _ => Command::ResetGpu { node, gpu: broken.and_then(|gpus| gpus.slots().next()).unwrap_or(gpu) },
    }
}

fn jobs(chance: &mut Stream, nodes: u32) -> Vec<ListedJob> {
    let longest = if chance.random_bool(0.2) { 150 } else { 40 };
    let job = |_| {
        let runs = chance.random_range(1..longest);
        let limit = if chance.random_bool(0.1) { runs.max(2) / 2 } else { runs * 2 };
        ListedJob {
            at: SimTime::from_secs(chance.random_range(0..80)),
            nodes: chance.random_range(1..=nodes),
            runs: SimDuration::from_secs(runs),
            limit: SimDuration::from_secs(limit),
            ..ListedJob::default()
        }
    };
    (0..JOBS).map(job).collect()
}

fn conditions(scenario: &mut Scenario, chance: &mut Stream) {
    let timing = &mut scenario.timing;
    if chance.random_bool(0.3) {
        timing.loss_ppm = chance.random_range(0..100_000);
    }
    if chance.random_bool(0.3) {
        timing.duplicate_ppm = chance.random_range(0..300_000);
        timing.replay_micros = chance.random_range(1_000..30_000_000);
    }
    if chance.random_bool(0.2) {
        timing.tail_ppm = chance.random_range(0..100_000);
    }
    if chance.random_bool(0.1) {
        timing.capacity = chance.random_range(4..20);
    }
    if chance.random_bool(0.3) {
        timing.entries_per_message = chance.random_range(1..4);
    }
    if chance.random_bool(0.2) {
        timing.drift_ppm = chance.random_range(200..=300_000);
    }
    if chance.random_bool(0.2) {
        timing.fsync_jitter_micros = chance.random_range(2_000..500_000);
    }
    if chance.random_bool(0.2) {
        timing.jitter_micros = chance.random_range(1_000..1_500_000);
        // Such a slow network needs longer timeouts, or no election would succeed.
        timing.election_ticks = 40;
        timing.client_retry_micros = 8_000_000;
    }
}
