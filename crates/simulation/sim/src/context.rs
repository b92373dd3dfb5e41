//! Shared simulation context: clock, event queue, network, invariant checker.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fmt::Debug;
use std::sync::Arc;

use switchyard_model::{
    Fleet, JobId, NodeId, NodeShare, ReplicaId, Resources, SharedSort, SimDuration, SimTime, Site, Truth,
};
use switchyard_queues::{DumpedCluster, Queues};
use switchyard_scheduler::metrics::GoodputTally;

use crate::accounting::Accounting;
use crate::agent::AttemptProgress;
use crate::check::InvariantChecker;
use crate::cluster_state::{Applied, ClusterState, Entry, Op, Request, Roster};
use crate::endpoint::Endpoint;
use crate::environment::Environment;
use crate::event::Event;
use crate::event_queue::EventQueue;
use crate::hardware::LiveHardware;
use crate::hosts::Clocks;
use crate::idle_nodes::IdleNodes;
use crate::net::{Flight, InFlightMessage, Landed, Network};
use crate::operations::{FaultKind, Operations};
use crate::policies::Policies;
use crate::record::Recorder;
use crate::sabotage::{Broken, BrokenSince, Sabotage};
use crate::services::Services;
use crate::timing::Timing;
use crate::wire::{AttemptId, Wire};

/// An entry of the event queue.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ScheduledEvent {
    /// A message arrives.
    Arrives { flight: u32 },
    /// A replica's Raft clock ticks.
    Tick { replica: ReplicaId, epoch: u32 },
    /// The oldest write of a replica is durable.
    Synced { replica: ReplicaId, epoch: u32 },
    /// A leader's scheduler may be due.
    Pass { replica: ReplicaId, epoch: u32 },
    /// A node's report is due.
    ReportDue { node: NodeId, boot: u32 },
    /// A node's lease may end now.
    LeaseEnds { node: NodeId, boot: u32 },
    /// A part has done its work, or is at its limit.
    PartEnds { node: NodeId, incarnation: u32, part: AttemptId },
    /// A node's GPU broke or came back.
    GpusChanged { node: NodeId, boot: u32 },
    /// The next job of the workload is submitted.
    Submit { next: u32 },
    /// The login host's request times out.
    Retry { seq: u64, tries: u32 },
    /// A write to the accounting database completes.
    Accounted { write: u32 },
    /// A round of the monitor is due.
    Monitor,
    /// The hidden fault with this index begins.
    Hidden { place: u32 },
    /// Nodes fail or return from repair.
    NodeFailures,
    /// Services scale up or down.
    Scale,
}

/// A message that was lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    /// The message that was in flight.
    pub flight: Flight,
    /// When it was lost.
    pub at: SimTime,
}

/// The number of lost messages that are kept for display.
const LOSSES_KEPT: usize = 64;

