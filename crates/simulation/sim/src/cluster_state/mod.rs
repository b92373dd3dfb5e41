//! The replicated state machine. Replicas stay identical by applying the same entries in the same order.
//!
//! An entry is only a proposal until it is applied. [`ClusterState::apply`] checks each one against the current state,
//! because it may be stale by the time it commits: its leader may have been deposed, its job requeued or its node lost.

mod accounting;
mod encoding;
mod entry;
mod gpus;
mod jobs;
mod nodes;
mod orders;
mod pods;
mod preemptions;
mod quotas;
mod reasons;
mod reservations;
mod roster;

use std::collections::BTreeMap;
use std::sync::Arc;

use imbl::{OrdMap, Vector};
use serde::{Deserialize, Serialize};
use switchyard_model::{
    AdvanceReservation, Fleet, GpuFaults, GpuSet, JobId, JobSpec, NodeId, NodeShare, Outcome, Placement,
    Resources, SimTime,
};
use switchyard_raft::Membership;
use switchyard_scheduler::{BoundPod, SchedulerState, StateChange};

use crate::policies::{Policies, Setting};
use crate::sabotage::{Broken, Sabotage};

use nodes::has_room;
use preemptions::Requeued;
use quotas::Quotas;

pub use accounting::{AccountingRecord, Change};
pub use entry::{Cause, Entry, Evidence, Op, Reply, Request};
pub use jobs::Jobs;
pub use nodes::{NodeRecord, NodeState};
pub(crate) use orders::check_limit;
pub use orders::{Order, OrderError, Stop};
pub use preemptions::{Preempted, Preemptor};
pub use quotas::Eviction;
pub(crate) use quotas::as_text as queues_as_text;
pub use reasons::NodeReason;
pub use roster::{HostAssignment, Roster, peer_id, replica_of};

/// The state of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum JobState {
    /// The job is in the queue.
    Pending,
    /// The job has started and not yet ended.
    Running,
    /// The job has ended with this outcome.
    Finished(Outcome),
}

/// A job's record in the cluster state.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct JobRecord {
    /// The job as it was requested.
    pub spec: Arc<JobSpec>,
    /// The job's current state.
    pub state: JobState,
    /// The number of times that the job has started.
    pub attempt: u32,
    /// The job's current or most recent placement.
    pub placement: Placement,
    /// The incarnation of each node in the placement when the job started.
    pub incarnations: Vec<u32>,
    /// When its last start was decided.
    pub started_at: SimTime,
    /// When it ended.
    pub ended_at: SimTime,
    /// Whether the latest attempt was backfilled.
    pub backfilled: bool,
    /// Whether the operator has put the job on hold.
    pub held: bool,
    /// The operator's outstanding request to stop the running job, if any.
    pub stop: Option<Stop>,
}

/// The result of applying an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Applied {
    /// The entry took effect.
    Done,
    /// The entry repeats one that was already applied.
    Duplicate,
    /// The entry is out of date and changes nothing.
    Stale,
}

/// The replicated state.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClusterState {
    jobs: Jobs,
    nodes: Vec<NodeRecord>,
    sessions: BTreeMap<u64, (u64, Reply)>,
    setting: Setting,
    newest: Option<JobId>,
    roster: Roster,
    accounting: Vector<AccountingRecord>,
    /// The faults of nodes with broken GPUs. Snapshots store them as an optional trailing section.
    #[serde(skip)]
    gpus: BTreeMap<NodeId, GpuFaults>,
    #[serde(skip)]
    extras: Extras,
    /// The bound pods of partially scheduled jobs. Snapshots store them as an optional section after the extras.
    #[serde(skip)]
    pods: BTreeMap<JobId, Arc<[BoundPod]>>,
    /// Reservations by name, with `None` for a deleted one. Snapshots store them as an optional section after the pods.
    #[serde(skip)]
    reservations: Arc<BTreeMap<Arc<str>, Option<AdvanceReservation>>>,
    #[serde(skip)]
    quotas: Quotas,
    /// Snapshots store it as the last optional section. The digest leaves it out, since it covers what the scheduler does.
    #[serde(skip)]
    scheduler: SchedulerState,
}

/// State that few runs have. It is part of snapshots and digests only if it isn't empty.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Extras {
    /// The terms of each preemption and the resulting requeue, by job and attempt.
    preemptions: OrdMap<(JobId, u32), (Preempted, Option<Requeued>)>,
    reasons: Arc<BTreeMap<NodeId, NodeReason>>,
}

impl Extras {
    fn is_empty(&self) -> bool {
        self.preemptions.is_empty() && self.reasons.is_empty()
    }
}

