//! The outlines of what is selected or pointed at. A running job is outlined on each of its GPUs.

use bevy::prelude::*;
use switchyard_actions::thing::Thing;

use super::draw_list::{CachedZone, Frame, Pen};
use super::{Animating, CurrentScene, Selected};
use crate::layout::parts::slots_of_job;
use crate::layout::pick::bounds_of;
use crate::layout::pose::Pose;
use crate::palette::MaterialId;
use crate::scene_state::SceneState;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(Animating));
}

fn draw(scene: Res<CurrentScene>, selected: Res<Selected>, mut zone: CachedZone<Vec<Outline>>) {
    if !scene.is_changed() && !selected.is_changed() {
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
    let outlines = selected
        .0
        .iter()
        .chain(&marked)
        .filter(|thing| !stands_out(thing))
        .flat_map(|thing| outlines(&scene.0, *thing))
        .collect();
    show_outlines(&mut zone, outlines, MaterialId::Selected);
}

/// A bounding box, as the pose of its base and its size.
pub type Outline = (Pose, Vec3);

pub fn show_outlines(zone: &mut CachedZone<Vec<Outline>>, all: Vec<Outline>, material: MaterialId) {
    zone.show(all, |draw_list, all| {
        for &(pose, size) in all {
            draw_list.outline(&Frame::from(pose), size, Pen::new(material, 1.9));
        }
    });
}

/// The outline boxes of an object. A running job has one per GPU.
pub fn outlines(scene: &SceneState, thing: Thing) -> Vec<Outline> {
    let margin = Vec3::splat(0.02);
    let boxes = match (bounds_of(scene, thing), thing) {
        (None, Thing::Job(job)) => slots_of_job(scene, job),
        (bounds, _) => bounds.into_iter().collect(),
    };
    boxes.iter().map(|bounds| (bounds.pose.child(Vec3::Y * -margin.y / 2.0), bounds.size + margin)).collect()
}
