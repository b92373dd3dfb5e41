//! Starts a replay on a cluster that already has running jobs.

use switchyard_model::{
    CompactPlacement, InitialState, JobId, Outcome, SharedSort, SimDuration, SimTime, StartedJob,
};

use super::Span;
use super::driver::Driver;
use crate::ClusterError;

/// How much longer a job runs if it is already past its expected end when the replay resumes.
const ANY_MOMENT: SimDuration = SimDuration::from_secs(1);

impl Driver {
    pub(super) fn resume(&mut self, initial: &InitialState) -> Result<(), ClusterError> {
        (self.now, self.stirred, self.first_pass) = (initial.at, initial.at, Some(initial.at + ANY_MOMENT));
        for job in self.jobs.iter().take_while(|job| job.spec.submit <= initial.at) {
            self.cluster.submit(job.spec.clone(), job.spec.submit)?;
            self.submitted += 1;
        }
        let mut running: Vec<&StartedJob> = initial.running.iter().collect();
        running.shared_sort_by_key(|started| (started.start, started.job));
        for &StartedJob { job, start, ref placement } in running {
            self.cluster.start(job, placement.clone(), start)?;
            if let Some(planned) = self.planned(job) {
                let deadline = planned.deadline(start);
                let (end, outcome) = planned.ending(&planned.progress(start), deadline);
                self.adopt(job, end, outcome, deadline);
            }
        }
        self.unused.down_from = initial.at;
        for out in &initial.unavailable {
            self.cluster.set_available(out.node, false);
        }
        initial.held.iter().try_for_each(|job| self.cluster.hold(*job))
    }

    /// Starts tracking a job that was already running when the replay or forecast began.
    pub(super) fn adopt(&mut self, job: JobId, end: SimTime, outcome: Outcome, deadline: SimTime) {
        let Some(running) = self.cluster.running_job(job) else { return };
        let is_overdue = end <= self.now && running.start < self.now;
        let end = if is_overdue { self.now + ANY_MOMENT } else { end };
        let span = Span {
            job,
            attempt: running.attempt,
            submit: running.spec.submit,
            eligible: running.submitted,
            start: running.start,
            end,
            placement: CompactPlacement::from(&running.placement),
            backfilled: false,
            outcome,
            preempted_at: None,
        };
        self.track(span, deadline);
        self.started += 1;
    }
}
