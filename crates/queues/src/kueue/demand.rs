//! What a job asks for.

use std::sync::Arc;

use switchyard_kube::{Amounts, PodSpec};

use crate::{Job, Pod, PodKey, Usage};

/// The requests of a job's first pods that haven't ended.
#[derive(Clone, Copy)]
pub(super) struct Demand<'a> {
    pub(super) job: &'a Job,
    pub(super) pods: u32,
    pub(super) total: Usage,
    /// The most that one pod requests of each resource. A topology finds this much room for every pod.
    pub(super) largest: Usage,
    /// The first pod, whose selectors and tolerations stand for all.
    pub(super) pod: &'a Arc<PodSpec>,
}

impl<'a> Demand<'a> {
    /// `None` if all pods have ended.
    pub(super) fn of(job: &'a Job, max_pods: u32) -> Option<Demand<'a>> {
        let pod = live_pods(job).next()?.1.spec.as_arc();
        let (mut total, mut largest) = (Usage::default(), Amounts::default());
        for (_, pod) in live_pods(job).take(max_pods as usize) {
            total += Usage::of_pod(pod.spec.requests);
            largest = largest.max(pod.spec.requests);
        }
        Some(Demand { job, pods: total.pods as u32, total, largest: Usage::of_pod(largest), pod })
    }
}

pub(super) fn live_pods(job: &Job) -> impl Iterator<Item = (PodKey, &Pod)> {
    job.keyed_pods().filter(|(_, pod)| !pod.has_ended)
}
