//! The invariant checker, which observes events, keeps its own history and records violations.
//!
//! It never relies on a component's own view. It tracks jobs on nodes from their starts and ends, tracks logs from
//! their writes, and derives the cluster state independently.

mod chain;
mod consensus;
mod contact;
mod groups;
mod invariant;
mod ledger;
mod machines;
mod passes;
mod quotas;
mod site;
mod standalone;

use std::sync::Arc;

use imbl::OrdSet;
use rand::Rng;
use switchyard_model::{
    Fleet, GpuSet, JobId, NodeId, NodeShare, ReplicaId, Resources, ServicePlan, SimDuration, SimTime,
};
use switchyard_queues::{DumpedCluster, Kind, QueueScheduler};
use switchyard_raft::{Entry, Index, Message, PeerId, Persist, RawNode, Ready, Restored, StepError, Term};
use switchyard_scheduler::{Cluster, Discipline, Plan};

use self::consensus::Consensus;
use self::contact::Contact;
pub use self::invariant::Invariant;
use self::ledger::{Ledger, reservation_is_kept};
use self::machines::Machines;
use self::passes::PassCount;
use self::quotas::{QuotaLedger, check_shared_gpus};
pub use self::standalone::RaftChecker;
use crate::cluster_state::{Applied, ClusterState, Entry as Line, Reply, replica_of};
use crate::disk::{Damage, Mark};
use crate::endpoint::Endpoint;
use crate::environment::Environment;
use crate::timing::Timing;
use crate::wire::AttemptId;

/// A violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// When the violation occurred.
    pub at: SimTime,
    /// The invariant that was violated.
    pub invariant: Invariant,
    /// A sentence that describes what was observed.
    pub seen: String,
}

/// The maximum number of violations kept per invariant. The first ones are the most informative.
const KEPT: usize = 5;

/// The violations found so far.
#[derive(Clone, Debug, Default)]
struct Findings {
    now: SimTime,
    violations: Vec<Violation>,
}

impl Findings {
    fn broken(&mut self, invariant: Invariant, seen: impl FnOnce() -> String) {
        let before = self.violations.iter().filter(|violation| violation.invariant == invariant).count();
        if before < KEPT {
            self.violations.push(Violation { at: self.now, invariant, seen: seen() });
        }
    }
}

/// Checks the invariants against its own history of the run.
#[derive(Clone, Debug, Default)]
pub(crate) struct InvariantChecker {
    asleep: bool,
    findings: Findings,
    /// The messages that a Raft core rejected as impossible. Only the fault search reports them.
    rejections: Findings,
    highest_applied: Index,
    consensus: Consensus,
    contact: Contact,
    machines: Machines,
    ledger: Ledger,
    quotas: QuotaLedger,
    passes: PassCount,
    promised: OrdSet<JobId>,
}

impl InvariantChecker {
    pub(crate) fn new(founders: u32, replicas: u32, timing: &Timing) -> Self {
        // With heavy message loss, or delays as long as an election, progress can't be guaranteed.
        let shortest = timing.tick_micros * u64::from(timing.election_ticks);
        let odd = timing.tail_ppm + timing.clog_ppm + timing.capacity > 0;
        let fair = !odd
            && timing.loss_ppm <= 50_000
            && (timing.latency_micros + timing.jitter_micros) * 4 <= shortest;
        let timeout = if fair { timing.election_timeout_max() } else { SimDuration::MAX };
        InvariantChecker {
            consensus: Consensus::new(founders, replicas),
            contact: Contact::new(replicas, timing.election_ticks, timeout),
            ..InvariantChecker::default()
        }
    }

    pub(crate) fn set_environment(&mut self, environment: &Environment) {
        self.ledger.environment = environment.clone();
    }

    /// Registers the services. A model replica may outlive its lease, so an old attempt may still run after the
    /// cluster state has moved on.
    pub(crate) fn set_services(&mut self, plan: Arc<ServicePlan>) {
        self.machines.services = plan;
    }

