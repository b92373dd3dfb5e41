//! The order in which keys step through the nodes, the parts of one, and the wires. All wrap around.

use switchyard_actions::thing::Thing;
use switchyard_fabric::Part;
use switchyard_model::NodeId;

use super::drawer::Drawer;
use super::wires::Wiring;
use crate::scene_state::SceneState;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Forward,
    Backward,
}

/// What a key does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The node to open first.
    pub open: Option<NodeId>,
    pub select: Thing,
}

/// Selects the next node, and opens it if another one is open.
pub fn step_node(scene: &SceneState, selected: Option<Thing>, direction: Direction) -> Option<Step> {
    let open = scene.hardware.open_node();
    let nodes = scene.racks.iter().flat_map(|rack| &rack.nodes).map(|node| Thing::Node(node.id)).collect();
    let current = open.or(selected.and_then(Thing::node)).map(Thing::Node);
    let select = neighbor(nodes, current, direction)?;
    Some(Step { open: open.and(select.node()), select })
}

/// Selects the next part of the open node. If none is open, this opens the selected node or the first one.
pub fn step_part(scene: &SceneState, selected: Option<Thing>, direction: Direction) -> Option<Step> {
    let open = scene.hardware.open_node();
    let first_in = |rack: usize| Some(scene.racks.get(rack)?.nodes.first()?.id);
    let node = open.or(selected.and_then(Thing::node)).or(first_in(0));
    let drawer = Drawer::of(scene, node?)?;
    let inside = drawer.things(scene.hardware.instances_on(drawer.node)).into_iter().map(|(thing, _)| thing);
    // The headline is about the NVSwitches, so they come first.
    let (mut parts, rest): (Vec<_>, Vec<_>) =
        inside.partition(|thing| matches!(thing, Thing::Part(Part::NvSwitch(..))));
    parts.extend(rest);
    // The NVSwitches of a whole rack are named after its first node.
    if let Some(first) = scene.find_node(drawer.node).and_then(|(rack, _)| first_in(rack)) {
        parts.extend(
            (0..drawer.build.rack_switches).map(|index| Thing::Part(Part::NvSwitch(first, index.into()))),
        );
    }
    Some(Step { open: node.filter(|_| open.is_none()), select: neighbor(parts, selected, direction)? })
}

/// Selects the next wire.
pub fn step_wire(scene: &SceneState, selected: Option<Thing>, direction: Direction) -> Option<Step> {
    let wires = Wiring::of(scene).strands.iter().map(|strand| Thing::Wire(strand.wire)).collect();
    Some(Step { open: None, select: neighbor(wires, selected, direction)? })
}

fn neighbor(mut things: Vec<Thing>, current: Option<Thing>, direction: Direction) -> Option<Thing> {
    if direction == Direction::Backward {
        things.reverse();
    }
    things.iter().skip_while(|thing| Some(**thing) != current).nth(1).or(things.first()).copied()
}
