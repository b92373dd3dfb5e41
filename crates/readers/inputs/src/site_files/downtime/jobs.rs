//! Works out from the jobs of a trace who could use each recorded reservation.

use std::sync::Arc;

use switchyard_model::{AdvanceReservation, JobSpec};
use switchyard_traces::downtime::Period;
use switchyard_workload::Workload;

fn requested(trace: &Workload) -> impl Iterator<Item = (&JobSpec, &str)> {
    trace.jobs.iter().filter_map(|job| Some((&*job.spec, job.spec.terms.reservation.as_deref()?)))
}

/// Completes a name that sacctmgr truncated, if a job requested it.
pub(super) fn full_name<'a>(name: &'a str, trace: &'a Workload) -> &'a str {
    let complete = |start| requested(trace).map(|(_, full)| full).find(|full| full.starts_with(start));
    name.strip_suffix('+').and_then(complete).unwrap_or(name)
}

/// Opens a reservation to the users whose jobs requested it or, if the trace doesn't say, to its accounts.
pub(super) fn admit(reservation: &mut AdvanceReservation, period: &Period, trace: &Workload) {
    for (spec, name) in requested(trace) {
        if reservation.recorded_name() == Some(name) && !reservation.users.contains(&spec.user) {
            reservation.users.push(Arc::clone(&spec.user));
        }
    }
    if requested(trace).next().is_none() {
        reservation.accounts.clone_from(&period.accounts);
    }
}

/// Whether anything tells which jobs ran in these reservations.
pub(super) fn can_be_matched(reservations: &[AdvanceReservation], trace: &Workload) -> bool {
    requested(trace).next().is_some() || reservations.iter().any(|one| !one.accounts.is_empty())
}
