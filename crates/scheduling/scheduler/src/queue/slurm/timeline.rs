//! The timeline of a backfill cycle: the nodes held by running jobs and those reserved for pending ones.

use switchyard_model::{NodeId, Placement, SimDuration, SimTime};

use super::PlanOn;
use crate::cluster::Pending;
use crate::pass::Pass;
use crate::pass::free_capacity::FreeCapacity;

/// When and where a job could start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Slot {
    pub(super) at: SimTime,
    /// The nodes, by number.
    pub(super) nodes: Vec<NodeId>,
}

/// The plan of one cycle.
///
/// Running jobs hold their resources until exactly start plus limit. A pending job reserves whole nodes, even
/// if it needs only part of them, with times rounded to the resolution.
pub(super) trait Timeline {
    /// Resets the timeline to the running jobs and the jobs that this pass has started.
    fn begin(&mut self, pass: &Pass<'_>);

    /// The earliest slot between `from` and `until` with enough nodes for the job's whole time limit.
    fn earliest(&mut self, job: &Pending, from: SimTime, until: SimTime, on: PlanOn) -> Option<Slot>;

    /// Whether a node is free from now until the job's limit, ignoring advance reservations.
    fn is_open(&self, job: &Pending, node: NodeId) -> bool;

    /// Reserves whole nodes from `from` to `to`.
    fn reserve(&mut self, nodes: &[NodeId], from: SimTime, to: SimTime);

    /// Records a job that starts now and holds `placement` until `until`.
    fn hold(&mut self, placement: &Placement, until: SimTime);

    /// Whether the capacity for immediate starts has shrunk since the last call.
    fn tightened(&mut self) -> bool;

    /// An upper bound on the time limit of a job that can start now without overlapping a reservation.
    fn longest(&self) -> SimDuration;

    /// Whether enough nodes might be free from now until the job's time limit. It can return false positives.
    fn could_start(&self, job: &Pending, room: &FreeCapacity) -> bool;

    /// Until when the last search's result is valid, as long as no job ends and no reservation begins.
    fn stands_until(&self) -> SimTime {
        SimTime::ZERO
    }

    /// The [work](crate::Work) of this cycle, beyond the fixed cost of each search for a start time.
    fn work(&self) -> u64 {
        0
    }
}

impl PlanOn {
    /// The reserved interval for a job planned at `at`, rounded to multiples of `grain`.
    pub(super) fn stretch(self, job: &Pending, at: SimTime, grain: SimDuration) -> (SimTime, SimTime) {
        let (from, to) = (floor(at, grain), at + stay(job));
        match self {
            PlanOn::WillRun => (from, floor(to, grain).max(from + grain)),
            PlanOn::FirstFree | PlanOn::Lowest => (from, ceil(to, grain)),
        }
    }
}

/// The job's time limit, but at least one microsecond.
pub(super) fn stay(job: &Pending) -> SimDuration {
    job.spec.limit.max(SimDuration::from_micros(1))
}

/// Whether the job fits, given how many of its requested nodes or tasks each available node can take.
pub(super) fn are_enough(job: &Pending, mut parts: impl Iterator<Item = u32>) -> bool {
    let mut missing = job.request.parts();
    missing == 0
        || parts.any(|here| {
            missing = missing.saturating_sub(here);
            missing == 0
        })
}

/// Rounds down to a multiple of `grain`.
pub(super) fn floor(time: SimTime, grain: SimDuration) -> SimTime {
    SimTime::from_micros(time.as_micros() - time.as_micros() % grain.as_micros().max(1))
}

/// Rounds up to a multiple of `grain`.
pub(super) fn ceil(time: SimTime, grain: SimDuration) -> SimTime {
    let below = floor(time, grain);
    if below == time { time } else { below + grain }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reservations_are_rounded_outwards() {
        let grain = SimDuration::from_secs(60);
        let micros = SimTime::from_micros;
        assert_eq!(floor(micros(119_999_999), grain), micros(60_000_000));
        assert_eq!(floor(micros(120_000_000), grain), micros(120_000_000));
        assert_eq!(ceil(micros(60_000_001), grain), micros(120_000_000));
        assert_eq!(ceil(micros(60_000_000), grain), micros(60_000_000));
        assert_eq!(ceil(SimTime::ZERO, grain), SimTime::ZERO);
    }
}
