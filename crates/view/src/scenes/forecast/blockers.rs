//! The nodes that the scheduler has reserved for a pending job, and the running jobs that have to leave them.

use switchyard_model::{SharedSort, SimDuration, SimTime};
use switchyard_scene::reservation::latest_end;
use switchyard_scheduler::Reservation;
use switchyard_sim::{JobRecord, World};

use crate::now::Row;

pub(super) struct Blockers<'a> {
    pub reservation: &'a Reservation,
    /// In the order in which their time limits end.
    pub jobs: Vec<&'a JobRecord>,
}

impl<'a> Blockers<'a> {
    /// `snapshot` is the world at the time of the snapshot. Its plan doesn't apply to a what-if, or to a job that is pending
    /// for a reason that the simulation can't reproduce.
    pub(super) fn of(snapshot: &'a World, row: &Row) -> Option<Self> {
        let plan = snapshot.plan().filter(|_| row.beside.is_empty() && row.unknowns.is_empty())?;
        let reservation = plan
            .reservations
            .iter()
            .find(|reservation| reservation.job == row.job && !reservation.nodes.is_empty())?;
        let mut jobs: Vec<_> =
            reservation.waits_for.iter().filter_map(|job| snapshot.cluster_state().job(*job)).collect();
        jobs.shared_sort_by_key(|job| latest_end(job));
        (!jobs.is_empty()).then_some(Blockers { reservation, jobs })
    }

    /// When the last of the jobs has to end, if that is well before `latest_start`, so that they alone don't explain the wait.
    pub(super) fn end_before(&self, latest_start: SimTime) -> Option<SimTime> {
        Some(latest_end(self.jobs.last()?))
            .filter(|end| latest_start.since(*end) > SimDuration::from_secs(300))
    }
}
