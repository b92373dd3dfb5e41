//! Pins that mark the failed nodes of a data hall, which would otherwise be a few pixels each.

use glam::Vec2;
use switchyard_model::NodeId;

use super::hall::Hall;
use super::projection::Projection;
use super::racks::{Showing, placed_racks};
use crate::scene_state::{Health, Node, SceneState};

/// Pins whose feet are closer than this, in logical pixels, would overlap.
const APART: Vec2 = Vec2::new(130.0, 30.0);

/// One or more failed nodes that are close together on the screen.
#[derive(Clone, Debug, PartialEq)]
pub struct Pin {
    /// Where its first node is, in logical pixels.
    pub at: Vec2,
    pub nodes: Vec<NodeId>,
    /// The node's name, or the number of nodes. Among numbered pins, only the latest has a name.
    pub text: String,
    /// The number that the same failure has in the strip.
    pub number: Option<usize>,
}

fn has_failed(node: &Node) -> bool {
    node.health == Health::Down || node.slots.iter().any(|slot| slot.fault.is_some())
}

/// The pins of a scene. A cluster that isn't in a hall has none, because its nodes are large enough to show their own state.
///
/// Each of the `numbered` nodes has a pin of its own, even after its repair.
pub fn pins(scene: &SceneState, projection: &Projection, numbered: &[NodeId]) -> Vec<Pin> {
    let mut pins: Vec<Pin> = Vec::new();
    if Hall::of(scene.floor_size()).is_none() || scene.hardware.open.is_some() {
        return pins;
    }
    let name = |node| {
        let lease = scene.lease(node).map(|lease| format!(", {} left", lease.text()));
        scene.node_name(node) + &lease.unwrap_or_default()
    };
    let racks = placed_racks(scene);
    for (index, &node) in numbered.iter().enumerate().rev() {
        let at = scene.find_node(node).and_then(|(rack, place)| {
            projection
                .point(racks.get(rack).filter(|placed| placed.showing != Showing::Hidden)?.node_front(place))
        });
        let text = if index + 1 == numbered.len() { name(node) } else { String::new() };
        pins.extend(at.map(|at| Pin { at, nodes: vec![node], text, number: Some(index + 1) }));
    }
    for placed in racks.iter().filter(|placed| placed.showing != Showing::Hidden) {
        for (place, node) in placed
            .rack
            .nodes
            .iter()
            .enumerate()
            .filter(|(_, node)| has_failed(node) && !numbered.contains(&node.id))
        {
            let Some(at) = projection.point(placed.node_front(place)) else { continue };
            match pins.iter_mut().find(|pin| pin.number.is_none() && (pin.at - at).abs().cmplt(APART).all()) {
                Some(pin) => pin.nodes.push(node.id),
                None => pins.push(Pin { at, nodes: vec![node.id], text: name(node.id), number: None }),
            }
        }
    }
    for pin in pins.iter_mut().filter(|pin| pin.nodes.len() > 1) {
        pin.text = switchyard_actions::words::counted(pin.nodes.len() as u64, "node");
    }
    pins
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::home::home;
    use crate::scene_state::Rack;
    use switchyard_model::RackId;

    fn pins_of(racks: u32, down: &[u32]) -> Vec<(String, usize)> {
        let node = |id| {
            let health = if down.contains(&id) { Health::Down } else { Health::Up };
            Node {
                id: NodeId(id),
                health,
                slots: Vec::new(),
                cpu_jobs: Vec::new(),
                reserved: None,
                apart: false,
            }
        };
        let rack = |id| Rack {
            id: RackId(id),
            name: "R".into(),
            nodes: (4 * id..4 * id + 4).map(node).collect(),
            traffic: 0.0,
        };
        let scene = SceneState { racks: (0..racks).map(rack).collect(), ..SceneState::default() };
        let canvas = Vec2::new(1280.0, 720.0);
        let projection =
            Projection::new(&home(&scene, Vec2::new(1000.0, 540.0), canvas.y), canvas, canvas / 2.0);
        pins(&scene, &projection, &[]).into_iter().map(|pin| (pin.text, pin.nodes.len())).collect()
    }

    #[test]
    fn neighbors_share_a_pin_and_no_node_is_lost() {
        assert_eq!(pins_of(512, &[0, 1, 5, 2000]), [("3 nodes".to_owned(), 3), ("node 2000".to_owned(), 1)]);
        let all: Vec<u32> = (0..2048).collect();
        assert_eq!(pins_of(512, &all).iter().map(|(_, count)| count).sum::<usize>(), 2048);
        assert_eq!(pins_of(8, &[0]), []);
    }
}
