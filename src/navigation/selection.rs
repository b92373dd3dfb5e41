//! Ends the selection of a job shortly after the job ends.

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_controls::location::{Navigate, Tool};
use switchyard_model::{JobId, SimDuration};
use switchyard_sim::JobState;

use crate::driver::Simulation;
use crate::state::page::{Navigator, Page};

/// Leaves a visitor time to read how the job ended, and a host page time to ask.
const SHOWN_AFTER_END: SimDuration = SimDuration::from_secs(300);

/// A job that had already ended can still be selected, such as from the events or by a link. So this waits for the `watched`
/// job of a run, which was unfinished while it was selected.
pub(super) fn end_with_job(
    (simulation, page): (Res<Simulation>, Res<Page>),
    mut watched: Local<Option<(u64, JobId)>>,
    mut commands: Commands,
) {
    // A lesson, a forecast and two schedulers side by side go on to talk about the job.
    let is_subject = page.is_in_lesson() || page.shows(Tool::Forecast) || simulation.twin().is_some();
    let Some(Thing::Job(job)) = page.selected().filter(|_| !is_subject) else { return *watched = None };
    let (selected, record) = (Some((simulation.run_id, job)), simulation.world().cluster_state().job(job));
    if let Some(record) = record.filter(|record| matches!(record.state, JobState::Finished(_))) {
        let is_old = simulation.world().now().since(record.ended_at) >= SHOWN_AFTER_END;
        if is_old && page.details().is_none() && watched.take() == selected {
            commands.navigate(Navigate::Preselect(None));
        }
    } else if simulation.playback.goal().is_none() && !simulation.is_placeholder {
        *watched = selected;
    }
}
