//! Updates the timetable incrementally between passes, as long as everything goes as planned.

use switchyard_model::{JobId, SharedSort};

use super::{Booking, Conservative};
use crate::pass::Pass;
use crate::timetable::planned_length;

impl Conservative {
    /// Updates the timetable incrementally and moves jobs up. Returns whether capacity was freed early, or
    /// `None` if the timetable must be rebuilt.
    pub(super) fn apply_changes(&mut self, pass: &Pass<'_>, planned: &[JobId]) -> Option<bool> {
        let changes = pass.changes;
        let late = pass.cluster.running().next().is_some_and(|job| job.expected_end <= pass.now);
        // A job with a new time limit has left the queue and come back.
        let has_new_limit = |booking: &Booking| {
            let job = pass.cluster.pending_job(booking.who.key.job);
            job.is_some_and(|job| planned_length(job.spec.limit) != booking.who.length())
        };
        let resized = !changes.withdrawn.is_empty() && self.reserved.iter().any(has_new_limit);
        if changes.anew || changes.service || late || resized || !self.went_as_planned(pass, planned) {
            return None;
        }
        self.table.forget_before(pass.now);
        // The queue tracker reports a job that started and ended between two passes as withdrawn.
        let ended = changes.ended.iter().chain(&changes.withdrawn);
        let mut ended: Vec<JobId> = ended.copied().filter(|job| self.running.contains_key(job)).collect();
        ended.shared_sort();
        let mut freed = false;
        for job in ended {
            let held = self.running.remove(&job)?;
            self.table.give(pass.now, held.until, &held.claim());
            self.freed_capacity.add_all(pass.now, held.until, &held.on);
            self.move_up_all(pass);
            freed |= held.until > pass.now;
        }
        for job in &changes.withdrawn {
            self.unblock(*job);
            self.aside.retain(|who| who.key.job != *job);
            if let Some(booking) = self.reserved.remove(*job) {
                let (from, until) = (booking.slot.at, booking.until());
                self.table.give(from, until, &booking.who.claim(&booking.slot));
                self.freed_capacity.add_all(from, until, &booking.slot.on);
                self.move_up_all(pass);
                freed = true;
            }
        }
        Some(freed)
    }

    /// Whether exactly the planned jobs started, on time, and no job missed its reservation.
    fn went_as_planned(&mut self, pass: &Pass<'_>, planned: &[JobId]) -> bool {
        let begun = std::mem::take(&mut self.begun);
        let changes = pass.changes;
        let as_planned = |job: JobId| match (self.running.get(&job), pass.cluster.running_job(job)) {
            (Some(held), Some(job)) => held.until == job.start + planned_length(job.spec.limit),
            // The job has already ended or was requeued.
            (Some(_), None) => pass.cluster.pending_job(job).is_none() && changes.withdrawn.contains(&job),
            _ => false,
        };
        let went = begun.iter().all(|booking| as_planned(booking.who.key.job))
            && begun.len() == planned.len()
            && changes.started.iter().all(|job| planned.contains(job))
            && self.reserved.iter().all(|booking| booking.slot.at >= pass.now);
        if !went {
            self.begun = begun;
        }
        went
    }
}
