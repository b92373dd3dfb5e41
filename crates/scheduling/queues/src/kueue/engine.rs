//! Kueue's state, and how it reacts to events and to the passing of time.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use switchyard_model::{JobId, SimDuration, SimTime};

use super::admitted::Admitted;
use super::binding::Placer;
use super::claim::{Amount, Key, Resource};
use super::config::{Flavor, Policy, Rules};
use super::pending::Pending;
use super::plan::Plan;
use super::quota::Ledger;
use super::timers::Timers;
use super::topology::Topologies;
use crate::cluster::Cluster;
use crate::decision::Log;
use crate::engine::{Engine, Event, Quota};
use crate::tree::QueueId;
use crate::{Draws, LimitKind};

/// Kueue collects events for this long before it wakes parked jobs. It can't be configured.
const WAKE_UP_DELAY: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Debug)]
pub(super) struct Kueue {
    pub(super) rules: Arc<Rules>,
    pub(super) ledger: Ledger,
    pub(super) topologies: Topologies,
    pub(super) pending: Pending,
    pub(super) admitted: Admitted,
    /// The evicted jobs that have given up their quota, but whose pods are still terminating.
    pub(super) draining: BTreeSet<JobId>,
    pub(super) placer: Placer,
    pub(super) timers: Timers,
    /// The heads that fit, while `blockAdmission` has stopped the scheduler. Their jobs are still in `pending`.
    pub(super) blocked: VecDeque<Plan>,
    /// How many admissions there have been.
    pub(super) admissions: u64,
    /// Whether anything has happened since the last cycle.
    has_news: bool,
}

impl Kueue {
    pub(super) fn new(rules: Rules) -> Kueue {
        Kueue {
            ledger: Ledger::new(&rules.tree, &rules.queues, rules.flavors.len(), rules.names.len()),
            topologies: Topologies::default(),
            pending: Pending::new(rules.queues.len()),
            admitted: Admitted::new(rules.queues.len()),
            draining: BTreeSet::new(),
            placer: Placer::new(),
            timers: Timers::default(),
            blocked: VecDeque::new(),
            admissions: 0,
            has_news: false,
            rules: Arc::new(rules),
        }
    }

    /// The job that stops all admission under `blockAdmission`, because it isn't ready.
    pub(super) fn blocking_job(&self) -> Option<JobId> {
        self.timers
            .deadlines
            .first_job()
            .filter(|_| self.rules.settings.pods_ready.is_some_and(|ready| ready.blocks_admission))
    }

    /// Schedules a wake-up of the queue's whole tree, unless one is already on its way.
    pub(super) fn wake_soon(&mut self, queue: QueueId, now: SimTime) {
        let root = self.rules.roots[queue];
        // A wake-up with nothing to wake asks for no cycle, so it may have passed unnoticed.
        if self.timers.wake_ups.get(&root).is_none_or(|&at| at <= now && !self.has_parked(root)) {
            self.timers.wake_ups.insert(root, now + WAKE_UP_DELAY);
        }
    }

    fn wake_all_soon(&mut self, now: SimTime) {
        Arc::clone(&self.rules).tree.roots().for_each(|root| self.wake_soon(root, now));
    }

    /// Wakes parked jobs after the free room on nodes has changed, which only matters if a flavor has a topology.
    pub(super) fn room_changed(&mut self, now: SimTime) {
        if self.rules.flavors.iter().any(Flavor::has_topology) {
            self.wake_all_soon(now);
        }
    }

    /// A queue's new status makes Kueue reconcile the Cohort objects above it, which wakes their tree.
    pub(super) fn status_changed(&mut self, queue: QueueId, now: SimTime) {
        if self.rules.tree.path(queue).any(|member| self.rules.queues[member].is_cohort_object) {
            self.wake_soon(queue, now);
        }
    }

    fn has_parked(&self, root: QueueId) -> bool {
        self.rules.leaves[root].iter().any(|&queue| self.pending.has_parked(queue))
    }

    /// Carries out the wake-ups that are due, and returns whether there were any.
    fn wake(&mut self, is_due: &dyn Fn(SimTime) -> bool) -> bool {
        let before = self.timers.wake_ups.len();
        self.timers.wake_ups.retain(|&root, &mut at| {
            if is_due(at) {
                self.rules.leaves[root].iter().for_each(|&queue| self.pending.wake(queue));
            }
            !is_due(at)
        });
        self.timers.wake_ups.len() < before
    }

    /// Admits and binds until neither Kueue nor kube-scheduler can do more.
    fn settle(&mut self, cluster: &mut Cluster, now: SimTime, draws: &mut dyn Draws, log: &mut Log) {
        loop {
            self.unblock(cluster, now, log);
            self.run_cycles(cluster, now, log);
            self.bind_pods(cluster, now, draws, log);
            if self.blocked.is_empty() || self.blocking_job().is_some() {
                return;
            }
        }
    }

    fn withdraw(&mut self, id: JobId) -> bool {
        self.blocked.retain(|plan| plan.id() != id);
        self.pending.remove(id).is_some()
    }

