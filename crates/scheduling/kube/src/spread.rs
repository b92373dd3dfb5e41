//! The plugin `PodTopologySpread`.

use serde::{Deserialize, Serialize};

use crate::affinity::Tally;
use crate::cluster::Cluster;
use crate::filter::Rejections;
use crate::{HOSTNAME, Node, PodSpec, SpreadConstraint};

/// The policies that decide which nodes and domains a spread constraint counts. The default matches Kubernetes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpreadPolicies {
    /// `nodeTaintsPolicy: Honor`: nodes with a taint that the pod doesn't tolerate are left out.
    pub honors_taints: bool,
    /// `nodeAffinityPolicy: Ignore`: nodes count even if the pod's selector or node affinity rejects them.
    pub ignores_affinity: bool,
    /// `minDomains`: with fewer domains than this, the emptiest one counts as having no pods.
    pub min_domains: u32,
}

impl SpreadPolicies {
    pub(crate) fn is_default(&self) -> bool {
        *self == SpreadPolicies::default()
    }
}

/// The pod's required constraints, or those that only score.
fn constraints(pod: &PodSpec, required: bool) -> impl Iterator<Item = &SpreadConstraint> {
    pod.spread.iter().filter(move |rule| rule.required == required)
}

/// Whether a node has the topology labels that it needs to be counted.
fn has_labels(pod: &PodSpec, required: bool, node: &Node) -> bool {
    pod.spread_is_default
        || constraints(pod, required).all(|rule| node.labels.get(&rule.topology_key).is_some())
}

/// The number of selected pods in each domain.
fn counted<'a>(cluster: &'a Cluster, pod: &PodSpec, rule: &'a SpreadConstraint) -> Tally<'a> {
    let mut tally = Tally::default();
    for (place, info) in cluster.all() {
        if (rule.policies.ignores_affinity || pod.selects(place, &info.node))
            && (!rule.policies.honors_taints || pod.tolerates_all(&info.node))
            && has_labels(pod, rule.required, &info.node)
        {
            let pods = info
                .pods
                .iter()
                .filter(|other| !other.terminating && rule.selector.matches(&other.spec.labels));
            tally.add(&rule.topology_key, &info.node, pods.count() as i64);
        }
    }
    tally
}

/// For each required constraint: its topology key, its counts, and the most pods that a domain may have before this pod is
/// added.
pub(crate) struct SpreadFilter<'a>(Vec<(&'a str, Tally<'a>, i64)>);

impl<'a> SpreadFilter<'a> {
    pub(crate) fn new(cluster: &'a Cluster, pod: &'a PodSpec) -> Self {
        let of = |rule: &'a SpreadConstraint| {
            let tally = counted(cluster, pod, rule);
            let itself = i64::from(rule.selector.matches(&pod.labels));
            let has_enough_domains = tally.numbers().count() >= rule.policies.min_domains as usize;
            let fewest = tally.numbers().min().filter(|_| has_enough_domains).unwrap_or(0);
            let most = fewest + i64::from(rule.max_skew) - itself;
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
        // Nodes without the label count as one more topology domain.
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
