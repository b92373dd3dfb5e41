//! Works out the starts of a long queue over several frames.

use std::time::Duration;

use bevy::platform::time::Instant;
use bevy::prelude::*;

use crate::driver::Simulation;
use crate::redraw::RedrawState;

/// What it may take of a frame; in a pause the simulation needs none of it.
const WHILE_PLAYING: Duration = Duration::from_millis(1);
const WHILE_PAUSED: Duration = Duration::from_millis(12);

/// Counts the instants that were played, so that views know when more starts may be known.
#[derive(Resource, Default)]
pub(super) struct ForecastSteps(pub u64);

pub(super) fn advance(
    simulation: Res<Simulation>,
    mut steps: ResMut<ForecastSteps>,
    mut redraw: ResMut<RedrawState>,
) {
    let (began, budget) =
        (Instant::now(), if simulation.playback.playing { WHILE_PLAYING } else { WHILE_PAUSED });
    while began.elapsed() < budget && simulation.world().continue_forecast() {
        steps.0 += 1;
        redraw.wake();
    }
}
