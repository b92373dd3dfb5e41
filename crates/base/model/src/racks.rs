//! Assigns nodes to racks and racks to spine switches, either class by class or from an explicit list.

use serde::{Deserialize, Serialize};

use crate::{Domains, FleetError, FleetSpec, NodeId, Rack, RackId};

/// A rack with an explicit list of nodes, for clusters whose racks can't be derived from their classes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct RackSpec {
    /// The rack's nodes, from bottom to top. Nodes are numbered from 0, class by class.
    pub nodes: Vec<NodeId>,
    /// The number of the spine switch above the rack, starting at 0. It must be less than the number of racks.
    #[serde(default)]
    pub switch: u32,
}

/// Builds the racks of a description that is otherwise valid.
pub(crate) fn racks(spec: &FleetSpec) -> Result<Vec<Rack>, FleetError> {
    if spec.racks.is_empty() { Ok(by_class(spec)) } else { listed(spec) }
}

/// Each class begins a new rack.
fn by_class(spec: &FleetSpec) -> Vec<Rack> {
    let mut racks: Vec<Rack> = Vec::new();
    let mut next = 0;
    for class in &spec.classes {
        let end = next + class.count;
        while next < end {
            let top = next.saturating_add(class.nodes_per_rack).min(end);
            let id = RackId(racks.len() as u32);
            let switch = id.0.checked_div(spec.racks_per_switch).unwrap_or(0);
            racks.push(Rack { id, nodes: (next..top).map(NodeId).collect(), switch });
            next = top;
        }
    }
    racks
}

fn listed(spec: &FleetSpec) -> Result<Vec<Rack>, FleetError> {
    let wrong = |problem| FleetError::Racks { name: spec.name.clone(), problem };
    if let Some(class) = spec.classes.iter().find(|class| matches!(class.domains, Domains::Nodes { .. })) {
        let class = &class.name;
        return Err(wrong(format!(
            "class \"{class}\" has multi-node NVSwitch domains, which determine its racks; remove the list of racks"
        )));
    }
    let count: u32 = spec.classes.iter().map(|class| class.count).sum();
    let mut placed = vec![false; count as usize];
    for (number, rack) in spec.racks.iter().enumerate() {
        if rack.nodes.is_empty() {
            return Err(wrong(format!("rack {number} has no nodes; remove it")));
        }
        if rack.switch as usize >= spec.racks.len() {
            return Err(wrong(format!(
                "rack {number} is under switch {}; number the switches consecutively from 0",
                rack.switch
            )));
        }
        for node in &rack.nodes {
            match placed.get_mut(node.index()) {
                Some(placed) if !*placed => *placed = true,
                Some(_) => return Err(wrong(format!("node {node} is in two racks; list it only once"))),
                None => {
                    return Err(wrong(format!(
                        "rack {number} lists node {node}, but there are only {count} nodes, numbered from 0"
                    )));
                }
            }
        }
    }
    if let Some(node) = placed.iter().position(|placed| !placed) {
        return Err(wrong(format!("node {node} is not in any rack; list every node once")));
    }
    let rack = |(id, rack): (u32, &RackSpec)| Rack {
        id: RackId(id),
        nodes: rack.nodes.clone(),
        switch: rack.switch,
    };
    Ok((0..).zip(&spec.racks).map(rack).collect())
}

/// The rack of each node, and its position in that rack.
pub(crate) fn places(racks: &[Rack]) -> Vec<(RackId, u32)> {
    let count = racks.iter().map(|rack| rack.nodes.len()).sum();
    let mut places = vec![(RackId(0), 0); count];
    for rack in racks {
        for (tray, node) in (0..).zip(&rack.nodes) {
            if let Some(place) = places.get_mut(node.index()) {
                *place = (rack.id, tray);
            }
        }
    }
    places
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::{Fleet, NodeClass, Resources};

    fn fleet(racks: &[(&[u32], u32)], domains: Domains) -> Result<Fleet, String> {
        let class = |name, count| NodeClass { domains, ..NodeClass::new(name, count, Resources::cpus(1)) };
        let rack = |&(nodes, switch): &(&[u32], u32)| RackSpec {
            nodes: nodes.iter().copied().map(NodeId).collect(),
            switch,
        };
        let spec = FleetSpec {
            racks: racks.iter().map(rack).collect(),
            ..FleetSpec::of("f", vec![class("a", 2), class("b", 3)])
        };
        spec.build().map_err(|error| error.to_string())
    }

    #[test]
    fn listed_racks_may_mix_classes() {
        let fleet = fleet(&[(&[4, 0], 1), (&[1, 2], 0), (&[3], 1)], Domains::Node).unwrap();
        let stands: Vec<(u32, u32)> = fleet.nodes().iter().map(|node| (node.rack.0, node.tray)).collect();
        assert_eq!(stands, [(0, 1), (1, 0), (1, 1), (2, 0), (0, 0)]);
        assert_eq!([0, 1, 2].map(|rack| fleet.switch_of(RackId(rack))), [1, 0, 1]);
        assert_eq!(fleet.switches(), 2);
    }

    #[test]
    fn each_node_is_in_one_rack() {
        for (racks, problem) in [
            (&[(&[0, 1, 2, 3][..], 0)][..], "node 4 is not in any rack; list every node once"),
            (&[(&[0, 1, 2, 3, 4], 0), (&[4], 0)], "node 4 is in two racks; list it only once"),
            (&[(&[0, 1, 2, 3, 4, 5], 0)], "rack 0 lists node 5, but there are only 5 nodes, numbered from 0"),
            (&[(&[0, 1, 2, 3, 4], 0), (&[], 0)], "rack 1 has no nodes; remove it"),
            (&[(&[0, 1, 2, 3, 4], 1)], "rack 0 is under switch 1; number the switches consecutively from 0"),
        ] {
            let said = fleet(racks, Domains::Node).unwrap_err();
            assert_eq!(said, format!("invalid racks in cluster \"f\": {problem}"));
        }
        let said = fleet(&[(&[0, 1, 2, 3, 4], 0)], Domains::Nodes { nodes: 2 }).unwrap_err();
        assert!(said.contains("class \"a\" has multi-node NVSwitch domains"), "{said}");
    }
}
