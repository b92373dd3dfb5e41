//! Where the racks stand: up to eight in an arc around the center, and more than that in a [`Hall`].

use std::cell::RefCell;
use std::collections::BTreeSet;

use glam::{Vec2, Vec3};
use switchyard_actions::thing::{RACKS_PER_POD, Thing};
use switchyard_model::{CollectTree, NodeId};

use super::dimensions::{RACK, RACK_ANGLE, RACK_RADIUS, SPINE_HEIGHT};
use super::face::{Face, RackShape};
use super::hall::Hall;
use super::nvl72;
use super::pose::Pose;
use super::projection::Projection;
use crate::scene_state::{Health, Node, Rack, SceneState};

/// A rack's place: its row from the front, its pod, and its pose.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RackPlace {
    /// Row index, starting at 0.
    pub row: usize,
    pub pod: usize,
    /// Its angle on the arc in radians, where 0 is straight behind the center. `None` in a hall.
    pub angle: Option<f32>,
    /// The rack's position on the floor.
    pub pose: Pose,
}

/// With up to this many racks, all are drawn in full detail.
const ALL_NEAR: usize = 40;

/// Whether some of `count` racks are too distant to draw in full detail.
pub const fn has_far_racks(count: usize) -> bool {
    count > ALL_NEAR
}

/// On each side of an open node's rack, this many neighbors are drawn in full.
const NEIGHBORS: usize = 3;

/// How much of a rack is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Showing {
    Full,
    /// The rack is one of many, so its [detail](PlacedRack::detail) depends on the camera.
    ByDistance,
    /// The rack would be in the way of an open node, or of the switches that carry a job's traffic.
    Hidden,
}

/// What is drawn of a rack from the current camera.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RackDetail {
    Hidden,
    /// A tile for each node.
    Nodes,
    /// A tile for each GPU.
    Gpus,
    /// Every part.
    Hardware,
}

/// The widths on screen, in logical pixels, from which a rack shows its GPUs, and all of its hardware.
const GPUS_FROM: f32 = 26.0;
const HARDWARE_FROM: f32 = 110.0;

/// A rack with all that is needed to draw it.
#[derive(Clone, Copy, Debug)]
pub struct PlacedRack<'a> {
    pub rack: &'a Rack,
    pub place: RackPlace,
    pub shape: RackShape,
    pub showing: Showing,
}

pub fn placed_racks(scene: &SceneState) -> Vec<PlacedRack<'_>> {
    let places = rack_places(scene);
    let open = scene.hardware.open_node().and_then(|node| scene.find_node(node));
    let open = open.map(|(rack, _)| (rack, places[rack].row));
    let row_of = |place: &RackPlace| (place.pod, place.row);
    let cables = scene.hardware.network.iter().filter(|_| open.is_none()).flat_map(|network| &network.cables);
    let cabled_rows: BTreeSet<_> =
        cables.filter_map(|(rack, _)| places.get(*rack)).map(row_of).collect_tree();
    let mut placed = Vec::with_capacity(places.len());
    for (index, (rack, &place)) in scene.racks.iter().zip(&places).enumerate() {
        let showing = match open {
            Some((_, row)) if place.row < row => Showing::Hidden,
            Some((open, _)) if open.abs_diff(index) <= NEIGHBORS => Showing::Full,
            _ if !cabled_rows.is_empty() && !cabled_rows.contains(&row_of(&place)) => Showing::Hidden,
            _ if has_far_racks(places.len()) => Showing::ByDistance,
            _ => Showing::Full,
        };
        let shape = RackShape::new(&scene.hardware.build, rack.nodes.len());
        placed.push(PlacedRack { rack, place, shape, showing });
    }
    placed
}

/// The racks whose hardware is drawn wherever the camera is.
pub fn full_racks(scene: &SceneState) -> impl Iterator<Item = PlacedRack<'_>> {
    placed_racks(scene).into_iter().filter(|placed| placed.showing == Showing::Full)
}

/// A node with its face, and the pose of its rack.
pub fn node_face(scene: &SceneState, id: NodeId) -> Option<(&Node, Face, Pose)> {
    let (rack, place) = scene.find_node(id)?;
    let nodes = &scene.racks[rack].nodes;
    let face = RackShape::new(&scene.hardware.build, nodes.len()).face(place);
    Some((&nodes[place], face, FloorPlan::of(scene).place(rack).pose))
}

