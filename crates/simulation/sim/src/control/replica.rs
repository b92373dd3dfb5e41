//! One replica: carries out what its Raft core asks for, in the order that safety demands, and applies what commits.

use rand::RngExt as _;
use switchyard_model::{ReplicaId, SimDuration, Stream, stream};
use switchyard_raft::{Config, Index, PeerId, RawNode, ReadError, Role};

use super::Overwrite;
use super::controller::LeaderController;
use super::process::{Process, send_raft};
use crate::cluster_state::{ClusterState, peer_id, replica_of};
use crate::context::{ScheduledEvent, SimContext};
use crate::decisions::is_routine;
use crate::disk::{Disk, DiskFault, DiskRule, WriteError};
use crate::endpoint::Endpoint;
use crate::event::Event;
use crate::sabotage::{Broken, Sabotage};
use crate::wire::Wire;

/// The maximum number of messages in flight to one follower, enough for a few round trips.
const MESSAGES_IN_FLIGHT: usize = 16;
/// Compaction retains `snapshot_entries / KEPT_SHARE` entries, for followers that lag slightly.
const KEPT_SHARE: u32 = 8;

/// A replica of the control plane, on a host and with a disk of its own.
#[derive(Clone, Debug)]
pub struct Replica {
    id: ReplicaId,
    replicas: u32,
    seed: u64,
    /// Counts the Raft members that this host has been. Each one started with an empty disk.
    generation: u32,
    /// Counts process starts, so that timers from an earlier process can be ignored.
    epoch: u32,
    /// The running process; `None` while it is down.
    process: Option<Process>,
    disk: Disk,
    disk_rng: Stream,
    last_overwrite: Option<Overwrite>,
}

impl Replica {
    pub(crate) fn new(id: ReplicaId, replicas: u32, seed: u64) -> Self {
        Replica {
            id,
            replicas,
            seed,
            generation: 0,
            epoch: 0,
            process: None,
            last_overwrite: None,
            disk: Disk::new(id, seed),
            disk_rng: stream(seed, &format!("disk {}", id.letter())),
        }
    }

    /// Its number.
    pub const fn id(&self) -> ReplicaId {
        self.id
    }

    /// Whether its process runs.
    pub const fn is_up(&self) -> bool {
        self.process.is_some()
    }

    /// Whether no replica was ever installed on this host.
    pub const fn is_spare(&self) -> bool {
        self.epoch == 0
    }

    pub(crate) const fn epoch(&self) -> u32 {
        self.epoch
    }

    /// The replica's Raft ID.
    pub const fn peer(&self) -> PeerId {
        peer_id(self.id, self.generation)
    }

    /// Its Raft core, while the process runs.
    pub fn raft(&self) -> Option<&RawNode<Stream>> {
        self.process.as_ref().map(|process| &process.node)
    }

    /// Its disk.
    pub const fn disk(&self) -> &Disk {
        &self.disk
    }

    /// The last time that a leader replaced one of its entries.
    pub const fn last_overwrite(&self) -> Option<Overwrite> {
        self.last_overwrite
    }

    /// Its applied state, while the process runs.
    pub fn cluster_state(&self) -> Option<&ClusterState> {
        self.process.as_ref().map(|process| &process.cluster_state)
    }

    /// The last index that it applied.
    pub fn applied(&self) -> Index {
        self.process.as_ref().map_or(0, |process| process.applied)
    }

    /// The replica's controller, if it is the leader. It exists from the election on, but only
    /// [acts](LeaderController::acts) once it has applied the entries of earlier terms.
    pub fn controller(&self) -> Option<&LeaderController> {
        self.process.as_ref()?.controller.as_ref()
    }

    /// Whether it would grant a node's lease now.
    pub(crate) fn grants_leases(&self) -> bool {
        self.controller().is_some_and(LeaderController::acts) && self.raft().is_some_and(RawNode::holds_lease)
    }

    pub(crate) fn controller_mut(&mut self) -> Option<&mut LeaderController> {
        self.process.as_mut()?.controller.as_mut()
    }

