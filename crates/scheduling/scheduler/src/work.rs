//! A deterministic estimate of the scheduler's computing cost, and a throttle that lowers the cost at the expense of accuracy.

use switchyard_model::SimTime;

/// The cost of scheduling, in units of very roughly a nanosecond on a current CPU.
///
/// The estimate is only complete for Slurm policies. The cost assigned to each operation may change between releases.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Work {
    /// The cost of backfill cycles and priority recalculations.
    pub timers: u64,
    /// The cost of main scheduler passes and of tracking changes to the cluster.
    pub passes: u64,
    /// Whether a backfill cycle has ended early at its [`Throttle::cycle_limit`].
    pub has_cut_a_cycle: bool,
}

/// Reduces the computing cost ([`Work`]) of a Slurm policy by pausing its main and backfill schedulers, or by
/// shortening backfill cycles. The default has no effect. Paused schedulers resume as soon as no job is running.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Throttle {
    /// Backfill cycles and priority recalculations are paused until this time.
    pub timers_resume: SimTime,
    /// The main scheduler is paused until this time.
    pub passes_resume: SimTime,
    /// The maximum cost of one backfill cycle, in `Work` units. It plays the role of Slurm's `bf_max_time`.
    pub cycle_limit: Option<u64>,
}

impl Work {
    pub(crate) const SKIPPED_ENTRY: u64 = 3;
    pub(crate) const EXAMINED_JOB: u64 = 100;
    pub(crate) const CYCLE_ENTRY: u64 = 60;
    pub(crate) const RANKED_JOB: u64 = 120;
    /// The cost of a job array task that reuses the priority or queue position of the previous task.
    pub(crate) const BATCHED_TASK: u64 = 8;
    pub(crate) const PASS: u64 = 1_500;
    pub(crate) const SEARCH: u64 = 1_000;
    /// The cost for each node of the cluster: in a pass, in a search for one job's start, and in a count of the nodes
    /// outside advance reservations.
    pub(crate) const NODE_IN_PASS: u64 = 1;
    pub(crate) const NODE_IN_SEARCH: u64 = 3;
    pub(crate) const NODE_IN_COUNT: u64 = 10;
    /// The cost per node when GPUs and generic resources are tracked individually, or the job has placement constraints.
    pub(crate) const NODE_IN_DETAILED_PASS: u64 = 60;
    pub(crate) const NODE_IN_DETAILED_ATTEMPT: u64 = 50;
    pub(crate) const NODE_IN_DETAILED_SEARCH: u64 = 400;

    pub(crate) const fn add(&mut self, other: Work) {
        self.timers += other.timers;
        self.passes += other.passes;
        self.has_cut_a_cycle |= other.has_cut_a_cycle;
    }
}

impl Throttle {
    /// Resumes the main and backfill schedulers if the `count` of running jobs is 0, so that throttling never leaves
    /// the cluster idle.
    pub(crate) fn with_running_jobs(self, count: usize) -> Throttle {
        if count > 0 { self } else { Throttle { cycle_limit: self.cycle_limit, ..Throttle::default() } }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::sync::Arc;

    use switchyard_model::{FleetSpec, Job, JobId, JobSpec, Resources, Shape, SimDuration, Truth};

    use super::*;
    use crate::{Policy, ReplayOptions, StepwiseReplay};

    /// The starts of three jobs on two nodes, of which the last can be backfilled, with a throttle from the first start on.
    fn starts(throttle: Throttle) -> (Vec<u64>, Work) {
        let fleet = Arc::new(FleetSpec::uniform("case", 2, Resources::cpus(1)).build().unwrap());
        let jobs = [(0, 1, 600), (1, 2, 600), (2, 1, 60)].map(|(id, nodes, secs)| {
            let shape = Shape::Nodes { nodes, per_node: Resources::cpus(1) };
            let spec = JobSpec::new(JobId(id), SimTime::from_secs(id), SimDuration::from_secs(secs), shape);
            Job { truth: Truth::new(spec.limit), spec: Arc::new(spec) }
        });
        let policy = Policy::named("slurm").unwrap();
        let mut replay = StepwiseReplay::new(fleet, &jobs, &policy, ReplayOptions::default()).unwrap();
        while replay.advance(SimTime::MAX).unwrap() {
            replay.set_throttle(throttle);
        }
        let mut spans = replay.spans().to_vec();
        spans.sort_by_key(|span| span.job);
        (spans.iter().map(|span| span.start.as_micros() / 1_000_000).collect(), replay.work())
    }

    #[test]
    fn a_throttle_delays_backfill_but_never_leaves_the_cluster_idle() {
        let none = Throttle::default();
        assert_eq!(starts(none).0, [0, 600, 30]);
        assert_eq!(starts(Throttle { timers_resume: SimTime::from_secs(100), ..none }).0, [0, 600, 120]);
        let never = SimTime::from_secs(1_000_000);
        assert_eq!(
            starts(Throttle { timers_resume: never, passes_resume: never, ..none }).0,
            [0, 600, 1_200]
        );
        let (cut, work) = starts(Throttle { cycle_limit: Some(1), ..none });
        assert_eq!((cut, work.has_cut_a_cycle), (vec![0, 600, 1_200], true));
    }
}
