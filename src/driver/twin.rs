//! Keeps the second world of a scene level with the main run.

use bevy::prelude::*;
use switchyard_actions::twin::Twin;
use switchyard_controls::scenes::OpenScene;

use super::{FrameCost, Simulation};
use crate::features::export::Capture;
use crate::features::labs::Labs;
use crate::platform::clock::Instant;
use crate::platform::redraw::RedrawState;

impl Simulation {
    pub(crate) fn twin(&self) -> Option<&Twin> {
        self.twin.as_ref().filter(|_| !self.is_on_detour())
    }

    /// Whether the main run has to wait for its twin.
    pub(crate) fn is_twin_behind(&self) -> bool {
        self.twin().is_some_and(|twin| !twin.is_level_with(&self.timeline))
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
    labs: Res<Labs>,
) {
    let has_sides = labs.session(simulation.run_id).and(labs.view()).is_some_and(|lab| lab.sides.is_some());
    if has_sides != simulation.twin.as_ref().is_some_and(Twin::is_baseline) && !simulation.is_derived() {
        simulation.twin = has_sides.then(|| Twin::baseline_of(&simulation.timeline));
    }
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
        twin.approach(time, &source.scenario, playback.pace);
    }
    cost.simulated(began.elapsed().as_secs_f64());
    if !twin.is_level_with(time) {
        redraw.wake();
    }
}