    const fn endpoint(&self) -> Endpoint {
        Endpoint::Replica(self.id)
    }

    /// Starts the process from what the disk holds.
    pub(crate) fn start(&mut self, context: &mut SimContext) {
        self.epoch += 1;
        context.recorder.revision += 1;
        // A replica that joins later learns the membership from the leader.
        let founders = if self.generation == 0 { context.roster.founders() } else { 0 };
        let config = Config {
            election_ticks: context.timing.election_ticks,
            heartbeat_ticks: context.timing.heartbeat_ticks,
            max_entries_per_message: context.timing.entries_per_message as usize,
            max_inflight: MESSAGES_IN_FLIGHT,
            keep_entries: (context.timing.snapshot_entries / KEPT_SHARE) as usize,
            max_drift: context.timing.tick_drift(),
            broken: context.broken.of_consensus(),
            ..Config::new(self.peer(), (0..founders).map(u64::from).collect())
        };
        let timers = stream(self.seed, &format!("timers {} {}", self.id.letter(), self.epoch));
        let recovered = self.disk.recover();
        let found = recovered.as_ref().map(|(restored, _)| restored);
        context.checker.replica_starts(self.peer(), found, self.disk.was_destroyed());
        let restored = match recovered {
            Ok((restored, 0)) => restored,
            Ok((restored, bytes)) => {
                context.emit(Event::TornTailCut { replica: self.id, bytes: bytes as u64 });
                restored
            }
            Err(damage) => return context.emit(Event::DiskDistrusted { replica: self.id, damage }),
        };
        // The timing and the log were validated, so this succeeds. Otherwise, the replica stays visibly down.
        let Some(mut node) = context.assert_ok(RawNode::new(config, restored, timers)) else { return };
        node.record_decisions();
        let cluster_state = ClusterState::clone(&context.initial_state);
        self.process = Some(Process { node, cluster_state, applied: 0, applied_term: 0, controller: None });
        // Clocks of different hosts are not in step.
        let phase = context.timing.tick_micros * (u64::from(self.id.0) + 1) / (u64::from(self.replicas) + 1);
        let tick = ScheduledEvent::Tick { replica: self.id, epoch: self.epoch };
        context.after(SimDuration::from_micros(phase.max(1)), tick);
        self.handle_ready(context);
    }

    /// Formats the disk and starts as a new member, unless the host has no power or has already done so.
    fn join(&mut self, generation: u32, context: &mut SimContext) {
        let feed = context.net.hosts().feed(self.endpoint());
        if generation <= self.generation || feed.is_some_and(|feed| context.dark_feeds.contains(&feed)) {
            return;
        }
        self.generation = generation;
        self.process = None;
        self.disk.format();
        context.checker.formatted(self.id);
        self.start(context);
    }

    /// The process dies; the disk keeps what was synced.
    pub(crate) fn crash(&mut self, context: &mut SimContext) {
        context.checker.replica_stops(self.id);
        self.process = None;
        self.disk.crash();
    }

    /// Stops the process after a write error, because it could no longer persist what it acknowledges.
    fn give_up(&mut self, error: WriteError, context: &mut SimContext) {
        self.crash(context);
        context.emit(Event::DiskFailed { replica: self.id, error });
    }

    pub(crate) fn break_disk(&mut self, fault: DiskFault, context: &mut SimContext) {
        context.checker.disk_fails(self.id);
        context.is_compromised |= fault.destroys();
        self.disk.suffer(fault);
    }

    pub(crate) fn break_disk_rule(&mut self, rule: DiskRule) {
        self.disk.break_rule(rule);
    }

    /// Sets which rules are deliberately broken.
    pub(crate) fn set_broken_rules(&mut self, broken: Broken) {
        self.disk.set_broken_rules(broken.of_disks());
        if let Some(process) = &mut self.process {
            process.node.set_broken(broken.of_consensus());
            process.controller.iter_mut().for_each(|controller| controller.set_broken_rules(broken));
        }
    }

