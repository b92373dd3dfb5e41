//! Where the racks stand: in rows on arcs around the center. The first row has eight, and the outer rows are longer.

use std::cell::RefCell;

use glam::Vec3;
use switchyard_actions::thing::RACKS_IN_FIRST_ROW;
use switchyard_model::NodeId;

use super::face::{Face, RackShape};
use super::measures::{RACK_RADIUS, RACK_ROW, RACK_SPACING, SPINE_BEHIND, SPINE_HEIGHT};
use super::pose::Pose;
use crate::scene_state::{Node, Rack, SceneState};

/// A rack's place: its row from the front, its angle on the row's arc, and its pose.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RackPlace {
    /// Row, 0 is the first.
    pub row: usize,
    /// Angle on the arc in radians, 0 straight behind the centre.
    pub angle: f32,
    /// Where it stands, on the floor.
    pub pose: Pose,
}

/// Up to this many racks are all drawn with what stands in them.
const ALL_NEAR: usize = 40;

/// Whether some of `count` racks are too far to see what stands in them.
pub const fn has_far_racks(count: usize) -> bool {
    count > ALL_NEAR
}

/// On each side of an open node's rack, this many neighbors are drawn in full.
const NEIGHBORS: usize = 3;

/// How much of a rack is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Showing {
    Full,
    /// It is too far away to see its nodes, so it is one block.
    Block,
    /// It would be in the way of an open node.
    Hidden,
}

/// A rack with all that is needed to draw it.
#[derive(Clone, Copy, Debug)]
pub struct PlacedRack<'a> {
    pub rack: &'a Rack,
    pub place: RackPlace,
    pub shape: RackShape,
    pub showing: Showing,
}

pub fn placed_racks(scene: &SceneState) -> Vec<PlacedRack<'_>> {
    let places = rack_places(scene.racks.len());
    let open = scene.hardware.open_node().and_then(|node| scene.find_node(node));
    let open = open.map(|(rack, _)| (rack, places[rack].row));
    let mut placed = Vec::with_capacity(places.len());
    for (index, (rack, &place)) in scene.racks.iter().zip(&places).enumerate() {
        let showing = match open {
            Some((_, row)) if place.row < row => Showing::Hidden,
            Some((open, _)) if open.abs_diff(index) <= NEIGHBORS => Showing::Full,
            _ if has_far_racks(places.len()) && place.row > 0 => Showing::Block,
            _ => Showing::Full,
        };
        let shape = RackShape::new(&scene.hardware.build, rack.nodes.len());
        placed.push(PlacedRack { rack, place, shape, showing });
    }
    placed
}

/// The racks whose nodes are drawn.
pub fn full_racks(scene: &SceneState) -> impl Iterator<Item = PlacedRack<'_>> {
    placed_racks(scene).into_iter().filter(|placed| placed.showing == Showing::Full)
}

/// A node with its face, and the pose of its rack.
pub fn node_face(scene: &SceneState, id: NodeId) -> Option<(&Node, Face, Pose)> {
    let (rack, place) = scene.find_node(id)?;
    let nodes = &scene.racks[rack].nodes;
    let face = RackShape::new(&scene.hardware.build, nodes.len()).face(place);
    Some((&nodes[place], face, rack_places(scene.racks.len()).get(rack)?.pose))
}

impl PlacedRack<'_> {
    /// The middle of the face of the node at `place`, in the world.
    pub fn node_front(&self, place: usize) -> Vec3 {
        self.place.pose.world(self.shape.face(place).0.point(0.0))
    }
}

pub fn row_radius(row: usize) -> f32 {
    RACK_RADIUS + RACK_ROW * row as f32
}

/// How many racks fit into a row: as many as the arc over the first row's opening angle holds.
fn row_capacity(row: usize) -> usize {
    let opening = (RACKS_IN_FIRST_ROW - 1) as f32 * RACK_SPACING / RACK_RADIUS;
    1 + (opening * row_radius(row) / RACK_SPACING + 1e-3) as usize
}

/// How many racks stand in each row: the first is full, the others share what is left by their lengths, so that no
/// row has a lonely rack.
fn row_counts(count: usize) -> Vec<usize> {
    let mut rows = vec![count.min(RACKS_IN_FIRST_ROW)];
    let mut left = count - rows[0];
    let mut capacities = Vec::new();
    while capacities.iter().sum::<usize>() < left {
        capacities.push(row_capacity(capacities.len() + 1));
    }
    for (i, &capacity) in capacities.iter().enumerate() {
        let total: usize = capacities[i..].iter().sum();
        let here = (left * capacity).div_ceil(total).min(capacity);
        rows.push(here);
        left -= here;
    }
    rows
}

/// Places of `count` racks, from left to right and from the front row to the back.
pub fn rack_places(count: usize) -> Vec<RackPlace> {
    // Every frame asks several times for the same places, and a large cluster has hundreds.
    thread_local!(static LAST: RefCell<Vec<RackPlace>> = const { RefCell::new(Vec::new()) });
    LAST.with_borrow_mut(|last| {
        if last.len() != count {
            *last = compute_places(count);
        }
        last.clone()
    })
}

fn compute_places(count: usize) -> Vec<RackPlace> {
    let mut places = Vec::with_capacity(count);
    for (row, here) in row_counts(count).into_iter().enumerate() {
        let step = RACK_SPACING / row_radius(row);
        for i in 0..here {
            let angle = (i as f32 - (here - 1) as f32 / 2.0) * step;
            places.push(RackPlace { row, angle, pose: Pose::on_arc(row_radius(row), angle) });
        }
    }
    places
}

/// Poses of `count` spine switches, on their underside.
pub fn spine_poses(count: usize) -> Vec<Pose> {
    let radius = RACK_RADIUS + SPINE_BEHIND;
    (0..count)
        .map(|i| {
            let angle = (i as f32 - (count as f32 - 1.0) / 2.0) * 2.2 / radius;
            Pose::on_arc(radius, angle).with_y(SPINE_HEIGHT)
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::measures::RACK;

    #[test]
    fn eight_racks_make_one_row_and_stand_apart() {
        let places = rack_places(8);
        assert!(places.iter().all(|place| place.row == 0));
        for pair in places.windows(2) {
            let gap = pair[0].pose.at.distance(pair[1].pose.at);
            assert!(gap > RACK.x, "racks overlap: {gap}");
        }
        assert!((places[0].angle + places[7].angle).abs() < 1e-5, "the row is centred");
    }

    #[test]
    fn rows_grow_outwards_and_hold_every_rack() {
        assert_eq!(row_capacity(0), 8);
        assert_eq!(row_capacity(1), 10);
        assert_eq!(row_counts(3), [3]);
        // 24 racks over rows that hold 10, 12 and 15
        assert_eq!(row_counts(32), [8, 7, 8, 9]);
        let places = rack_places(200);
        assert_eq!(places.len(), 200);
        for (i, a) in places.iter().enumerate() {
            for b in &places[..i] {
                assert!(a.pose.at.distance(b.pose.at) > RACK.x);
            }
        }
    }
}
