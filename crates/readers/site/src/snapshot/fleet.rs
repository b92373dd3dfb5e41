//! The nodes as a fleet, in their racks.

use switchyard_model::{Fleet, FleetSpec, NodeClass, NodeId, RackSpec};

use super::gres;
use super::nodes::Node;
use super::request::resources;
use crate::kubernetes::add_to_class;

const NODES_PER_RACK: usize = 4;

/// Builds the cluster. The nodes of `racked` come first and keep their racks.
pub(super) fn fleet(name: &str, nodes: &[Node], racked: Option<&Fleet>) -> FleetSpec {
    let racks = racked.map_or(&[][..], Fleet::racks).iter();
    let mut racks: Vec<RackSpec> =
        racks.map(|rack| RackSpec { nodes: rack.nodes.clone(), switch: rack.switch }).collect();
    let placed = racked.map_or(0, |fleet| fleet.nodes().len());
    let mut classes: Vec<NodeClass> = Vec::new();
    for (place, node) in nodes.iter().enumerate() {
        let size = resources(node.capacity());
        let gpu_model = node.models.first().filter(|_| node.models.len() == 1).cloned();
        let mut own =
            NodeClass { gpu_model, features: node.features.clone(), ..NodeClass::new(&node.name, 0, size) };
        add_to_class(&mut own, &node.extended);
        own.resources.add_all(&gres::of_node(node));
        let alike = |class: &NodeClass| {
            class.node == size
                && class.gpu_model == own.gpu_model
                && class.features == own.features
                && class.resources == own.resources
        };
        if !classes.last().is_some_and(alike) {
            classes.push(own);
        }
        if let Some(class) = classes.last_mut() {
            class.names.push(node.name.clone());
            class.count += 1;
        }
        let follows = place > placed && nodes[place - 1].family() == node.family();
        match racks.last_mut() {
            _ if place < placed => {}
            Some(rack) if follows && rack.nodes.len() < NODES_PER_RACK => {
                rack.nodes.push(NodeId(place as u32));
            }
            _ => racks.push(RackSpec { nodes: vec![NodeId(place as u32)], switch: 0 }),
        }
    }
    let topology = racked.map(Fleet::topology).cloned().unwrap_or_default();
    FleetSpec { racks, topology, ..FleetSpec::of(name, classes) }
}

/// Whether two clusters have the same nodes, regardless of their node classes.
pub(super) fn same_nodes(one: &Fleet, other: &Fleet) -> bool {
    one.nodes().len() == other.nodes().len()
        && (one.nodes().iter().zip(other.nodes())).all(|(a, b)| {
            a.capacity == b.capacity
                && a.gpu_model == b.gpu_model
                && a.features == b.features
                && one.resources(a.id) == other.resources(b.id)
        })
}
