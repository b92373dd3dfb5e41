//! Groups pending jobs that are alike, so that a cycle needs only one look at a group that can't start.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_kube::PodSpec;
use switchyard_model::{JobId, SimDuration, SimTime};

use super::Phase;
use super::nodes::are_alike;
use crate::cluster::{Cluster, JobEntry};
use crate::tree::QueueId;

/// Everything besides its age that decides a job's rank, and whether its turn is hopeless.
#[derive(Clone, Debug)]
pub(super) struct Shape {
    pub(super) queue: QueueId,
    terms: (i32, u32, u32, Option<SimDuration>),
    spec: Arc<PodSpec>,
}

impl Shape {
    /// `None` unless the job is enqueued, and all its pods are identical, pending and not nominated.
    fn of(JobEntry { job, queue, pending_pods, .. }: &JobEntry) -> Option<Shape> {
        let status = &job.volcano;
        let is_plain = status.is_uniform
            && status.phase == Phase::Inqueue
            && !status.awaits_pods
            && status.nominated_nodes.is_empty()
            && *pending_pods as usize == job.pods.len()
            && *pending_pods >= job.min_pods;
        let spec = Arc::clone(&job.pods.first().filter(|_| is_plain)?.spec);
        let terms = (job.priority, job.min_pods, *pending_pods, status.sla_waiting_time);
        Some(Shape { queue: *queue, terms, spec })
    }

    fn is_like(&self, other: &Shape) -> bool {
        (self.queue, self.terms) == (other.queue, other.terms) && are_alike(&self.spec, &other.spec)
    }
}

/// A job's creation time and ID.
pub(super) type Age = (SimTime, JobId);

/// The jobs that had pending pods when the cycle began.
#[derive(Clone, Debug, Default)]
pub(super) struct Backlog {
    /// The jobs of each shape, oldest first, which is also the order of their ranks.
    pub(super) groups: Vec<(Shape, Vec<Age>)>,
    /// The jobs without a shape. Between cycles, it also has all jobs that have changed.
    pub(super) others: BTreeSet<JobId>,
}

impl Backlog {
    /// Takes a job out of its group until the next cycle, because it is new, has changed or is gone.
    pub(super) fn set_aside(&mut self, age: Age) {
        if self.others.insert(age.1) {
            self.groups.retain_mut(|(_, jobs)| {
                if let Ok(place) = jobs.binary_search(&age) {
                    jobs.remove(place);
                }
                !jobs.is_empty()
            });
        }
    }

    /// Puts the jobs that were set aside into their groups.
    pub(super) fn refresh(&mut self, cluster: &Cluster) {
        for id in std::mem::take(&mut self.others) {
            let Some(entry) = cluster.jobs.get(&id).filter(|entry| entry.pending_pods > 0) else { continue };
            let (age, Some(shape)) = (entry.job.age(), Shape::of(entry)) else {
                self.others.insert(id);
                continue;
            };
            match self.groups.iter_mut().find(|(known, _)| known.is_like(&shape)) {
                Some((_, jobs)) => jobs.insert(jobs.partition_point(|&other| other < age), age),
                None => self.groups.push((shape, vec![age])),
            }
        }
        debug_assert!(self.is_current(cluster), "a job changed without being set aside");
    }

    fn is_current(&self, cluster: &Cluster) -> bool {
        let mut grouped =
            self.groups.iter().flat_map(|(shape, jobs)| jobs.iter().map(move |age| (shape, age.1)));
        grouped.clone().count() + self.others.len() == cluster.waiting.len()
            && grouped.all(|(shape, id)| Shape::of(&cluster.jobs[&id]).is_some_and(|own| own.is_like(shape)))
    }
}
