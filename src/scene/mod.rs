//! The 3D scene, drawn entirely from the [`SceneState`].
//!
//! Each file draws one kind of object, and none changes the world. The `camera` module handles picking, using
//! the same layout.

mod changes;
mod control;
mod crown;
mod cuts;
mod draw_list;
mod drawer;
mod fabric;
mod fixtures;
mod flights;
mod floor;
mod leases;
mod materials;
mod messages;
mod network;
mod power;
mod queue;
mod racks;
mod selection;
mod services;
mod stall_wave;

mod tiles;

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_model::JobId;
use switchyard_view::scene_state::SceneState;

pub(crate) use self::drawer::Sliding;
pub(crate) use self::flights::Flights;
pub(crate) use self::selection::Subjects;
use crate::app::AppSystems;
use crate::export::Studio;
use crate::redraw::RedrawState;

/// The systems that follow the clock, the camera or the pointer as well as the scene. They stop once the page has settled.
///
/// Check for changes inside such a system: a run condition would use them up even in frames that skip the set.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Animating;

/// The scene state to draw, which the driver updates.
#[derive(Resource, Default)]
pub(crate) struct CurrentScene(pub SceneState);

/// What is under the pointer.
#[derive(Resource, Default, PartialEq)]
pub(crate) struct Hovered(pub Option<Thing>);

/// The selected objects. The inspector shows the last one.
#[derive(Resource, Default, PartialEq)]
pub(crate) struct Selected(pub Vec<Thing>);

impl Selected {
    /// The object shown in the inspector.
    pub(crate) fn thing(&self) -> Option<Thing> {
        self.0.last().copied()
    }
}

/// Pending jobs that have already started in the baseline. They are drawn with a dashed ring.
#[derive(Resource, Default, PartialEq)]
pub(crate) struct Ringed(pub Vec<JobId>);

/// Whether the user prefers reduced motion, which makes all transitions instant.
#[derive(Resource, Default)]
pub(crate) struct ReducedMotion(pub bool);

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<CurrentScene>()
        .init_resource::<Hovered>()
        .init_resource::<Ringed>()
        .init_resource::<Selected>()
        .init_resource::<ReducedMotion>();
    app.configure_sets(Update, Animating.in_set(AppSystems::Mirror).run_if(may_move));
    app.add_plugins((
        materials::plugin,
        fixtures::plugin,
        stall_wave::plugin,
        changes::plugin,
        flights::plugin,
        (racks::plugin, drawer::plugin, fabric::plugin),
        tiles::plugin,
        control::plugin,
        queue::plugin,
        messages::plugin,
        cuts::plugin,
        selection::plugin,
    ));
}

fn may_move(scene: Res<CurrentScene>, redraw: Res<RedrawState>, studio: Option<Res<Studio>>) -> bool {
    scene.is_changed() || !redraw.is_settled() || studio.is_some()
}

/// Moves a value toward a target by at most `step`, and returns whether it moved.
fn approach(value: &mut f32, target: f32, step: f32) -> bool {
    let before = *value;
    *value = if target > before { (before + step).min(target) } else { (before - step).max(target) };
    (*value - before).abs() > 0.0
}

/// Cubic ease-out for `t` from 0 to 1.
fn ease_out(t: f32) -> f32 {
    1.0 - (1.0 - t.clamp(0.0, 1.0)).powi(3)
}
