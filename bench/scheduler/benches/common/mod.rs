//! Workloads for the benches.
#![allow(dead_code, clippy::unwrap_used)] // each bench uses its part

use std::sync::Arc;

use switchyard_model::{
    Fleet, FleetSpec, Job, JobId, JobSpec, PerMille, Resources, Shape, SimDuration, SimTime, Truth,
};

/// A portable pseudorandom generator (Knuth's MMIX).
pub(crate) struct Dice(u64);

impl Dice {
    pub(crate) const fn new(seed: u64) -> Self {
        Dice(seed)
    }

    /// A number below `n`.
    pub(crate) const fn below(&mut self, n: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % n
    }
}

/// 128 nodes of 8 CPUs and 2 GPUs.
pub(crate) fn steady_fleet() -> Arc<Fleet> {
    let node = Resources { cpus: 8, gpus: 2, memory_mib: 0 };
    Arc::new(FleetSpec::uniform("steady", 128, node).build().unwrap())
}

/// Loads [`steady_fleet`] to about 90%, so that a queue forms but stays bounded. On average, a job of 4.75
/// nodes and 30 minutes arrives every 74 seconds. Limits are up to four times the runtime.
pub(crate) fn steady(jobs: u64) -> Vec<Job> {
    let mut dice = Dice::new(7);
    let mut submit = 0;
    let job = |id| {
        submit += dice.below(2 * 74 + 1);
        let runtime = dice.below(3600) + 1;
        let limit = runtime * (1 + dice.below(4));
        let nodes = [1, 1, 2, 2, 4, 4, 8, 16].get(dice.below(8) as usize).copied().unwrap_or(1);
        let per_node = Resources { cpus: 8, gpus: if dice.below(2) == 0 { 2 } else { 0 }, memory_mib: 0 };
        let shape = Shape::Nodes { nodes, per_node };
        let spec = JobSpec::new(JobId(id), SimTime::from_secs(submit), SimDuration::from_secs(limit), shape);
        Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::from_secs(runtime)) }
    };
    (1..=jobs).map(job).collect()
}

/// Loads one CPU to 300%: a job of up to an hour, with one of five priorities, arrives every ten minutes.
pub(crate) fn overload(jobs: u64) -> Vec<Job> {
    let mut dice = Dice::new(7);
    let job = |id| {
        let runtime = SimDuration::from_secs(dice.below(3600) + 1);
        let shape = Shape::Tasks { tasks: 1, per_task: Resources::cpus(1) };
        let mut spec = JobSpec::new(JobId(id), SimTime::from_secs(600 * id), runtime, shape);
        spec.qos = PerMille(dice.below(5) as u16);
        Job { spec: Arc::new(spec), truth: Truth::new(runtime) }
    };
    (1..=jobs).map(job).collect()
}
