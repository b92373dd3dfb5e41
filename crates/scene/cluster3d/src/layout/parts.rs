//! The boxes around racks, nodes and their parts, for the pointer, outlines and the camera.

use glam::Vec3;
use switchyard_actions::thing::Thing;
use switchyard_fabric::Part;
use switchyard_model::{JobId, NodeId};

use super::drawer::Drawer;
use super::fabric::SwitchRows;
use super::face::{Face, Patch, RELIEF};
use super::pick::{Bounds, Ray};
use super::racks::{PlacedRack, Showing, face_pose, placed_racks};
use crate::scene_state::SceneState;

/// The face of a node is flatter than the parts on it, so that they are hit first.
const FACE_DEPTH: f32 = 0.02;

pub fn rack_bounds(placed: &PlacedRack<'_>) -> Bounds {
    Bounds { pose: placed.place.pose, size: placed.shape.size }
}

/// The parts on the face of the node at `place`.
fn parts_on_face(scene: &SceneState, placed: &PlacedRack<'_>, place: usize) -> Vec<(Thing, Patch)> {
    let (node, face, build) = (&placed.rack.nodes[place], placed.shape.face(place), &scene.hardware.build);
    let (id, gpus, switches) = (node.id, node.slots.len(), build.links.len());
    let mut parts: Vec<(Thing, Patch)> = Vec::new();
    for instance in scene.hardware.instances_on(id) {
        let tile = face.tile(usize::from(instance.slot), gpus);
        parts.push((Thing::Mig(id, instance.unit), Face::instance(&tile, instance.start, instance.size)));
    }
    parts.extend((0..gpus).map(|slot| (Thing::Slot(id, slot as u8), face.tile(slot, gpus))));
    for index in 0..switches {
        parts.extend(
            face.switch(index, switches, gpus)
                .map(|patch| (Thing::Part(Part::NvSwitch(id, index as u32)), patch)),
        );
    }
    parts.extend(
        (0..build.nics).map(|nic| (Thing::Part(Part::Nic(id, nic.into())), face.nic(nic, build.nics))),
    );
    parts
}

/// The NVSwitches in a rack's switch trays. They are named after its first node.
fn rack_switches(scene: &SceneState, placed: &PlacedRack<'_>) -> Vec<(Thing, Patch)> {
    let Some(first) = placed.rack.nodes.first() else { return Vec::new() };
    let switch =
        |index: u8| (Thing::Part(Part::NvSwitch(first.id, index.into())), placed.shape.rack_switch(index));
    (0..scene.hardware.build.rack_switches).map(switch).collect()
}

/// Offers each piece of hardware with the distance at which the ray hits it. Of two at the same distance, the finer comes first.
pub(super) fn pick_hardware(scene: &SceneState, ray: &Ray, offer: &mut impl FnMut(Thing, Option<f32>)) {
    if let Some(drawer) = Drawer::open(scene) {
        for (thing, component) in drawer.things(scene.hardware.instances_on(drawer.node)) {
            offer(thing, drawer.place(&component).hit(ray));
        }
        let whole = drawer.bounds();
        offer(Thing::Node(drawer.node), Bounds { size: whole.size.with_y(0.02), ..whole }.hit(ray));
    }
    if let Some(network) = &scene.hardware.network {
        let parts = network.leaves.iter().map(|leaf| Part::Leaf(*leaf));
        for thing in parts.chain(network.spines.iter().map(|spine| Part::Spine(*spine))).map(Thing::Part) {
            offer(thing, hardware_bounds(scene, thing).and_then(|bounds| bounds.hit(ray)));
        }
    }
    for placed in placed_racks(scene).iter().filter(|placed| placed.showing != Showing::Hidden) {
        let (whole, pose) = (rack_bounds(placed), &placed.place.pose);
        let with_parts = Bounds { size: whole.size + Vec3::Z * 2.0 * RELIEF, ..whole };
        if with_parts.hit(ray).is_some() {
            for (place, node) in placed.rack.nodes.iter().enumerate() {
                let pose = &face_pose(node, *pose);
                if scene.hardware.open_node() != Some(node.id) {
                    for (thing, patch) in parts_on_face(scene, placed, place) {
                        offer(thing, patch.bounds(pose, RELIEF).hit(ray));
                    }
                }
                offer(Thing::Node(node.id), placed.shape.face(place).0.bounds(pose, FACE_DEPTH).hit(ray));
            }
            for (thing, patch) in rack_switches(scene, placed) {
                offer(thing, patch.bounds(pose, RELIEF).hit(ray));
            }
            offer(Thing::Leaf(placed.rack.id), placed.shape.top_switch().bounds(pose, FACE_DEPTH).hit(ray));
        }
        offer(Thing::Rack(placed.rack.id), whole.hit(ray));
    }
}

