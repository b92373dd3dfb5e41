//! Where the things that a caption points at are in the scene.

use glam::Vec3;
use switchyard_actions::thing::Thing;
use switchyard_model::{JobId, NodeId};

use super::caption::Anchor;
use crate::layout::control::{cell_bounds, replica_bounds};
use crate::layout::face::RELIEF;
use crate::layout::labels::pile_label;
use crate::layout::lane::queue_blocks;
use crate::layout::nvl72;
use crate::layout::parts::rack_bounds;
use crate::layout::pick::{Bounds, bounds_of};
use crate::layout::pose::Pose;
use crate::layout::racks::{Showing, full_racks, placed_racks};
use crate::layout::wires::{Wiring, is_on_floor};
use crate::scene_state::{Health, LOG_CELLS, Node, SceneState};

const MOST_SUBJECTS: usize = 24;

/// The box around an anchor. A pending job that is too far back to be drawn is on top of the pile.
pub fn anchor_bounds(scene: &SceneState, anchor: Anchor) -> Option<Bounds> {
    let point = |at| Bounds { pose: Pose::upright(at), size: Vec3::ZERO };
    match anchor {
        Anchor::Point(at) => Some(point(at)),
        Anchor::Entry(id, index) => {
            let cell = index.checked_sub(scene.first_index).filter(|cell| *cell < LOG_CELLS as u64)?;
            Some(cell_bounds(scene.replica(id)?, cell as usize))
        }
        // These racks have the names of their parts on both sides, so their notes go on top.
        Anchor::Thing(rack @ Thing::Rack(_)) if nvl72::are_turned(scene) => {
            bounds_of(scene, rack).map(|rack| point(rack.pose.world(Vec3::Y * rack.size.y)))
        }
        Anchor::Thing(thing) => {
            let highest = boxes(scene, thing).into_iter().max_by(|a, b| a.pose.at.y.total_cmp(&b.pose.at.y));
            let is_job = matches!(thing, Thing::Job(_));
            highest.or_else(|| pile_label(scene).filter(|_| is_job).map(|label| point(label.at)))
        }
    }
}

/// The boxes around these things, or none if there would be too many to point at.
pub fn subject_bounds(scene: &SceneState, things: &[Thing]) -> Vec<Bounds> {
    let all: Vec<Bounds> =
        things.iter().flat_map(|thing| boxes(scene, *thing)).take(MOST_SUBJECTS + 1).collect();
    if all.len() > MOST_SUBJECTS { Vec::new() } else { all }
}

/// The replicas and the dead nodes, which have their own text and are never covered.
pub fn inscribed_bounds(scene: &SceneState) -> Vec<Bounds> {
    let nodes =
        full_racks(scene).flat_map(|placed| &placed.rack.nodes).filter(|node| node.health == Health::Down);
    let dead = nodes.filter_map(|node| bounds_of(scene, Thing::Node(node.id)));
    scene.replicas.iter().map(replica_bounds).chain(dead).collect()
}

/// A thin box along each stretch of wire that shows who can talk to whom: in a close-up, and while the network is split.
pub fn wire_bounds(scene: &SceneState) -> Vec<Bounds> {
    let is_close_up = !is_on_floor(scene);
    let strands =
        if is_close_up || scene.network.is_split() { Wiring::of(scene).strands } else { Vec::new() };
    let stretches = strands
        .iter()
        .flat_map(|strand| strand.points.windows(2))
        .filter(|ends| is_close_up || ends[0].y.max(ends[1].y) < 0.1);
    stretches
        .map(|ends| Bounds {
            pose: Pose::upright(ends[0].midpoint(ends[1]).with_y(ends[0].y.min(ends[1].y))),
            size: (ends[0] - ends[1]).abs() + 0.06,
        })
        .collect()
}

/// The racks and pending jobs that a label would hide. Distant racks show too little to matter.
pub fn scenery_bounds(scene: &SceneState) -> Vec<Bounds> {
    // A label on a rack's lid hides nothing.
    let racks = full_racks(scene).map(|placed| rack_bounds(&placed)).map(|Bounds { pose, size }| Bounds {
        pose: pose.child(Vec3::Z * size.z / 2.0),
        size: size.with_z(0.0),
    });
    let jobs = queue_blocks(scene).into_iter().map(|block| block.bounds());
    racks.chain(jobs).collect()
}

fn jobs_on(node: &Node) -> impl Iterator<Item = JobId> {
    node.slots
        .iter()
        .filter_map(|slot| Some(slot.run.or(slot.held)?.job))
        .chain(node.cpu_jobs.iter().map(|(run, _)| run.job))
}

/// A running job is on its nodes.
fn boxes(scene: &SceneState, thing: Thing) -> Vec<Bounds> {
    let nodes: Vec<NodeId> = match thing {
        Thing::Node(node) => vec![node],
        Thing::Job(job) if bounds_of(scene, thing).is_none() => {
            let all = scene.racks.iter().flat_map(|rack| &rack.nodes);
            all.filter(|node| jobs_on(node).any(|other| other == job)).map(|node| node.id).collect()
        }
        _ => return bounds_of(scene, thing).into_iter().collect(),
    };
    let racks = placed_racks(scene);
    let around = |node: NodeId| {
        let (rack, place) = scene.find_node(node)?;
        let placed = racks.get(rack)?;
        match placed.showing {
            // A large job has thousands of nodes, and this is much faster than looking for their parts.
            Showing::ByDistance => Some(placed.shape.face(place).0.bounds(&placed.place.pose, RELIEF)),
            _ => bounds_of(scene, Thing::Node(node)),
        }
    };
    nodes.into_iter().filter_map(around).collect()
}
