//! Tracks the runtime and saved work of a job's earlier attempts, for custom schedulers.

use std::sync::Arc;

use switchyard_model::{JobId, Placement, SimDuration, SimTime};

use super::{Change, Cluster, Handle, Pending, Place, Running, request_of};

/// The totals of a job's earlier attempts.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct History {
    /// How long the job's earlier attempts ran in total.
    pub(crate) ran: SimDuration,
    /// The work that was saved when a custom scheduler last preempted the job. The job needs that much less of its time limit.
    pub(crate) saved: SimDuration,
}

impl Cluster {
    /// Adds to the time that the earlier attempts of a pending job have run.
    pub fn add_attained(&mut self, job: JobId, time: SimDuration) {
        self.change_history(job, |history| history.ran += time);
    }

    /// Sets the work that a pending job has saved, after a custom scheduler has preempted it.
    pub fn set_saved(&mut self, job: JobId, work: SimDuration) {
        self.change_history(job, |history| history.saved = work);
    }

    fn change_history(&mut self, job: JobId, change: impl FnOnce(&mut History)) {
        if let Some(&Place::Pending(Handle(index))) = self.places.get(&job)
            && let Some(pending) = self.pending.get_mut(index)
        {
            change(&mut pending.history);
            self.journal.note(Change::Job(job));
        }
    }
}

impl Pending {
    /// The job's time limit, minus the work that earlier attempts have saved.
    pub(crate) fn time_left(&self) -> SimDuration {
        self.spec.limit - self.history.saved
    }

    /// Converts the pending job into a running one that starts `now`.
    pub(crate) fn into_running(self, placement: Placement, now: SimTime) -> Running {
        Running {
            expected_end: now + self.time_left(),
            spec: self.spec,
            submitted: self.submitted,
            attempt: self.attempt,
            start: now,
            placement,
            is_preempted: false,
            was_given: None,
            machines: self.machines,
            rules: self.rules,
            options: self.options,
            history: self.history,
        }
    }
}

impl Running {
    /// This job as it would be if it were requeued to the back of the queue `now`. The copy is in no cluster's queue, so
    /// its handle is meaningless.
    pub(crate) fn to_pending(&self, now: SimTime, keeps_work: bool) -> Pending {
        let (History { ran, saved }, elapsed) = (self.history, now.since(self.start));
        let is_exclusive = self.rules.as_ref().is_some_and(|rules| rules.exclusive);
        Pending {
            spec: Arc::clone(&self.spec),
            submitted: now,
            not_before: SimTime::ZERO,
            attempt: self.attempt + 1,
            request: request_of(&self.spec, &self.machines, is_exclusive),
            machines: Arc::clone(&self.machines),
            handle: Handle::default(),
            rules: self.rules.clone(),
            options: self.options.clone(),
            history: History { ran: ran + elapsed, saved: if keeps_work { saved + elapsed } else { saved } },
        }
    }
}
