//! Forecasts the start times of a long queue over several frames.

use std::time::Duration;

use bevy::prelude::*;

use crate::driver::Simulation;
use crate::platform::clock::Instant;
use crate::state::redraw::RedrawState;

/// The time budget per frame during playback, when the simulation also needs time.
const WHILE_PLAYING: Duration = Duration::from_millis(1);
const WHILE_PAUSED: Duration = Duration::from_millis(12);

/// Counts forecast steps, so that views can tell when more start times may be available.
#[derive(Resource, Default)]
pub(super) struct ForecastSteps(pub u64);

pub(super) fn advance(
    simulation: Res<Simulation>,
    mut steps: ResMut<ForecastSteps>,
    mut redraw: ResMut<RedrawState>,
) {
    let (began, budget) =
        (Instant::now(), if simulation.playback.is_playing() { WHILE_PLAYING } else { WHILE_PAUSED });
    while began.elapsed() < budget && simulation.world().continue_forecast() {
        steps.0 += 1;
        redraw.wake();
    }
}
