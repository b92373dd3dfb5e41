//! Starts the default run over when it ends, so that a page that is only being watched doesn't go dark.

use bevy::prelude::*;
use switchyard_cluster3d::camera::Orbit;
use switchyard_link::Camera;

use super::{Simulation, new_run};
use crate::state::display::CurrentSurroundings;
use crate::state::extras::is_scripted;
use crate::state::messages::Interacted;
use crate::state::modes::LinkState;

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
    if !simulation.is_untouched || !simulation.playback.has_ended() {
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
