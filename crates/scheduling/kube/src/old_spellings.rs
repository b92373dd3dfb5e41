//! Reads the pods and nodes of scenarios that were exported up to 0.7.0, which stored three things inside other fields.

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use switchyard_model::NamedResources;

use crate::{Labels, Node, PodSpec, Requirement, Selector, SpreadConstraint};

/// In each term of `required_nodes`, a requirement with this key came before the terms of each volume.
const VOLUME_MARKER: &str = "volume nodeAffinity";

/// Extended resources were labels of the form `gres/NAME: COUNT`.
fn lift_extended(labels: &mut Labels, extended: &mut NamedResources) {
    labels.0.retain(|(key, value)| {
        let Some((name, count)) = key.strip_prefix("gres/").zip(value.parse().ok()) else { return true };
        extended.add(name, count);
        false
    });
}

/// Spread policies were requirements of the selector.
fn lift_policies(SpreadConstraint { selector, policies, .. }: &mut SpreadConstraint) {
    selector.0.retain(|Requirement { key, values, .. }| {
        match &**key {
            "spread nodeTaintsPolicy" => policies.honors_taints = true,
            "spread nodeAffinityPolicy" => policies.ignores_affinity = true,
            "spread minDomains" => {
                policies.min_domains = values.first().and_then(|count| count.parse().ok()).unwrap_or(0);
            }
            _ => return true,
        }
        false
    });
}

/// `required_nodes` had every combination of the pod's own terms with those of its volumes.
fn lift_volumes(pod: &mut PodSpec) {
    let mut lists: Vec<Vec<Selector>> = Vec::new();
    for combined in &pod.required_nodes {
        for (index, term) in combined.0.split(|rule| *rule.key == *VOLUME_MARKER).enumerate() {
            lists.resize(lists.len().max(index + 1), Vec::new());
            if lists[index].iter().all(|known| known.0 != term) {
                lists[index].push(Selector(term.to_vec()));
            }
        }
    }
    if lists.len() > 1 {
        pod.required_nodes = lists.remove(0);
        pod.volume_nodes.append(&mut lists);
    }
}

// `Node::deserialize` and the like are the derived functions, which `remote = "Self"` makes inherent.
impl<'de> Deserialize<'de> for Node {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut node = Node::deserialize(deserializer)?;
        lift_extended(&mut node.labels, &mut node.extended);
        Ok(node)
    }
}

impl<'de> Deserialize<'de> for PodSpec {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut pod = PodSpec::deserialize(deserializer)?;
        lift_extended(&mut pod.labels, &mut pod.extended);
        pod.spread.iter_mut().for_each(lift_policies);
        lift_volumes(&mut pod);
        Ok(pod)
    }
}

impl Serialize for Node {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Node::serialize(self, serializer)
    }
}

impl Serialize for PodSpec {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        PodSpec::serialize(self, serializer)
    }
}
