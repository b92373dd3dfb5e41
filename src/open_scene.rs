//! Keeps the description of the scene that the run belongs to, and works on its predictions in each frame.

use std::time::Duration;

use bevy::platform::time::Instant;
use bevy::prelude::*;
use switchyard_actions::scenes::Scene;
use switchyard_view::scenes::{OpenScene, Run};

use crate::driver::Simulation;
use crate::modes::Lesson;
use crate::redraw::RedrawState;

/// Predictions get a third of each frame within these bounds, so that they also finish on a machine that draws slowly.
const BUDGET: (Duration, Duration) = (Duration::from_millis(8), Duration::from_millis(40));

/// The open scene and its background work. It can hold a replay, which can't be sent between threads.
pub(crate) struct SceneSlot {
    pub(crate) open: OpenScene,
    /// Counts the slices of work, so that views can tell when there is more to show.
    pub(crate) slices: u64,
    /// The run that `open` was chosen for, and whether something else was guiding the visitor.
    chosen_for: Option<(u64, bool)>,
}

impl Default for SceneSlot {
    fn default() -> Self {
        SceneSlot { open: OpenScene::new(None), slices: 0, chosen_for: None }
    }
}

impl Simulation {
    pub(crate) fn as_run(&self) -> Run<'_> {
        let goal = self.playback.goal.or(self.playback.seek);
        Run {
            number: self.run,
            source: &self.source,
            time: self.time(),
            goal,
            colors: self.scene_builder.job_colours(),
        }
    }
}

pub(crate) fn advance(
    (simulation, lesson, time): (Res<Simulation>, Res<State<Lesson>>, Res<Time<Real>>),
    mut slot: NonSendMut<SceneSlot>,
    mut redraw: ResMut<RedrawState>,
) {
    let is_guided = lesson.is_active() || simulation.is_on_detour();
    if slot.chosen_for.replace((simulation.run, is_guided)) != Some((simulation.run, is_guided)) {
        let scene = Scene::of(&simulation.source, None).filter(|_| !is_guided);
        if slot.open.scene != scene {
            slot.open = OpenScene::new(scene);
        }
    }
    let (began, budget) = (Instant::now(), (time.delta() / 3).clamp(BUDGET.0, BUDGET.1));
    while slot.open.advance(simulation.as_run()) {
        slot.slices += 1;
        redraw.wake();
        if began.elapsed() >= budget {
            break;
        }
    }
}
