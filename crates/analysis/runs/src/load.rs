//! The load that a run's jobs offer: the time that they request, as a share of what the cluster has while they arrive.
//!
//! The *effective load* also counts the time that jobs hold their nodes without doing new work, and the nodes that are
//! under repair. It decides whether the queue keeps growing.

use std::collections::BTreeMap;

use switchyard_model::{CollectTree, Job, JobId, Oracle, Outcome, Resources};
use switchyard_scheduler::metrics::Resource;
use switchyard_settings::mix::Mix;
use switchyard_settings::pool::Pool;

use crate::cluster::Cluster;
use crate::replay::Replayed;

/// The lowest load that is shown as 100%.
pub const OVERLOAD: f64 = 0.995;
/// What the effective load adds to the offered one.
pub const OVERHEADS: &str = "checkpoints, repeated work, slowdowns and nodes under repair";

fn work_secs(job: &Job) -> f64 {
    let (runtime, limit) = (Oracle::new().runtime(&job.truth), job.spec.limit);
    if limit.is_zero() { runtime } else { runtime.min(limit) }.as_secs_f64()
}

/// How much of a resource the jobs would keep busy on average. `None` if they arrive as one batch rather than over time.
pub(crate) fn demand(jobs: &[Job], amount: &dyn Fn(Resources) -> u32) -> Option<f64> {
    let (mut work, mut runtimes, mut first, mut last) = (0.0, 0.0, f64::MAX, 0.0_f64);
    for job in jobs {
        let secs = work_secs(job);
        work += f64::from(amount(job.spec.shape.total())) * secs;
        runtimes += secs;
        first = first.min(job.spec.submit.as_secs_f64());
        last = last.max(job.spec.submit.as_secs_f64());
    }
    (last - first > runtimes / jobs.len() as f64).then(|| work / (last - first))
}

/// An offered load, as shares of the nodes that aren't spares.
#[derive(Clone, Copy, Debug)]
pub struct Load {
    /// The share that a mix's training run holds. Overheads make that run longer, but no larger.
    training: f64,
    others: f64,
}

fn share_in_service(cluster: &Cluster) -> f64 {
    1.0 - f64::from(cluster.conditions.reliability.spares) / f64::from(cluster.nodes().max(1))
}

impl Load {
    /// The higher of the loads on the CPUs and on the GPUs.
    pub fn of_trace(jobs: &[Job], cluster: &Cluster) -> Option<Load> {
        let capacity = cluster.build().ok()?.capacity();
        let share = |amount: &dyn Fn(Resources) -> u32| {
            let runnable = |request| if capacity.covers(&request) { amount(request) } else { 0 };
            Some(demand(jobs, &runnable)? / f64::from(amount(capacity).max(1)) / share_in_service(cluster))
        };
        Some(Load { training: 0.0, others: share(&|all| all.cpus)?.max(share(&|all| all.gpus)?) })
    }

    /// The load of `jobs`, which `mix` generated for `pool` with `seed`, and which may have been changed since.
    pub fn of_mix(mix: &Mix, pool: &Pool, seed: u64, jobs: &[Job], cluster: &Cluster) -> Option<Load> {
        // A mix begins with a burst that isn't part of its load, so its own load is scaled by what has changed.
        let generated = mix.generate(pool, seed).ok()?;
        let has_gpus = pool.node.gpus > 0;
        let smaller_jobs = |jobs: &[Job]| {
            let jobs = jobs.get(usize::from(mix.training_time().is_some())..)?;
            demand(jobs, &|all| if has_gpus { all.gpus } else { all.cpus })
        };
        let training = f64::from(mix.training_nodes(pool) * pool.units_per_node()) / f64::from(pool.units);
        let others =
            (f64::from(mix.load) / 100.0 - training) * smaller_jobs(jobs)? / smaller_jobs(&generated.jobs)?;
        let size = |pool: &Pool| f64::from(if has_gpus { pool.units } else { pool.nodes * pool.node.cpus });
        let scale = size(pool) / size(&cluster.pool().ok()?).max(1.0) / share_in_service(cluster);
        Some(Load { training: training * scale, others: others * scale })
    }

    /// The offered and the effective load in a replay of `jobs`. Both include the GPUs that model replicas held.
    pub fn in_replay(self, jobs: &[Job], cluster: &Cluster, replayed: &Replayed) -> [f64; 2] {
        let services = replayed.serving.as_ref().map_or(0.0, |serving| {
            (serving.gpu_time.serving + serving.gpu_time.loading).share_of(serving.gpu_time.total())
        });
        let others = jobs.get(usize::from(self.training > 0.0)..).unwrap_or_default();
        let in_service = share_in_service(cluster);
        let healthy = match cluster.conditions.reliability.has_failures() {
            true => (1.0 - replayed.ledger.down.share_of(replayed.ledger.capacity)).max(0.01),
            false => in_service,
        };
        let held = (self.training + self.others * stretch(others, replayed)) * in_service + services;
        [self.training + self.others + services, held / healthy]
    }
}

/// How many times as long as their work the jobs that finished held their nodes.
fn stretch(jobs: &[Job], replayed: &Replayed) -> f64 {
    let spans = &replayed.run.spans;
    let finished = spans
        .iter()
        .filter(|span| matches!(span.outcome, Outcome::Completed | Outcome::Failed | Outcome::TimeLimit));
    let mut held_secs: BTreeMap<JobId, f64> = finished.map(|span| (span.job, 0.0)).collect_tree();
    for span in spans {
        held_secs.entry(span.job).and_modify(|secs| *secs += span.end.since(span.start).as_secs_f64());
    }
    let (resource, mut held, mut work) = (Resource::main(&replayed.run.capacity), 0.0, 0.0);
    for (job, secs) in jobs.iter().filter_map(|job| Some((job, held_secs.get(&job.spec.id)?))) {
        let size = resource.amount(&job.spec.shape.total()) as f64;
        held += size * secs;
        work += size * work_secs(job);
    }
    if work > 0.0 { (held / work).max(1.0) } else { 1.0 }
}