impl ClusterState {
    /// An empty state for the nodes of `fleet`, with this scheduler setting and these replicas.
    pub fn new(fleet: &Fleet, setting: Setting, roster: Roster) -> Self {
        let node = NodeRecord {
            state: NodeState::Joining,
            incarnation: 0,
            drained: false,
            used: Resources::default(),
            used_gpus: GpuSet::default(),
        };
        ClusterState {
            jobs: Jobs::default(),
            nodes: vec![node; fleet.nodes().len()],
            sessions: BTreeMap::new(),
            setting,
            newest: None,
            roster,
            accounting: Vector::new(),
            gpus: BTreeMap::new(),
            extras: Extras::default(),
            pods: BTreeMap::new(),
            reservations: Arc::default(),
            quotas: Quotas::default(),
            scheduler: SchedulerState::default(),
        }
    }

    /// All jobs that were ever accepted, by number.
    pub const fn jobs(&self) -> &Jobs {
        &self.jobs
    }

    /// The record of one job.
    pub fn job(&self, job: JobId) -> Option<&JobRecord> {
        self.jobs.get(job)
    }

    pub(crate) fn is_pending(&self, job: JobId) -> bool {
        self.job(job).is_some_and(|record| record.state == JobState::Pending)
    }

    pub(crate) fn has_ended(&self, job: JobId) -> bool {
        self.job(job).is_some_and(|record| matches!(record.state, JobState::Finished(_)))
    }

    pub(crate) fn is_drained(&self, node: NodeId) -> bool {
        self.node(node).is_some_and(|record| record.drained)
    }

    /// The job that was accepted last.
    pub const fn newest(&self) -> Option<JobId> {
        self.newest
    }

    /// The desired and the actual membership of the control plane.
    pub const fn roster(&self) -> &Roster {
        &self.roster
    }

    /// Applies a membership change.
    pub(crate) fn regroup(&mut self, group: &Membership) {
        self.roster.regroup(group);
    }

    /// All nodes, by number.
    pub fn nodes(&self) -> &[NodeRecord] {
        &self.nodes
    }

    /// The record of one node.
    pub fn node(&self, node: NodeId) -> Option<&NodeRecord> {
        self.nodes.get(node.index())
    }

    /// The operator's choice of policy and backfill.
    pub const fn setting(&self) -> &Setting {
        &self.setting
    }

    /// Every start and end of a job so far, in order, for the accounting.
    pub const fn accounting(&self) -> &Vector<AccountingRecord> {
        &self.accounting
    }

    /// The scheduler's reservations, turns and shared GPUs, as they were when the last entry was proposed.
    pub(crate) const fn scheduler_state(&self) -> &SchedulerState {
        &self.scheduler
    }

    /// Applies the change that came with an entry. It holds even if that entry is stale.
    pub(crate) fn change_scheduler_state(&mut self, change: &StateChange) {
        self.scheduler.apply(change);
    }

    /// The answer to a request that was applied already.
    pub fn answer(&self, session: u64, seq: u64) -> Option<Reply> {
        let (last, reply) = self.sessions.get(&session)?;
        (*last == seq).then_some(*reply)
    }

    /// Whether `seq` is older than the last request that was answered in this session.
    pub fn is_past(&self, session: u64, seq: u64) -> bool {
        self.sessions.get(&session).is_some_and(|(last, _)| seq < *last)
    }

    /// Applies the next entry of the log. Deterministic: replicas that apply the same entries hold equal cluster states.
    pub(crate) fn apply(
        &mut self,
        entry: &Entry,
        fleet: &Fleet,
        policies: &Policies,
        broken: Broken,
    ) -> Applied {
        let applied = match entry {
            Entry::Request(request) => self.apply_request(request, policies, broken),
            Entry::Start { job, attempt, placement, at, backfilled } => {
                self.apply_start(*job, *attempt, placement, *at, *backfilled, fleet)
            }
            Entry::Finish { job, attempt, outcome, at } => {
                self.leave(*job, *attempt, JobState::Finished(*outcome), *at, true)
            }
            Entry::Preempt { job, attempt, terms } => self.apply_preempt(*job, *attempt, *terms),
            // The leader proposed this before the cancellation was applied, and must not undo it.
            Entry::Requeue { job, .. }
                if self.job(*job).is_some_and(|job| job.stop == Some(Stop::Cancel)) =>
            {
                Applied::Stale
            }
            Entry::Requeue { job, attempt, at, cause } => {
                let frees = !broken.has(Sabotage::RequeuedJobsHoldNothing);
                let applied = self.leave(*job, *attempt, JobState::Pending, *at, frees);
                if applied == Applied::Done && *cause == Cause::Preempted {
                    let keeps_place = policies.in_force(&self.setting).discipline.queue_kind().is_some();
                    self.note_requeue(*job, *attempt, *at, keeps_place);
                }
                applied
            }
            Entry::Bind { job, pods, .. } => self.apply_bind(*job, pods),
            Entry::Admit { job, attempt, admission, .. } => self.apply_admit(*job, *attempt, admission),
            Entry::Revoke { job, .. } => self.release_quota(*job),
            Entry::Plan => Applied::Done,
            Entry::Node { node, incarnation, state, .. } => self.apply_node(*node, *incarnation, *state),
            Entry::Gpus { node, incarnation, faults, .. } => self.apply_gpus(*node, *incarnation, *faults),
        };
        if applied == Applied::Done {
            self.accounting.extend(AccountingRecord::of(entry, &self.jobs));
        }
        applied
    }

