//! Adds nodes to a described cluster, or removes some, and keeps its partitions, reservations and racks in step.

use std::collections::BTreeSet;

use switchyard_format::count;
use switchyard_inputs::{Error, refuse};
use switchyard_model::{
    CollectTree, Fleet, FleetSpec, NodeClass, NodeId, RackSpec, Site, Topology, TopologyUnit,
};

/// Grows or shrinks the most common kind of GPU node, or of any node if none has GPUs.
pub(super) fn resize(spec: &mut FleetSpec, site: &mut Site, nodes: u32) -> Result<(), Error> {
    let fleet = spec.build()?;
    let usual = switchyard_settings::pool::usual_node(fleet.nodes().iter());
    let alike: Vec<NodeId> =
        fleet.nodes().iter().filter(|node| node.capacity == usual).map(|node| node.id).collect();
    let now = fleet.nodes().len() as u32;
    match alike.last() {
        Some(model) if nodes > now => add(spec, site, &fleet, *model, nodes - now),
        _ if nodes < now => {
            let Some(kept) = alike.len().checked_sub((now - nodes) as usize).filter(|kept| *kept > 0) else {
                let fewest = count(now - alike.len() as u32 + 1, "node");
                return refuse!(
                    "only the most common kind of node can be removed, so at least {fewest} must remain"
                );
            };
            remove(spec, site, &fleet, &alike[kept..].iter().copied().collect_tree());
        }
        _ => {}
    }
    Ok(())
}

/// The blocks or switches of the default topology, and of each partition's own.
fn unit_lists(topology: &mut Topology) -> impl Iterator<Item = &mut Vec<TopologyUnit>> {
    std::iter::once(&mut topology.units).chain(topology.by_partition.iter_mut().map(|own| &mut own.units))
}

/// Adds nodes to the cluster. The new nodes come last, so that the others keep their numbers and with them their failures.
fn add(spec: &mut FleetSpec, site: &mut Site, fleet: &Fleet, model: NodeId, more: u32) {
    let (first, model) = (fleet.nodes().len() as u32, &fleet.nodes()[model.index()]);
    let added: Vec<NodeId> = (first..first + more).map(NodeId).collect();
    let mut name = "new".to_owned();
    while fleet.nodes().iter().any(|node| node.name.starts_with(&name)) {
        name.insert(0, 'x');
    }
    let class = spec.classes[model.class as usize].clone();
    if !spec.racks.is_empty() {
        let alike = fleet.racks().iter().filter(|rack| {
            rack.nodes.iter().any(|node| fleet.nodes()[node.index()].capacity == model.capacity)
        });
        let per_rack = alike.map(|rack| rack.nodes.len()).max().unwrap_or(1);
        let switch = fleet.switch_of(model.rack);
        spec.racks.extend(added.chunks(per_rack).map(|nodes| RackSpec { nodes: nodes.to_vec(), switch }));
    }
    for units in unit_lists(&mut spec.topology) {
        let Some(index) = units.iter().position(|unit| unit.nodes.contains(&model.id)) else { continue };
        // New nodes fill the block or leaf switch of the node they copy, and then get new ones beside it.
        let size = units.iter().map(|unit| unit.nodes.len()).max().unwrap_or(1);
        let unit = &mut units[index];
        let (beside, rest) = added.split_at(added.len().min(size - unit.nodes.len()));
        unit.nodes.extend(beside);
        let parent = unit.parent;
        let unit = |(number, nodes): (u32, &[NodeId])| {
            TopologyUnit::new(&format!("{name}-{number}"), nodes.to_vec(), parent)
        };
        units.extend((1..).zip(rest.chunks(size)).map(unit));
    }
    if let Some(&weight) = spec.topology.weights.get(model.id.index()) {
        spec.topology.weights.resize(first as usize, 1);
        spec.topology.weights.resize((first + more) as usize, weight);
    }
    spec.classes.push(NodeClass { name: name.into(), names: Vec::new(), count: more, ..class });
    let partitions = site.partitions.iter_mut().filter_map(|partition| partition.nodes.as_mut());
    for members in partitions.filter(|members| members.contains(&model.id)) {
        members.extend(&added);
    }
}

fn remove(spec: &mut FleetSpec, site: &mut Site, fleet: &Fleet, gone: &BTreeSet<NodeId>) {
    let renumber = |nodes: &mut Vec<NodeId>| {
        nodes.retain(|node| !gone.contains(node));
        for node in nodes {
            node.0 -= gone.range(..*node).count() as u32;
        }
    };
    for (index, class) in (0..).zip(&mut spec.classes) {
        let kept = fleet.nodes().iter().filter(|node| node.class == index && !gone.contains(&node.id));
        class.names = kept.map(|node| node.name.clone()).collect();
        class.count = class.names.len() as u32;
    }
    spec.classes.retain(|class| class.count > 0);
    spec.racks.iter_mut().for_each(|rack| renumber(&mut rack.nodes));
    spec.racks.retain(|rack| !rack.nodes.is_empty());
    let switches: BTreeSet<u32> = spec.racks.iter().map(|rack| rack.switch).collect_tree();
    for rack in &mut spec.racks {
        rack.switch = switches.range(..rack.switch).count() as u32;
    }
    site.partitions.iter_mut().filter_map(|partition| partition.nodes.as_mut()).for_each(renumber);
    let mut ids = (0..).map(NodeId);
    spec.topology.weights.retain(|_| ids.next().is_some_and(|id| !gone.contains(&id)));
    for units in unit_lists(&mut spec.topology) {
        for index in (0..units.len()).rev() {
            let had_nodes = !units[index].nodes.is_empty();
            renumber(&mut units[index].nodes);
            if had_nodes && units[index].nodes.is_empty() {
                units.remove(index);
                let parents = units.iter_mut().filter_map(|unit| unit.parent.as_mut());
                parents.filter(|parent| **parent as usize > index).for_each(|parent| *parent -= 1);
            }
        }
    }
    site.reservations.iter_mut().for_each(|reservation| renumber(&mut reservation.nodes));
}
