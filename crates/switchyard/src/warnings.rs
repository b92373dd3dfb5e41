//! Decides which results deserve a warning. The readers and the replay report their own.
//!
//! # The warnings, by their names in Python
//!
//! - **`DroppedJobsWarning`:** The reader skipped jobs, for example because they have no runtime or hadn't started,
//!   or pods that fit no node or are outside the simulated queues. Job steps and repeated rows don't count.
//! - **`NeverStartedWarning`:** Jobs never started, so the metrics leave them out. A `Cluster` warns in `finish()`.
//!   Jobs that are pending at `stop_after` don't count.
//! - **`PoorFitWarning`:** `replay`, `compare` or `what_if` doesn't reproduce the waits that the trace recorded.
//! - **`SwitchyardWarning`:** Anything else, such as a `Cluster` that continues after its scheduler has failed.

use std::sync::Arc;

use switchyard_engine::compare::Runs;
use switchyard_engine::what_if::Answer;
use switchyard_format::counted;
use switchyard_inputs::{Session, WarningKind, WarningListener};
use switchyard_runs::recorded::Check;
use switchyard_scheduler::Stopped;
use switchyard_sim::{JobState, World};

use crate::{Simulation, keywords};

impl Simulation {
    /// Calls `listener` with each warning that a result may mislead: jobs were dropped or never started, or the simulation
    /// fits the recorded waits poorly. A [`Cluster`](crate::Cluster) keeps calling it.
    pub fn on_warning(mut self, listener: impl Fn(WarningKind, &str) + Send + Sync + 'static) -> Simulation {
        self.session.set_warning_listener(Arc::new(move |kind, message| {
            listener(kind, &keywords::in_message(message));
        }));
        self
    }
}

pub(crate) fn about_fit(check: Option<&Check>, session: &Session) {
    if let Some(warning) = check.and_then(Check::warning) {
        session.warn(WarningKind::PoorFit, &warning);
    }
}

/// Warns about jobs that never started. `sides` has each side's name, and the most jobs that never started in one of its runs.
fn about_sides<'a>(sides: impl Iterator<Item = (&'a str, usize)>, runs: usize, session: &Session) {
    let (most, each) = if runs > 1 { ("up to ", " per run") } else { ("", "") };
    let sides = sides.filter(|(_, count)| *count > 0);
    let sides: Vec<_> =
        sides.map(|(name, count)| format!("{most}{}{each} with {name}", counted(count, "job"))).collect();
    if !sides.is_empty() {
        let message =
            format!("Some jobs never started, so the metrics leave them out: {}.", sides.join(", "));
        session.warn(WarningKind::NeverStarted, &message);
    }
}

pub(crate) fn about_comparison(Runs { design, trials, .. }: &Runs, session: &Session) {
    let sides = design.policies.iter().zip(trials).map(|(policy, trials)| {
        // The jobs that were pending at `stop_after` might still have started.
        let finished = trials.iter().filter(|trial| trial.stopped != Some(Stopped::Until));
        (&*policy.name, finished.map(|trial| trial.summary.never_started).max().unwrap_or(0))
    });
    about_sides(sides, design.replicates.len(), session);
}

pub(crate) fn about_answer(answer: &Answer, runs: usize, session: &Session) {
    about_fit(answer.check.as_ref(), session);
    about_sides(["the baseline", "the change"].into_iter().zip(answer.never_started), runs, session);
}

/// Warns about jobs that never started in a live cluster in which nothing makes progress any more.
pub(crate) fn about_finished(world: &World, warn: &WarningListener) {
    let records = world.cluster_state().jobs().values();
    let count = records.filter(|job| job.state == JobState::Pending && job.attempt == 0).count();
    if count > 0 {
        warn(
            WarningKind::NeverStarted,
            &format!("{} never started. The table of jobs has the reasons.", counted(count, "job")),
        );
    }
}
