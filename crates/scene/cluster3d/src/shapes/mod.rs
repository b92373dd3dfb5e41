//! The 3D scene, drawn entirely from the [`SceneState`].
//!
//! Each file draws one kind of object, and none changes the world. The `camera` module handles picking, using
//! the same layout.

mod chain;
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
mod wires;

use bevy::prelude::*;
use switchyard_actions::thing::Thing;

pub use self::chain::draw_chain;
pub use self::draw_list::CachedZone;
pub use self::drawer::Sliding;
pub use self::flights::Flights;
pub use self::materials::Style;
pub use self::selection::{Outline, outlines, show_outlines};
pub use self::stall_wave::StallWave;
use crate::cues::Cues;
use crate::render::Picture;
use crate::scene_state::SceneState;

/// The systems that update the [`Picture`].
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Drawing;

/// The systems that follow the clock, the camera or the pointer as well as the scene. An app may skip them at rest.
///
/// Check for changes inside such a system: a run condition would use them up even in frames that skip the set.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Animating;

/// The scene state to draw, which the driver updates.
#[derive(Resource, Default)]
pub struct CurrentScene(pub SceneState);

/// What is under the pointer.
#[derive(Resource, Default, PartialEq)]
pub struct Hovered(pub Option<Thing>);

/// The selected objects. The inspector shows the last one.
#[derive(Resource, Default, PartialEq)]
pub struct Selected(pub Vec<Thing>);

impl Selected {
    /// The object shown in the inspector.
    pub fn thing(&self) -> Option<Thing> {
        self.0.last().copied()
    }
}

/// Whether the user prefers reduced motion, which makes all transitions instant.
#[derive(Resource, Default)]
pub struct ReducedMotion(pub bool);

pub fn plugin(app: &mut App) {
    app.insert_resource(CurrentScene::default())
        .insert_resource(Cues::default())
        .insert_resource(Picture::default())
        .insert_resource(Hovered::default())
        .insert_resource(Selected::default())
        .insert_resource(ReducedMotion::default());
    app.configure_sets(Update, Animating.in_set(Drawing));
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
