//! The order of queues, jobs, pods and victims.

use std::cmp::{Ordering, Reverse};

use switchyard_model::{JobId, SharedSort, SimTime};

use super::config::Plugin;
use super::heap::{Heap, shuffle};
use super::resources::Resources;
use super::session::{Session, Tally, is_best_effort};
use crate::tree::QueueId;
use crate::{PodKey, Subject};

/// One number per plugin that orders jobs. The lowest goes first.
type Keys = [u64; 4];

/// A job's place in its queue. The lowest goes first.
pub(super) type Rank = (Keys, (SimTime, JobId));

impl Session<'_> {
    pub(super) fn queue_before(&self, one: QueueId, other: QueueId) -> bool {
        if one == other || !self.config.orders_queues {
            return one < other;
        }
        let branches =
            if self.config.has_hierarchy { self.cluster.tree.branches(one, other) } else { (one, other) };
        let priority = |queue: QueueId| self.engine.specs[queue].priority;
        if priority(one) != priority(other) {
            return priority(one) > priority(other);
        }
        let deserves_nothing =
            |branch: QueueId| self.config.uses_capacity() && self.entitlements[branch].deserved.is_empty();
        match self.shares[branches.0].partial_cmp(&self.shares[branches.1]) {
            Some(Ordering::Equal) => {
                (deserves_nothing(branches.0), one) < (deserves_nothing(branches.1), other)
            }
            order => order == Some(Ordering::Less),
        }
    }

    /// A heap of the queues that `include` accepts.
    pub(super) fn queue_heap(&mut self, include: &dyn Fn(QueueId) -> bool) -> Heap<QueueId> {
        let mut queues: Vec<QueueId> = (0..self.shares.len()).filter(|&queue| include(queue)).collect();
        shuffle(&mut queues, self.draws, |queues| Subject::Queue(queues));
        Heap::new(queues, &|one, other| self.queue_before(one, other))
    }

    pub(super) fn next_queue(&self, queues: &mut Heap<QueueId>) -> Option<QueueId> {
        queues.pop(&|one, other| self.queue_before(one, other))
    }

    pub(super) fn return_queue(&self, queues: &mut Heap<QueueId>, queue: QueueId) {
        queues.push(queue, &|one, other| self.queue_before(one, other));
    }

    pub(super) fn rank(&self, job: JobId) -> Rank {
        let entry = self.entry(job);
        let mut keys = Keys::default();
        for (key, plugin) in keys.iter_mut().zip(&self.config.job_order) {
            *key = match plugin {
                Plugin::Priority => i32::MAX.abs_diff(entry.job.priority).into(),
                Plugin::Gang => Tally::of(entry).is_ready().into(),
                // Floats that aren't negative sort like their bits.
                Plugin::Drf if entry.held.pods > 0 => {
                    Resources::from(entry.held).dominant_share(self.total).to_bits()
                }
                Plugin::Sla => self.engine.deadline(&entry.job).unwrap_or(SimTime::MAX).as_micros(),
                _ => 0,
            };
        }
        (keys, entry.job.age())
    }

    /// Sorts jobs so that the first to be served is the last in the list.
    pub(super) fn ranked(&self, jobs: &[JobId]) -> Vec<Rank> {
        let mut ranks: Vec<Rank> = jobs.iter().map(|&job| self.rank(job)).collect();
        ranks.shared_sort_by(|one, other| other.cmp(one));
        ranks
    }

    /// A job's pending pods in the order in which they are tried: either those that request nothing, or the others.
    pub(super) fn pending_pods(&self, job: JobId, best_effort: bool) -> Vec<PodKey> {
        let job = self.job(job);
        let pending =
            job.keyed_pods().filter(|(_, pod)| pod.is_pending() && is_best_effort(&pod.spec) == best_effort);
        let mut pods = Vec::with_capacity(job.pods.len());
        pods.extend(pending.map(|(key, _)| key));
        if self.config.orders_pods {
            pods.shared_sort_by_key(|pod| Reverse(job.pods[pod.index as usize].spec.priority));
        }
        pods
    }

    /// Whether one pod is evicted before another, for a job in the queue `evictor`.
    pub(super) fn victim_before(&self, one: PodKey, other: PodKey, evictor: QueueId) -> bool {
        let queues = (self.entry(one.job).queue, self.entry(other.job).queue);
        if queues.0 != queues.1 {
            let tree = &self.cluster.tree;
            let shared_ancestors = |queue| {
                tree.path(queue).skip(1).filter(|&above| tree.path(evictor).any(|id| id == above)).count()
            };
            let closeness = shared_ancestors(queues.0).cmp(&shared_ancestors(queues.1));
            return if closeness.is_eq() {
                !self.queue_before(queues.0, queues.1)
            } else {
                closeness.is_gt()
            };
        }
        let key = |pod: PodKey| {
            let job = self.job(pod.job);
            let priority = if self.config.orders_pods { self.pod(pod).spec.priority } else { 0 };
            let created = job.volcano.pods_created.get(&pod.index).unwrap_or(&job.created);
            (self.rank(pod.job).0, Reverse(priority), pod.index, *created, pod.job)
        };
        key(one) > key(other)
    }
}
