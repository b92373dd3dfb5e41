//! Infers two things that a trace doesn't record: when the whole cluster stopped, and how long jobs were held.
//!
//! # Method
//!
//! Calibration adds two things to a replay:
//!
//! - **Outages.** A stretch of at least an hour in which jobs were pending, but at most 5% of the cluster was in
//!   use, becomes a maintenance reservation. Downtime that you supplied isn't inferred again.
//! - **Holds.** A job was held if it stayed pending while it would have fit for its whole time limit plus an hour.
//!   Jobs are grouped by size (up to 1/32 of the cluster, up to 1/4, larger) and by time limit (up to 1 h, up to 6
//!   h, longer). Each job gets the hold of a different job in its group, and that time counts as waiting. Giving a
//!   job its own hold would only repeat its recorded start, and predict nothing.
//!
//! Calibration isn't used in these cases, and the output says why:
//!
//! - The plain replay's mean wait is already within 5% of the record. A log that Switchyard produced is therefore
//!   left unchanged if you replay it with the same policy and cluster.
//! - It would make the fit worse.
//! - One of the policies would ignore it. Kubernetes has no reservations, so none of its schedulers model the
//!   outages, and the per-pod policies don't model holds either.

use std::collections::BTreeMap;
use std::sync::Arc;

use rand::Rng as _;
use serde::{Deserialize, Serialize};
use switchyard_model::{AdvanceReservation, Fleet, JobId, Resources, SimDuration, SimTime, Site, stream};
use switchyard_scheduler::Policy;
use switchyard_workload::Workload;

use super::check::{Calibrated, Check};
use super::history::PastJob;
use super::occupancy::{Free, Step};
use crate::replay::ignores_reservations;

const HOUR: SimDuration = SimDuration::from_secs(3_600);
/// A cluster counts as stopped while jobs are pending and no more than this share of it is in use.
const IDLE_SHARE: f64 = 0.05;

/// Inferred stops and drawn holds. Apply the same calibration to every side of a comparison. The default changes nothing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Calibration {
    pub stops: Vec<Stop>,
    /// How long each held job waits before it joins the queue.
    pub(super) holds: BTreeMap<JobId, SimDuration>,
    /// The [`Workload::origin`] that the times of the stops count from.
    pub(super) origin: SimTime,
}

/// At least an hour in which jobs were pending but next to nothing ran: probably an outage or maintenance.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Stop {
    /// When the stop began, counted from the first submission.
    pub from: SimTime,
    pub until: SimTime,
    /// The largest share of the cluster that was in use meanwhile. That much stays in service.
    pub share_in_use: f64,
    /// The most jobs that were pending at once.
    pub pending_jobs: u32,
}

impl Calibration {
    pub fn is_empty(&self) -> bool {
        self.stops.is_empty() && self.holds.is_empty()
    }

    pub fn has_holds(&self) -> bool {
        !self.holds.is_empty()
    }

    /// Why this calibration shouldn't be tried after a replay with the check `plain`, if there is a reason.
    pub fn skipped(&self, plain: &Check, policies: &[&Policy]) -> Option<Calibrated> {
        // Otherwise, only one side of a comparison would suffer the stops or holds.
        let ignores = |policy: &&Policy| {
            policy.discipline.is_per_pod() || ignores_reservations(policy) && !self.stops.is_empty()
        };
        if self.is_empty() || plain.is_close() {
            Some(Calibrated::NotNeeded)
        } else {
            policies.iter().any(ignores).then_some(Calibrated::Unsupported)
        }
    }

    /// Adds the holds to the jobs as begin times, and the stops to the site as maintenance reservations.
    ///
    /// The workload may be a slice of the trace. A stop covers the same share of a cluster of any size.
    pub fn apply(&self, workload: &mut Workload, site: &mut Site, fleet: &Fleet) {
        for job in &mut workload.jobs {
            if let Some(&hold) = self.holds.get(&job.spec.id) {
                let spec = Arc::make_mut(&mut job.spec);
                spec.terms.begin = spec.terms.begin.max(spec.submit) + hold;
            }
        }
        let on_clock =
            |at: SimTime| SimTime::ZERO + (self.origin + at.since(SimTime::ZERO)).since(workload.origin);
        for (stop, number) in self.stops.iter().zip(1..) {
            let in_service = (stop.share_in_use * fleet.nodes().len() as f64).ceil() as usize;
            let down = fleet.nodes().iter().rev().skip(in_service).rev();
            let reservation = AdvanceReservation {
                name: format!("inferred-outage-{number}").into(),
                start: on_clock(stop.from),
                end: on_clock(stop.until),
                nodes: down.map(|node| node.id).collect(),
                users: Vec::new(),
                accounts: Vec::new(),
            };
            if reservation.start < reservation.end && !reservation.nodes.is_empty() {
                site.reservations.push(reservation);
            }
        }
    }

