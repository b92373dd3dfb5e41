//! The plugin `PodTopologySpread`, with the default policies for node affinity (honoured) and taints (ignored).

use crate::affinity::Tally;
use crate::cluster::Cluster;
use crate::filter::Rejections;
use crate::{HOSTNAME, Node, PodSpec, SpreadConstraint};

/// The pod's required constraints, or those that only score.
fn constraints(pod: &PodSpec, required: bool) -> impl Iterator<Item = &SpreadConstraint> {
    pod.spread.iter().filter(move |rule| rule.required == required)
}

/// Whether a node takes part.
fn has_labels(pod: &PodSpec, required: bool, node: &Node) -> bool {
    pod.spread_is_default
        || constraints(pod, required).all(|rule| node.labels.get(&rule.topology_key).is_some())
}

/// How many of the selected pods each place has.
fn counted<'a>(cluster: &'a Cluster, pod: &PodSpec, rule: &'a SpreadConstraint) -> Tally<'a> {
    let mut tally = Tally::default();
    for (place, info) in cluster.all() {
        if pod.selects(place, &info.node) && has_labels(pod, rule.required, &info.node) {
            let pods = info
                .pods
                .iter()
                .filter(|other| !other.terminating && rule.selector.matches(&other.spec.labels));
            tally.add(&rule.topology_key, &info.node, pods.count() as i64);
        }
    }
    tally
}

/// Each required constraint with its counts, and the most pods that a place may have before this one comes.
pub(crate) struct SpreadFilter<'a>(Vec<(&'a str, Tally<'a>, i64)>);

impl<'a> SpreadFilter<'a> {
    pub(crate) fn new(cluster: &'a Cluster, pod: &'a PodSpec) -> Self {
        let of = |rule: &'a SpreadConstraint| {
            let tally = counted(cluster, pod, rule);
            let itself = i64::from(rule.selector.matches(&pod.labels));
            let most = tally.numbers().min().unwrap_or(0) + i64::from(rule.max_skew) - itself;
            (&*rule.topology_key, tally, most)
        };
        SpreadFilter(constraints(pod, true).map(of).collect())
    }

    pub(crate) fn reject(&self, node: &Node) -> Rejections {
        let broken = self.0.iter().find_map(|(key, tally, most)| match tally.at(key, node) {
            None => Some(Rejections::SPREAD_LABEL),
            Some(pods) => (pods > *most).then_some(Rejections::SPREAD),
        });
        broken.unwrap_or_default()
    }
}

/// 0 to 100 for each node, higher where fewer pods are; `None` without constraints that score.
pub(crate) fn scores(cluster: &Cluster, pod: &PodSpec, nodes: &[&Node]) -> Option<Vec<u64>> {
    constraints(pod, false).next()?;
    let takes_part = |node: &Node| has_labels(pod, false, node);
    let mut raw = vec![0.0; nodes.len()];
    for rule in constraints(pod, false) {
        let (key, pods, mut places) = (&*rule.topology_key, counted(cluster, pod, rule), Tally::default());
        nodes.iter().filter(|node| takes_part(node)).for_each(|node| places.add(key, node, 1));
        // Nodes without the label make one more place.
        let unlabelled =
            key != HOSTNAME && nodes.iter().any(|node| takes_part(node) && node.labels.get(key).is_none());
        let weight = libm::log((places.numbers().count() + usize::from(unlabelled) + 2) as f64);
        for (sum, node) in raw.iter_mut().zip(nodes) {
            *sum +=
                pods.at(key, node).map_or(0.0, |pods| pods as f64 * weight + f64::from(rule.max_skew) - 1.0);
        }
    }
    let raw: Vec<Option<u64>> =
        raw.iter().zip(nodes).map(|(sum, node)| takes_part(node).then(|| libm::round(*sum) as u64)).collect();
    let (low, high) =
        raw.iter().flatten().fold((u64::MAX, 0), |(low, high), &sum| (low.min(sum), high.max(sum)));
    let normalised = |sum: u64| (100 * (high + low - sum)).checked_div(high).unwrap_or(100);
    Some(raw.iter().map(|sum| sum.map_or(0, normalised)).collect())
}
