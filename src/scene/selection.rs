//! The outline of what is selected; a running job is outlined on each of its GPUs.

use bevy::prelude::*;
use switchyard_operator::thing::Thing;
use switchyard_view::layout::pick::{bounds_of, slots_of_job};
use switchyard_view::layout::pose::Pose;
use switchyard_view::scene_state::SceneState;

use super::draw_list::DrawList;
use super::draw_list::line::Pen;
use super::draw_list::solid::Frame;
use super::{CurrentScene, Selected};
use crate::app::AppSystems;
use crate::render::{Picture, Zone};
use crate::theme::palette::MaterialId;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(
        Update,
        draw.in_set(AppSystems::Mirror)
            .run_if(resource_changed::<CurrentScene>.or_eager(resource_changed::<Selected>)),
    );
}

fn draw(
    scene: Res<CurrentScene>,
    selected: Res<Selected>,
    mut picture: ResMut<Picture>,
    mut zone: Local<Zone>,
    mut shown: Local<Vec<Outline>>,
) {
    let outlines: Vec<Outline> = selected.0.iter().flat_map(|thing| outlines(&scene.0, *thing)).collect();
    if *shown == outlines {
        return;
    }
    let mut draw_list = DrawList::default();
    outlines.iter().for_each(|outline| frame(&mut draw_list, outline, MaterialId::Selected));
    picture.print(&mut zone, &draw_list);
    *shown = outlines;
}

/// A box about something: its underside, and its size.
pub(super) type Outline = (Pose, Vec3);

pub(super) fn frame(draw_list: &mut DrawList, (pose, size): &Outline, material: MaterialId) {
    draw_list.line.frame(&Frame::from(*pose), *size, Pen::new(material, 1.9));
}

/// The boxes about a thing: a job has one on each of its GPUs.
pub(super) fn outlines(scene: &SceneState, thing: Thing) -> Vec<Outline> {
    let margin = Vec3::splat(0.03);
    if let Some(bounds) = bounds_of(scene, thing) {
        return vec![(bounds.pose, bounds.size + margin)];
    }
    match thing {
        Thing::Job(job) => {
            let slots = slots_of_job(scene, job).into_iter();
            slots.map(|slot| (slot.pose, slot.size + Vec3::splat(0.02))).collect()
        }
        _ => Vec::new(),
    }
}
