//! The recorder: events, sampled metrics, and the cluster state as it was last committed.

use std::collections::BTreeMap;
use std::sync::Arc;

use imbl::{OrdMap, Vector};
use switchyard_model::{Fleet, GpuFaults, JobId, NodeId, Outcome, SimDuration, SimTime, Truth};
use switchyard_raft::{Membership, PeerId};
use switchyard_scheduler::StateChange;
use switchyard_scheduler::metrics::ResourceTime;

use crate::attempts::{Attempts, PendingQueue};
use crate::cluster_state::{
    Applied, Cause, ClusterState, Entry, NodeReason, NodeState, Op, Order, replica_of,
};
use crate::decisions::DecisionLog;
use crate::event::{Event, Record};
use crate::policies::Policies;
use crate::queue_log::QueueLog;
use crate::sabotage::Broken;
use crate::stranding::Stranded;
use crate::usage_totals::UsageTotals;
use crate::world::StuckUnits;

/// The maximum length of the event log. Older events are dropped and counted.
const EVENTS_KEPT: usize = 20_000;
/// The maximum number of samples. When it is reached, every other one is dropped and the interval doubles.
const SAMPLES_KEPT: usize = 4_096;

/// The cluster's metrics at one time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sample {
    /// The time of the sample.
    pub at: SimTime,
    /// The number of allocated GPUs (CPUs, on a cluster without GPUs).
    pub busy: u32,
    /// The number of running jobs.
    pub running: u32,
    /// The number of pending jobs.
    pub pending: u32,
    /// The number of jobs that the login host keeps trying to submit.
    pub unaccepted: u32,
    /// The number of free GPUs (or CPUs) on partly allocated nodes, which only smaller jobs can use.
    pub carved: u32,
    /// The mean time pending before a start, over all starts so far.
    pub mean_wait: SimDuration,
}

impl Sample {
    /// The jobs that users are waiting for, whether or not the control plane has accepted them.
    pub const fn queued(&self) -> u32 {
        self.pending + self.unaccepted
    }
}

/// The cluster's current allocation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    /// The number of allocated GPUs (CPUs, on a cluster without GPUs).
    pub busy: u32,
    /// The number of free GPUs (or CPUs) on partly allocated nodes, which only smaller jobs can use.
    pub carved: u32,
}

impl Usage {
    /// Counts a node that has `all` units.
    pub(crate) const fn add_node(&mut self, busy: u32, all: u32) {
        self.busy += busy;
        self.carved += if busy > 0 { all.saturating_sub(busy) } else { 0 };
    }
}

/// The number of jobs in each state, according to the committed log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The number of pending jobs.
    pub pending: u32,
    /// The number of running jobs.
    pub running: u32,
    /// The number of jobs that have ended, other than model replicas.
    pub finished: u32,
    /// The number of requeues.
    pub requeued: u32,
    /// The number of backfilled starts.
    pub backfilled: u32,
}

/// The pending job that a backfilled job started ahead of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OvertakenJob {
    /// The job's ID.
    pub job: JobId,
    /// The job's latest planned start at the time of the backfill.
    pub due: SimTime,
}

/// The recorded history of a run. Clones share the parts that no longer change.
#[derive(Clone, Debug)]
pub(crate) struct Recorder {
    pub(crate) events: Vector<Record>,
    pub(crate) dropped: u64,
    /// Counts the events, Raft's decisions, the starts of replicas and the changes of membership.
    pub(crate) revision: u64,
    pub(crate) decisions: DecisionLog,
    pub(crate) landmarks: Vector<Record>,
    pub(crate) samples: Vector<Sample>,
    /// What stalled jobs held, at each sample where that changed.
    stuck: OrdMap<SimTime, StuckUnits>,
    /// The allocation at the last sample, unless it has changed since. Adding it up visits every node.
    pub(crate) sampled_usage: Option<Usage>,
    next_sample: SimTime,
    step: SimDuration,
    cluster_state: ClusterState,
    pub(crate) counts: Counts,
    pub(crate) attempts: Attempts,
    pub(crate) pending_queue: PendingQueue,
    /// The pending job that each backfilled attempt started ahead of, by job and attempt.
    passed: OrdMap<(JobId, u32), OvertakenJob>,
    wait_sum: SimDuration,
    waits: u64,
    /// The resource time that was held by pods that have since stopped waiting.
    stranded: ResourceTime,
    pub(crate) usage_totals: UsageTotals,
    pub(crate) queue_log: QueueLog,
}

