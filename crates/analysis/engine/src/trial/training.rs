//! Where the time of a workload's training run went.

use serde::{Deserialize, Serialize};
use switchyard_model::{Job, Oracle, Outcome, Reliability, SimDuration, SimTime};
use switchyard_scheduler::Run;
use switchyard_settings::mix::TRAINING_JOB;

/// The times are in seconds, and the last six add up to the first.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Training {
    pub is_finished: bool,
    pub interruptions: u32,
    /// From its submission to its end, or until the replay stopped.
    pub secs: f64,
    pub useful: f64,
    pub slowdown: f64,
    pub writing: f64,
    pub lost: f64,
    pub restarting: f64,
    pub pending: f64,
}

impl Training {
    /// `until` is when the replay stopped waiting for the job.
    pub(crate) fn of(job: &Job, run: &Run, reliability: &Reliability, until: SimTime) -> Training {
        let attempts = || run.spans.iter().filter(|span| span.job == TRAINING_JOB);
        let end = attempts().find(|span| span.outcome == Outcome::Completed).map(|span| span.end);
        let (secs, work) =
            (end.unwrap_or(until).as_secs_f64(), Oracle::new().runtime(&job.truth).as_secs_f64());
        let (mut running, mut writing, mut restarting, mut unsaved) = (0.0, 0.0, 0.0, 0.0);
        for span in attempts() {
            // Checkpoints follow the clock, so an attempt's length tells how it spent its time, whatever its speed.
            let length = span.end.since(span.start);
            let spent = reliability
                .progress(span.start, length, SimDuration::ZERO, span.attempt > 1)
                .time_spent(span.end);
            running += length.as_secs_f64();
            writing += spent.writing.as_secs_f64();
            restarting += spent.restart.as_secs_f64();
            if span.outcome != Outcome::Completed {
                unsaved += spent.unsaved.as_secs_f64();
            }
        }
        // A preempted job may keep more than it had saved.
        let rest = (running - writing - restarting - work).max(0.0);
        let lost = unsaved.min(rest);
        Training {
            is_finished: end.is_some(),
            interruptions: attempts().filter(|span| span.outcome == Outcome::NodeFail).count() as u32,
            secs,
            useful: work,
            slowdown: (rest - lost).round(),
            writing,
            lost,
            restarting,
            pending: (secs - running).max(0.0).round(),
        }
    }
}
