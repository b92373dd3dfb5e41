//! The outlines of what is selected or pointed at. A running job is outlined on each of its GPUs.

use std::f32::consts::FRAC_PI_2;

use bevy::prelude::*;
use switchyard_actions::thing::Thing;

use super::draw_list::{CachedZone, DrawList, Pen, ZoneCache};
use super::wires::Lit;
use super::{Animating, CurrentScene, Hovered, Selected};
use crate::layout::dimensions::REPLICA;
use crate::layout::parts::slots_of_job;
use crate::layout::pick::{Bounds, bounds_of};
use crate::layout::pose::Pose;
use crate::palette::MaterialId;
use crate::render::Picture;
use crate::scene_state::SceneState;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(Animating));
}

#[derive(Default)]
struct Zones {
    selected: ZoneCache<Vec<Outline>>,
    hovered: ZoneCache<Vec<Outline>>,
    wires: ZoneCache<Vec<Lit>>,
}

fn draw(
    (scene, selected, hovered): (Res<CurrentScene>, Res<Selected>, Res<Hovered>),
    mut picture: ResMut<Picture>,
    mut zones: Local<Zones>,
) {
    if !scene.is_changed() && !selected.is_changed() && !hovered.is_changed() {
        return;
    }
    // An open node and a job with its traffic stand out already.
    let hardware = &scene.0.hardware;
    let stands_out = |thing: &Thing| match *thing {
        Thing::Node(node) => hardware.open_node() == Some(node),
        Thing::Job(job) => hardware.network.as_ref().is_some_and(|network| network.job == Some(job)),
        _ => false,
    };
    let marked = scene.0.staging.pane.and(scene.0.staging.pinned_job).map(Thing::Job);
    let all = selected
        .0
        .iter()
        .chain(&marked)
        .filter(|thing| !stands_out(thing))
        .flat_map(|thing| outlines(&scene.0, *thing))
        .collect();
    zones
        .selected
        .show(&mut picture, all, |draw_list, all| draw_outlines(draw_list, all, MaterialId::Selected));
    // A click on any part of a closed node opens the node.
    let clicked = hovered.0.map(|thing| {
        thing.node().filter(|node| hardware.open_node() != Some(*node)).map_or(thing, Thing::Node)
    });
    let all =
        clicked.filter(|thing| !stands_out(thing)).map(|thing| outlines(&scene.0, thing)).unwrap_or_default();
    zones
        .hovered
        .show(&mut picture, all, |draw_list, all| draw_outlines(draw_list, all, MaterialId::Hovered));
    let wires = selected.0.iter().chain(&hovered.0).filter_map(|thing| match *thing {
        Thing::Wire(wire) => Lit::of(&scene.0, wire),
        _ => None,
    });
    zones.wires.show(&mut picture, wires.collect(), |draw_list, wires| {
        wires.iter().for_each(|wire| wire.draw(draw_list));
    });
}

/// A rectangle, as the pose of its base and its size. It lies flat if it has no height, and is upright otherwise.
pub type Outline = (Pose, Vec3);

/// Draws each as a glowing frame with round corners.
pub fn show_outlines(zone: &mut CachedZone<Vec<Outline>>, all: Vec<Outline>, material: MaterialId) {
    zone.show(all, |draw_list, all| draw_outlines(draw_list, all, material));
}

fn draw_outlines(draw_list: &mut DrawList, all: &[Outline], material: MaterialId) {
    for &(pose, size) in all {
        let (up, middle) =
            if size.y > 0.0 { (Vec3::Y, size.with_x(0.0) / 2.0) } else { (Vec3::Z, Vec3::ZERO) };
        let half = Vec2::new(size.x, size.dot(up)) / 2.0;
        let radius = (0.3 * half.min_element()).min(0.05);
        let point = |step: u8| {
            let (corner, turn) = (f32::from(step / 4), f32::from(step % 4) / 3.0);
            let center = Vec2::from_angle((corner + 0.5) * FRAC_PI_2).signum() * (half - radius);
            let at = center + radius * Vec2::from_angle((corner + turn) * FRAC_PI_2);
            pose.world(middle + Vec3::X * at.x + up * at.y)
        };
        let points: Vec<Vec3> = (0..=16).map(point).collect();
        draw_list.path(&points, Pen::new(material, 7.0).alpha(0.16));
        draw_list.path(&points, Pen::new(material, 2.2));
    }
}

/// The outlines of an object, on the side that the visitor looks at. A running job has one per GPU.
pub fn outlines(scene: &SceneState, thing: Thing) -> Vec<Outline> {
    const MARGIN: f32 = 0.015;
    let own = bounds_of(scene, thing);
    let boxes = match (own, thing) {
        (None, Thing::Job(job)) => slots_of_job(scene, job),
        // A wire is lit instead.
        (_, Thing::Wire(_)) => Vec::new(),
        // The crown stays outside.
        (Some(bounds), Thing::Replica(_)) => vec![Bounds { size: REPLICA, ..bounds }],
        (bounds, _) => bounds.into_iter().collect(),
    };
    let outline = |&Bounds { pose, size }: &Bounds| {
        let flat =
            |height: f32, margin: f32| (pose.child(Vec3::Y * height), (size + 2.0 * margin).with_y(0.0));
        match thing {
            Thing::Job(_) if own.is_some() => flat(MARGIN, 2.0 * MARGIN),
            // An open node is seen from above.
            _ if scene.hardware.open.is_some() && size.z > size.y => flat(size.y, MARGIN / 2.0),
            _ => (
                pose.child(Vec3::new(0.0, -MARGIN, size.z / 2.0 + MARGIN)),
                (size + 2.0 * MARGIN).with_z(0.0),
            ),
        }
    };
    boxes.iter().map(outline).collect()
}