    fn gpu_quota(&self, id: QueueId) -> Quota {
        let gpus = |queue: QueueId, amount: &dyn Fn(QueueId, Key) -> Amount| {
            let keys = self.ledger.keys(Resource::Gpu);
            let choices = self.rules.queues[queue].flavors_for(Resource::Gpu).unwrap_or_default();
            let is_cohort = self.rules.queues[queue].is_cohort;
            let sum: Amount = keys
                .filter(|key| is_cohort || choices.contains(&key.flavor))
                .map(|key| amount(queue, key))
                .sum();
            sum as f64 / Resource::Gpu.unit()
        };
        let rules = &self.rules.queues[id];
        let own = rules
            .limits
            .iter()
            .filter(|limit| limit.key.resource == Resource::Gpu)
            .map(|limit| limit.nominal);
        let mut quota = own.sum::<Amount>() as f64 / Resource::Gpu.unit();
        let mut used =
            if rules.is_cohort { 0.0 } else { gpus(id, &|queue, key| self.ledger.usage(queue, key)) };
        // The ledger leaves out what children keep for themselves, so a cohort's totals are added up again.
        for child in self.rules.tree[id].children.iter().map(|&child| self.gpu_quota(child)) {
            quota += child.quota.unwrap_or(0.0);
            used += child.used;
        }
        let borrowable = gpus(id, &|queue, key| {
            self.ledger.bounds(queue, key).potential - self.ledger.bounds(queue, key).quota
        });
        Quota {
            quota: Some(quota),
            limit: Some(quota + borrowable),
            used,
            reclaims: rules.reclaim != Policy::Never,
        }
    }
}

impl Engine for Kueue {
    fn observe(&mut self, event: Event<'_>, cluster: &mut Cluster, now: SimTime) {
        self.has_news = true;
        match event {
            Event::JobAdded(id) => match cluster.jobs.get(&id) {
                Some(entry)
                    if entry.job.admission.is_none()
                        && entry.job.pods.iter().all(|pod| pod.bound.is_none()) =>
                {
                    self.enqueue(entry, now);
                }
                _ => self.adopt(id, cluster, now),
            },
            Event::JobRemoved(entry) => {
                self.withdraw(entry.job.id);
                self.timers.backoffs.remove(entry.job.id);
                if let Some(holder) = self.admitted.remove(entry.job.id) {
                    self.release(&holder, now);
                } else if self.draining.remove(&entry.job.id) {
                    entry.job.keyed_pods().for_each(|(key, _)| self.remove_pod(key, now));
                }
            }
            Event::PodChanged(key) => match cluster.jobs.get_mut(&key.job) {
                Some(entry) if entry.job.admission.is_some() => self.pod_changed(key, entry, now),
                Some(entry) if self.draining.contains(&key.job) => self.draining_pod_changed(key, entry, now),
                // A pending job that loses a pod has another shape.
                Some(entry) if entry.job.pods[key.index as usize].has_ended && self.withdraw(key.job) => {
                    self.enqueue(entry, now);
                }
                _ => {}
            },
            Event::NodeChanged(index) => self.node_changed(index, cluster, now),
        }
    }

    fn cycle(&mut self, cluster: &mut Cluster, now: SimTime, draws: &mut dyn Draws, log: &mut Log) {
        self.topologies.refresh(&self.rules.flavors, cluster);
        while let Some(id) = self.timers.backoffs.due(now) {
            self.timers.backoffs.remove(id);
            cluster.jobs.get(&id).into_iter().for_each(|entry| self.enqueue(entry, now));
            self.has_news = true;
        }
        while let Some(id) = self.timers.releases.due(now) {
            self.timers.releases.remove(id);
            cluster.jobs.get_mut(&id).into_iter().for_each(|entry| self.start_draining(entry, now));
            self.has_news = true;
        }
        while let Some(id) = self.timers.deadlines.due(now) {
            self.timers.deadlines.set(id, SimTime::MAX);
            self.time_out(id, cluster, now, log);
            self.has_news = true;
        }
        if self.wake(&|at| at < now) | std::mem::take(&mut self.has_news) {
            self.settle(cluster, now, draws, log);
        }
        // Active jobs see this instant's events before parked ones do.
        if self.wake(&|at| at == now) {
            self.settle(cluster, now, draws, log);
        }
    }

    fn explain_pending(&mut self, cluster: &mut Cluster, now: SimTime, _: &mut dyn Draws, log: &mut Log) {
        self.topologies.refresh(&self.rules.flavors, cluster);
        self.explain(cluster, now, log);
    }

    fn wake_at(&self, _: &Cluster, now: SimTime) -> Option<SimTime> {
        if self.has_news {
            return Some(now);
        }
        let wake_ups =
            self.timers.wake_ups.iter().filter(|(root, _)| self.has_parked(**root)).map(|(_, at)| *at);
        wake_ups
            .chain(self.timers.deadlines.next())
            .chain(self.timers.backoffs.next())
            .chain(self.timers.releases.next())
            .min()
            .map(|at| at.max(now))
    }

    fn quotas(&self, _: &Cluster) -> Vec<Quota> {
        (0..self.rules.queues.len()).map(|id| self.gpu_quota(id)).collect()
    }

    fn other_limits(&self, queue: QueueId, cluster: &Cluster) -> Vec<LimitKind> {
        if self.rules.has_objects { self.limits_beyond_gpus(queue, cluster) } else { Vec::new() }
    }

    fn inherit(&mut self, previous: &dyn Engine, now: SimTime) {
        if let Some(previous) = previous.downcast::<Kueue>() {
            self.pending.inherit(&previous.pending);
            self.timers.wake_ups.clear();
            self.wake_all_soon(now);
        }
    }

    fn clone_box(&self) -> Box<dyn Engine> {
        Box::new(self.clone())
    }
}