/// How far a dead node slides out of its rack.
pub const EJECTED: f32 = 0.24;

/// The pose that a node's face is relative to: that of its rack, unless it has slid out.
pub fn face_pose(node: &Node, rack: Pose) -> Pose {
    if node.health == Health::Down { rack.child(Vec3::Z * EJECTED) } else { rack }
}

/// The pod that a click on `thing` zooms in on, because its rack is too small on screen for the click to mean one node.
pub fn distant_pod(scene: &SceneState, projection: &Projection, thing: Thing) -> Option<u32> {
    let rack = match thing {
        Thing::Rack(rack) | Thing::Leaf(rack) => rack.0 as usize,
        _ => scene.find_node(thing.node()?)?.0,
    };
    let placed = *placed_racks(scene).get(rack)?;
    (scene.racks.len() > RACKS_PER_POD && placed.detail(projection) == RackDetail::Nodes)
        .then_some(placed.place.pod as u32)
}

impl PlacedRack<'_> {
    /// The middle of the face of the node at `place`, in the world.
    pub fn node_front(&self, place: usize) -> Vec3 {
        self.place.pose.world(self.shape.face(place).0.point(0.0))
    }

    pub fn detail(&self, projection: &Projection) -> RackDetail {
        let pose = &self.place.pose;
        let width = projection.pixels_per_meter(pose.at) * pose.scale * self.shape.size.x;
        let is_in_view = || {
            let middle = projection.point(pose.world(Vec3::Y * self.shape.size.y / 2.0));
            let reach = projection.canvas / 2.0 + width * Vec2::new(1.0, 2.0);
            middle.is_some_and(|middle| (middle - projection.canvas / 2.0).abs().cmplt(reach).all())
        };
        match self.showing {
            Showing::Hidden => RackDetail::Hidden,
            Showing::Full => RackDetail::Hardware,
            Showing::ByDistance if width < GPUS_FROM || !is_in_view() => RackDetail::Nodes,
            Showing::ByDistance if width < HARDWARE_FROM => RackDetail::Gpus,
            Showing::ByDistance => RackDetail::Hardware,
        }
    }
}

/// The space between two rows of racks that are on top of each other.
const TIER_GAP: f32 = 0.1;

/// Everything that decides where the racks stand.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FloorPlan {
    /// This many racks, joined in an arc.
    Arc(usize),
    /// This many racks in two arcs, with the first half on top of the second. That fills a phone.
    Tiers(usize),
    /// This many NVL72 racks, each turned to show its spine.
    Turned(usize),
    Hall(Hall),
}

impl FloorPlan {
    pub fn of(scene: &SceneState) -> Self {
        match Hall::in_scene(scene) {
            Some(hall) => FloorPlan::Hall(hall),
            None if nvl72::are_turned(scene) => FloorPlan::Turned(scene.floor_size()),
            // Switches and their cables take the room above the racks.
            None if scene.staging.stacks_racks
                && scene.floor_size() > if scene.staging.stacks_few_racks { 2 } else { 4 }
                && !scene.staging.shows_cables
                && scene.hardware.network.is_none() =>
            {
                FloorPlan::Tiers(scene.floor_size())
            }
            None => FloorPlan::Arc(scene.floor_size()),
        }
    }

    pub const fn is_tiered(self) -> bool {
        matches!(self, FloorPlan::Tiers(_))
    }

    /// The same racks on a wide page, which is what the cameras in links refer to.
    pub fn unstacked(self) -> Self {
        match self {
            FloorPlan::Tiers(count) => FloorPlan::Arc(count),
            FloorPlan::Hall(hall) => FloorPlan::Hall(hall.unstacked()),
            FloorPlan::Arc(_) | FloorPlan::Turned(_) => self,
        }
    }

