//! The work that time limits cut off: what jobs would have run beyond their limits.

use std::sync::Arc;

use switchyard_model::{Job, JobSpec, Oracle, SimDuration, Site};

use super::amounts::{Resource, ResourceTime};

/// How much of a workload never runs because jobs are killed at their time limits. Amounts are what the jobs request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CutOff {
    /// Jobs that hit their time limit.
    pub jobs: u64,
    /// The sum of each such job's requested amount times its runtime beyond the limit.
    pub time: ResourceTime,
    /// Amount times true runtime, summed over all jobs considered.
    pub demanded: ResourceTime,
}

impl CutOff {
    /// The work that time limits would cut off if all of `jobs` ran at `site`. It is computed without a replay.
    pub fn of(jobs: &[Job], site: &Site, resource: Resource) -> CutOff {
        let mut all = CutOff::default();
        for job in jobs {
            let (spec, runtime) = (site.with_limit(Arc::clone(&job.spec)), Oracle::new().runtime(&job.truth));
            all.add_demand(&spec, runtime, resource);
            if runtime > spec.limit {
                all.add_timeout(&spec, runtime - spec.limit, resource);
            }
        }
        all
    }

    /// The fraction of the demanded work that is cut off.
    pub fn share(&self) -> f64 {
        self.time.share_of(self.demanded)
    }

    /// Counts the true runtime of a job toward the demand.
    pub fn add_demand(&mut self, spec: &JobSpec, runtime: SimDuration, resource: Resource) {
        self.demanded += ResourceTime::of(resource.amount(&spec.shape.total()), runtime);
    }

    /// Counts a job that was killed with `remaining` still to run.
    pub fn add_timeout(&mut self, spec: &JobSpec, remaining: SimDuration, resource: Resource) {
        self.jobs += 1;
        self.time += ResourceTime::of(resource.amount(&spec.shape.total()), remaining);
    }
}
