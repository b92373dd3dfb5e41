//! The physical cards behind vGPUs. A node offers several vGPUs per card, but those of one container must all be on different cards.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;
use switchyard_format::shown;
use switchyard_model::NamedResources;

use crate::kubernetes::quotas::amount;
use crate::kubernetes::{ListedNode, ListedPod};
use crate::parse::json::{at, list};

/// The vGPU resources of Volcano and HAMi, each with the annotation in which its device plugin lists a node's cards.
const REGISTERS: [(&str, &str); 2] = [
    ("volcano.sh/vgpu-number", "volcano.sh/node-vgpu-register"),
    ("nvidia.com/gpu", "hami.io/node-nvidia-register"),
];

pub(in crate::kubernetes) fn of_node(node: &Value) -> NamedResources {
    let count = |(resource, annotation): (&'static str, &str)| {
        let register = at(node, "metadata.annotations")[annotation].as_str()?;
        let cards = match serde_json::from_str(register) {
            Ok(Value::Array(cards)) => cards.len(),
            _ => register.split(':').filter(|card| card.contains(',')).count(),
        };
        Some((resource, cards as u64))
    };
    REGISTERS.into_iter().filter_map(count).collect()
}

pub(in crate::kubernetes) fn of_pod(spec: &Value) -> Option<(&'static str, u64)> {
    REGISTERS.into_iter().find_map(|(resource, _)| {
        let limit = |container| amount(resource, at(container, "resources.limits").get(resource)?);
        Some((resource, list(spec, "containers").iter().filter_map(limit).max()?))
    })
}

/// Explains that no node has as many cards as one of the pod's containers needs.
pub(super) fn blocker(pod: &ListedPod, nodes: &BTreeMap<Arc<str>, ListedNode>) -> Option<String> {
    let (resource, wanted) = pod.cards?;
    let offering = || nodes.values().filter(|node| node.named.get(resource) > 0);
    if !offering().all(|node| (1..wanted).contains(&node.cards.get(resource))) {
        return None;
    }
    let largest = offering().max_by_key(|node| node.cards.get(resource))?;
    Some(format!(
        "A container requests {wanted} {resource}, and {wanted} vGPUs need {wanted} different cards. Node {} has {}, and no \
         node has more.",
        shown(&largest.node.name),
        largest.cards.get(resource)
    ))
}