    /// Repairs the disk and resumes its pending writes.
    pub(crate) fn mend_disk(&mut self, context: &mut SimContext) {
        context.checker.disk_repaired(self.id, self.disk.was_destroyed(), self.disk.busy_until());
        for _ in 0..self.disk.mend() {
            let done = SimDuration::from_micros(context.timing.fsync_micros);
            context.after(done, ScheduledEvent::Synced { replica: self.id, epoch: self.epoch });
        }
    }

    pub(crate) fn tick(&mut self, epoch: u32, context: &mut SimContext) {
        let Some(process) = self.process.as_mut().filter(|_| epoch == self.epoch) else { return };
        process.node.tick();
        context.watch_tick(self.id);
        let tick = context.clocks.until(Endpoint::Replica(self.id), context.timing.tick());
        context.after(tick, ScheduledEvent::Tick { replica: self.id, epoch });
        if let Some(controller) = &mut process.controller {
            controller.watch_nodes(&mut process.node, &process.cluster_state, context);
            controller.reconcile_members(&mut process.node, &process.cluster_state, context);
            controller.keep_accounts(&process.cluster_state, context);
        }
        self.handle_ready(context);
    }

    /// Catches up on the ticks that a paused process missed before it does anything else. Otherwise, it would trust
    /// expired leases.
    pub(crate) fn catch_up_ticks(&mut self, late: SimDuration, context: &mut SimContext) {
        let Some(process) = self.process.as_mut() else { return };
        // Every timer has expired after two maximum election timeouts, so more ticks aren't needed.
        let most = u64::from(context.timing.election_ticks) * 4;
        for _ in 0..(late.as_micros() / context.timing.tick_micros).min(most) {
            process.node.tick();
            if process.node.role() != Role::Leader {
                context.checker.leader_stood_down(self.id);
            }
            context.watch_tick(self.id);
        }
        self.handle_ready(context);
    }

    pub(crate) fn synced(&mut self, epoch: u32, context: &mut SimContext) {
        let Some(process) = self.process.as_mut().filter(|_| epoch == self.epoch) else { return };
        let before = self.disk.operations();
        let synced = self.disk.synced();
        if self.disk.operations() > before {
            context.checker.synced(self.id);
        }
        match synced {
            Ok(Some(write)) => process.acknowledge(self.id, write, context),
            Ok(None) => return,
            Err(error) => return self.give_up(error, context),
        }
        self.handle_ready(context);
    }

    pub(crate) fn pass(&mut self, epoch: u32, context: &mut SimContext) {
        let Some(process) = self.process.as_mut().filter(|_| epoch == self.epoch) else { return };
        if let Some(controller) = &mut process.controller {
            controller.pass(&mut process.node, &process.cluster_state, context);
        }
        self.handle_ready(context);
    }

    pub(crate) fn receive(&mut self, from: Endpoint, wire: Wire, context: &mut SimContext) {
        let me = self.endpoint();
        if let Wire::Join { life: generation } = wire {
            return self.join(generation, context);
        }
        let Some(process) = self.process.as_mut() else { return };
        match wire {
            Wire::Raft(message) => {
                if message.to == process.node.id() {
                    context.checker.hears(&message, process.node.term());
                }
                let overwrite =
                    Overwrite::by(&message, context.now, |index| process.node.log().term_at(index));
                if let Err(error) = process.node.step(message)
                    && !context.is_compromised
                {
                    context.checker.rejects(self.id, &error);
                }
                if overwrite.is_some_and(|old| process.node.log().term_at(old.index) != Some(old.term)) {
                    self.last_overwrite = overwrite;
                }
            }
            Wire::Ask { question, by } => match process.node.read(question, by) {
                // Without a leader there is no reply, and the client has to retry.
                Ok(()) | Err(ReadError::NoLeader) => {}
            },
            wire => match &mut process.controller {
                Some(controller) => {
                    controller.receive(from, wire, &mut process.node, &process.cluster_state, context);
                }
                None if matches!(wire, Wire::Request(_) | Wire::Report(_)) => {
                    let leader = process.node.leader().map(replica_of).filter(|leader| *leader != self.id);
                    context.send(me, from, Wire::NotLeader { leader });
                }
                None => {}
            },
        }
        self.handle_ready(context);
    }

