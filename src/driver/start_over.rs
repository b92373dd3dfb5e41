//! Starts the default run over when it ends, so that a page that is only being watched doesn't go dark.

use bevy::prelude::*;
use switchyard_link::Camera;

use super::{Simulation, new_run};
use crate::input::reactions::Interacted;
use crate::navigation::modes::LinkState;
use crate::output::camera::Orbit;
use crate::platform::web::embed::CurrentSurroundings;
use crate::platform::web::exports::is_scripted;

pub(super) fn start_over(
    mut simulation: ResMut<Simulation>,
    mut interactions: MessageReader<Interacted>,
    around: Res<CurrentSurroundings>,
    link: Res<State<LinkState>>,
    orbit: Res<Orbit>,
) {
    let is_touched =
        interactions.read().count() > 0 || *link == LinkState::Opening || simulation.imports.is_busy();
    if is_touched && simulation.is_untouched {
        simulation.is_untouched = false;
    }
    if !simulation.is_untouched || !simulation.playback.ended {
        return;
    }
    // A script or a host page may be waiting for the end, and a hero has its own rule.
    let is_controlled = is_scripted() || around.0.framed || around.0.is_hero;
    let has_moved_camera = matches!(orbit.for_link(), Camera::At(_));
    if !is_controlled
        && !has_moved_camera
        && let Ok(next) = new_run::first(false)
    {
        simulation.replace(next);
    }
}