/// The shared part of the world, which components borrow for each call.
#[derive(Clone, Debug)]
pub(crate) struct SimContext {
    pub(crate) now: SimTime,
    pub(crate) seed: u64,
    /// The schedule up to this time comes from a replay. The control plane boots earlier, but starts no jobs.
    pub(crate) began: SimTime,
    /// The cluster state before the first entry of the log.
    pub(crate) initial_state: Arc<ClusterState>,
    pub(crate) environment: Environment,
    /// The real nodes and pods that the run starts from. They never change, so they are not part of the cluster state.
    dump: Option<Arc<DumpedCluster>>,
    /// The site without the limits that faults have set, once a fault has set any.
    pub(crate) given_site: Option<Arc<Site>>,
    /// Set during the initial boot, which takes no simulated time.
    pub(crate) boots_instantly: bool,
    pub(crate) timing: Arc<Timing>,
    pub(crate) fleet: Arc<Fleet>,
    pub(crate) policies: Arc<Policies>,
    /// The last failure of a custom scheduler, with the order that holds that scheduler. It outlives the leader.
    pub(crate) script_error: Option<(switchyard_scheduler::Order, switchyard_scheduler::CustomError)>,
    pub(crate) truths: Arc<BTreeMap<JobId, Truth>>,
    pub(crate) progress: AttemptProgress,
    /// The attempts that have ended, of the jobs that have checkpoint settings.
    pub(crate) goodput: GoodputTally,
    pub(crate) hardware: Option<Box<LiveHardware>>,
    pub(crate) services: Option<Box<Services>>,
    pub(crate) queue: EventQueue<ScheduledEvent>,
    pub(crate) net: Network,
    pub(crate) clocks: Clocks,
    pub(crate) idle_nodes: IdleNodes,
    pub(crate) accounting: Accounting,
    /// Whether the shared file system, which stores job scripts, is read-only. This doesn't affect the log,
    /// which is on the replicas' own disks.
    pub(crate) storage_is_read_only: bool,
    pub(crate) operations: Operations,
    /// Power feeds that are out.
    pub(crate) dark_feeds: BTreeSet<u32>,
    /// Paused processes, each with its deferred events and their original times.
    pub(crate) paused: BTreeMap<Endpoint, Vec<(SimTime, ScheduledEvent)>>,
    /// The replicas as the scenario has them at the start.
    pub(crate) roster: Arc<Roster>,
    pub(crate) recorder: Recorder,
    /// The last snapshot that any replica took.
    pub(crate) last_snapshot: Arc<[u8]>,
    pub(crate) checker: InvariantChecker,
    /// Rules that are broken on purpose.
    pub(crate) broken: Broken,
    /// The broken rules by log position, for applying entries.
    pub(crate) broken_since: BrokenSince,
    /// Whether a rule was ever broken or a disk has destroyed data. Components may then contradict each other.
    pub(crate) is_compromised: bool,
    pub(crate) losses: VecDeque<Loss>,
    /// Messages that were lost so far.
    pub(crate) losses_total: u64,
    /// Messages carried for each node, in both directions.
    pub(crate) traffic: Vec<u64>,
    /// Messages carried between each replica and the others, in both directions.
    pub(crate) replica_traffic: Vec<u64>,
    /// Whether the leader builds a new scheduler for every pass, to test that its caches decide nothing.
    pub(crate) discards_caches: bool,
    /// Scheduling passes that were run.
    pub(crate) passes: u64,
}

impl SimContext {
    pub(crate) fn new(
        seed: u64,
        roster: Roster,
        timing: Timing,
        fleet: Arc<Fleet>,
        policies: Policies,
        mut queues: Arc<Queues>,
        truths: BTreeMap<JobId, Truth>,
    ) -> Self {
        let replicas = roster.assignments().count() as u32;
        let state = ClusterState::new(&fleet, policies.first().clone(), roster.clone());
        let dump = Arc::make_mut(&mut queues).dump.take();
        let recorder = Recorder::new(state.with_queues(queues));
        let net = Network::new(seed, replicas, Arc::clone(&fleet), &timing);
        let traffic = vec![0; fleet.nodes().len()];
        let mut checker = InvariantChecker::new(roster.founders(), replicas, &timing);
        checker.set_dump(dump.clone());
        SimContext {
            now: SimTime::ZERO,
            seed,
            began: SimTime::ZERO,
            initial_state: Arc::new(recorder.cluster_state().clone()),
            environment: Environment::default(),
            dump,
            given_site: None,
            boots_instantly: false,
            timing: Arc::new(timing),
            fleet,
            policies: Arc::new(policies),
            script_error: None,
            truths: Arc::new(truths),
            progress: AttemptProgress::default(),
            goodput: GoodputTally::default(),
            hardware: None,
            services: None,
            queue: EventQueue::new(),
            net,
            clocks: Clocks::default(),
            idle_nodes: IdleNodes::default(),
            accounting: Accounting::default(),
            storage_is_read_only: false,
            operations: Operations::default(),
            dark_feeds: BTreeSet::new(),
            paused: BTreeMap::new(),
            roster: Arc::new(roster),
            recorder,
            last_snapshot: Arc::default(),
            checker,
            broken: Broken::default(),
            broken_since: BrokenSince::default(),
            is_compromised: false,
            losses: VecDeque::new(),
            losses_total: 0,
            traffic,
            replica_traffic: vec![0; replicas as usize],
            discards_caches: false,
            passes: 0,
        }
    }

    /// Returns the value of an operation that can only fail in a compromised run. Debug builds panic on any other failure.
    #[track_caller]
    pub(crate) fn assert_ok<T>(&self, result: Result<T, impl Debug>) -> Option<T> {
        debug_assert!(
            result.is_ok() || self.is_compromised,
            "seed {} at {}: {:?}",
            self.seed,
            self.now,
            result.as_ref().err()
        );
        result.ok()
    }

    /// Whether a safety rule is in force. It always is, unless a lesson or a test has broken it on purpose.
    pub(crate) const fn enforces(&self, rule: Sabotage) -> bool {
        !self.broken.has(rule)
    }