    /// The jobs of a dump are checked against their real pods, because their sizes are only approximate.
    pub(crate) fn set_dump(&mut self, dump: Option<Arc<DumpedCluster>>) {
        self.ledger.dump = dump;
    }

    /// Records that this discipline may start jobs from now on.
    pub(crate) const fn schedules_by(&mut self, discipline: &Discipline) {
        self.ledger.pods_share_nodes |= discipline.binds_pods();
    }

    /// Sets the quota limits for decisions made after `since`. They come from this scheduler, which has no jobs.
    pub(crate) fn set_limits(
        &mut self,
        scheduler: Option<&QueueScheduler>,
        cluster_state: &ClusterState,
        since: Option<SimTime>,
    ) {
        let ledger = |scheduler| QuotaLedger::new(scheduler, cluster_state, since, self.ledger.dump.clone());
        self.quotas = scheduler.filter(|_| !self.asleep).map(ledger).unwrap_or_default();
    }

    /// The leader's Kueue, Volcano or KAI has made a pass. Entries don't say which GPUs pods share, so this is checked here.
    pub(crate) fn queues_planned(&mut self, scheduler: &QueueScheduler, fleet: &Fleet) {
        if !self.asleep && scheduler.kind() == Kind::Kai {
            check_shared_gpus(&scheduler.jobs().collect::<Vec<_>>(), fleet, &mut self.findings);
        }
    }

    /// Stops checking, for speed. It can't resume, because it would have missed events.
    pub(crate) fn disable_checks(&mut self) {
        *self = InvariantChecker {
            asleep: true,
            highest_applied: self.highest_applied,
            ..InvariantChecker::default()
        };
    }

    pub(crate) const fn is_asleep(&self) -> bool {
        self.asleep
    }

    pub(crate) fn violations(&self) -> &[Violation] {
        &self.findings.violations
    }

    pub(crate) fn rejections(&self) -> &[Violation] {
        &self.rejections.violations
    }

    /// Records a message that a replica's Raft core rejected, under the invariant that its sender must have violated. It
    /// would otherwise look like packet loss.
    pub(crate) fn rejects(&mut self, replica: ReplicaId, error: &StepError) {
        let invariant = match error {
            // Messages to a replaced replica keep arriving at its host.
            StepError::WrongRecipient { .. } => return,
            StepError::SecondLeader { .. } | StepError::OwnMessage { .. } => Invariant::ElectionSafety,
            StepError::CommittedConflict { .. } => Invariant::CommittedStays,
            StepError::MalformedEntries { .. } | StepError::MalformedSnapshot { .. } => {
                Invariant::LogMatching
            }
            StepError::UnaskedAnswer { .. } => Invariant::MatchSoundness,
            StepError::NoTerm { .. } => Invariant::StateOrder,
        };
        self.rejections.now = self.findings.now;
        self.rejections.broken(invariant, || format!("{} rejects a message: {error}", replica.letter()));
    }

    pub(crate) const fn highest_applied(&self) -> Index {
        self.highest_applied
    }

    /// Sets the current time.
    pub(crate) const fn at(&mut self, now: SimTime) {
        self.findings.now = now;
    }

    /// Records that an external command was applied.
    pub(crate) fn disturbed(&mut self) {
        self.contact.disturbed(self.findings.now);
    }

    /// Checks what a starting replica recovered from disk, or the damage that stops it.
    pub(crate) fn replica_starts(
        &mut self,
        peer: PeerId,
        found: Result<&Restored, &Damage>,
        destroyed: bool,
    ) {
        if !self.asleep && self.consensus.starts(peer, found, destroyed, &mut self.findings) {
            self.contact.starts(replica_of(peer));
        }
    }

    pub(crate) fn replica_stops(&mut self, replica: ReplicaId) {
        if !self.asleep {
            self.consensus.stops(replica);
            self.contact.stops(replica, self.findings.now);
        }
    }

