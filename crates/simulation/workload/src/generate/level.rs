//! The workload of the web page's first screen, whose queue stays about the same length: many small jobs, and now and then a large one.
//!
//! Random gaps would let the queue drift. Instead, a small job arrives whenever the work submitted so far falls behind the load.

use std::sync::Arc;

use switchyard_model::{Job, JobSpec, Oracle, SimDuration, SimTime, Truth};

use super::draw::seconds;
use super::yard::{RUNTIME_MEDIAN_SECS, shape, yard};

/// Chosen so that the first screen's seed gets an especially level queue, which `src/tests/opening.rs` checks.
const SEED_OFFSET: u64 = 305;
/// The median runtime of the small jobs, and the runtime of the large ones.
const RUNTIME_SECS: f64 = 1_440.0;
/// How far the submitted work is ahead of the load, including the work that is running.
const AHEAD_SECS: f64 = 1_680.0;
/// The first jobs arrive at a rate of one per GPU in this time.
const FILLING_SECS: f64 = 128.0;
const LIMIT_STEP_SECS: f64 = 300.0;

/// The cluster and the load that a level workload is paced for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Level {
    /// All the GPUs of the cluster.
    pub gpus: u32,
    /// A job that spans nodes takes whole ones.
    pub gpus_per_node: u32,
    /// In percent.
    pub load: u32,
    /// A factor for all times.
    pub stretch: f64,
}

impl Level {
    /// The first screen's. Its load leaves room for the time that jobs lose to a poor placement.
    pub const FIRST_SCREEN: Level = Level { gpus: 256, gpus_per_node: 8, load: 96, stretch: 1.0 };

    /// The first `count` jobs with this `seed`, numbered from 1.
    pub fn jobs(self, count: u32, seed: u64) -> Vec<Job> {
        let Level { gpus, gpus_per_node, load, stretch } = self;
        let rounded_up =
            |size: u32| if size > gpus_per_node { size.next_multiple_of(gpus_per_node.max(1)) } else { size };
        let (capacity, median, large) = (f64::from(gpus), stretch * RUNTIME_SECS, rounded_up(gpus / 8));
        // At the first screen's load, a large job arrives as the one before it ends.
        let large_every = median * f64::from(Self::FIRST_SCREEN.load) / f64::from(load);
        let demand = f64::from(load) / 100.0 * capacity - f64::from(large) * median / large_every;
        // A few very long jobs would make the queue swing.
        let narrowed = |time: SimDuration| median * (time.as_secs_f64() / RUNTIME_MEDIAN_SECS).sqrt();
        // The first large job comes while the cluster fills, so that it lands near the middle.
        let (mut work, mut next_large, mut filled) = (0.0, FILLING_SECS / 10.0, 0);
        let jobs =
            yard(count, seed.wrapping_add(SEED_OFFSET)).into_iter().zip(0_u32..).map(|(job, index)| {
                let submit =
                    (work / demand - stretch * AHEAD_SECS).max(f64::from(index) * FILLING_SECS / capacity);
                let (size, runtime, limit) = if large > 0 && submit >= next_large {
                    next_large += large_every;
                    (large, median, 1.5 * median)
                } else {
                    let drawn = job.spec.shape.total().gpus;
                    let size = rounded_up((if drawn > 8 { drawn / 16 } else { drawn }).min(gpus));
                    // The jobs that fill the cluster are partly done, or they would all end at about the same time.
                    let eighths = if filled < gpus { 1 + index % 8 } else { 8 };
                    let runtime = narrowed(Oracle::new().runtime(&job.truth)) * f64::from(eighths) / 8.0;
                    work += f64::from(size) * runtime;
                    (size, runtime, narrowed(job.spec.limit))
                };
                filled = filled.saturating_add(size);
                let spec = JobSpec {
                    submit: SimTime::ZERO + seconds(submit),
                    limit: seconds((1.1 * limit / LIMIT_STEP_SECS).ceil() * LIMIT_STEP_SECS),
                    shape: shape(size.div_ceil(gpus_per_node.max(1)), size.min(gpus_per_node)),
                    ..Arc::unwrap_or_clone(job.spec)
                };
                Job { spec: Arc::new(spec), truth: Truth::new(seconds(runtime.floor())) }
            });
        jobs.collect()
    }
}