    /// These queues, with the dump that the run starts from.
    pub(crate) fn with_dump(&self, queues: &Arc<Queues>) -> Arc<Queues> {
        let mut queues = Arc::clone(queues);
        if queues.dump != self.dump {
            Arc::make_mut(&mut queues).dump.clone_from(&self.dump);
        }
        queues
    }

    /// A leader's scheduler is due at `at`, after everything else that happens then.
    pub(crate) fn pass_at(&mut self, at: SimTime, replica: ReplicaId, epoch: u32) {
        self.queue.push_last(at, ScheduledEvent::Pass { replica, epoch });
    }

    /// Whether decisions take no time. They always take time while a rule is broken, or the same one could repeat
    /// forever.
    pub(crate) fn is_instant(&self) -> bool {
        self.environment.is_instant() && self.broken == Broken::default()
    }

    /// Reports a replica's tick to the checker.
    pub(crate) fn watch_tick(&mut self, replica: ReplicaId) {
        let SimContext { now, net, paused, checker, .. } = self;
        let well = |from, to| net.is_well(from, to, *now) && !paused.contains_key(&from);
        checker.replica_ticks(replica, well);
    }

    /// Schedules an event after `delay`.
    pub(crate) fn after(&mut self, delay: SimDuration, what: ScheduledEvent) {
        self.queue.push(self.now + delay, what);
    }

    /// The next voter to try when this replica doesn't respond, as the site's name service would list it.
    pub(crate) fn next_replica(&self, after: ReplicaId) -> ReplicaId {
        self.recorder.cluster_state().roster().next_voter(after)
    }

    pub(crate) fn emit(&mut self, event: Event) {
        self.recorder.emit(self.now.max(self.began), event);
    }

    /// Notifies the recorder and the checker when an entry is first applied.
    pub(crate) fn committed(&mut self, entry: &Entry, broken: Broken) -> Applied {
        let at = self.now.max(self.began);
        let applied = self.recorder.committed(at, entry, &self.fleet, &self.policies, &self.truths, broken);
        if applied == Applied::Done {
            if let Entry::Request(request) = entry {
                for site in self.given_site.iter_mut().chain([&mut self.environment.site]) {
                    request.op.change_reservations(site);
                }
            }
            self.count_attempt(entry);
            self.progress.entry_applied(entry, self.recorder.cluster_state(), &self.truths);
            if let Some(hardware) = &mut self.hardware {
                hardware.entry_applied(entry, self.recorder.cluster_state(), &self.truths);
            }
        }
        let (ended, tally) = (self.recorder.usage_totals.ended(), &mut self.operations.tally);
        (tally.failed_jobs, tally.lost) = (ended.jobs.failed, (ended.lost().as_micros() / 1_000_000) as u64);
        self.checker.committed(entry, applied, self.recorder.cluster_state(), &self.fleet);
        if applied == Applied::Done
            && let Entry::Request(Request { op, .. }) = entry
            && matches!(op, Op::SetPolicy(_) | Op::SetBackfill(_) | Op::SetQueues(_) | Op::SetReclaim(_))
        {
            self.tell_checker_limits(Some(at));
        }
        applied
    }

    /// Returns an equal snapshot. The replicas take theirs at the same index, so one copy usually serves them all.
    pub(crate) fn share_snapshot(&mut self, image: Arc<[u8]>) -> Arc<[u8]> {
        if image != self.last_snapshot {
            self.last_snapshot = image;
        }
        Arc::clone(&self.last_snapshot)
    }

    /// Gives the checker the limits of the committed queues. They apply to what is decided after `since`.
    pub(crate) fn tell_checker_limits(&mut self, since: Option<SimTime>) {
        let state = self.recorder.cluster_state();
        let kind = self.policies.in_force(state.setting()).discipline.queue_kind();
        let scheduler = kind.and_then(|kind| {
            switchyard_scheduler::check_queues(kind, &self.with_dump(state.queues()), &self.fleet).ok()
        });
        self.checker.set_limits(scheduler.as_ref(), state, since);
    }

