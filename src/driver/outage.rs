//! Replays an outage of the metrics with the other rule, and paces the failures that take very long or very little time.

use switchyard_actions::intent_error::IntentError;
use switchyard_actions::operations::{Failure, with_other_rule};
use switchyard_model::SimDuration;
use switchyard_sim::operations::reaper::{CANCEL_AFTER, WARM_UP, WINDOW};

use super::Simulation;

/// A failure plays out in about this many seconds on the wall clock.
const STORY_SECS: f64 = 15.0;

impl Simulation {
    /// Starts a branch at the outage, and heads back to the moment that is shown.
    pub(super) fn replay_outage(&mut self) -> Result<(), IntentError> {
        let now = self.playback.goal().unwrap_or(self.world().now());
        let (kept, mut later) = with_other_rule(self.world()).ok_or(IntentError::NoOutage)?;
        // The scenario's own interventions happen again by themselves.
        let at = later[0].at;
        later.retain(|one| one.at == at || !self.source.scenario.interventions.contains(one));
        later.extend(self.timeline.upcoming().cloned());
        self.timeline.branch_before(kept, "with the other rule");
        self.timeline.repeat(later);
        self.timeline.run_until(at, u64::MAX, 0.0);
        self.go_to(now);
        self.catches_up_to = self.playback.goal();
        self.pace_failure();
        Ok(())
    }

    /// The reaper takes hours to cancel a job, while the health checks only pass for a moment after a key rotation.
    pub(super) fn pace_failure(&mut self) {
        let world = self.timeline.world();
        let Some(failure) = Failure::leading(world).filter(|failure| failure.is_active(world)) else {
            return;
        };
        let length = match failure {
            Failure::Metrics => WARM_UP + CANCEL_AFTER + WINDOW,
            Failure::Key => SimDuration::from_micros(world.timing().suspect_micros),
            Failure::Storage | Failure::StateDirectory => return,
        };
        let speed = (length.as_secs_f64() / STORY_SECS).ceil();
        self.playback.pace_wait(failure.since(world).map(|since| (since..since + length, speed)));
    }
}
