//! The outlines of what is selected or pointed at. A running job is outlined on each of its GPUs.

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_view::captions::{Caption, Topic, subject_bounds};
use switchyard_view::layout::face::RELIEF;
use switchyard_view::layout::parts::slots_of_job;
use switchyard_view::layout::pick::{Bounds, bounds_of};
use switchyard_view::layout::pose::Pose;
use switchyard_view::scene_state::SceneState;

use super::draw_list::{CachedZone, Frame, Pen};
use super::{Animating, CurrentScene, Selected};
use crate::app::AppSystems;
use crate::captions::Captions;
use crate::theme::palette::MaterialId;

/// The boxes around what the caption is about.
#[derive(Resource, Default)]
pub(crate) struct Subjects(pub(crate) Vec<Bounds>);

pub(super) fn plugin(app: &mut App) {
    app.init_resource::<Subjects>().add_systems(Update, outline_subjects.in_set(AppSystems::Present));
    app.add_systems(Update, outline_borrowed.in_set(AppSystems::Present));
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
    let outlines = selected
        .0
        .iter()
        .filter(|thing| !stands_out(thing))
        .flat_map(|thing| outlines(&scene.0, *thing))
        .collect();
    show_outlines(&mut zone, outlines, MaterialId::Selected);
}

/// Frames the nodes that a lab, a slide or a tour points at. In other captions, the nodes' own states do that.
fn outline_subjects(
    (scene, captions): (Res<CurrentScene>, Res<Captions>),
    mut things: Local<Vec<Thing>>,
    mut subjects: ResMut<Subjects>,
    mut zone: CachedZone<Vec<Outline>>,
) {
    let Caption { topic, focus, .. } = captions.shown();
    if *things == focus.subjects && !scene.is_changed() {
        return;
    }
    things.clone_from(&focus.subjects);
    subjects.0 = subject_bounds(&scene.0, &things);
    let is_framed =
        (topic.is_requested() || *topic == Topic::Restarted) && !focus.shows_gap && scene.0.stalls.is_empty();
    let faces = subjects.0.iter().filter(|bounds| is_framed && bounds.size.z <= RELIEF);
    show_outlines(&mut zone, faces.map(|bounds| (bounds.pose, bounds.size)).collect(), MaterialId::Lamp);
}

fn outline_borrowed(
    (scene, captions): (Res<CurrentScene>, Res<Captions>),
    mut gpus: Local<Vec<Thing>>,
    mut zone: CachedZone<Vec<Outline>>,
) {
    let wanted = &captions.shown().focus.outlined;
    if *gpus != *wanted || scene.is_changed() {
        gpus.clone_from(wanted);
        show_outlines(
            &mut zone,
            gpus.iter().flat_map(|gpu| outlines(&scene.0, *gpu)).collect(),
            MaterialId::Warn,
        );
    }
}

/// A bounding box, as the pose of its base and its size.
pub(super) type Outline = (Pose, Vec3);

pub(super) fn show_outlines(zone: &mut CachedZone<Vec<Outline>>, all: Vec<Outline>, material: MaterialId) {
    zone.show(all, |draw_list, all| {
        for &(pose, size) in all {
            draw_list.outline(&Frame::from(pose), size, Pen::new(material, 1.9));
        }
    });
}

/// The outline boxes of an object. A running job has one per GPU.
pub(super) fn outlines(scene: &SceneState, thing: Thing) -> Vec<Outline> {
    let margin = Vec3::splat(0.02);
    let boxes = match (bounds_of(scene, thing), thing) {
        (None, Thing::Job(job)) => slots_of_job(scene, job),
        (bounds, _) => bounds.into_iter().collect(),
    };
    boxes.iter().map(|bounds| (bounds.pose.child(Vec3::Y * -margin.y / 2.0), bounds.size + margin)).collect()
}
