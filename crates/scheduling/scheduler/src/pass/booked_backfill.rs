//! FCFS, EASY and conservative backfill on [`Bookings`](super::bookings::Bookings), for clusters where free resource
//! counts don't determine whether a job fits.
//!
//! A job starts if it fits beside all reservations. The disciplines differ only in which pending jobs get one.

use std::collections::BTreeMap;

use switchyard_model::{JobId, Placement, SharedSort, SimTime};

use super::Pass;
use super::explain::PassOutcome;
use crate::forecast::forecast;
use crate::queue::reservation;
use crate::releases::Releases;
use crate::state::Note;
use crate::timetable::amounts;
use crate::{Discipline, Pending, Reservation, SchedulerState};

/// The reservations of the last pass.
#[derive(Clone, Debug, Default)]
pub(crate) struct BookedBackfill(BTreeMap<JobId, (SimTime, Placement)>);

impl BookedBackfill {
    pub(crate) fn notes(&self) -> Vec<(JobId, Note)> {
        let note =
            |(at, placement): &(SimTime, Placement)| Note::Reserved { at: *at, placement: placement.clone() };
        self.0.iter().map(|(job, reserved)| (*job, note(reserved))).collect()
    }

    pub(crate) fn restore(&mut self, state: &SchedulerState) {
        for (job, note) in state.notes() {
            if let Note::Reserved { at, placement } = note {
                self.0.insert(job, (*at, placement.clone()));
            }
        }
    }

    pub(crate) fn run(&mut self, pass: &mut Pass<'_>) {
        let discipline = pass.policy.discipline;
        let is_strict = discipline == Discipline::Strict;
        let before = std::mem::take(&mut self.0);
        if discipline.is_conservative() && !discipline.guarantees().replans {
            self.keep(before, pass);
        }
        // The first pending job for each set of nodes.
        let mut heads: Vec<&Pending> = Vec::new();
        let mut pending = Vec::new();
        let skip = pass.skip();
        for entry in pass.ranking.entries_except(&skip) {
            let Some(job) = pass.job_of(entry) else { continue };
            if self.0.remove(&job.spec.id).is_some() {
                pass.room.cancel_reservations(Some(job.spec.id));
            }
            let competes = |head: &&&Pending| {
                head.reservation() == job.reservation() && head.machines.meets(&job.machines)
            };
            let head = heads.iter().find(competes).map(|head| head.spec.id);
            let has_licenses = pass.room.bookings.as_ref().is_some_and(|all| all.has_licenses(job, pass.now));
            let outcome = match (pass.ineligibility(job), head) {
                (Some(outcome), _) => outcome,
                (None, Some(head)) if is_strict => PassOutcome::BehindHead { head },
                (None, _) if !has_licenses => PassOutcome::NoRoom,
                (None, _) => match pass.attempt(job, None) {
                    Ok(placement) => {
                        pass.start(job, placement, head.is_some());
                        continue;
                    }
                    Err(outcome) => outcome,
                },
            };
            pending.push((job, outcome));
            if !matches!(outcome, PassOutcome::NoRoom | PassOutcome::BehindHead { .. }) {
                continue;
            }
            if !is_strict && (head.is_none() || discipline.is_conservative()) {
                let Some((at, placement)) = pass.room.earliest_booking(job, pass.now) else { continue };
                self.reserve(job, at, placement, pass);
            }
            if heads.iter().all(|head| head.machines.id != job.machines.id) {
                heads.push(job);
            }
        }
        self.report(&pending, pass);
    }

    /// Restores the previous pass's reservations that still fit, so that their jobs' start times can only move earlier.
    fn keep(&mut self, before: BTreeMap<JobId, (SimTime, Placement)>, pass: &mut Pass<'_>) {
        let mut before: Vec<_> = before.into_iter().collect();
        before.shared_sort_by_key(|(_, (at, _))| *at);
        for (id, (at, placement)) in before {
            let (Some(job), at) = (pass.cluster.pending_job(id), at.max(pass.now)) else { continue };
            let has_room = placement.0.iter().all(|share| {
                let usable = pass.room.usable_at(job, share.node, at, &[]);
                usable.is_some_and(|(free, gpus)| {
                    free.covers(&share.resources()) && share.gpus.minus(gpus).is_empty()
                })
            });
            if has_room && pass.ineligibility(job).is_none() {
                self.reserve(job, at, placement, pass);
            }
        }
    }

    fn reserve(&mut self, job: &Pending, at: SimTime, placement: Placement, pass: &mut Pass<'_>) {
        pass.room.book(job, &placement, at, true);
        self.0.insert(job.spec.id, (at, placement));
    }

    /// Notes the reservations, why each job is pending, and when it is expected to start.
    fn report<'a>(&self, pending: &[(&'a Pending, PassOutcome)], pass: &mut Pass<'a>) {
        pass.room.cancel_reservations(None);
        if !pass.explains {
            let bare = |job: JobId| Some(Reservation::bare(job, self.0.get(&job)?.0));
            return pass.reservations.extend(pending.iter().find_map(|(job, _)| bare(job.spec.id)));
        }
        for &(job, mut outcome) in pending {
            let id = job.spec.id;
            if let (PassOutcome::NoRoom, Ok(wanted)) = (outcome, pass.attempt(job, None)) {
                let others = self.0.iter().filter(|(other, _)| **other != id);
                let is_elsewhere =
                    |reserved: &Placement| wanted.nodes().all(|node| reserved.share_of(node).is_none());
                if let Some((&head, &(until, _))) = others.min_by_key(|(_, (at, on))| (is_elsewhere(on), *at))
                {
                    outcome = PassOutcome::WouldDelay { head, until };
                }
            }
            pass.note(job, outcome);
            if let Some((at, placement)) = self.0.get(&id) {
                let releases = Releases::of(pass);
                let reserved = reservation(job, *at, pass.room, &releases, Some(amounts(placement)));
                pass.reservations.push(reserved);
                pass.expect(id, *at);
            }
        }
        forecast(pass);
    }

    /// When the next reservation begins.
    pub(crate) fn wake_at(&self, now: SimTime) -> Option<SimTime> {
        self.0.values().map(|(at, _)| *at).filter(|at| *at > now).min()
    }
}
