//! The 3D picture: draws the [`SceneState`] and nothing else.
//!
//! Each file draws one kind of thing. Nothing here changes the world; what is pointed at is found by the camera's
//! room, with the same layout that is drawn.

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

/// What the picture shows now; whoever drives the simulation replaces it.
#[derive(Resource, Default)]
pub(crate) struct CurrentScene(pub SceneState);

/// What is under the pointer.
#[derive(Resource, Default, PartialEq)]
pub(crate) struct Hovered(pub Option<Thing>);

/// What is selected; the last is the one that is explained.
#[derive(Resource, Default, PartialEq)]
pub(crate) struct Selected(pub Vec<Thing>);

impl Selected {
    /// The thing that is explained.
    pub(crate) fn thing(&self) -> Option<Thing> {
        self.0.last().copied()
    }
}

/// Waiting jobs that wear a dashed ring: in the baseline they have started.
#[derive(Resource, Default, PartialEq)]
pub(crate) struct Ringed(pub Vec<JobId>);

/// Whether the visitor asked for less motion: then everything changes at once.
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

/// Moves a value towards a target by a step; says whether it moved.
fn approach(value: &mut f32, target: f32, step: f32) -> bool {
    let before = *value;
    *value = if target > before { (before + step).min(target) } else { (before - step).max(target) };
    (*value - before).abs() > 0.0
}

/// Eases a share from 0 to 1: fast first, then slow, without overshoot.
fn ease_out(t: f32) -> f32 {
    1.0 - (1.0 - t.clamp(0.0, 1.0)).powi(3)
}