    /// Moves the target of a camera at this distance to another arrangement of the same racks. A close one follows its rack.
    pub fn carry(self, point: Vec3, distance: f32, to: Self) -> Vec3 {
        /// From this distance on, a link's camera shows most of the racks.
        const WHOLE_VIEW: f32 = 12.0;
        match (self, to) {
            _ if self == to || self.unstacked() != to.unstacked() => point,
            (FloorPlan::Hall(from), FloorPlan::Hall(to)) => from.carry(point, distance, &to),
            (FloorPlan::Arc(count) | FloorPlan::Tiers(count), _)
                if distance < WHOLE_VIEW && point.z < 0.0 =>
            {
                let away =
                    |rack: &usize| self.place(*rack).pose.world(Vec3::Y * RACK.y / 2.0).distance(point);
                let nearest = (0..count).min_by(|a, b| away(a).total_cmp(&away(b)));
                nearest.map_or(point, |rack| to.place(rack).pose.world(self.place(rack).pose.local(point)))
            }
            _ => point,
        }
    }

    fn place(self, rack: usize) -> RackPlace {
        let from_middle = |count: usize| rack as f32 - (count - 1) as f32 / 2.0;
        let (angle, pose) = match self {
            FloorPlan::Hall(hall) => return hall.place(rack),
            FloorPlan::Turned(count) => (from_middle(count) * RACK_ANGLE, nvl72::pose(from_middle(count))),
            FloorPlan::Tiers(count) if rack < count / 2 => {
                let below = FloorPlan::Arc(count.div_ceil(2)).place(rack);
                return RackPlace { pose: below.pose.with_y(RACK.y + TIER_GAP), ..below };
            }
            FloorPlan::Tiers(count) => return FloorPlan::Arc(count.div_ceil(2)).place(rack - count / 2),
            FloorPlan::Arc(count) => {
                let angle = from_middle(count) * RACK_ANGLE;
                (angle, Pose::on_arc(RACK_RADIUS, angle))
            }
        };
        RackPlace { row: 0, pod: 0, angle: Some(angle), pose }
    }
}

/// The places of the racks, pod by pod, from left to right and from the front row to the back.
pub fn rack_places(scene: &SceneState) -> Vec<RackPlace> {
    let mut places = floor_places(scene);
    places.truncate(scene.racks.len());
    places
}

/// Like [`rack_places`], followed by the places that are empty.
pub(super) fn floor_places(scene: &SceneState) -> Vec<RackPlace> {
    // Every frame asks several times for the same places, and a large cluster has hundreds.
    thread_local!(static LAST: RefCell<(FloorPlan, Vec<RackPlace>)> = const { RefCell::new((FloorPlan::Arc(0), Vec::new())) });
    let plan = FloorPlan::of(scene);
    LAST.with_borrow_mut(|last| {
        if last.0 != plan {
            *last = (plan, (0..scene.floor_size()).map(|rack| plan.place(rack)).collect());
        }
        last.1.clone()
    })
}

/// The poses of `count` spine switches, anchored at the bottom.
pub fn spine_poses(count: usize) -> Vec<Pose> {
    (0..count)
        .map(|i| {
            let angle = (i as f32 - (count as f32 - 1.0) / 2.0) * 2.2 / RACK_RADIUS;
            Pose::on_arc(RACK_RADIUS, angle).with_y(SPINE_HEIGHT)
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stored_camera_follows_its_rack_into_two_rows_and_back() {
        let (wide, tall) = (FloorPlan::Arc(7), FloorPlan::Tiers(7));
        for rack in 0..7 {
            let [before, after] =
                [wide, tall].map(|plan| plan.place(rack).pose.world(Vec3::new(0.2, 1.0, 0.4)));
            assert!(wide.carry(before, 5.0, tall).abs_diff_eq(after, 1e-4));
            assert!(tall.carry(after, 5.0, wide).abs_diff_eq(before, 1e-4));
            assert_eq!(after.y > RACK.y, rack < 3);
        }
    }

    #[test]
    fn eight_racks_make_one_row_and_stand_apart() {
        let places: Vec<_> = (0..8).map(|rack| FloorPlan::Arc(8).place(rack)).collect();
        assert!(places.iter().all(|place| place.row == 0));
        for pair in places.windows(2) {
            let gap = pair[0].pose.at.distance(pair[1].pose.at);
            assert!(gap > RACK.x, "racks overlap: {gap}");
        }
        assert!((places[0].pose.at.x + places[7].pose.at.x).abs() < 1e-5, "the row is centred");
    }
}
