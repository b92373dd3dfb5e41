//! Encodes and decodes the data that the released pod and node structs have no field for.
//!
//! A new field would break the struct literals in other people's code, so newer data is stored inside an existing field:
//!
//! - Extended resources are labels of the form `gres/NAME: COUNT`.
//! - Spread policies are requirements in the constraint's selector that every pod meets.
//! - The node affinity of a pod's volumes is appended to each term of `required_nodes`, after a marker that every node meets.
//!
//! This is the only module that knows how. The schedulers convert what they receive into a [`DecodedPod`] or [`DecodedNode`].

use std::borrow::Cow;
use std::sync::Arc;

use switchyard_model::NamedResources;

use crate::decoded::PodExtras;
use crate::spread::SpreadRule;
use crate::{
    DecodedNode, DecodedPod, Labels, Node, Operator, PodSpec, Requirement, Selector, SpreadConstraint,
    SpreadPolicies,
};

// No real label has one of these keys, because they contain a space.
const HONORS_TAINTS: &str = "spread nodeTaintsPolicy";
const IGNORES_AFFINITY: &str = "spread nodeAffinityPolicy";
const MIN_DOMAINS: &str = "spread minDomains";
const VOLUME_AFFINITY: &str = "volume nodeAffinity";

fn load_extended(labels: &Labels) -> NamedResources {
    let stored = labels.0.iter().filter_map(|(key, value)| {
        Some((key.strip_prefix(NamedResources::STORED_PREFIX)?, value.parse().ok()?))
    });
    stored.collect()
}

fn store_extended(labels: &mut Labels, resources: &NamedResources) {
    for (name, count) in resources.iter() {
        let key = format!("{}{name}", NamedResources::STORED_PREFIX);
        labels.0.push((key.into(), count.to_string().into()));
    }
}

/// Decodes the extended resources of a borrowed pod, which is cheaper than copying it into a [`DecodedPod`].
pub(crate) fn with_extended(pod: &PodSpec) -> (&PodSpec, Cow<'_, NamedResources>) {
    (pod, Cow::Owned(pod.extended()))
}

impl Node {
    /// The node's allocatable extended resources, other than `nvidia.com/gpu`.
    pub fn extended(&self) -> NamedResources {
        load_extended(&self.labels)
    }

    /// Makes more extended resources allocatable. They are stored in `labels`, so assign that field first.
    pub fn add_extended(&mut self, resources: &NamedResources) {
        store_extended(&mut self.labels, resources);
    }
}

impl PodSpec {
    /// The extended resources that the pod requests, such as `rdma/ib`, other than `nvidia.com/gpu`.
    pub fn extended(&self) -> NamedResources {
        load_extended(&self.labels)
    }

    /// Requests more extended resources. They are stored in `labels`, so assign that field first.
    pub fn add_extended(&mut self, resources: &NamedResources) {
        store_extended(&mut self.labels, resources);
    }

    /// Limits the pod to the nodes that match one of the terms of a bound volume's node affinity.
    #[doc(hidden)]
    pub fn add_volume_affinity(&mut self, terms: &[Selector]) {
        if terms.is_empty() {
            return;
        }
        if self.required_nodes.is_empty() {
            self.required_nodes.push(Selector::default());
        }
        let marker = [Requirement {
            key: VOLUME_AFFINITY.into(),
            operator: Operator::DoesNotExist,
            values: Vec::new(),
        }];
        for own in std::mem::take(&mut self.required_nodes) {
            self.required_nodes
                .extend(terms.iter().map(|term| Selector([&own.0[..], &marker, &term.0].concat())));
        }
    }

    /// The pod with only its own node affinity, or `None` if no volume adds to that.
    #[doc(hidden)]
    pub fn without_volume_affinity(&self) -> Option<PodSpec> {
        let marker = |term: &Selector| term.0.iter().position(|rule| *rule.key == *VOLUME_AFFINITY);
        marker(self.required_nodes.first()?)?;
        let mut pod = self.clone();
        for term in &mut pod.required_nodes {
            term.0.truncate(marker(term)?);
        }
        Some(pod)
    }
}

impl SpreadConstraint {
    /// The policies that decide which nodes and domains the constraint counts.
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

    /// Sets the constraint's policies. They are stored in `selector`, so assign that field first.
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

    fn decode(&self) -> SpreadRule {
        let policies = self.policies();
        let mut plain = self.clone();
        plain.set_policies(SpreadPolicies::default());
        let SpreadConstraint { selector, topology_key, max_skew, required } = plain;
        SpreadRule { selector, topology_key, max_skew, required, policies }
    }
}

impl From<Arc<PodSpec>> for DecodedPod {
    fn from(spec: Arc<PodSpec>) -> DecodedPod {
        if spec.labels.0.is_empty() && spec.spread.is_empty() {
            return DecodedPod { spec, extras: None };
        }
        let extended = spec.extended();
        let spread: Vec<SpreadRule> = spec.spread.iter().map(SpreadConstraint::decode).collect();
        let has_extras = !extended.is_empty() || !spread.is_empty();
        DecodedPod { spec, extras: has_extras.then(|| Arc::new(PodExtras { extended, spread })) }
    }
}

impl From<Arc<Node>> for DecodedNode {
    fn from(node: Arc<Node>) -> DecodedNode {
        DecodedNode { extended: node.extended(), node }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Amounts, Selector, ZONE};

    #[test]
    fn the_released_encodings_are_decoded() {
        let labels = Labels(vec![("app".into(), "web".into()), ("gres/rdma/ib".into(), "2".into())]);
        let stored =
            |key: &str, value| Requirement { operator: Operator::NotIn, ..Requirement::equal(key, value) };
        let selector = Selector(vec![
            Requirement::equal("app", "web"),
            stored("spread nodeTaintsPolicy", "1"),
            stored("spread minDomains", "3"),
        ]);
        let spread =
            vec![SpreadConstraint { selector, topology_key: ZONE.into(), max_skew: 1, required: true }];
        let pod =
            DecodedPod::from(Arc::new(PodSpec { labels: labels.clone(), spread, ..PodSpec::default() }));
        let node = DecodedNode::from(Arc::new(Node { labels, ..Node::new("n", Amounts::default()) }));

        let two_nics: NamedResources = [("rdma/ib", 2)].into_iter().collect();
        assert_eq!(pod.extended_resources(), &two_nics);
        assert_eq!(node.extended_resources(), &two_nics);
        let rule = &pod.spread_rules()[0];
        assert_eq!(rule.selector, Selector(vec![Requirement::equal("app", "web")]));
        assert_eq!(
            rule.policies,
            SpreadPolicies { honors_taints: true, ignores_affinity: false, min_domains: 3 }
        );
    }
}
