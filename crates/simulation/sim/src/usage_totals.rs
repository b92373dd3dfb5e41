//! Running totals behind the usage ledger. They follow the committed log, so reading the ledger never scans nodes or jobs.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Arc;

use imbl::OrdMap;
use switchyard_model::{
    Fleet, JobId, NodeId, NodeShare, Oracle, Outcome, Resources, ServicePlan, SimDuration, SimTime, Truth,
};
use switchyard_scheduler::metrics::{Resource, ResourceTime, TimeSplit, UsageLedger};

use crate::cluster_state::{ClusterState, Entry, JobRecord, JobState, NodeState, Op, Order};

/// An amount that changes in steps, and its integral over time.
#[derive(Clone, Copy, Debug, Default)]
struct Integral {
    level: u64,
    since: SimTime,
    before: ResourceTime,
}

impl Integral {
    fn until(&self, now: SimTime) -> ResourceTime {
        self.before + ResourceTime::of(self.level, now.since(self.since))
    }

    fn set(&mut self, level: u64, now: SimTime) {
        *self = Integral { level, since: now, before: self.until(now) };
    }
}

/// Attempts that are running.
#[derive(Clone, Copy, Debug, Default)]
struct Running {
    units: u64,
    /// The sum of units x start time. Their time so far is `units` x now, minus this.
    starts: ResourceTime,
}

impl Running {
    fn add(&mut self, units: u64, start: SimTime) {
        self.units += units;
        self.starts += ResourceTime::of(units, start.since(SimTime::ZERO));
    }

    fn remove(&mut self, units: u64, start: SimTime) {
        self.units = self.units.saturating_sub(units);
        self.starts = self.starts - ResourceTime::of(units, start.since(SimTime::ZERO));
    }

    fn until(&self, now: SimTime) -> ResourceTime {
        ResourceTime::of(self.units, now.since(SimTime::ZERO)) - self.starts
    }
}

/// The totals, in GPUs, or in CPUs on a cluster without GPUs.
#[derive(Clone, Debug, Default)]
pub(crate) struct UsageTotals {
    /// The attempts and jobs that have ended.
    ended: UsageLedger,
    running: Running,
    /// The model replicas among `running`.
    running_replicas: Running,
    services: Arc<ServicePlan>,
    down: Integral,
    /// The number of units that are down on each node that has any.
    down_by_node: OrdMap<NodeId, u64>,
    lost_by_attempt: OrdMap<(JobId, u32), ResourceTime>,
}

impl UsageTotals {
    pub(crate) fn set_services(&mut self, plan: Arc<ServicePlan>) {
        self.services = plan;
    }

    pub(crate) fn is_training(&self, job: JobId) -> bool {
        self.services.replica(job).is_none()
    }

    /// Follows an entry that was just applied to `state`. `unbound` are the nodes of the pods that the entry replaced.
    pub(crate) fn record(
        &mut self,
        now: SimTime,
        entry: &Entry,
        unbound: &[NodeId],
        state: &ClusterState,
        fleet: &Fleet,
    ) {
        let resource = Resource::main(&fleet.capacity());
        let mut changed = unbound.to_vec();
        match entry {
            Entry::Start { job, placement, at, .. } => {
                let units = resource.amount(&placement.total());
                self.running.add(units, *at);
                if !self.is_training(*job) {
                    self.running_replicas.add(units, *at);
                }
                changed.extend(placement.nodes());
            }
            &Entry::Finish { job, outcome, at, .. } => {
                if self.is_training(job) {
                    self.ended.jobs.add(outcome);
                }
                if let Some(record) = state.job(job) {
                    self.end_attempt(record, outcome, at, resource);
                    changed.extend(record.placement.nodes());
                }
            }
            &Entry::Requeue { job, at, .. } => {
                self.ended.jobs.requeued += u64::from(self.is_training(job));
                if let Some(record) = state.job(job) {
                    // Whatever the cause of a requeue, the attempt counts as interrupted.
                    self.end_attempt(record, Outcome::Preempted, at, resource);
                    changed.extend(record.placement.nodes());
                }
            }
            Entry::Bind { pods, .. } => changed.extend(pods.iter().map(|pod| pod.share.node)),
            Entry::Node { node, .. } | Entry::Gpus { node, .. } => changed.push(*node),
            Entry::Request(request) => match request.op {
                Op::Drain { node, .. }
                | Op::Order { order: Order::Drain(node) | Order::Resume(node), .. } => {
                    changed.push(node);
                }
                // A running job is counted later, when it has stopped.
                Op::Order { order: Order::Cancel(job), .. }
                    if self.is_training(job)
                        && state.job(job).is_some_and(|record| record.state != JobState::Running) =>
                {
                    self.ended.jobs.add(Outcome::Cancelled);
                }
                _ => {}
            },
            Entry::Preempt { .. } | Entry::Admit { .. } | Entry::Revoke { .. } | Entry::Plan => {}
        }
        for node in changed {
            let (before, units) = (self.down_units(node), down_units(node, state, fleet, resource));
            if units != before {
                self.down.set(self.down.level - before + units, now);
                match units {
                    0 => self.down_by_node.remove(&node),
                    _ => self.down_by_node.insert(node, units),
                };
            }
        }
    }