    /// Records that a replica's disk was formatted for a new member, which has acknowledged nothing.
    pub(crate) fn formatted(&mut self, replica: ReplicaId) {
        self.consensus.formatted(replica);
        self.contact.disk(replica, false);
    }

    /// Records a fault in a replica's disk.
    pub(crate) fn disk_fails(&mut self, replica: ReplicaId) {
        self.contact.disk(replica, true);
    }

    /// Records that a disk was repaired. Unless it was destroyed, its delayed writes finish by `busy_until`.
    pub(crate) fn disk_repaired(&mut self, replica: ReplicaId, destroyed: bool, busy_until: SimTime) {
        self.contact.disk(replica, destroyed);
        self.contact.disturbed(self.findings.now.max(busy_until));
    }

    /// Records a replica's clock tick. `linked` says whether the link between two endpoints is healthy.
    pub(crate) fn replica_ticks(&mut self, replica: ReplicaId, linked: impl Fn(Endpoint, Endpoint) -> bool) {
        if !self.asleep {
            let linked = |a, b| linked(Endpoint::Replica(a), Endpoint::Replica(b));
            self.contact.ticks(replica, &self.consensus, linked, &mut self.findings);
        }
    }

    /// Records and checks a write that a replica hands to its disk.
    pub(crate) fn writes(&mut self, replica: ReplicaId, persist: &Persist) {
        if !self.asleep {
            self.consensus.writes(replica, persist, &mut self.findings);
        }
    }

    /// Records that the replica's oldest pending write is durable.
    pub(crate) fn synced(&mut self, replica: ReplicaId) {
        if !self.asleep {
            self.consensus.synced(replica);
        }
    }

    /// Records that a replica acknowledged a write as durable.
    pub(crate) fn acknowledged(&mut self, replica: ReplicaId, promised: Mark) {
        if !self.asleep {
            self.consensus.acknowledged(replica, promised);
        }
    }

    /// Checks a replica's state after it has processed an input.
    pub(crate) fn check_state<R: Rng>(&mut self, replica: ReplicaId, node: &RawNode<R>) {
        if !self.asleep {
            self.consensus.check_state(replica, node, &mut self.findings);
            self.contact.check_state(replica, node.term(), &self.consensus, &mut self.findings);
        }
    }

    pub(crate) fn sends(&mut self, message: &Message) {
        if !self.asleep {
            self.consensus.sends(message, &mut self.findings);
        }
    }

    /// Records a replica's decisions. Its messages may still have to wait for its disk.
    pub(crate) fn decides(&mut self, ready: &Ready) {
        if !self.asleep {
            let later = ready.persist.iter().flat_map(|persist| &persist.messages);
            for message in ready.messages.iter().chain(later) {
                self.contact.decides(message, &mut self.findings);
            }
        }
    }

    /// Records a received message. `own_term` is the recipient's term.
    pub(crate) fn hears(&mut self, message: &Message, own_term: Term) {
        if !self.asleep {
            let last = self.consensus.last_written(replica_of(message.to));
            self.contact.hears(message, own_term, last);
        }
    }

    pub(crate) fn leader_elected(&mut self, peer: PeerId, term: Term) {
        if !self.asleep {
            self.consensus.leader_elected(peer, term, &mut self.findings);
            self.contact.leader_elected(replica_of(peer));
        }
    }

    pub(crate) fn leader_stood_down(&mut self, replica: ReplicaId) {
        if !self.asleep {
            self.consensus.leader_stood_down(replica);
        }
    }

    /// Records that a leader acts on its lease, assuming that there is no other leader.
    pub(crate) fn claims_lease(&mut self, term: Term) {
        let last = self.consensus.last_elected();
        if !self.asleep && last > term {
            self.findings.broken(Invariant::LeaseDisjoint, || {
                format!(
                    "the leader of term {term} acts on its lease after a leader was elected in term {last}"
                )
            });
        }
    }

