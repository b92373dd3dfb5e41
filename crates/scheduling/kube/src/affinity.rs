//! The plugin `InterPodAffinity`.

use crate::cluster::Cluster;
use crate::filter::Rejections;
use crate::{AffinityTerm, Node, PodSpec};

/// A count for each topology domain. A domain is a topology key with one of its values.
#[derive(Default)]
pub(crate) struct Tally<'a>(std::collections::BTreeMap<(&'a str, &'a str), i64>);

impl<'a> Tally<'a> {
    /// Adds to the count of the node's domain, if the node has the label.
    pub(crate) fn add(&mut self, key: &'a str, node: &'a Node, amount: i64) {
        if let Some(value) = node.labels.get(key) {
            *self.0.entry((key, value)).or_default() += amount;
        }
    }

    /// The count of the node's domain, or `None` if the node lacks the label.
    pub(crate) fn at(&self, key: &str, node: &Node) -> Option<i64> {
        Some(self.0.get(&(key, node.labels.get(key)?)).copied().unwrap_or(0))
    }

    /// The count of each domain that has been added to.
    pub(crate) fn numbers(&self) -> impl Iterator<Item = i64> {
        self.0.values().copied()
    }

    fn sum_over_keys(&self, node: &Node) -> i64 {
        node.labels.0.iter().filter_map(|(key, value)| self.0.get(&(&**key, &**value))).sum()
    }
}

fn required(pod: &PodSpec, anti: bool) -> impl Iterator<Item = &AffinityTerm> + Clone {
    pod.affinity.iter().filter(move |term| term.weight.is_none() && term.anti == anti)
}

/// The domains of the existing pods that attract or repel one pod.
pub(crate) struct AffinityFilter<'a> {
    pod: &'a PodSpec,
    wanted: Tally<'a>,
    avoided: Tally<'a>,
    avoiding: Tally<'a>,
}

impl<'a> AffinityFilter<'a> {
    pub(crate) fn new(cluster: &'a Cluster, pod: &'a PodSpec) -> Self {
        let (mut wanted, mut avoided, mut avoiding) = <(Tally, Tally, Tally)>::default();
        for (other, node) in cluster.residents() {
            if required(pod, false).all(|term| term.selector.matches(&other.labels)) {
                required(pod, false).for_each(|term| wanted.add(&term.topology_key, node, 1));
            }
            for term in required(pod, true).filter(|term| term.selector.matches(&other.labels)) {
                avoided.add(&term.topology_key, node, 1);
            }
            for term in required(other, true).filter(|term| term.selector.matches(&pod.labels)) {
                avoiding.add(&term.topology_key, node, 1);
            }
        }
        AffinityFilter { pod, wanted, avoided, avoiding }
    }

    pub(crate) fn reject(&self, node: &Node) -> Rejections {
        let terms = required(self.pod, false);
        // The first pod of a group that wants to be together may go anywhere.
        let is_first =
            self.wanted.0.is_empty() && terms.clone().all(|term| term.selector.matches(&self.pod.labels));
        let is_met = |term: &AffinityTerm| {
            self.wanted.at(&term.topology_key, node).is_some_and(|pods| pods > 0 || is_first)
        };
        if !terms.clone().all(is_met) {
            Rejections::AFFINITY
        } else if self.avoided.sum_over_keys(node) > 0 {
            Rejections::ANTI_AFFINITY
        } else {
            Rejections::OTHERS_ANTI_AFFINITY.when(self.avoiding.sum_over_keys(node) > 0)
        }
    }
}

/// 0 to 100 for each node, between the lowest and the highest sum of weights; `None` where no term matches.
pub(crate) fn scores(cluster: &Cluster, pod: &PodSpec, nodes: &[&Node], hard_weight: u8) -> Option<Vec<u64>> {
    if cluster.with_affinity == 0 && pod.affinity.is_empty() {
        return None;
    }
    let signed =
        |term: &AffinityTerm| term.weight.map(|weight| i64::from(weight) * if term.anti { -1 } else { 1 });
    let mut sums = Tally::default();
    for (other, node) in cluster.residents() {
        for term in pod.affinity.iter().filter(|term| term.selector.matches(&other.labels)) {
            signed(term).into_iter().for_each(|weight| sums.add(&term.topology_key, node, weight));
        }
        for term in other.affinity.iter().filter(|term| term.selector.matches(&pod.labels)) {
            let weight = signed(term).or((!term.anti && hard_weight > 0).then_some(hard_weight.into()));
            weight.into_iter().for_each(|weight| sums.add(&term.topology_key, node, weight));
        }
    }
    if sums.0.is_empty() {
        return None;
    }
    let raw: Vec<i64> = nodes.iter().map(|node| sums.sum_over_keys(node)).collect();
    let (low, high) = (*raw.iter().min()?, *raw.iter().max()?);
    Some(raw.iter().map(|sum| (100.0 * ((sum - low) as f64 / (high - low).max(1) as f64)) as u64).collect())
}
