//! Where the things that a caption points at are in the scene.

use glam::Vec3;

use super::caption::Anchor;
use crate::layout::control::{CROWN, LogLevels};
use crate::layout::labels::rest_of_queue;
use crate::layout::measures::HEAD_HEIGHT;
use crate::layout::pick::{Bounds, bounds_of, rack_bounds};
use crate::layout::pose::Pose;
use crate::layout::racks::{is_far, rack_places};
use crate::scene_state::{Node, SceneState, Thing};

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
    let is_lit = |node: &Node| things.iter().any(|thing| is_on(node, *thing));
    let places = rack_places(scene.racks.len());
    let racks = places.iter().zip(&scene.racks).filter(|(_, rack)| rack.nodes.iter().any(is_lit));
    let others = things.iter().filter(|thing| !matches!(thing, Thing::Node(_)));
    let mut all: Vec<Bounds> = others.filter_map(|thing| own_box(scene, *thing)).collect();
    all.extend(racks.map(|(place, _)| rack_bounds(&place.pose)));
    // With so much of the cluster involved, dimming the rest would point at nothing.
    if all.len() > most { Vec::new() } else { all }
}

fn is_on(node: &Node, thing: Thing) -> bool {
    match thing {
        Thing::Node(id) => node.id == id,
        Thing::Job(job) => {
            node.slots.iter().any(|slot| slot.run.or(slot.held).is_some_and(|run| run.job == job))
        }
        _ => false,
    }
}

/// A running job is on its nodes, and a node in a far rack is drawn as part of that rack.
fn boxes(scene: &SceneState, thing: Thing) -> Vec<Bounds> {
    if !matches!(thing, Thing::Job(_) | Thing::Node(_)) {
        return own_box(scene, thing).into_iter().collect();
    }
    let mut found = Vec::new();
    found.extend(matches!(thing, Thing::Job(_)).then(|| bounds_of(scene, thing)).flatten());
    for (place, rack) in rack_places(scene.racks.len()).iter().zip(&scene.racks) {
        let mut nodes = rack.nodes.iter().filter(|node| is_on(node, thing));
        if is_far(place, scene.racks.len()) {
            found.extend(nodes.next().map(|_| rack_bounds(&place.pose)));
        } else {
            found.extend(nodes.filter_map(|node| bounds_of(scene, Thing::Node(node.id))));
        }
    }
    found
}

/// A replica includes its crown or flag.
fn own_box(scene: &SceneState, thing: Thing) -> Option<Bounds> {
    let bounds = bounds_of(scene, thing)?;
    let Thing::Replica(id) = thing else { return Some(bounds) };
    let replica = scene.replicas.iter().find(|replica| replica.id == id)?;
    let height = LogLevels::of(scene).height(replica) + HEAD_HEIGHT + CROWN;
    Some(Bounds { size: bounds.size.with_y(height), ..bounds })
}
