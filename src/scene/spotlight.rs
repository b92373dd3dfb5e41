//! Dims everything in the scene except what the caption points at.

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_view::captions::{close_up_bounds, lit_bounds};
use switchyard_view::layout::pick::Bounds;

use super::{CurrentScene, ReducedMotion};
use crate::app::AppSystems;
use crate::captions::Captions;
use crate::redraw::RedrawState;
use crate::render::{Dimming, MOST_SPOTS, Picture};

/// How far the rest fades into the background.
const STRENGTH: f32 = 0.5;
const FADE_SECS: f32 = 0.35;
/// Outlines and marks are a little larger than the things that they belong to.
const MARGIN: Vec3 = Vec3::new(0.02, 0.04, 0.08);

#[derive(Resource, Default)]
pub(crate) struct Spotlight {
    /// What stays lit. If it is empty, nothing is dimmed.
    lit: Vec<Thing>,
    /// Where the lit things are.
    pub(crate) boxes: Vec<Bounds>,
    /// An open node and a job's traffic dim the rest too.
    dims: bool,
    strength: f32,
}

pub(super) fn plugin(app: &mut App) {
    app.init_resource::<Spotlight>();
    app.add_systems(Update, follow.in_set(AppSystems::Present));
}

fn follow(
    (scene, captions, reduced, time): (Res<CurrentScene>, Res<Captions>, Res<ReducedMotion>, Res<Time<Real>>),
    mut spotlight: ResMut<Spotlight>,
    mut picture: ResMut<Picture>,
    mut redraw: ResMut<RedrawState>,
) {
    let lit = &captions.shown().focus.lit;
    if spotlight.lit != *lit || scene.is_changed() {
        spotlight.lit.clone_from(lit);
        spotlight.boxes = lit_bounds(&scene.0, lit, MOST_SPOTS - 1);
        let mut boxes = close_up_bounds(&scene.0, MOST_SPOTS - 1);
        boxes.extend(with_messages(&spotlight.boxes, lit));
        spotlight.dims = !boxes.is_empty();
        // While the dimming fades out, what was lit stays lit.
        if spotlight.dims {
            picture.dimming = Dimming::around(&boxes, MARGIN);
        }
    }
    let wanted = if spotlight.dims { STRENGTH } else { 0.0 };
    let most = if reduced.0 { STRENGTH } else { STRENGTH * time.delta_secs() / FADE_SECS };
    let step = (wanted - spotlight.strength).clamp(-most, most);
    if step.abs() > f32::EPSILON {
        spotlight.strength += step;
        redraw.wake();
    }
    picture.dimming.set_strength(spotlight.strength);
}

/// Where several replicas are lit, so is the space between them, through which their messages fly.
fn with_messages(boxes: &[Bounds], lit: &[Thing]) -> Vec<Bounds> {
    let mut boxes = boxes.to_vec();
    if lit.len() > 1 && lit.iter().all(|thing| matches!(thing, Thing::Replica(_))) {
        let corners = boxes.iter().map(|bounds| (bounds.pose.at, bounds.pose.at + bounds.size.y * Vec3::Y));
        let around = corners.reduce(|all, one| (all.0.min(one.0), all.1.max(one.1)));
        boxes.extend(around.map(|(low, high)| Bounds {
            pose: switchyard_view::layout::pose::Pose::upright(low.midpoint(high).with_y(low.y)),
            size: high - low + Vec3::new(1.0, 0.8, 1.1),
        }));
    }
    boxes
}