    /// Fires the election timer now. This has no effect on a leader.
    pub(crate) fn campaign(&mut self, context: &mut SimContext) {
        if let Some(process) = &mut self.process {
            process.node.campaign();
        }
        self.handle_ready(context);
    }

    /// Starts a leadership transfer. Returns false if that isn't possible.
    pub(crate) fn hand_over(&mut self, to: PeerId, context: &mut SimContext) -> bool {
        let begun = self.process.as_mut().is_some_and(|process| process.node.transfer(to).is_ok());
        self.handle_ready(context);
        begun
    }

    /// Empties the core's outbox: messages that may leave at once, writes, entries to apply.
    fn handle_ready(&mut self, context: &mut SimContext) {
        loop {
            let Some(process) = self.process.as_mut() else { return };
            for decision in process.node.take_decisions() {
                if !is_routine(&decision, &process.node) {
                    context.recorder.decided(context.now.max(context.began), decision);
                }
            }
            Self::follow_role(self.id, self.epoch, process, context);
            if !process.node.has_ready() {
                return;
            }
            let ready = process.node.ready();
            context.checker.decides(&ready);
            if let Some(persist) = &ready.persist {
                context.checker.writes(self.id, persist);
            }
            context.checker.check_state(self.id, &process.node);
            if let Some(persist) = ready.persist {
                let jitter = self.disk_rng.random_range(0..=context.timing.fsync_jitter_micros);
                let at_once = context.is_instant() && self.disk.faults().is_empty();
                let latency =
                    SimDuration::from_micros(if at_once { 0 } else { context.timing.fsync_micros + jitter });
                match self.disk.write(persist, context.now, latency) {
                    Ok(Some(done)) => {
                        context
                            .queue
                            .push(done, ScheduledEvent::Synced { replica: self.id, epoch: self.epoch });
                    }
                    Ok(None) => {}
                    Err(error) => return self.give_up(error, context),
                }
                if let Some(write) = self.disk.too_early() {
                    process.acknowledge(self.id, write, context);
                }
            }
            for message in ready.messages {
                send_raft(self.id, message, context);
            }
            if let Some(snapshot) = ready.snapshot {
                process.restore_snapshot(self.id, &snapshot, context);
            }
            for entry in ready.committed {
                process.apply(self.id, &entry, context);
            }
            for read in ready.reads {
                let (accepted, newest) =
                    (process.cluster_state.jobs().len() as u32, process.cluster_state.newest());
                let answer = Wire::Answer { question: read.context, accepted, newest };
                context.send(Endpoint::Replica(self.id), Endpoint::Login, answer);
            }
        }
    }

    /// Creates or drops the leader's controller when the Raft role changes.
    fn follow_role(id: ReplicaId, epoch: u32, process: &mut Process, context: &mut SimContext) {
        let (role, term) = (process.node.role(), process.node.term());
        let leads = role == Role::Leader;
        if let Some(controller) = process.controller.take_if(|controller| !leads || controller.term() != term)
        {
            context.checker.leader_stood_down(id);
            context.emit(Event::LeaderStoodDown { replica: id, term: controller.term() });
        }
        if leads && process.controller.is_none() {
            context.checker.leader_elected(process.node.id(), term);
            context.emit(Event::LeaderElected { replica: id, term });
            process.controller =
                Some(LeaderController::new(id, term, epoch, &process.cluster_state, &context.policies));
        }
        // Entries of earlier terms may still be on their way; acting on an old cluster state could start a job twice.
        let caught_up = process.applied_term == term || !context.enforces(Sabotage::LeadersCatchUp);
        if let Some(controller) =
            process.controller.as_mut().filter(|controller| caught_up && !controller.acts())
        {
            context.checker.leader_acts(id, &process.cluster_state);
            controller.begin(&process.cluster_state, context);
        }
    }
}
