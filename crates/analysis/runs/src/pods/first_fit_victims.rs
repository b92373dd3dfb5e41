//! Which pods `first-fit-preempt` evicts: whole jobs of lower priority, with as few pods as possible.

use std::cmp::Reverse;

use switchyard_kube::Amounts;
use switchyard_model::{NamedResources, SharedSort};
use switchyard_traces::kubernetes::PodTrace;

use super::PodSpan;

#[derive(Clone, Debug)]
struct Pod {
    span: usize,
    job: usize,
    priority: i32,
    requests: Amounts,
    extended: NamedResources,
}

/// The pods that may be evicted, identified by the indexes of their spans.
pub(super) struct Running {
    by_node: Vec<Vec<Pod>>,
    by_job: Vec<Vec<usize>>,
}

impl Running {
    pub(super) fn new(trace: &PodTrace) -> Running {
        Running { by_node: vec![Vec::new(); trace.nodes.len()], by_job: vec![Vec::new(); trace.jobs.len()] }
    }

    pub(super) fn add(&mut self, place: usize, span: &PodSpan, trace: &PodTrace) {
        let (job, spec) = (span.pod.job, span.pod.spec(trace));
        self.by_node[span.node as usize].push(Pod {
            span: place,
            job,
            priority: spec.priority,
            requests: spec.requests,
            extended: spec.extended.clone(),
        });
        self.by_job[job].push(place);
    }

    pub(super) fn remove(&mut self, place: usize, span: &PodSpan) {
        self.by_node[span.node as usize].retain(|pod| pod.span != place);
        self.by_job[span.pod.job].retain(|other| *other != place);
    }
}

pub(super) struct Victims {
    pub(super) spans: Vec<usize>,
    highest_priority: i32,
}

impl Victims {
    /// The cost of evicting these victims. The node with the lowest cost is chosen.
    pub(super) fn cost(&self) -> (usize, i32) {
        (self.spans.len(), self.highest_priority)
    }
}

/// Picks jobs with a pod on the node until `suffices` accepts the freed resources. Prefers the lowest
/// priority, then the fewest pods, then the most GPUs on this node.
pub(super) fn victims(
    running: &Running,
    node: usize,
    priority: i32,
    suffices: &dyn Fn(Amounts, &NamedResources) -> bool,
) -> Option<Victims> {
    let mut jobs: Vec<Pod> = Vec::new();
    for pod in running.by_node[node].iter().filter(|pod| pod.priority < priority) {
        match jobs.iter_mut().find(|other| other.job == pod.job) {
            Some(other) => {
                other.requests = other.requests.plus(pod.requests);
                other.extended.add_all(&pod.extended);
            }
            None => jobs.push(pod.clone()),
        }
    }
    jobs.shared_sort_by_key(|pod| {
        (pod.priority, running.by_job[pod.job].len(), Reverse(pod.requests.gpus), pod.job)
    });
    let (mut freed, mut extended, mut spans) = (Amounts::default(), NamedResources::new(), Vec::new());
    for pod in jobs {
        freed = freed.plus(pod.requests);
        extended.add_all(&pod.extended);
        spans.extend(&running.by_job[pod.job]);
        if suffices(freed, &extended) {
            return Some(Victims { spans, highest_priority: pod.priority });
        }
    }
    None
}