    /// Checks an applied entry, and returns whether this replica is the first to apply it.
    pub(crate) fn applies(&mut self, replica: ReplicaId, entry: &Entry) -> bool {
        if !self.asleep {
            self.consensus.applies(replica, entry, &mut self.findings);
        }
        let first = entry.index > self.highest_applied;
        self.highest_applied = self.highest_applied.max(entry.index);
        first
    }

    /// Checks an entry when it is first applied. `cluster_state` is the resulting state.
    pub(crate) fn committed(
        &mut self,
        line: &Line,
        applied: Applied,
        cluster_state: &ClusterState,
        fleet: &Fleet,
    ) {
        if !self.asleep {
            self.ledger.committed(line, applied, cluster_state, fleet, &self.machines, &mut self.findings);
            if applied == Applied::Done {
                self.quotas.committed(line, cluster_state, &mut self.findings);
            }
        }
    }

    /// Checks a reply that reached the login host.
    pub(crate) fn answered(&mut self, seq: u64, reply: Reply) {
        if !self.asleep {
            self.ledger.answered(seq, reply, &mut self.findings);
        }
    }

    pub(crate) fn promised(&mut self, job: JobId) {
        if !self.asleep {
            self.promised.insert(job);
        }
    }

    /// How many jobs clients know to be accepted.
    pub(crate) fn promises(&self) -> usize {
        self.promised.len()
    }

    /// Checks a replica's answer to a read that began when clients knew of `promises` accepted jobs.
    pub(crate) fn shows(&mut self, replica: ReplicaId, accepted: usize, promises: usize) {
        if accepted < promises {
            self.findings.broken(Invariant::FreshReads, || {
                format!(
                    "{} returns {accepted} accepted jobs, but {promises} had been accepted",
                    replica.letter()
                )
            });
        }
    }

    /// Checks a snapshot at `index` that a replica took or restored.
    pub(crate) fn snapshot(&mut self, replica: ReplicaId, index: Index, image: &[u8]) {
        if !self.asleep {
            self.consensus.snapshot(replica, index, image, &mut self.findings);
        }
    }

    /// Checks that a new leader has every accepted job when it starts to act.
    pub(crate) fn leader_acts(&mut self, replica: ReplicaId, cluster_state: &ClusterState) {
        if let Some(job) = self.promised.iter().find(|job| cluster_state.job(**job).is_none()) {
            let letter = replica.letter();
            self.findings.broken(Invariant::AcceptedSurvives, || {
                format!("leader {letter} is missing accepted job {job}")
            });
        }
    }

    /// Checks a plan against the `cluster` it was made for. Reservations are only checked for disciplines
    /// that commit to specific nodes, since the others reserve totals or replan.
    pub(crate) fn planned(
        &mut self,
        discipline: &Discipline,
        plan: &Plan,
        cluster: &Cluster,
        cluster_state: &ClusterState,
    ) {
        self.schedules_by(discipline);
        if !self.asleep && discipline.guarantees().protects_nodes {
            reservation_is_kept(plan, cluster, cluster_state, &mut self.findings);
        }
    }

    /// Counts a scheduling pass over this many jobs. Returns `false` if it must wait, because the clock would never move on.
    pub(crate) fn allows_pass(&mut self, jobs: usize) -> bool {
        self.passes.add(jobs, &mut self.findings)
    }

    /// Sets which of a node's GPUs are broken.
    pub(crate) fn gpus_are(&mut self, node: NodeId, broken: GpuSet) {
        if !self.asleep {
            self.machines.gpus_are(node, broken);
        }
    }

    pub(crate) fn part_starts(&mut self, part: AttemptId, share: NodeShare, capacity: Resources) {
        if !self.asleep {
            self.machines.part_starts(part, share, capacity, &mut self.findings);
        }
    }

    pub(crate) fn part_ends(&mut self, part: AttemptId, node: NodeId) {
        if !self.asleep {
            self.machines.part_ends(part, node);
        }
    }
}

#[cfg(test)]
mod tests;