/// The box around a rack, a node or a part of one. In an open node, that is the part in the drawer.
pub(super) fn hardware_bounds(scene: &SceneState, thing: Thing) -> Option<Bounds> {
    match thing {
        Thing::Rack(id) | Thing::Leaf(id) => {
            let placed = placed_racks(scene).into_iter().find(|placed| placed.rack.id == id)?;
            let switch = placed.shape.top_switch().bounds(&placed.place.pose, RELIEF);
            Some(if thing == Thing::Rack(id) { rack_bounds(&placed) } else { switch })
        }
        Thing::Part(Part::Leaf(leaf)) => {
            let network = scene.hardware.network.as_ref()?;
            SwitchRows::of(scene, network).leaf(network, leaf)
        }
        Thing::Part(Part::Spine(spine)) => {
            let network = scene.hardware.network.as_ref()?;
            SwitchRows::of(scene, network).spine(network, spine)
        }
        _ => in_node(scene, thing.node()?, thing),
    }
}

fn in_node(scene: &SceneState, node: NodeId, thing: Thing) -> Option<Bounds> {
    if let Some(drawer) = Drawer::open(scene).filter(|drawer| drawer.node == node) {
        if thing == Thing::Node(node) {
            return Some(drawer.bounds());
        }
        let things = drawer.things(scene.hardware.instances_on(node));
        if let Some((_, component)) = things.iter().find(|(own, _)| *own == thing) {
            return Some(drawer.place(component));
        }
    }
    let (rack, place) = scene.find_node(node)?;
    let placed = *placed_racks(scene).get(rack)?;
    // A closed node's links are behind their GPU.
    let thing =
        if let Thing::Part(Part::NvLink(_, gpu)) = thing { Thing::Slot(node, gpu as u8) } else { thing };
    let mut parts = parts_on_face(scene, &placed, place).into_iter().chain(rack_switches(scene, &placed));
    let patch = match parts.find(|(own, _)| *own == thing) {
        Some((_, patch)) => patch,
        None if matches!(thing, Thing::Node(_) | Thing::Part(_)) => placed.shape.face(place).0,
        None => return None,
    };
    Some(patch.bounds(&face_pose(&placed.rack.nodes[place], placed.place.pose), RELIEF))
}

/// The boxes of the GPUs on which a job runs.
pub fn slots_of_job(scene: &SceneState, job: JobId) -> Vec<Bounds> {
    let (mut boxes, drawer) = (Vec::new(), Drawer::open(scene));
    for placed in placed_racks(scene).iter().filter(|placed| placed.showing != Showing::Hidden) {
        for (place, node) in placed.rack.nodes.iter().enumerate() {
            for (_, span) in node.cpu_spans().filter(|(run, _)| run.job == job && drawer.is_none()) {
                boxes.push(
                    placed.shape.face(place).panel().columns(span, 100).bounds(&placed.place.pose, RELIEF),
                );
            }
            let slots = node.slots.iter().enumerate();
            for (slot, _) in slots.filter(|(_, slot)| slot.run.is_some_and(|run| run.job == job)) {
                boxes.push(match drawer.as_ref().filter(|drawer| drawer.node == node.id) {
                    Some(drawer) => drawer.place(&drawer.gpu(slot)),
                    None => placed
                        .shape
                        .face(place)
                        .tile(slot, node.slots.len())
                        .bounds(&placed.place.pose, RELIEF),
                });
            }
        }
    }
    let instances =
        scene.hardware.instances.iter().filter(|instance| instance.run.is_some_and(|run| run.job == job));
    boxes.extend(
        instances
            .filter_map(|instance| in_node(scene, instance.node, Thing::Mig(instance.node, instance.unit))),
    );
    boxes
}

/// The boxes that make up a thing. A running job has one for each GPU, and one that has ended has none.
pub fn boxes_of(scene: &SceneState, thing: Thing) -> Vec<Bounds> {
    match (super::pick::bounds_of(scene, thing), thing) {
        (None, Thing::Job(job)) => slots_of_job(scene, job),
        (bounds, _) => bounds.into_iter().collect(),
    }
}
