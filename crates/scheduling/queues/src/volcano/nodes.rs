//! Finds the nodes that have room for a pod.

use std::sync::Arc;

use switchyard_kube::PodSpec;

use super::resources::fits;
use super::session::Session;
use crate::cluster::{Cluster, NodeFilter, select_same_nodes};
use crate::transaction::Operation;
use crate::{PodKey, Subject, Usage};

/// More remembered shortages would take longer to search than the nodes.
const MAX_SHORTAGES: usize = 32;

/// What one action has learned about free resources. Between one job and the next they only shrink, so nodes that were
/// full and requests that didn't fit need no second look.
pub(super) struct Vacancies {
    with_room: Vec<u32>,
    with_gpus: Vec<u32>,
    /// Known shortages, each a pod and the most copies of it that the cluster has room for.
    shortages: Vec<(Arc<PodSpec>, i64)>,
}

impl Vacancies {
    pub(super) fn new(cluster: &Cluster) -> Vacancies {
        let (mut with_room, mut with_gpus) = (Vec::with_capacity(cluster.nodes.len()), Vec::new());
        for (index, node) in (0..).zip(&cluster.nodes) {
            if node.held.requests.pods < node.capacity.pods {
                with_room.push(index);
                if node.held.requests.gpu_milli < node.capacity.gpu_milli {
                    with_gpus.push(index);
                }
            }
        }
        Vacancies { with_room, with_gpus, shortages: Vec::new() }
    }

    /// The only nodes that could have room for a pod.
    pub(super) fn nodes_for(&self, spec: &Arc<PodSpec>) -> &[u32] {
        if spec.requests.gpus > 0 { &self.with_gpus } else { &self.with_room }
    }

    /// Whether there may be room for this many copies of a pod, once terminating pods are gone.
    pub(super) fn may_fit(&mut self, cluster: &Cluster, spec: &Arc<PodSpec>, needed: i64) -> bool {
        let rules_out = |(known, room): &(Arc<PodSpec>, i64)| {
            *room < needed && spec.requests.covers(&known.requests) && has_same_filters(spec, known)
        };
        if self.shortages.iter().any(rules_out) {
            return false;
        }
        let room = self.count_room(cluster, spec, needed);
        if room < needed && self.shortages.len() < MAX_SHORTAGES {
            self.shortages.push((spec.clone(), room));
        }
        room >= needed
    }

    /// How many copies of a pod fit, counting no further than needed. Extended resources may allow fewer.
    pub(super) fn count_room(&self, cluster: &Cluster, spec: &Arc<PodSpec>, needed: i64) -> i64 {
        let (request, filter) = (Usage::of_pod(spec.requests), NodeFilter::new(spec));
        let mut room = 0;
        for &index in self.nodes_for(spec) {
            let node = &cluster.nodes[index as usize];
            let free = node.future_idle();
            if fits(&request, &free) && filter.passes(index, node, Some(&node.held)) {
                room += free.holds(&request);
                if room >= needed {
                    break;
                }
            }
        }
        room
    }
}

fn has_same_filters(one: &Arc<PodSpec>, other: &Arc<PodSpec>) -> bool {
    select_same_nodes(one, other) && one.extended == other.extended
}

/// Whether two pods fit in exactly the same places.
pub(super) fn are_alike(one: &Arc<PodSpec>, other: &Arc<PodSpec>) -> bool {
    Arc::ptr_eq(one, other) || (one.requests == other.requests && has_same_filters(one, other))
}

/// The node that was chosen for a pod.
#[derive(Clone, Copy, Debug)]
pub(super) struct Choice {
    pub(super) pod: PodKey,
    pub(super) node: u32,
    pub(super) operation: Operation,
    pub(super) is_nominated: bool,
    /// The number of nodes with room, and of those that had the best score.
    pub(super) candidates: usize,
    pub(super) ties: usize,
    pub(super) score: f64,
}

impl Session<'_> {
    pub(super) fn nominated_node(&self, pod: PodKey) -> Option<&Arc<str>> {
        self.job(pod.job).volcano.nominated_nodes.get(&pod.index)
    }

    /// Chooses among `nodes`: the nominated one, or else the best where the pod fits now, or else the best where it
    /// will fit once terminating pods are gone. `near` is the HyperNode that holds the job so far.
    pub(super) fn choose_node(&mut self, pod: PodKey, nodes: &[u32], near: Option<usize>) -> Option<Choice> {
        let spec = &self.pod(pod).spec;
        let (request, filter) = (Usage::of_pod(spec.requests), NodeFilter::new(spec));
        let nominated = self.nominated_node(pod);
        let (mut now, mut later, mut is_nominated) = (Vec::new(), Vec::new(), false);
        for &index in nodes {
            let node = &self.cluster.nodes[index as usize];
            if !fits(&request, &node.future_idle()) || !filter.passes(index, node, Some(&node.held)) {
                continue;
            }
            is_nominated = nominated == Some(&node.node.name);
            if is_nominated {
                now.clear();
                later.clear();
            }
            let is_unchanged = node.occupied.requests == node.held.requests;
            if is_unchanged
                || (fits(&request, &node.idle()) && filter.passes(index, node, Some(&node.occupied)))
            {
                now.push(index);
            } else {
                later.push(index);
            }
            if is_nominated {
                break;
            }
        }
        let (mut best, operation) =
            if now.is_empty() { (later, Operation::Pipeline) } else { (now, Operation::Place) };
        let scores = self.scores(pod, &best, near);
        let score = scores.iter().copied().reduce(f64::max)?;
        let mut each = scores.iter();
        best.retain(|_| each.next().is_some_and(|&own| own >= score));
        let node = best[self.draws.pick(Subject::Node(pod, &best), best.len())];
        Some(Choice { pod, node, operation, is_nominated, candidates: scores.len(), ties: best.len(), score })
    }
}
