//! The fleet as Kubernetes nodes, with the labels that topologies and flavors select by.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{Amounts, GPU_PRODUCT, HOSTNAME, Node};
use switchyard_model::{Fleet, NodeId};
use switchyard_queues::Queues;

use crate::Cluster;
use crate::queue::kubernetes::named::devices;

/// The labels for a node's leaf switch and rack, as in the examples of Kueue's documentation.
const BLOCK: &str = "cloud.provider.com/topology-block";
const RACK: &str = "cloud.provider.com/topology-rack";

/// Converts the cluster's nodes to Kubernetes nodes with topology and flavor labels, ignoring simulated failures.
pub(super) fn labeled(fleet: &Fleet, queues: &Queues) -> Vec<Node> {
    if let Some(dump) = &queues.dump {
        return dump.nodes.clone();
    }
    let mut nodes: Vec<Node> = fleet.nodes().iter().map(|machine| own_labels(machine, fleet)).collect();
    for levels in topologies(queues).into_iter().chain([vec![BLOCK, RACK]]) {
        for (node, machine) in nodes.iter_mut().zip(fleet.nodes()) {
            let switch = fleet.racks().get(machine.rack.0 as usize).map_or(0, |rack| rack.switch);
            // Whatever a topology calls its levels, the lowest is the rack and the next is the block.
            let values = [format!("rack-{}", machine.rack.0), format!("block-{switch}")];
            for (height, key) in levels.iter().rev().enumerate() {
                add_label(node, key, values.get(height).map_or("cluster", String::as_str));
            }
        }
    }
    for (key, values) in flavor_labels(queues) {
        for (node, machine) in nodes.iter_mut().zip(fleet.nodes()) {
            if let Some(value) = values.iter().find(|value| describes(value, machine)) {
                // A flavor has the product's full name, where the node has only its model.
                if key == GPU_PRODUCT && node.labels.get(key).is_some_and(|own| !values.contains(own)) {
                    node.labels.0.retain(|(own, _)| **own != *key);
                }
                add_label(node, key, value);
            }
        }
        // A label that all flavors agree on, and that says nothing about our nodes, only marks the GPU pool.
        if let Some(value) = values.first().filter(|_| values.len() == 1)
            && nodes.iter().all(|node| node.labels.get(key).is_none())
        {
            nodes.iter_mut().for_each(|node| add_label(node, key, value));
        }
    }
    nodes
}

/// Updates a Kubernetes node from the cluster: cordons it if it is out of service, and subtracts its broken GPUs.
pub(super) fn update(node: &mut Node, id: NodeId, cluster: &Cluster) {
    node.unschedulable = !cluster.is_available(id);
    node.allocatable = match super::dump::of(cluster).and_then(|dump| dump.nodes.get(id.index())) {
        Some(dumped) => {
            let gpus = dumped.allocatable.gpus.saturating_sub(cluster.broken(id).len().into());
            Amounts { gpus, ..dumped.allocatable }
        }
        None => {
            let whole = Amounts::from(cluster.capacity_of(id));
            let exact = cluster.fleet().node(id).and_then(|node| node.allocatable_millicpu);
            Amounts { cpu_milli: whole.cpu_milli.min(exact.unwrap_or(u64::MAX)), ..whole }
        }
    };
}

/// Creates a Kubernetes node with its devices, labeled with its GPU model and with each feature of the form `KEY=VALUE`.
fn own_labels(machine: &switchyard_model::Node, fleet: &Fleet) -> Node {
    let mut node = Node::new(&machine.name, machine.capacity.into());
    for (key, value) in machine.features.iter().filter_map(|feature| feature.split_once('=')) {
        add_label(&mut node, key, value);
    }
    machine.gpu_model.iter().for_each(|model| add_label(&mut node, GPU_PRODUCT, model));
    node.extended.add_all(&devices(fleet.resources(machine.id)));
    node
}

fn add_label(node: &mut Node, key: &str, value: &str) {
    if node.labels.get(key).is_none() {
        node.labels.0.push((key.into(), value.into()));
    }
}

/// Whether a label value such as `nvidia-h100-80gb` names the node's GPU model or one of its features.
fn describes(value: &str, machine: &switchyard_model::Node) -> bool {
    let words = |text: &str| format!("-{}-", text.to_ascii_lowercase().replace(['_', '.', ' '], "-"));
    let is_model = |model: &Arc<str>| words(value).contains(&words(model));
    machine.gpu_model.iter().any(is_model) || machine.features.iter().any(|feature| **feature == *value)
}

/// The label keys of each Topology object from the top down, without the host name.
fn topologies(queues: &Queues) -> Vec<Vec<&str>> {
    let objects = queues.objects.iter().filter(|object| object["kind"] == "Topology");
    let levels = objects.filter_map(|object| object["spec"]["levels"].as_array());
    let keys = levels.map(|levels| levels.iter().filter_map(|level| level["nodeLabel"].as_str()));
    keys.map(|keys| keys.filter(|key| *key != HOSTNAME).collect()).collect()
}

/// The label of the lowest topology level above the nodes, if Kueue has just one Topology and every flavor uses it. A
/// job that asks for a level that its flavor lacks is never admitted.
pub(super) fn rack_label(queues: &Queues) -> Option<Arc<str>> {
    let mut flavors = queues.objects.iter().filter(|object| object["kind"] == "ResourceFlavor");
    let [levels] = &topologies(queues)[..] else { return None };
    levels
        .last()
        .filter(|_| flavors.all(|flavor| flavor["spec"]["topologyName"].is_string()))
        .map(|key| (*key).into())
}

/// The values that Kueue's flavors expect of each node label.
fn flavor_labels(queues: &Queues) -> BTreeMap<&str, BTreeSet<&str>> {
    let flavors = queues.objects.iter().filter(|object| object["kind"] == "ResourceFlavor");
    let mut labels: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (key, value) in flavors.filter_map(|flavor| flavor["spec"]["nodeLabels"].as_object()).flatten() {
        labels.entry(key).or_default().extend(value.as_str());
    }
    labels
}
