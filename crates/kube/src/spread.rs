//! The plugin `PodTopologySpread`.

use crate::affinity::Tally;
use crate::cluster::Cluster;
use crate::filter::Rejections;
use crate::{HOSTNAME, Node, Operator, PodSpec, Requirement, SpreadConstraint};

/// Keys that no label can have, since they contain a space.
const HONORS_TAINTS: &str = "spread nodeTaintsPolicy";
const IGNORES_AFFINITY: &str = "spread nodeAffinityPolicy";
const MIN_DOMAINS: &str = "spread minDomains";

/// Which nodes a spread constraint counts. The default is that of Kubernetes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct SpreadPolicies {
    /// `nodeTaintsPolicy: Honor`: nodes with a taint that the pod doesn't tolerate are left out.
    pub honors_taints: bool,
    /// `nodeAffinityPolicy: Ignore`: nodes count even if the pod's selector or node affinity rejects them.
    pub ignores_affinity: bool,
    /// `minDomains`: with fewer domains than this, the emptiest one counts as having no pods.
    pub min_domains: u32,
}

impl SpreadConstraint {
    /// Its policies.
    pub fn policies(&self) -> SpreadPolicies {
        let stored = |key: &str| {
            let requirement = self.selector.0.iter().find(|requirement| *requirement.key == *key)?;
            requirement.values.first()?.parse::<u32>().ok()
        };
        SpreadPolicies {
            honors_taints: stored(HONORS_TAINTS).is_some(),
            ignores_affinity: stored(IGNORES_AFFINITY).is_some(),
            min_domains: stored(MIN_DOMAINS).unwrap_or(0),
        }
    }

    /// Sets its policies. A new field would break struct literals, so they are stored in the selector, as requirements
    /// that every pod meets. Assign the selector first.
    pub fn set_policies(&mut self, policies: SpreadPolicies) {
        let SpreadPolicies { honors_taints, ignores_affinity, min_domains } = policies;
        for (key, value) in [
            (HONORS_TAINTS, honors_taints.into()),
            (IGNORES_AFFINITY, ignores_affinity.into()),
            (MIN_DOMAINS, min_domains),
        ] {
            self.selector.0.retain(|requirement| *requirement.key != *key);
            if value > 0 {
                let values = vec![value.to_string().into()];
                self.selector.0.push(Requirement { key: key.into(), operator: Operator::NotIn, values });
            }
        }
    }
}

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
    let (mut tally, policies) = (Tally::default(), rule.policies());
    for (place, info) in cluster.all() {
        if (policies.ignores_affinity || pod.selects(place, &info.node))
            && (!policies.honors_taints || pod.tolerates_all(&info.node))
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

/// Each required constraint with its counts, and the most pods that a place may have before this one comes.
pub(crate) struct SpreadFilter<'a>(Vec<(&'a str, Tally<'a>, i64)>);

impl<'a> SpreadFilter<'a> {
    pub(crate) fn new(cluster: &'a Cluster, pod: &'a PodSpec) -> Self {
        let of = |rule: &'a SpreadConstraint| {
            let tally = counted(cluster, pod, rule);
            let itself = i64::from(rule.selector.matches(&pod.labels));
            let has_enough_domains = tally.numbers().count() >= rule.policies().min_domains as usize;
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
