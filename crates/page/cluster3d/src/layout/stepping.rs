//! The order in which keys step through the nodes, the parts of one, and the wires. All wrap around.

use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_fabric::Part;

use super::drawer::Drawer;
use super::wires::Wiring;
use crate::scene_state::SceneState;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Forward,
    Backward,
}

/// Selects the next node, and opens it if another one is open.
pub fn step_node(scene: &SceneState, selected: Option<Thing>, direction: Direction) -> Vec<Intent> {
    let open = scene.hardware.open_node();
    let nodes = scene.racks.iter().flat_map(|rack| &rack.nodes).map(|node| Thing::Node(node.id)).collect();
    let current = open.or(selected.and_then(Thing::node)).map(Thing::Node);
    let next = neighbor(nodes, current, direction);
    let mut intents = vec![Intent::Select(next)];
    if open.is_some() {
        intents.insert(0, Intent::OpenNode(next.and_then(Thing::node)));
    }
    intents
}

/// Selects the next part of the open node. If none is open, this opens the selected node or the first one.
pub fn step_part(scene: &SceneState, selected: Option<Thing>, direction: Direction) -> Vec<Intent> {
    let open = scene.hardware.open_node();
    let first_in = |rack: usize| Some(scene.racks.get(rack)?.nodes.first()?.id);
    let node = open.or(selected.and_then(Thing::node)).or(first_in(0));
    let Some(drawer) = node.and_then(|node| Drawer::of(scene, node)) else { return Vec::new() };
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
    let mut intents = vec![Intent::Select(neighbor(parts, selected, direction))];
    if open.is_none() {
        intents.insert(0, Intent::OpenNode(node));
    }
    intents
}

/// Selects the next wire.
pub fn step_wire(scene: &SceneState, selected: Option<Thing>, direction: Direction) -> Vec<Intent> {
    let wires = Wiring::of(scene).strands.iter().map(|strand| Thing::Wire(strand.wire)).collect();
    Vec::from_iter(neighbor(wires, selected, direction).map(|wire| Intent::Select(Some(wire))))
}

fn neighbor(mut things: Vec<Thing>, current: Option<Thing>, direction: Direction) -> Option<Thing> {
    if direction == Direction::Backward {
        things.reverse();
    }
    things.iter().skip_while(|thing| Some(**thing) != current).nth(1).or(things.first()).copied()
}