impl Recorder {
    pub(crate) fn new(cluster_state: ClusterState) -> Self {
        Recorder {
            events: Vector::new(),
            dropped: 0,
            revision: 0,
            decisions: DecisionLog::default(),
            landmarks: Vector::new(),
            samples: Vector::new(),
            stuck: OrdMap::new(),
            sampled_usage: None,
            next_sample: SimTime::ZERO,
            step: SimDuration::from_secs(10),
            cluster_state,
            counts: Counts::default(),
            attempts: Attempts::default(),
            pending_queue: PendingQueue::default(),
            passed: OrdMap::new(),
            wait_sum: SimDuration::ZERO,
            waits: 0,
            stranded: ResourceTime::default(),
            usage_totals: UsageTotals::default(),
            queue_log: QueueLog::default(),
        }
    }

    pub(crate) fn decided(&mut self, at: SimTime, decision: switchyard_raft::Decision) {
        self.revision += 1;
        self.decisions.push(at, self.dropped + self.events.len() as u64, decision);
    }

    pub(crate) fn emit(&mut self, at: SimTime, event: Event) {
        self.revision += 1;
        if let Event::Intervened(_) = event {
            self.decisions.since_intervention = 0;
        }
        if event.is_landmark() {
            if self.landmarks.len() == EVENTS_KEPT {
                self.landmarks.pop_front();
            }
            self.landmarks.push_back(Record { at, event: event.clone() });
        }
        if self.events.len() == EVENTS_KEPT {
            self.events.pop_front();
            self.dropped += 1;
        }
        self.events.push_back(Record { at, event });
    }

    /// Records an entry when the first replica applies it.
    pub(crate) fn committed(
        &mut self,
        at: SimTime,
        entry: &Entry,
        fleet: &Fleet,
        policies: &Policies,
        truths: &BTreeMap<JobId, Truth>,
        broken: Broken,
    ) -> Applied {
        let gpus = match entry {
            Entry::Gpus { node, .. } => self.cluster_state.gpu_faults(*node),
            _ => GpuFaults::default(),
        };
        let (mut freed, mut unbound) = (Stranded::default(), Vec::new());
        if let Entry::Bind { job, pods, at } = entry {
            let before = self.cluster_state.bound_pods(*job);
            let before = if pods.starts_with(before) { &[] } else { before };
            unbound.extend(before.iter().map(|pod| pod.share.node));
            freed.add(before.iter().filter(|pod| !pods.contains(pod)), fleet, *at);
        }
        let applied = self.cluster_state.apply(entry, fleet, policies, broken);
        if applied == Applied::Done {
            self.stranded += freed.time;
            self.usage_totals.record(at, entry, &unbound, &self.cluster_state, fleet);
            self.usage_totals.record_truth(entry, truths, &self.cluster_state, fleet);
        }
        if applied == Applied::Done
            && let Some(event) = self.account_for(entry, gpus)
        {
            self.emit(at, event);
        }
        applied
    }

    /// Records that a leader starts this attempt, possibly by backfill. It replaces anything that an earlier pass
    /// recorded for the attempt.
    pub(crate) fn starts(&mut self, job: JobId, attempt: u32, passed: Option<OvertakenJob>) {
        match passed {
            Some(passed) => drop(self.passed.insert((job, attempt), passed)),
            None => drop(self.passed.remove(&(job, attempt))),
        }
    }

    pub(crate) fn passed(&self, job: JobId, attempt: u32) -> Option<&OvertakenJob> {
        self.passed.get(&(job, attempt))
    }

    /// Records a committed membership change.
    pub(crate) fn regrouped(&mut self, at: SimTime, group: &Membership) {
        self.revision += 1;
        self.cluster_state.regroup(group);
        if !group.is_joint() {
            let named = |peers: &[PeerId]| peers.iter().copied().map(replica_of).collect();
            self.emit(
                at,
                Event::Regrouped { voters: named(&group.voters), learners: named(&group.learners) },
            );
        }
    }

    pub(crate) fn change_scheduler_state(&mut self, change: &StateChange) {
        self.cluster_state.change_scheduler_state(change);
    }

