//! Works out the rest of the day for the Inference view, over several frames.

use std::time::Duration;

use bevy::prelude::*;
use switchyard_controls::intent::Tab;
use switchyard_view::inference::Outlook;

use super::start_times::ForecastSteps;
use crate::driver::Simulation;
use crate::platform::clock::Instant;
use crate::state::page::Page;
use crate::state::redraw::RedrawState;

/// The time budget per frame. `IN_HASTE` applies while the run is seeking anyway.
const BUDGET: Duration = Duration::from_millis(8);
const IN_HASTE: Duration = Duration::from_millis(40);

/// The outlook, and the number of its run. It can't be sent between threads.
#[derive(Default)]
pub(super) struct DayOutlook(pub Option<(u64, Outlook)>);

pub(super) fn advance(
    (simulation, page, time): (Res<Simulation>, Res<Page>, Res<Time<Real>>),
    mut outlook: NonSendMut<DayOutlook>,
    mut steps: ResMut<ForecastSteps>,
    mut redraw: ResMut<RedrawState>,
) {
    outlook.0.take_if(|(run, _)| *run != simulation.run_id);
    let newest = simulation.timeline().history().world();
    if page.details() != Some(Tab::Inference) || newest.services().is_none() {
        return;
    }
    let (began, playback) = (Instant::now(), &simulation.playback);
    // A machine that draws slowly would otherwise take minutes to finish the day.
    let share = (time.delta() / 4).clamp(BUDGET, IN_HASTE);
    let budget = if playback.seek_target().is_some() { IN_HASTE } else { share };
    let actions = simulation.timeline().course();
    outlook.0.take_if(|(_, outlook)| !outlook.fits(newest, &actions));
    let (_, outlook) = outlook.0.get_or_insert_with(|| {
        (simulation.run_id, Outlook::new(&simulation.source.scenario, newest, &actions))
    });
    while outlook.advance(simulation.world()) {
        steps.0 += 1;
        redraw.wake();
        if began.elapsed() >= budget {
            break;
        }
    }
}
