//! The load that a run's jobs offer: the time that they request, as a share of what the cluster has while they arrive.

use switchyard_model::{Job, Oracle, Resources};
use switchyard_settings::pool::Pool;
use switchyard_workload::Workload;

use super::{Jobs, Study};
use crate::cluster::Cluster;

/// How much of a resource the jobs would keep busy on average. `None` if they arrive as one batch rather than over time.
pub(crate) fn demand(jobs: &[Job], amount: &dyn Fn(Resources) -> u32) -> Option<f64> {
    let (mut work, mut runtimes, mut first, mut last) = (0.0, 0.0, f64::MAX, 0.0_f64);
    for job in jobs {
        let (runtime, limit) = (Oracle::new().runtime(&job.truth), job.spec.limit);
        let secs = if limit.is_zero() { runtime } else { runtime.min(limit) }.as_secs_f64();
        work += f64::from(amount(job.spec.shape.total())) * secs;
        runtimes += secs;
        first = first.min(job.spec.submit.as_secs_f64());
        last = last.max(job.spec.submit.as_secs_f64());
    }
    (last - first > runtimes / jobs.len() as f64).then(|| work / (last - first))
}

impl Study {
    /// The load of one run's `workload` on the nodes of `side` that aren't spares. For a trace, it is the higher of the loads on
    /// the CPUs and on the GPUs.
    pub(super) fn load(&self, side: &Cluster, run: usize, workload: &Workload) -> Option<f64> {
        let in_service = 1.0 - f64::from(side.conditions.reliability.spares) / f64::from(side.nodes());
        let Jobs::Mix(mix) = &self.jobs else {
            let capacity = side.build().ok()?.capacity();
            let share = |amount: &dyn Fn(Resources) -> u32| {
                let runnable = |request| if capacity.covers(&request) { amount(request) } else { 0 };
                Some(demand(&workload.jobs, &runnable)? / f64::from(amount(capacity).max(1)) / in_service)
            };
            return Some(share(&|all| all.cpus)?.max(share(&|all| all.gpus)?));
        };
        // A mix begins with a burst that isn't part of its load, so its own load is scaled by what has changed.
        let (mix, pool) = (mix.take_load(&mut side.job_changes.clone()).ok()?, self.cluster.pool().ok()?);
        let generated = mix.generate(&pool, self.seeds[run]).ok()?;
        let has_gpus = pool.node.gpus > 0;
        let smaller_jobs = |workload: &Workload| {
            let jobs = workload.jobs.get(usize::from(mix.training_time().is_some())..)?;
            demand(jobs, &|all| if has_gpus { all.gpus } else { all.cpus })
        };
        let training = f64::from(mix.training_nodes(&pool) * pool.units_per_node()) / f64::from(pool.units);
        let rest =
            (f64::from(mix.load) / 100.0 - training) * smaller_jobs(workload)? / smaller_jobs(&generated)?;
        let size = |pool: &Pool| f64::from(if has_gpus { pool.units } else { pool.nodes * pool.node.cpus });
        Some((training + rest) * size(&pool) / size(&side.pool().ok()?).max(1.0) / in_service)
    }
}