    fn apply_request(&mut self, request: &Request, policies: &Policies, broken: Broken) -> Applied {
        let counts_once = !broken.has(Sabotage::RequestsCountOnce);
        if counts_once && self.sessions.get(&request.session).is_some_and(|(last, _)| request.seq <= *last) {
            return Applied::Duplicate;
        }
        let reply = match &request.op {
            op @ (Op::SetBackfill(_) | Op::SetPolicy(_)) => match policies.after(&self.setting, op) {
                Ok(setting) => {
                    self.setting = setting;
                    Reply::Accepted
                }
                Err(_) => Reply::NoSuchPolicy,
            },
            Op::Order { order, at } => self.apply_order(*order, *at),
            Op::Submit(spec) if self.jobs.get(spec.id).is_some() => Reply::DuplicateJob,
            Op::Submit(spec) => {
                self.jobs.insert(JobRecord::submitted(Arc::clone(spec)));
                self.newest = Some(spec.id);
                Reply::Accepted
            }
            Op::Drain { node, reason } => self.apply_drain(*node, reason),
            Op::Unsaved(_) => Reply::NotSaved,
            Op::SetLimits(limits) => self.apply_limits(limits),
            Op::CreateReservation(reservation) => {
                self.apply_reservation(&reservation.name, Some(reservation))
            }
            Op::DeleteReservation(name) => self.apply_reservation(name, None),
            op @ (Op::SetQueues(_) | Op::SetReclaim(_)) => self.apply_queues(op),
        };
        self.sessions.insert(request.session, (request.seq, reply));
        if reply == Reply::Accepted { Applied::Done } else { Applied::Stale }
    }

    fn apply_start(
        &mut self,
        job: JobId,
        attempt: u32,
        placement: &Placement,
        at: SimTime,
        backfilled: bool,
        fleet: &Fleet,
    ) -> Applied {
        let sound = |share: &NodeShare| !self.gpu_faults(share.node).all().overlaps(share.gpus);
        let room = placement.0.iter().all(|share| has_room(&self.nodes, fleet, share) && sound(share));
        let Some(record) = self.jobs.get_mut(job) else { return Applied::Stale };
        let due = record.state == JobState::Pending && !record.held && record.attempt + 1 == attempt;
        if !due || !room || placement.0.is_empty() {
            return Applied::Stale;
        }
        record.state = JobState::Running;
        record.attempt = attempt;
        record.started_at = at;
        record.backfilled = backfilled;
        record.placement = placement.clone();
        record.incarnations.clear();
        for share in &placement.0 {
            let Some(node) = self.nodes.get_mut(share.node.index()) else { continue };
            record.incarnations.push(node.incarnation);
            node.used.cpus += share.cpus;
            node.used.memory_mib += share.memory_mib;
            node.used_gpus = node.used_gpus.union(share.gpus);
        }
        Applied::Done
    }

    fn leave(&mut self, job: JobId, attempt: u32, next: JobState, at: SimTime, frees: bool) -> Applied {
        let Some(record) = self.jobs.get_mut(job) else { return Applied::Stale };
        if record.state != JobState::Running || record.attempt != attempt {
            return Applied::Stale;
        }
        record.state = next;
        record.ended_at = at;
        record.stop = None;
        for share in record.placement.0.iter().filter(|_| frees) {
            let Some(node) = self.nodes.get_mut(share.node.index()) else { continue };
            node.used.cpus -= share.cpus;
            node.used.memory_mib -= share.memory_mib;
            node.used_gpus = node.used_gpus.minus(share.gpus);
        }
        self.release_quota(job);
        Applied::Done
    }

    fn apply_node(&mut self, node: NodeId, incarnation: u32, state: NodeState) -> Applied {
        let Some(record) = self.nodes.get_mut(node.index()) else { return Applied::Stale };
        // A down node can only return in a new incarnation, because its agent has stopped everything.
        let over = record.state == NodeState::Down && incarnation == record.incarnation;
        if incarnation < record.incarnation || over {
            return Applied::Stale;
        }
        if record.incarnation == incarnation && record.state == state {
            return Applied::Duplicate;
        }
        record.incarnation = incarnation;
        record.state = state;
        if record.takes_jobs() {
            self.forget_reason(node);
        }
        Applied::Done
    }
}

impl JobRecord {
    /// When an unfinished job last entered the queue: at its submission, or when it was requeued.
    pub fn queued_at(&self) -> SimTime {
        self.spec.submit.max(self.ended_at)
    }

    fn submitted(spec: Arc<JobSpec>) -> Self {
        JobRecord {
            spec,
            state: JobState::Pending,
            attempt: 0,
            placement: Placement::default(),
            incarnations: Vec::new(),
            started_at: SimTime::ZERO,
            ended_at: SimTime::ZERO,
            backfilled: false,
            held: false,
            stop: None,
        }
    }
}
