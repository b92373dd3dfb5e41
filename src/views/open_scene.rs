//! Keeps the viewer of the open scene, and works on its predictions in each frame.

use std::time::Duration;
use switchyard_controls::location::Tool;

use bevy::prelude::*;
use switchyard_controls::scenes::SceneRun;
use switchyard_view::scenes::{Run, SceneViewer};

use crate::driver::{FrameCost, Simulation};
use crate::features::labs::Labs;
use crate::platform::clock::Instant;
use crate::state::page::Page;
use crate::state::redraw::RedrawState;

/// Predictions get a third of each frame within these bounds, so that they also finish on a machine that draws slowly.
const BUDGET: (Duration, Duration) = (Duration::from_millis(8), Duration::from_millis(40));
/// While a rerun catches up, they stop this far into the frame, or halfway through a slow one.
const RERUN_DEADLINE: Duration = Duration::from_millis(22);

/// The open scene's viewer and its background work. It can hold a replay, which can't be sent between threads.
pub(crate) struct SceneSlot {
    pub(crate) viewer: SceneViewer,
    /// Counts the slices of work, so that views can tell when there is more to show.
    pub(crate) slices: u64,
}

impl Default for SceneSlot {
    fn default() -> Self {
        SceneSlot { viewer: SceneViewer::new(None), slices: 0 }
    }
}

impl Simulation {
    pub(crate) fn as_run(&self) -> Run<'_> {
        let goal = self.playback.seek_target();
        Run {
            number: self.run_id,
            scene: self.scene(),
            source: &self.source,
            time: self.timeline(),
            twin: self.twin(),
            goal,
            is_playing: self.playback.is_playing(),
            forecast: None,
            surveys: None,
            colors: self.scene_builder.job_colors(),
        }
    }
}

pub(crate) fn advance(
    (simulation, time): (Res<Simulation>, Res<Time<Real>>),
    (cost, page, labs): (Res<FrameCost>, Res<Page>, Res<Labs>),
    mut slot: NonSendMut<SceneSlot>,
    mut redraw: ResMut<RedrawState>,
) {
    let is_guided = page.is_in_lesson() || simulation.is_on_detour();
    // A lab or a detour has its own captions for the cluster, and a lab names the scene that it wants.
    let scene = simulation.scene().filter(|scene| !is_guided || scene.covers_cluster()).map(|scene| scene.id);
    let scene = labs.view().and_then(|lab| lab.scene).or(scene);
    // A scene that also has a run of its own stays beside Details, but not in a lab.
    let is_shown = |tool: &Tool| match tool.scene().definition().run {
        SceneRun::Any { .. } => page.shows(*tool) && !page.is_in_replay(),
        _ => !is_guided,
    };
    let scene = page.tool().filter(is_shown).map(Tool::scene).or(scene);
    if slot.viewer.scene != scene {
        slot.viewer = SceneViewer::new(scene);
    }
    let (began, mut budget) = (Instant::now(), (time.delta() / 3).clamp(BUDGET.0, BUDGET.1));
    if simulation.is_catching_up() {
        let deadline = RERUN_DEADLINE.max(time.delta() / 2);
        budget = budget.min(deadline.saturating_sub(Duration::from_secs_f64(cost.elapsed_secs())));
    }
    while slot.viewer.advance(simulation.as_run()) {
        slot.slices += 1;
        redraw.wake();
        if began.elapsed() >= budget {
            break;
        }
    }
}
