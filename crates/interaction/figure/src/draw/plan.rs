//! The scheduler's plan, which assumes that jobs use their whole time limits, and where the run will differ from it.
//!
//! A Gantt chart and its sentence both get their times from here, so that they agree.

use switchyard_model::{JobId, SimTime};
use switchyard_scheduler::Reservation;
use switchyard_sim::{Attempt, JobState};

use super::Scene;
use crate::outlook::attempts;

const MOST_RESERVATIONS: usize = 3;

impl Scene<'_> {
    pub(super) fn is_pending(&self, job: JobId) -> bool {
        self.job(job).is_some_and(|job| job.state == JobState::Pending)
    }

    /// The reservations that are drawn.
    pub(super) fn reservations(&self) -> impl Iterator<Item = &Reservation> {
        let all = self.world.plan().into_iter().flat_map(|plan| &plan.reservations);
        all.filter(|held| self.is_pending(held.job) && !held.nodes.is_empty()).take(MOST_RESERVATIONS)
    }

    /// When a pending job really starts, if that is before the figure ends.
    pub(super) fn next_start(&self, job: JobId) -> Option<SimTime> {
        self.outlook.own.start_after(job, self.world.now()).map(|(at, _)| at)
    }

    /// The time of a job's reservation, unless the job is known to start then.
    pub(super) fn differing_reservation(&self, job: JobId) -> Option<SimTime> {
        let at = self.reservations().find(|held| held.job == job)?.at;
        self.next_start(job).is_none_or(|start| self.clock(start) != self.clock(at)).then_some(at)
    }

    /// The last job that ends before its time limit between now and `start`, if the plan is out of date by then.
    pub(super) fn ends_early_before(&self, start: SimTime) -> Option<JobId> {
        let is_early =
            |held: &Reservation| self.next_start(held.job).is_some_and(|at| at < held.at && at <= start);
        let (future, has_moved) = (&self.outlook.own.world, self.reservations().any(is_early));
        let early_end = |attempt: &Attempt| {
            let end = attempt.until.filter(|end| self.world.now() < *end && *end <= start)?;
            let limit = attempt.from + future.cluster_state().job(attempt.job)?.spec.limit;
            (limit > if has_moved { end } else { start }).then_some((end, attempt.job))
        };
        attempts(future).filter_map(early_end).max().map(|(_, job)| job)
    }
}