    /// Updates the counts for an entry and returns its event. `gpus` is the node's GPU faults before the
    /// entry.
    fn account_for(&mut self, entry: &Entry, gpus: GpuFaults) -> Option<Event> {
        match entry {
            Entry::Request(request) => match &request.op {
                Op::Submit(spec) => {
                    self.counts.pending += 1;
                    self.pending_queue.join(spec);
                    Some(Event::JobAccepted(spec.id))
                }
                Op::SetBackfill(on) => Some(Event::BackfillSet(*on)),
                Op::SetPolicy(name) => Some(Event::PolicySet(Arc::clone(name))),
                Op::SetQueues(_) => Some(Event::QueuesSet),
                Op::SetReclaim(on) => Some(Event::ReclaimSet(*on)),
                Op::Order { order: Order::Cancel(job), .. } if self.cluster_state.has_ended(*job) => {
                    self.counts.pending -= 1;
                    self.counts.finished += u32::from(self.usage_totals.is_training(*job));
                    if let Some(record) = self.cluster_state.job(*job) {
                        self.pending_queue.leave(&record.spec);
                    }
                    Some(Event::JobFinished { job: *job, outcome: Outcome::Cancelled })
                }
                Op::Order { order, .. } => Some(Event::Ordered(*order)),
                Op::Drain { node, .. } => Some(Event::Ordered(Order::Drain(*node))),
                Op::Unsaved(_) | Op::SetLimits(_) | Op::CreateReservation(_) | Op::DeleteReservation(_) => {
                    None
                }
            },
            Entry::Start { job, attempt, at, backfilled, .. } => {
                self.counts.pending -= 1;
                self.counts.running += 1;
                self.counts.backfilled += u32::from(*backfilled);
                self.attempts.begin(*job, *attempt, *at, *backfilled);
                if let Some(record) = self.cluster_state.job(*job) {
                    self.pending_queue.leave(&record.spec);
                    // A job that takes turns with others has one wait, which is the sum of its parts.
                    let is_next_turn = self.cluster_state.is_custom_preemption(*job, attempt - 1);
                    self.wait_sum += at.since(record.queued_at());
                    self.waits += u64::from(!is_next_turn);
                }
                Some(Event::JobPlaced { job: *job, attempt: *attempt, backfilled: *backfilled })
            }
            Entry::Finish { job, attempt, outcome, at } => {
                let state = &self.cluster_state;
                // The entry of a job that can't be requeued doesn't name the node that it lost.
                let is_up = |node: &NodeId| state.node(*node).is_some_and(|node| node.state == NodeState::Up);
                if *outcome == Outcome::NodeFail
                    && let Some(node) =
                        state.job(*job).and_then(|job| job.placement.nodes().min_by_key(is_up))
                {
                    self.attempts.lose(*job, *attempt, node);
                }
                self.attempts.end(*job, *at, None);
                self.counts.running -= 1;
                self.counts.finished += u32::from(self.usage_totals.is_training(*job));
                Some(Event::JobFinished { job: *job, outcome: *outcome })
            }
            Entry::Requeue { job, attempt, cause, at } => {
                if let Cause::Lost { node, .. } = cause {
                    self.attempts.lose(*job, *attempt, *node);
                }
                if let Some(record) = self.cluster_state.job(*job) {
                    self.attempts.end(*job, *at, Some(&record.placement));
                    self.pending_queue.join(&record.spec);
                }
                self.counts.running -= 1;
                self.counts.pending += 1;
                self.counts.requeued += 1;
                Some(Event::JobRequeued { job: *job, attempt: *attempt, cause: *cause })
            }
            &Entry::Preempt { job, attempt, terms } => Some(Event::JobPreempted { job, attempt, terms }),
            Entry::Bind { job, pods, .. } => {
                (!pods.is_empty()).then_some(Event::PodsBound { job: *job, pods: pods.len() as u32 })
            }
            &Entry::Admit { job, .. } => {
                self.cluster_state.is_pending(job).then_some(Event::JobAdmitted(job))
            }
            // The eviction of a running job has an entry of its own.
            &Entry::Revoke { job, eviction } => Some(Event::AdmissionRevoked {
                job,
                eviction: eviction.filter(|_| self.cluster_state.is_pending(job))?,
            }),
            Entry::Plan => None,
            Entry::Node { node, state, .. } => match state {
                NodeState::Joining => None,
                NodeState::Up => Some(Event::NodeUp(*node)),
                NodeState::Suspect => Some(Event::NodeSuspect(*node)),
                NodeState::Down => Some(Event::NodeDown(*node)),
            },
            Entry::Gpus { node, faults, .. } => {
                let new = faults.iter().filter(|(slot, fault)| gpus.of(*slot) != Some(*fault));
                let broke = new.fold(GpuFaults::default(), |all, (slot, fault)| all.set(slot, Some(fault)));
                Some(Event::GpusChanged { node: *node, broke, mended: gpus.all().minus(faults.all()) })
            }
        }
    }

