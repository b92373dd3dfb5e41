//! The ledger of where every GPU-hour went. Replays and the simulated cluster both report through this one type.
//!
//! # The last columns of the page's metrics CSV
//!
//! - **`ledger_resource`:** `gpus` or `cpus`.
//! - **`capacity_h`, `completed_h` to `down_h`:** the capacity and its parts, in hours.
//! - **`cut_off_h`, `cut_off_share`:** hours; 0 to 1.
//! - **`jobs_completed`, `jobs_failed`, `jobs_timed_out`, `jobs_canceled`, `jobs_preempted`, `requeues`:** counts.
//!   A job that isn't requeued counts as preempted, or as failed if it lost a node.

use switchyard_model::{Outcome, SimDuration};

use super::amounts::{Resource, ResourceTime};
use super::cut_off::CutOff;
use super::horizon::Window;
use crate::Span;

/// Where the capacity of one resource went. The nine [`parts`](Self::parts) add up to `capacity` exactly.
///
/// An attempt counts as `running` until it ends. All of its time then moves to the part for its outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UsageLedger {
    /// The size of the cluster times the length of the period.
    pub capacity: ResourceTime,
    /// Resource time used by attempts that completed.
    pub completed: ResourceTime,
    /// Resource time used so far by attempts that are still running.
    pub running: ResourceTime,
    /// The part of `completed` and `running` that model replicas held. A replica loses no work, however its attempt ends.
    pub inference: ResourceTime,
    /// Resource time used by attempts that exited with an error.
    pub failed: ResourceTime,
    /// Resource time used by attempts that were preempted, lost a node, or were requeued by an operator.
    pub interrupted: ResourceTime,
    /// The part of `interrupted` whose work was saved. It is only counted in runs that model checkpoints, and under a custom `schedule`.
    pub saved: ResourceTime,
    /// Resource time used by attempts that were canceled.
    pub canceled: ResourceTime,
    /// Resource time used by attempts that were killed at their time limit.
    pub timed_out: ResourceTime,
    /// Resource time held by the bound pods of partially scheduled jobs.
    pub stranded: ResourceTime,
    /// Resource time that was in service but not allocated.
    pub idle: ResourceTime,
    /// Unallocated resource time of failed GPUs, and of nodes that are unresponsive, down or drained.
    pub down: ResourceTime,
    /// How jobs have ended, other than model replicas.
    pub jobs: OutcomeCounts,
    /// The work that timed-out jobs still had to do. It never ran, so it is not a part of the capacity.
    pub cut_off: CutOff,
}

/// Jobs by how they ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OutcomeCounts {
    /// Jobs that ran to completion.
    pub completed: u64,
    /// Jobs that exited with an error, or lost a node and were not requeued.
    pub failed: u64,
    /// Jobs that were killed at their time limit.
    pub timed_out: u64,
    /// Jobs that were canceled, whether pending or running.
    pub canceled: u64,
    /// Jobs that were preempted and not requeued.
    pub preempted: u64,
    /// The number of requeues. A requeued job is also counted under its final outcome.
    pub requeued: u64,
}

impl OutcomeCounts {
    /// Counts a job that has ended for good.
    pub const fn add(&mut self, outcome: Outcome) {
        match outcome {
            Outcome::Completed => self.completed += 1,
            Outcome::Failed | Outcome::NodeFail => self.failed += 1,
            Outcome::TimeLimit => self.timed_out += 1,
            Outcome::Cancelled => self.canceled += 1,
            Outcome::Preempted => self.preempted += 1,
        }
    }

    /// All jobs that have ended for good.
    pub const fn ended(&self) -> u64 {
        self.completed + self.failed + self.timed_out + self.canceled + self.preempted
    }
}

impl UsageLedger {
    /// The parts of the capacity, each with its key in exports.
    pub const fn parts(&self) -> [(&'static str, ResourceTime); 9] {
        [
            ("completed", self.completed),
            ("running", self.running),
            ("failed", self.failed),
            ("interrupted", self.interrupted),
            ("canceled", self.canceled),
            ("timed_out", self.timed_out),
            ("stranded", self.stranded),
            ("idle", self.idle),
            ("down", self.down),
        ]
    }

    /// Work that was thrown away: failed, interrupted and canceled attempts, except what checkpoints saved.
    pub fn lost(&self) -> ResourceTime {
        self.failed + (self.interrupted - self.saved) + self.canceled
    }

    /// What the cluster gave to jobs without taking it away again: completed, running, failed and timed-out attempts, and saved work.
    pub fn delivered(&self) -> ResourceTime {
        self.completed + self.running + self.failed + self.timed_out + self.saved
    }

    /// The time of all attempts, whatever became of them.
    pub fn allocated(&self) -> ResourceTime {
        self.delivered() + (self.interrupted - self.saved) + self.canceled
    }

    /// [`delivered`](Self::delivered) as a fraction of the capacity.
    pub fn utilization(&self) -> f64 {
        self.delivered().share_of(self.capacity)
    }

    /// Records the time of an attempt that has ended.
    pub fn add_attempt(&mut self, outcome: Outcome, time: ResourceTime) {
        *match outcome {
            Outcome::Completed => &mut self.completed,
            Outcome::Failed => &mut self.failed,
            Outcome::Preempted | Outcome::NodeFail => &mut self.interrupted,
            Outcome::Cancelled => &mut self.canceled,
            Outcome::TimeLimit => &mut self.timed_out,
        } += time;
    }

    /// Records the time of a model replica's attempt that has ended.
    pub fn add_model_replica(&mut self, time: ResourceTime) {
        self.completed += time;
        self.inference += time;
    }

    /// Accounts for the capacity that no attempt used: first `stranded`, then `down`, and the rest is idle.
    ///
    /// Scheduling decisions take effect after a short delay, so `stranded` and `down` may overlap an attempt slightly.
    /// The attempt takes precedence.
    #[must_use]
    pub fn balanced(
        self,
        units: u64,
        period: SimDuration,
        stranded: ResourceTime,
        down: ResourceTime,
    ) -> Self {
        let capacity = ResourceTime::of(units, period);
        let unused = capacity - self.allocated();
        let stranded = stranded.min(unused);
        let down = down.min(unused - stranded);
        UsageLedger { capacity, stranded, down, idle: unused - stranded - down, ..self }
    }

    /// The time of these attempts within `window`, on a cluster with `units` of the resource. Unused capacity counts as idle.
    pub(crate) fn of_spans(spans: &[Span], resource: Resource, units: u64, window: Window) -> Self {
        let mut ledger = UsageLedger::default();
        for span in spans {
            let time = ResourceTime::of(resource.held(&span.placement), window.overlap(span.start, span.end));
            ledger.add_attempt(span.outcome, time);
        }
        ledger.balanced(units, window.length(), ResourceTime::default(), ResourceTime::default())
    }
}
