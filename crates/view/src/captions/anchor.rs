//! Where the things that a caption points at are in the scene.

use std::collections::BTreeSet;

use glam::Vec3;
use switchyard_actions::thing::Thing;
use switchyard_model::{JobId, NodeId};

use super::caption::Anchor;
use crate::layout::control::{CROWN, LogLevels};
use crate::layout::drawer::Drawer;
use crate::layout::fabric::SwitchRows;
use crate::layout::face::RELIEF;
use crate::layout::labels::rest_of_queue;
use crate::layout::lane::lane_blocks;
use crate::layout::measures::HEAD_HEIGHT;
use crate::layout::parts::rack_bounds;
use crate::layout::pick::{Bounds, bounds_of};
use crate::layout::pose::Pose;
use crate::layout::racks::{Showing, full_racks, placed_racks};
use crate::scene_state::{Node, SceneState};

/// The box around an anchor. A pending job that is too far back to be drawn is at the end of the queue.
pub fn anchor_bounds(scene: &SceneState, anchor: Anchor) -> Option<Bounds> {
    let point = |at| Bounds { pose: Pose::upright(at), size: Vec3::ZERO };
    match anchor {
        Anchor::Point(at) => Some(point(at)),
        Anchor::Thing(thing) => {
            let highest = boxes(scene, thing).into_iter().max_by(|a, b| a.pose.at.y.total_cmp(&b.pose.at.y));
            let is_job = matches!(thing, Thing::Job(_));
            highest.or_else(|| rest_of_queue(scene).filter(|_| is_job).map(|label| point(label.at)))
        }
    }
}

/// The boxes that stay lit for these things. If there would be more than `most`, whole racks stand in for their nodes.
pub fn lit_bounds(scene: &SceneState, things: &[Thing], most: usize) -> Vec<Bounds> {
    let mut all: Vec<Bounds> = Vec::new();
    for thing in things {
        all.extend(boxes(scene, *thing));
        if all.len() > most {
            break;
        }
    }
    if all.len() <= most {
        return all;
    }
    let lit: BTreeSet<Thing> = things.iter().copied().collect();
    let is_lit = |node: &Node| {
        lit.contains(&Thing::Node(node.id)) || jobs_on(node).any(|job| lit.contains(&Thing::Job(job)))
    };
    let racks = placed_racks(scene).into_iter().filter(|placed| placed.rack.nodes.iter().any(is_lit));
    let others = things.iter().filter(|thing| !matches!(thing, Thing::Node(_)));
    let mut all: Vec<Bounds> = others.filter_map(|thing| own_box(scene, *thing)).collect();
    all.extend(racks.map(|placed| rack_bounds(&placed)));
    // With so much of the cluster involved, dimming the rest would point at nothing.
    if all.len() > most { Vec::new() } else { all }
}

/// The boxes that stay lit for the open node, or for the network and the job whose traffic it shows.
pub fn close_up_bounds(scene: &SceneState, most: usize) -> Vec<Bounds> {
    if let Some(Bounds { pose, size }) = Drawer::open(scene).map(|drawer| drawer.bounds()) {
        // With the handles, and the cables that run into the rack.
        return vec![Bounds { pose: pose.child(Vec3::Z * -0.1), size: size + Vec3::new(0.04, 0.0, 0.4) }];
    }
    let Some(network) = &scene.hardware.network else { return Vec::new() };
    let mut boxes = lit_bounds(scene, network.job.map(Thing::Job).as_slice(), most - 1);
    if network.job.is_none() || !boxes.is_empty() {
        boxes.push(SwitchRows::of(scene, network).bounds());
    }
    boxes
}

/// The racks, replicas and pending jobs that a label would hide. Distant racks show too little to matter.
pub fn scenery_bounds(scene: &SceneState) -> Vec<Bounds> {
    let racks = full_racks(scene).map(|placed| rack_bounds(&placed));
    let replicas = scene.replicas.iter().filter_map(|replica| own_box(scene, Thing::Replica(replica.id)));
    let jobs = lane_blocks(&scene.queue).into_iter().map(|block| block.bounds());
    racks.chain(replicas).chain(jobs).collect()
}

fn jobs_on(node: &Node) -> impl Iterator<Item = JobId> {
    node.slots.iter().filter_map(|slot| Some(slot.run.or(slot.held)?.job))
}

/// A running job is on its nodes.
fn boxes(scene: &SceneState, thing: Thing) -> Vec<Bounds> {
    let nodes: Vec<NodeId> = match thing {
        Thing::Node(node) => vec![node],
        Thing::Job(job) if bounds_of(scene, thing).is_none() => {
            let all = scene.racks.iter().flat_map(|rack| &rack.nodes);
            all.filter(|node| jobs_on(node).any(|other| other == job)).map(|node| node.id).collect()
        }
        _ => return own_box(scene, thing).into_iter().collect(),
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

/// A replica includes its crown or flag.
fn own_box(scene: &SceneState, thing: Thing) -> Option<Bounds> {
    let bounds = bounds_of(scene, thing)?;
    let Thing::Replica(id) = thing else { return Some(bounds) };
    let replica = scene.replicas.iter().find(|replica| replica.id == id)?;
    let height = LogLevels::of(scene).height(replica) + HEAD_HEIGHT + CROWN;
    Some(Bounds { size: bounds.size.with_y(height), ..bounds })
}
