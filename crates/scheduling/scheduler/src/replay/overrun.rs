//! What happens to a job whose runtime exceeds its time limit.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{
    CheckpointTimer, Job, JobSpec, Oracle, Outcome, Progress, Rate, SimDuration, SimTime, Site,
};

use crate::Span;
use crate::cluster::reservation_deadline;

/// The rule for jobs whose true runtime exceeds their time limit. Simulators differ in this, and so do their results.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Overrun {
    /// The job is stopped at its limit.
    #[default]
    Kill,
    /// The time limit is raised to the runtime, so the job completes and the scheduler plans with the longer time.
    /// A site that admits the requested limit still admits the job.
    Extend,
    /// The scheduler plans with the longer of the runtime and the time limit, but the job is still stopped at its
    /// limit, as in the simulator pyss. A runtime of 0 becomes 1 s.
    Both,
}

/// A job with the state that only the replay knows, such as its true runtime and saved work.
#[derive(Clone, Debug)]
pub(super) struct Planned {
    pub(super) spec: Arc<JobSpec>,
    /// How long the job runs at the nominal rate if nothing stops it.
    pub(super) runtime: SimDuration,
    /// How the job ends after its whole runtime.
    pub(super) outcome: Outcome,
    /// The time limit that is enforced; the scheduler may plan with another.
    pub(super) limit: SimDuration,
    /// The work that earlier attempts have saved.
    pub(super) checkpoint: SimDuration,
    /// The time that the saved work took, which counts toward the limit.
    pub(super) time_used: SimDuration,
    /// Whether the time limit applies to work done instead of wall time, so that checkpoint writes, restarts and
    /// slowdowns don't count.
    pub(super) limits_work: bool,
    /// When a failure last interrupted the job.
    pub(super) interrupted_at: SimTime,
    /// Whether the job's last attempt was suspended, so that the next one needs no restart.
    pub(super) is_suspended: bool,
    /// Where that suspension stopped the job's checkpoint cycle.
    pub(super) timer: Option<CheckpointTimer>,
}

impl Planned {
    /// A job that runs for `runtime` and completes, with no time limit enforced.
    pub(super) const fn unlimited(spec: Arc<JobSpec>, runtime: SimDuration) -> Planned {
        let (checkpoint, time_used) = (SimDuration::ZERO, SimDuration::ZERO);
        Planned {
            spec,
            runtime,
            outcome: Outcome::Completed,
            limit: SimDuration::MAX,
            checkpoint,
            time_used,
            limits_work: false,
            interrupted_at: SimTime::ZERO,
            is_suspended: false,
            timer: None,
        }
    }

    /// The job's runtime at full speed, capped at its time limit.
    pub(super) fn work(&self) -> SimDuration {
        self.runtime.min(self.limit)
    }

    /// The progress of an attempt that starts at `start` and keeps the nominal rate.
    pub(super) const fn progress(&self, start: SimTime) -> Progress {
        Progress::resume(start, self.runtime, self.checkpoint)
    }

    /// When an attempt that starts at `start` reaches the time limit.
    pub(super) fn deadline(&self, start: SimTime) -> SimTime {
        if self.limits_work { SimTime::MAX } else { start + (self.limit - self.time_used) }
    }

    /// When and how an attempt ends if its rate stays as it is.
    pub(super) fn ending(&self, progress: &Progress, deadline: SimTime) -> (SimTime, Outcome) {
        let end = progress.ends_at();
        if end > deadline || (end == SimTime::MAX && progress.rate() == Rate::ZERO) {
            return (deadline, Outcome::TimeLimit);
        }
        if self.limits_work && self.runtime > self.limit {
            return (end, Outcome::TimeLimit);
        }
        (end, Span::outcome_at_end(self.outcome))
    }
}

impl Overrun {
    pub(super) fn plan(self, job: Job, site: &Site) -> Planned {
        let Job { mut spec, truth } = job;
        let runtime = match Oracle::new().runtime(&truth) {
            SimDuration::ZERO if self == Overrun::Both => SimDuration::from_secs(1),
            runtime => runtime,
        };
        let limit = if self == Overrun::Extend { SimDuration::MAX } else { spec.limit };
        // A job only starts in an advance reservation if its limit fits, so it keeps that limit and becomes overdue.
        if self != Overrun::Kill && runtime > spec.limit && reservation_deadline(site, &spec) == SimTime::MAX
        {
            Arc::make_mut(&mut spec).limit = runtime;
        }
        Planned { outcome: Oracle::new().outcome(&truth), limit, ..Planned::unlimited(spec, runtime) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_model::{JobConstraints, JobId, PerMille, Resources, Shape, Truth};

    fn planned(rule: Overrun, limit: u64, runtime: u64) -> (u64, u64, Outcome) {
        let spec = JobSpec {
            id: JobId(1),
            user: "u".into(),
            account: "a".into(),
            submit: SimTime::ZERO,
            limit: SimDuration::from_secs(limit),
            shape: Shape::Tasks { tasks: 1, per_task: Resources::cpus(1) },
            qos: PerMille(0),
            terms: JobConstraints::default(),
        };
        let job = Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::from_secs(runtime)) };
        let planned = rule.plan(job, &Site::default());
        let (end, outcome) =
            planned.ending(&planned.progress(SimTime::ZERO), planned.deadline(SimTime::ZERO));
        (planned.spec.limit.as_micros() / 1_000_000, end.as_micros() / 1_000_000, outcome)
    }

    #[test]
    fn each_rule_plans_and_ends_in_its_own_way() {
        assert_eq!(planned(Overrun::Kill, 10, 15), (10, 10, Outcome::TimeLimit));
        assert_eq!(planned(Overrun::Extend, 10, 15), (15, 15, Outcome::Completed));
        assert_eq!(planned(Overrun::Both, 10, 15), (15, 10, Outcome::TimeLimit));
        assert_eq!(planned(Overrun::Kill, 10, 0), (10, 0, Outcome::Completed));
        assert_eq!(planned(Overrun::Both, 10, 0), (10, 1, Outcome::Completed));
        assert_eq!(planned(Overrun::Both, 10, 10), (10, 10, Outcome::Completed));
    }
}