    /// Sends a message. It may be dropped immediately, or later if its link is cut before it arrives.
    pub(crate) fn send(&mut self, from: Endpoint, to: Endpoint, wire: Wire) {
        let at_once = self.is_instant() && (self.boots_instantly || wire.carries_schedule());
        let sent = self.net.send(from, to, wire, self.now, at_once);
        if let Some(in_flight) = sent.lost {
            self.lose(&in_flight);
            return;
        }
        let among_replicas = matches!((from, to), (Endpoint::Replica(_), Endpoint::Replica(_)));
        for end in [from, to] {
            let carried = match end {
                Endpoint::Node(node) => self.traffic.get_mut(node.index()),
                Endpoint::Replica(replica) if among_replicas => self.replica_traffic.get_mut(replica.index()),
                Endpoint::Replica(_) | Endpoint::Login => None,
            };
            carried.into_iter().for_each(|carried| *carried += 1);
        }
        self.fly(sent.flying.into_iter().flatten());
    }

    /// Schedules the arrival of these messages.
    pub(crate) fn fly(&mut self, flights: impl IntoIterator<Item = (u32, SimTime)>) {
        for (flight, arrives) in flights {
            self.queue.push(arrives, ScheduledEvent::Arrives { flight });
        }
    }

    /// Whether the event is for a paused process, in which case it is deferred.
    pub(crate) fn waits(&mut self, scheduled: ScheduledEvent) -> bool {
        let host = match scheduled {
            ScheduledEvent::Arrives { flight } => self.net.flight(flight).map(|in_flight| in_flight.to),
            ScheduledEvent::Tick { replica, .. }
            | ScheduledEvent::Synced { replica, .. }
            | ScheduledEvent::Pass { replica, .. } => Some(Endpoint::Replica(replica)),
            ScheduledEvent::ReportDue { node, .. }
            | ScheduledEvent::PartEnds { node, .. }
            | ScheduledEvent::GpusChanged { node, .. } => Some(Endpoint::Node(node)),
            // A separate watchdog enforces the lease, or a paused agent would let jobs outlive it.
            ScheduledEvent::LeaseEnds { .. }
            | ScheduledEvent::Submit { .. }
            | ScheduledEvent::Retry { .. }
            | ScheduledEvent::Monitor
            | ScheduledEvent::NodeFailures
            | ScheduledEvent::Scale
            | ScheduledEvent::Hidden { .. }
            | ScheduledEvent::Accounted { .. } => None,
        };
        let waiting = host.and_then(|host| self.paused.get_mut(&host));
        let waits = waiting.is_some();
        waiting.into_iter().for_each(|waiting| waiting.push((self.now, scheduled)));
        waits
    }

    /// Resumes a paused process and delivers its deferred events in order. The tick goes first, so that the process
    /// knows the time.
    pub(crate) fn wake(&mut self, host: Endpoint) {
        let mut waited = self.paused.remove(&host).unwrap_or_default();
        waited.shared_sort_by_key(|(_, scheduled)| !matches!(scheduled, ScheduledEvent::Tick { .. }));
        for (_, scheduled) in waited {
            self.queue.push(self.now, scheduled);
        }
    }

    /// Returns a message that is due, unless it is dropped or delayed.
    pub(crate) fn land(&mut self, flight: u32) -> Option<InFlightMessage> {
        match self.net.land(flight, self.now) {
            Landed::Here(in_flight) if self.is_rejected(&in_flight) => self.lose(&in_flight),
            Landed::Here(in_flight) => return Some(in_flight),
            Landed::Lost(in_flight) => self.lose(&in_flight),
            Landed::Later(at) => self.queue.push(at, ScheduledEvent::Arrives { flight }),
            Landed::Held => {}
        }
        None
    }

    /// With stale keys, a node and the controller can't read each other's messages.
    fn is_rejected(&self, message: &InFlightMessage) -> bool {
        self.operations.faults.since(FaultKind::StaleKeys, None).is_some()
            && [message.from, message.to].iter().any(|end| matches!(end, Endpoint::Node(_)))
    }

    pub(crate) fn lose(&mut self, in_flight: &InFlightMessage) {
        if self.losses.len() == LOSSES_KEPT {
            self.losses.pop_front();
        }
        self.losses_total += 1;
        self.losses.push_back(Loss { flight: in_flight.look(), at: self.now });
    }

    /// Records that a node has started its part of a job.
    pub(crate) fn part_starts(&mut self, part: AttemptId, share: NodeShare, capacity: Resources) {
        self.recorder.sampled_usage = None;
        self.checker.part_starts(part, share, capacity);
    }

    /// Records that a part has stopped running, for whatever reason.
    pub(crate) fn part_ends(&mut self, part: AttemptId, node: NodeId) {
        self.recorder.sampled_usage = None;
        self.checker.part_ends(part, node);
    }
}
