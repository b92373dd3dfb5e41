//! Whom the baseline D-preempt evicts: whole jobs of lower priority, as few pods as it can.

use std::cmp::Reverse;

use switchyard_kube::Amounts;
use switchyard_workload::kubernetes::PodTrace;

use super::schedule::Stay;

#[derive(Clone, Copy, Debug)]
struct Pod {
    stay: usize,
    job: usize,
    priority: i32,
    requests: Amounts,
}

/// The pods that may be evicted, known by the places of their stays.
pub(super) struct Running {
    by_node: Vec<Vec<Pod>>,
    by_job: Vec<Vec<usize>>,
}

impl Running {
    pub(super) fn new(trace: &PodTrace) -> Running {
        Running { by_node: vec![Vec::new(); trace.nodes.len()], by_job: vec![Vec::new(); trace.jobs.len()] }
    }

    pub(super) fn add(&mut self, place: usize, stay: &Stay, trace: &PodTrace) {
        let (job, spec) = (stay.pod.job, stay.pod.spec(trace));
        self.by_node[stay.node as usize].push(Pod {
            stay: place,
            job,
            priority: spec.priority,
            requests: spec.requests,
        });
        self.by_job[job].push(place);
    }

    pub(super) fn remove(&mut self, place: usize, stay: &Stay) {
        self.by_node[stay.node as usize].retain(|pod| pod.stay != place);
        self.by_job[stay.pod.job].retain(|other| *other != place);
    }
}

pub(super) struct Victims {
    pub(super) stays: Vec<usize>,
    highest_priority: i32,
}

impl Victims {
    /// The node where this is lowest is chosen.
    pub(super) fn cost(&self) -> (usize, i32) {
        (self.stays.len(), self.highest_priority)
    }
}

/// Takes jobs with a pod on the node until it `suffices` what they free there: the lowest priority first, then the fewest pods, then the
/// most GPUs here.
pub(super) fn victims(
    running: &Running,
    node: usize,
    priority: i32,
    suffices: &dyn Fn(Amounts) -> bool,
) -> Option<Victims> {
    let mut jobs: Vec<Pod> = Vec::new();
    for pod in running.by_node[node].iter().filter(|pod| pod.priority < priority) {
        match jobs.iter_mut().find(|other| other.job == pod.job) {
            Some(other) => other.requests = other.requests.plus(pod.requests),
            None => jobs.push(*pod),
        }
    }
    jobs.sort_by_key(|pod| {
        (pod.priority, running.by_job[pod.job].len(), Reverse(pod.requests.gpus), pod.job)
    });
    let (mut freed, mut stays) = (Amounts::default(), Vec::new());
    for pod in jobs {
        freed = freed.plus(pod.requests);
        stays.extend(&running.by_job[pod.job]);
        if suffices(freed) {
            return Some(Victims { stays, highest_priority: pod.priority });
        }
    }
    None
}