    /// Updates the totals that need a job's true runtime, for an entry that was just applied.
    pub(crate) fn record_truth(
        &mut self,
        entry: &Entry,
        truths: &BTreeMap<JobId, Truth>,
        state: &ClusterState,
        fleet: &Fleet,
    ) {
        let resource = Resource::main(&fleet.capacity());
        let runtime = |job| truths.get(&job).map_or(SimDuration::ZERO, |truth| Oracle::new().runtime(truth));
        if let Entry::Request(request) = entry
            && let Op::Submit(spec) = &request.op
            && self.is_training(spec.id)
        {
            self.ended.cut_off.add_demand(spec, runtime(spec.id), resource);
        } else if let &Entry::Finish { job, outcome: Outcome::TimeLimit, .. } = entry
            && let Some(JobRecord { spec, .. }) = state.job(job)
        {
            self.ended.cut_off.add_timeout(spec, runtime(job) - spec.limit, resource);
        }
    }

    /// Reduces the time counted as lost for a just-interrupted attempt to its unsaved work.
    pub(crate) fn credit(&mut self, job: JobId, attempt: u32, time: &TimeSplit) {
        self.ended.saved += time.productive();
        self.lost_by_attempt
            .insert((job, attempt), self.lost_in(job, attempt..=attempt) - (time.total() - time.lost));
    }

    /// Takes back all that was counted as lost of an attempt that was just suspended.
    pub(crate) fn credit_all(&mut self, job: JobId, attempt: u32) {
        self.ended.saved += self.lost_by_attempt.remove(&(job, attempt)).unwrap_or_default();
    }

    fn end_attempt(&mut self, record: &JobRecord, outcome: Outcome, at: SimTime, resource: Resource) {
        let units = resource.amount(&record.placement.total());
        let time = ResourceTime::of(units, at.since(record.started_at));
        self.running.remove(units, record.started_at);
        if !self.is_training(record.spec.id) {
            self.running_replicas.remove(units, record.started_at);
            return self.ended.add_model_replica(time);
        }
        let before = self.ended.interrupted;
        self.ended.add_attempt(outcome, time);
        if self.ended.interrupted > before {
            *self.lost_by_attempt.entry((record.spec.id, record.attempt)).or_default() +=
                self.ended.interrupted - before;
        }
    }

    /// The ledger from time 0 until `now`.
    pub(crate) fn ledger(&self, now: SimTime, units: u64, stranded: ResourceTime) -> UsageLedger {
        let (mut ledger, period) = (self.ended, now.since(SimTime::ZERO));
        ledger.running = self.running.until(now);
        ledger.inference += self.running_replicas.until(now);
        ledger.balanced(units, period, stranded, self.down.until(now))
    }

    /// The part of the ledger for attempts and jobs that have ended.
    pub(crate) const fn ended(&self) -> &UsageLedger {
        &self.ended
    }

    pub(crate) fn lost_in(&self, job: JobId, attempts: RangeInclusive<u32>) -> ResourceTime {
        self.lost_by_attempt
            .range((job, *attempts.start())..=(job, *attempts.end()))
            .map(|(_, time)| *time)
            .sum()
    }

    /// How many units of this node count as down now.
    pub(crate) fn down_units(&self, node: NodeId) -> u64 {
        self.down_by_node.get(&node).copied().unwrap_or_default()
    }
}

/// The units of a node that are out of service, and that no job or pod holds.
fn down_units(node: NodeId, state: &ClusterState, fleet: &Fleet, resource: Resource) -> u64 {
    let (Some(record), Some(hardware)) = (state.node(node), fleet.node(node)) else { return 0 };
    // A node that is still joining at startup is not down.
    let is_out = record.drained || matches!(record.state, NodeState::Suspect | NodeState::Down);
    let broken = state.gpu_faults(node).all();
    if !is_out && broken.is_empty() {
        return 0;
    }
    let pods = state.half_started().flat_map(|(_, pods)| pods).map(|pod| &pod.share);
    let held = |(all, gpus): (Resources, _), share: &NodeShare| {
        (all.plus(&share.resources()), share.gpus.union(gpus))
    };
    let (held, held_gpus) =
        pods.filter(|share| share.node == node).fold((record.used(), record.taken().1), held);
    match is_out {
        true => resource.amount(&hardware.capacity).saturating_sub(resource.amount(&held)),
        false => broken.minus(held_gpus).len().into(),
    }
}
