//! The node scores of the nodeorder and binpack plugins.

use switchyard_kube::{Effect, Node, PodSpec};

use super::config::{NodeOrder, Packing};
use super::hypernodes::HyperNodeId;
use super::resources::{CPU, GPUS, MEMORY, REQUESTABLE, Resources};
use super::session::Session;
use crate::{PodKey, Usage};

const MAX_SCORE: f64 = 100.0;

impl Session<'_> {
    /// The total score of each node for a pod. `near` is the HyperNode that holds its job so far.
    pub(super) fn scores(&self, pod: PodKey, nodes: &[u32], near: Option<HyperNodeId>) -> Vec<f64> {
        let spec = &*self.pod(pod).spec;
        let (request, with_defaults) = (Usage::from(spec.requests), Usage::from(spec.scored_requests));
        let NodeOrder { least, most, balanced, taints } = self.config.node_order;
        let state = |index: u32| &self.cluster.nodes[index as usize];
        let worst = nodes.iter().map(|&index| disliked_taints(spec, &state(index).node)).max().unwrap_or(0);
        let closeness = self.topology_scores(pod, nodes, near);

        let score = |(place, &index): (usize, &u32)| {
            let node = state(index);
            let used = node.occupied.requests + request;
            let (mut seen, mut seen_with_defaults) = (used, node.scored_requests + with_defaults);
            if let Some(offsets) = self.score_offsets.get(&index) {
                seen += offsets.0;
                seen_with_defaults += offsets.1;
            }
            let disliked = (disliked_taints(spec, &node.node) * 100).checked_div(worst).unwrap_or(0);
            let mut score = taints * (100 - disliked) as f64;
            if least > 0.0 {
                score += least * mean_percent(&seen_with_defaults, &node.capacity, |used, size| size - used);
            }
            if most > 0.0 {
                score += most * mean_percent(&seen_with_defaults, &node.capacity, |used, _| used);
            }
            let (request, size) = (Resources::from(request), Resources::from(node.capacity));
            score += balanced * balance(request, seen.into(), size);
            score += closeness.get(place).unwrap_or(&0.0);
            let binpack = &self.config.binpack;
            binpack.fullness(request, used.into(), size) * (MAX_SCORE * binpack.weight) + score
        };
        nodes.iter().enumerate().map(score).collect()
    }
}

impl Packing {
    /// The weighted mean fraction in use of the requested resources, or 0 if one of them doesn't fit.
    /// `used` includes the request.
    pub(super) fn fullness(&self, request: Resources, used: Resources, size: Resources) -> f64 {
        let (mut sum, mut weights) = (0.0, 0.0);
        for resource in REQUESTABLE {
            let weight = self.resources[resource];
            if request[resource] > 0.0 && weight > 0.0 {
                weights += weight;
                if size[resource] > 0.0 {
                    if used[resource] > size[resource] {
                        return 0.0;
                    }
                    sum += used[resource] * weight / size[resource];
                }
            }
        }
        if weights > 0.0 { sum / weights } else { 0.0 }
    }
}

fn disliked_taints(spec: &PodSpec, node: &Node) -> usize {
    node.taints
        .iter()
        .filter(|taint| taint.effect == Effect::PreferNoSchedule && !spec.tolerates(taint))
        .count()
}

/// The mean over CPU and memory of `part` as a percentage of the node, rounded down at each step. GPUs don't count.
fn mean_percent(used: &Usage, size: &Usage, part: fn(i64, i64) -> i64) -> f64 {
    let percent =
        |used: i64, size: i64| (size > 0).then(|| part(used.clamp(0, size), size).saturating_mul(100) / size);
    match (percent(used.cpu_milli, size.cpu_milli), percent(used.memory_bytes, size.memory_bytes)) {
        (Some(cpu), Some(memory)) => ((cpu + memory) / 2) as f64,
        (cpu, memory) => cpu.or(memory).unwrap_or(0) as f64,
    }
}

/// 100 less the standard deviation of the percentages in use of CPU, memory and, if the pod requests them, GPUs.
fn balance(request: Resources, used: Resources, size: Resources) -> f64 {
    if request.is_empty() {
        return 0.0;
    }
    let fraction =
        |resource: usize| (size[resource] > 0.0).then(|| (used[resource] / size[resource]).min(1.0));
    let deviation = match (fraction(CPU), fraction(MEMORY), fraction(GPUS).filter(|_| request[GPUS] > 0.0)) {
        (Some(cpu), Some(memory), Some(gpus)) => {
            let mean = (cpu + memory + gpus) / 3.0;
            let squared = |fraction: f64| (fraction - mean) * (fraction - mean);
            ((squared(cpu) + squared(memory) + squared(gpus)) / 3.0).sqrt()
        }
        (Some(one), Some(other), None) | (Some(one), None, Some(other)) | (None, Some(one), Some(other)) => {
            ((one - other) / 2.0).abs()
        }
        _ => 0.0,
    };
    f64::from(((1.0 - deviation) * MAX_SCORE) as i32)
}
