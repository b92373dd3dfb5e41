//! Estimates the start times of pending jobs from time limits, for disciplines that don't plan them.

use std::collections::{BTreeMap, VecDeque};

use switchyard_model::{DependencyKind, JobId, SharedSort, SimTime};

use crate::Pending;
use crate::cluster::Met;
use crate::pass::Pass;
use crate::pass::eligibility::Ineligible;
use crate::timetable::{
    Claim, Slot, SlotRequest, Timetable, amounts, needs_only_total_capacity, planned_length,
};

/// The maximum number of jobs that get a forecast.
const JOBS_MAX: usize = 1000;
/// The limit on forecast jobs multiplied by cluster nodes, since each job may have to be tried on each node.
const TRIES_MAX: usize = 1 << 18;
/// This many jobs get a forecast however large the cluster is.
const JOBS_MIN: usize = 50;

/// Estimates when the pending jobs would start, in queue order, if every job ran to its limit and no others
/// arrived. A job with a reservation starts by that time. Without backfill, no job starts before those ahead
/// of it.
pub(crate) fn forecast(pass: &mut Pass<'_>) {
    if !pass.forecasts {
        return;
    }
    pass.with_topology(|pass| match pass.room.bookings {
        Some(_) => forecast_on_bookings(pass),
        None => forecast_on_timetable(pass),
    });
}

fn forecast_on_timetable(pass: &mut Pass<'_>) {
    let fleet = pass.cluster.nodes().len().max(1);
    let most = (TRIES_MAX / fleet).clamp(JOBS_MIN, JOBS_MAX);
    let waiting: Vec<&Pending> = pass.eligible_jobs().take(most).collect();
    let held = pass.held_back().map(|(job, _)| job).take(most);
    let by_node =
        waiting.iter().copied().chain(held).any(|job| !needs_only_total_capacity(job, pass.cluster));
    let mut table = after_starts(pass, by_node);
    // A job that doesn't fit now won't fit until something ends.
    let Some(next) = table.sums().next_rise(pass.now) else { return expect_released(pass, table) };
    let mut from = next;
    for job in waiting {
        let promised = pass.reservations.iter().find(|promise| promise.job == job.spec.id);
        let promised = promised.map(|promise| promise.at);
        let earliest = promised.map_or(from, |at| at.max(from));
        let Some(slot) = table.earliest(&SlotRequest { job, from: earliest, before: SimTime::MAX }) else {
            continue;
        };
        let at = promised.unwrap_or(slot.at);
        pass.expect(job.spec.id, at);
        book(&mut table, job, slot.at, &slot);
        from = if pass.policy.has_backfill() { next } else { slot.at };
    }
    expect_released(pass, table);
}

/// Forecasts start times from detailed per-node allocations, for clusters where free resource counts can't show whether
/// a job fits.
fn forecast_on_bookings(pass: &mut Pass<'_>) {
    let mut from = pass.now;
    for job in pass.eligible_jobs().take(JOBS_MIN).collect::<Vec<_>>() {
        let promised =
            pass.reservations.iter().find(|promise| promise.job == job.spec.id).map(|promise| promise.at);
        let Some((at, placement)) = pass.room.earliest_booking(job, promised.unwrap_or(from)) else {
            continue;
        };
        pass.room.book(job, &placement, at, true);
        pass.expect(job.spec.id, promised.unwrap_or(at));
        if !pass.policy.has_backfill() {
            from = at;
        }
    }
    pass.room.cancel_reservations(None);
}

/// The capacity left by the running jobs and those that this pass starts.
fn after_starts(pass: &Pass<'_>, by_node: bool) -> Timetable {
    let mut table = Timetable::of_running(pass.cluster, by_node, pass.now);
    for (job, start) in &pass.starts {
        let (total, on) = (start.placement.total(), amounts(&start.placement));
        let claim = Claim { total: &total, on: &on, licenses: job.licenses() };
        table.take(pass.now, end_of(job, pass.now), &claim);
    }
    table
}

/// Returns a copy of `table`. If an ineligible job needs per-node planning, rebuilds it by node with the
/// other pending jobs booked at the times in `promises`.
pub(crate) fn with_other_bookings(
    pass: &Pass<'_>,
    table: &Timetable,
    mut promises: Vec<(SimTime, &Pending)>,
) -> Timetable {
    let solid = |(job, _): (&Pending, Ineligible)| !needs_only_total_capacity(job, pass.cluster);
    if table.is_by_node() || !pass.held_back().any(solid) {
        return table.clone();
    }
    let mut table = after_starts(pass, true);
    promises.shared_sort_by_key(|(at, _)| *at);
    for (at, job) in promises.into_iter().take(JOBS_MAX) {
        if let Some(slot) = table.slot_at(job, at) {
            book(&mut table, job, at, &slot);
        }
    }
    table
}

/// Estimates the starts of jobs that become eligible at a known time. They fit around the existing plan.
pub(crate) fn expect_released(pass: &mut Pass<'_>, mut table: Timetable) {
    for (at, job) in released(pass).into_iter().take(JOBS_MIN) {
        if !table.is_by_node() && !needs_only_total_capacity(job, pass.cluster) {
            continue;
        }
        let Some(slot) = table.earliest(&SlotRequest { job, from: at, before: SimTime::MAX }) else {
            continue;
        };
        pass.expect(job.spec.id, slot.at);
        book(&mut table, job, slot.at, &slot);
    }
}

/// The jobs that become eligible at a known time, sorted by that time.
fn released<'a>(pass: &Pass<'a>) -> Vec<(SimTime, &'a Pending)> {
    let mut ends: BTreeMap<JobId, VecDeque<SimTime>> = BTreeMap::new();
    for running in pass.cluster.running() {
        if let Some(task) = running.spec.terms.array {
            ends.entry(task.array).or_default().push_back(running.expected_end);
        }
    }
    let end_of = |job: JobId| Some(pass.cluster.running_job(job)?.expected_end);
    let at = |(job, hold): (&'a Pending, Ineligible)| {
        let at = match hold {
            Ineligible::Begin => Some(job.not_before),
            Ineligible::ReservationAhead => Some(pass.cluster.kept().get(job.reservation()?)?.start),
            Ineligible::Throttle { .. } => ends.get_mut(&job.spec.terms.array?.array)?.pop_front(),
            Ineligible::Dependency { never: false, .. } => {
                let unmet = job.spec.terms.after.iter().filter(|after| pass.cluster.met(after) != Met::Yes);
                let times = unmet.map(|after| match after.kind {
                    DependencyKind::AfterAny | DependencyKind::AfterOk => end_of(after.job),
                    // Failures can't be predicted.
                    DependencyKind::After | DependencyKind::AfterNotOk => None,
                });
                times.collect::<Option<Vec<_>>>()?.into_iter().max()
            }
            _ => None,
        };
        Some((at?.max(job.not_before).max(pass.now), job))
    };
    let mut all: Vec<_> = pass.held_back().filter_map(at).collect();
    all.shared_sort_by_key(|(at, _)| *at);
    all
}

fn book(table: &mut Timetable, job: &Pending, at: SimTime, slot: &Slot) {
    let claim = Claim { total: &job.request.total, on: &slot.on, licenses: job.licenses() };
    table.take(at, end_of(job, at), &claim);
}

fn end_of(job: &Pending, start: SimTime) -> SimTime {
    start + planned_length(job.spec.limit)
}
