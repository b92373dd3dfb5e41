//! The score plugins, with the integer arithmetic of `pkg/scheduler/framework/plugins`.

use crate::cluster::{Cluster, NodeInfo};
use crate::{Effect, Node, Plugin, PodSpec, Profile, Resource, Strategy, affinity, spread};

/// The scores of the feasible nodes for one pod.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scores {
    /// The indexes of the feasible nodes.
    pub nodes: Vec<u32>,
    /// For each plugin that didn't skip the pod, each node's normalized score multiplied by the plugin's weight.
    pub by_plugin: Vec<(Plugin, Vec<u64>)>,
}

impl Scores {
    pub(crate) fn of(profile: &Profile, cluster: &Cluster, pod: &PodSpec, feasible: Vec<u32>) -> Scores {
        let infos: Vec<&NodeInfo> = feasible.iter().filter_map(|place| cluster.node(*place)).collect();
        let nodes: Vec<&Node> = infos.iter().map(|info| &*info.node).collect();
        let weighted = |(plugin, weight): (Plugin, u16)| {
            let mut scores = match plugin {
                _ if weight == 0 => None,
                Plugin::TaintToleration => Some(taints(pod, &nodes)),
                Plugin::NodeAffinity => preferences(pod, &nodes),
                Plugin::NodeResourcesFit => Some(infos.iter().map(|info| fit(profile, pod, info)).collect()),
                Plugin::PodTopologySpread => spread::scores(cluster, pod, &nodes),
                Plugin::InterPodAffinity => {
                    affinity::scores(cluster, pod, &nodes, profile.hard_affinity_weight)
                }
                Plugin::NodeResourcesBalancedAllocation => {
                    infos.iter().map(|info| balance(profile, pod, info)).collect()
                }
                Plugin::ImageLocality => Some(vec![0; nodes.len()]),
            }?;
            scores.iter_mut().for_each(|score| *score *= u64::from(weight));
            Some((plugin, scores))
        };
        Scores {
            by_plugin: Plugin::ALL.into_iter().zip(profile.weights).filter_map(weighted).collect(),
            nodes: feasible,
        }
    }

    /// Each node's total score, in the order of [`nodes`](Self::nodes).
    pub fn totals(&self) -> Vec<u64> {
        let total = |place: usize| self.by_plugin.iter().filter_map(|(_, scores)| scores.get(place)).sum();
        (0..self.nodes.len()).map(total).collect()
    }

    /// The nodes with the highest total score. The scheduler picks one of them at random.
    pub fn best(&self) -> Vec<u32> {
        let totals = self.totals();
        let top = totals.iter().max();
        self.nodes
            .iter()
            .zip(&totals)
            .filter(|(_, total)| Some(*total) == top)
            .map(|(node, _)| *node)
            .collect()
    }
}

/// Scales the scores so that the largest is 100, rounding down.
fn normalised(mut raw: Vec<u64>) -> Vec<u64> {
    let top = raw.iter().max().map_or(1, |top| (*top).max(1));
    raw.iter_mut().for_each(|score| *score = *score * 100 / top);
    raw
}

fn taints(pod: &PodSpec, nodes: &[&Node]) -> Vec<u64> {
    let disliked = |node: &&Node| {
        node.taints
            .iter()
            .filter(|taint| taint.effect == Effect::PreferNoSchedule && !pod.tolerates(taint))
            .count() as u64
    };
    normalised(nodes.iter().map(disliked).collect()).into_iter().map(|share| 100 - share).collect()
}

fn preferences(pod: &PodSpec, nodes: &[&Node]) -> Option<Vec<u64>> {
    let liked = |node: &&Node| {
        pod.preferred_nodes
            .iter()
            .filter(|(_, term)| node.matches(term))
            .map(|(weight, _)| u64::from(*weight))
            .sum()
    };
    (!pod.preferred_nodes.is_empty()).then(|| normalised(nodes.iter().map(liked).collect()))
}

/// What the node has of a resource; `None` if that is nothing, or if it is an extended resource that the pod doesn't request.
fn allocatable(resource: Resource, pod: &PodSpec, info: &NodeInfo) -> Option<u64> {
    Some(info.node.allocatable.of(resource))
        .filter(|all| *all > 0 && (resource != Resource::Gpu || pod.requests.gpus > 0))
}

fn fit(profile: &Profile, pod: &PodSpec, info: &NodeInfo) -> u64 {
    let used = info.scored.plus(pod.scored_requests);
    let is_ratio = matches!(profile.strategy, Strategy::RequestedToCapacityRatio(_));
    let (mut sum, mut weights) = (0, 0);
    for (resource, weight) in profile.scored_resources() {
        let Some(all) = allocatable(resource, pod, info) else { continue };
        let used = used.of(resource).min(all);
        let percent =
            |part: u64| part.checked_mul(100).map_or_else(|| part / (all / 100), |scaled| scaled / all);
        let score = match &profile.strategy {
            Strategy::LeastAllocated => percent(all - used),
            Strategy::MostAllocated => percent(used),
            Strategy::RequestedToCapacityRatio(shape) => on_line(shape, percent(used) as i64),
        };
        if score > 0 || !is_ratio {
            (sum, weights) = (sum + score * weight, weights + weight);
        }
    }
    // Only this strategy rounds to the nearest.
    (2 * sum + if is_ratio { weights } else { 0 }).checked_div(2 * weights).unwrap_or(0)
}

/// Interpolates the shape at a utilization, scaling its 0-10 score to 0-100.
fn on_line(shape: &[(u8, u8)], utilisation: i64) -> u64 {
    let mut before = None;
    for (x, y) in shape.iter().map(|&(x, y)| (i64::from(x), i64::from(y) * 10)) {
        if utilisation <= x {
            return before.map_or(y, |(x0, y0)| y0 + (y - y0) * (utilisation - x0) / (x - x0)) as u64;
        }
        before = Some((x, y));
    }
    before.map_or(0, |(_, y)| y as u64)
}

/// One minus the standard deviation of the shares in use; `None` for a pod that requests none of the resources.
fn balance(profile: &Profile, pod: &PodSpec, info: &NodeInfo) -> Option<u64> {
    let resources = || {
        Resource::ALL.into_iter().zip(profile.balanced).filter_map(|(resource, on)| on.then_some(resource))
    };
    resources().find(|resource| pod.requests.of(*resource) > 0)?;
    let used = info.requested.plus(pod.requests);
    let mut shares = resources().filter_map(|resource| {
        Some((used.of(resource) as f64 / allocatable(resource, pod, info)? as f64).min(1.0))
    });
    let deviation = match [shares.next(), shares.next(), shares.next()] {
        [Some(a), Some(b), None] => ((a - b) / 2.0).abs(),
        [Some(a), Some(b), Some(c)] => {
            let mean = (a + b + c) / 3.0;
            libm::sqrt([a, b, c].iter().map(|share| (share - mean) * (share - mean)).sum::<f64>() / 3.0)
        }
        _ => 0.0,
    };
    Some(((1.0 - deviation) * 100.0) as u64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shape_is_flat_beyond_its_ends_and_may_fall() {
        let shape = [(20, 2), (60, 10), (80, 0), (80, 0)];
        assert_eq!(
            [0, 20, 30, 60, 70, 80, 100].map(|used| on_line(&shape, used)),
            [20, 20, 40, 100, 50, 0, 0]
        );
    }
}