    /// Records why a node was out of service before the log began.
    pub(crate) fn note_reason(&mut self, node: NodeId, reason: NodeReason) {
        self.cluster_state.note_reason(node, reason);
    }

    /// A node is drained before the log begins.
    pub(crate) fn set_aside(&mut self, node: NodeId, reason: &NodeReason) {
        self.cluster_state.apply_drain(node, reason);
    }

    /// Whether a sample is due before `now`.
    pub(crate) fn sample_is_due(&self, now: SimTime) -> bool {
        self.next_sample < now
    }

    pub(crate) const fn next_sample(&self) -> SimTime {
        self.next_sample
    }

    /// The metrics as they stand.
    pub(crate) fn figures(&self, at: SimTime, usage: Usage, unaccepted: u32) -> Sample {
        let (Counts { running, pending, .. }, Usage { busy, carved }) = (self.counts, usage);
        Sample {
            at,
            busy,
            running,
            pending,
            unaccepted,
            carved,
            mean_wait: self.mean_wait_per_start().unwrap_or_default(),
        }
    }

    /// Notes what stalled jobs hold, for the samples that are about to be taken.
    pub(crate) fn sample_stuck(&mut self, stuck: StuckUnits) {
        if stuck != self.stuck_at(self.next_sample) {
            self.stuck.insert(self.next_sample, stuck);
        }
    }

    pub(crate) fn stuck_at(&self, at: SimTime) -> StuckUnits {
        self.stuck.get_prev(&at).map(|(_, stuck)| *stuck).unwrap_or_default()
    }

    /// Takes the samples that are due before `now`, with the metrics as they stand.
    pub(crate) fn sample(&mut self, now: SimTime, usage: Usage, unaccepted: u32) {
        self.sampled_usage = Some(usage);
        while self.next_sample < now {
            if self.samples.len() == SAMPLES_KEPT {
                let mut keep = false;
                self.samples.retain(|_| {
                    keep = !keep;
                    keep
                });
                self.step = self.step + self.step;
            }
            self.samples.push_back(self.figures(self.next_sample, usage, unaccepted));
            self.next_sample += self.step;
        }
    }

    pub(crate) const fn cluster_state(&self) -> &ClusterState {
        &self.cluster_state
    }

    pub(crate) fn stranded(&self, now: SimTime, fleet: &Fleet) -> Stranded {
        let mut all = Stranded { time: self.stranded, ..Stranded::default() };
        self.cluster_state.half_started().for_each(|(_, pods)| all.add(pods.iter(), fleet, now));
        all
    }

    /// The mean time pending before a start, over all starts so far.
    pub(crate) fn mean_wait_per_start(&self) -> Option<SimDuration> {
        self.wait_sum.as_micros().checked_div(self.waits).map(SimDuration::from_micros)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::cluster_state::Roster;
    use crate::policies::Setting;
    use switchyard_model::FleetSpec;

    #[test]
    fn curves_stay_bounded_and_keep_their_whole_span() {
        let fleet = FleetSpec::yard().build().unwrap();
        let setting = Setting { policy: "fcfs".into(), backfill: false };
        let mut recorder = Recorder::new(ClusterState::new(&fleet, setting, Roster::new(3, 0)));
        recorder.sample(SimTime::from_secs(10 * 10_000), Usage::default(), 0);
        let samples = &recorder.samples;
        assert!(samples.len() <= SAMPLES_KEPT);
        assert_eq!(samples.front().unwrap().at, SimTime::ZERO);
        assert!(samples.back().unwrap().at >= SimTime::from_secs(99_000));
        assert!(samples.iter().is_sorted_by(|one, next| one.at < next.at));
    }
}
