//! Keeps the second world of a scene level with the main run.

use bevy::prelude::*;
use switchyard_actions::twin::Twin;
use switchyard_controls::scenes::OpenScene;

use super::{FrameCost, Simulation};
use crate::driver::capture::Capture;
use crate::platform::clock::Instant;
use crate::state::redraw::RedrawState;

impl Simulation {
    pub(crate) fn twin(&self) -> Option<&Twin> {
        self.twin.as_ref().filter(|_| !self.is_on_detour())
    }

    /// Whether the main run has to wait for its twin.
    pub(crate) fn is_twin_behind(&self) -> bool {
        self.twin().is_some_and(|twin| !twin.is_level_with(&self.timeline))
    }

    /// Gives the run its baseline as a twin, or takes that away, unless the scene has worlds of its own.
    pub(crate) fn show_baseline_beside(&mut self, is_shown: bool) {
        if is_shown != self.twin.as_ref().is_some_and(Twin::is_baseline) && !self.is_derived() {
            self.twin = is_shown.then(|| Twin::baseline_of(&self.timeline));
        }
    }

    /// Whether the world differs from the one that a worker or an exported scenario would build from the source.
    pub(crate) fn is_derived(&self) -> bool {
        self.scene().is_some_and(OpenScene::derives_worlds)
    }
}

pub(super) fn keep_level(
    mut simulation: ResMut<Simulation>,
    (mut cost, capture): (ResMut<FrameCost>, Option<Res<Capture>>),
    mut redraw: ResMut<RedrawState>,
) {
    if !simulation.is_twin_behind() {
        return;
    }
    let Simulation { twin: Some(twin), timeline: time, source, playback, .. } = &mut *simulation else {
        return;
    };
    // A clip must be the same on a slow machine.
    let (began, budget) =
        (Instant::now(), if capture.is_some() { f64::MAX } else { cost.budget(true) / 2.0 });
    while !twin.is_level_with(time) && began.elapsed().as_secs_f64() < budget {
        twin.approach(time, &source.scenario, playback.pace());
    }
    cost.simulated(began.elapsed().as_secs_f64());
    if !twin.is_level_with(time) {
        redraw.wake();
    }
}