    /// The sum of all holds.
    pub(super) fn held_secs(&self) -> f64 {
        self.holds.values().map(|hold| hold.as_secs_f64()).sum()
    }
}

/// The larger of the shares of CPUs and GPUs that `part` has of `capacity`.
pub(super) fn share(part: &Resources, capacity: &Resources) -> f64 {
    let of = |part: u32, all: u32| if all == 0 { 0.0 } else { f64::from(part) / f64::from(all) };
    of(part.cpus, capacity.cpus).max(of(part.gpus, capacity.gpus))
}

/// The stops that the known downtime doesn't explain, and the total time that jobs spent pending in them.
pub(super) fn stops(steps: &[Step], capacity: &Resources) -> (Vec<Stop>, f64) {
    let is_stopped = |step: &Step| {
        step.pending > 0
            && share(&step.used, capacity) <= IDLE_SHARE
            && share(&step.unavailable, capacity) < 0.5
    };
    let (mut stops, mut pending_secs) = (Vec::new(), 0.0);
    let mut open: Option<(Stop, f64)> = None;
    for (step, next) in steps.iter().zip(steps.iter().skip(1)) {
        if is_stopped(step) {
            let empty = Stop { from: step.at, until: next.at, share_in_use: 0.0, pending_jobs: 0 };
            let (stop, secs) = open.get_or_insert((empty, 0.0));
            stop.until = next.at;
            stop.share_in_use = stop.share_in_use.max(share(&step.used, capacity));
            stop.pending_jobs = stop.pending_jobs.max(step.pending);
            *secs += f64::from(step.pending) * next.at.since(step.at).as_secs_f64();
        }
        let ended = open.take_if(|_| !is_stopped(next));
        if let Some((stop, secs)) = ended.filter(|(stop, _)| stop.until.since(stop.from) >= HOUR) {
            stops.push(stop);
            pending_secs += secs;
        }
    }
    (stops, pending_secs)
}

/// Gives each job the hold of another job with a similar size and time limit.
///
/// A job was held if it stayed pending while it would have fit for its whole time limit and another hour. Giving a job its own
/// hold would replay the recorded start times, which fits perfectly and predicts nothing.
pub(super) fn holds(
    jobs: &[PastJob],
    steps: &[Step],
    stops: &[Stop],
    capacity: &Resources,
) -> BTreeMap<JobId, SimDuration> {
    let free = Free::new(steps.iter().map(|step| {
        let stop = stops.get(stops.partition_point(|stop| stop.until <= step.at));
        let is_stopped = stop.is_some_and(|stop| stop.from <= step.at);
        (
            step.at,
            if is_stopped {
                Resources::default()
            } else {
                capacity.minus(&step.used).minus(&step.unavailable)
            },
        )
    }));
    let mut groups: [Vec<(JobId, SimDuration)>; 9] = Default::default();
    for job in jobs {
        let released = free.last_missed_chance(&job.run, job.limit + HOUR);
        let hold = released.map_or(SimDuration::ZERO, |at| at.since(job.run.eligible));
        let size =
            [1.0 / 32.0, 0.25].iter().filter(|most| share(&job.run.request, capacity) > **most).count();
        let length = [1, 6].iter().filter(|hours| job.limit > HOUR.saturating_mul(**hours)).count();
        groups[3 * size + length].push((job.spec.id, hold));
    }
    let mut random = stream(0, "calibration holds");
    let mut holds = BTreeMap::new();
    for group in groups.iter_mut().filter(|group| group.len() > 1) {
        // Sattolo's shuffle leaves no hold with its own job, and keeps the group's total.
        for last in (1..group.len()).rev() {
            let other = (random.next_u64() % last as u64) as usize;
            (group[last].1, group[other].1) = (group[other].1, group[last].1);
        }
        holds.extend(group.iter().copied().filter(|(_, hold)| !hold.is_zero()));
    }
    holds
}
