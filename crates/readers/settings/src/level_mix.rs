//! The jobs of the `level` mix, whose queue stays about the same length: many small jobs, and now and then a large one.
//!
//! Random gaps would let the queue drift. Instead, a small job arrives whenever the work submitted so far falls behind the load.

use std::sync::Arc;

use switchyard_model::{Job, JobSpec, Oracle, SimDuration, SimTime, Truth};
use switchyard_workload::generate::yard;

use crate::pool::Pool;

/// The default load, in percent. It leaves room for the time that jobs lose to a poor placement.
pub(crate) const LOAD: u32 = 96;
/// Chosen so that the first screen's seed gets an especially level queue, which `src/tests/opening.rs` checks.
const SEED_OFFSET: u64 = 305;
/// The median runtime of the small jobs, and the runtime of the large ones.
const RUNTIME_SECS: f64 = 1_440.0;
/// The median runtime of the `yard` generator.
const DRAWN_SECS: f64 = 1_800.0;
/// How far the submitted work is ahead of the load, including the work that is running.
const AHEAD_SECS: f64 = 1_680.0;
/// The first jobs arrive at a rate of one per GPU in this time.
const FILLING_SECS: f64 = 128.0;
const LIMIT_STEP_SECS: f64 = 300.0;

/// `count` jobs with their submit times, at a load in percent. All times are multiplied by `stretch`.
pub(crate) fn jobs(pool: &Pool, load: u32, count: u32, stretch: f64, seed: u64) -> Vec<(SimTime, Job)> {
    let (units, median) = (f64::from(pool.units), stretch * RUNTIME_SECS);
    let large = pool.rounded_up(pool.units / 8);
    // At the default load, a large job arrives as the one before it ends.
    let large_every = median * f64::from(LOAD) / f64::from(load);
    let demand = f64::from(load) / 100.0 * units - f64::from(large) * median / large_every;
    // A few very long jobs would make the queue swing.
    let narrowed = |time: SimDuration| median * (time.as_secs_f64() / DRAWN_SECS).sqrt();
    // The first large job comes while the cluster fills, so that it lands near the middle.
    let (mut work, mut next_large, mut filled) = (0.0, FILLING_SECS / 10.0, 0);
    let jobs = yard(count, seed.wrapping_add(SEED_OFFSET)).into_iter().zip(0_u32..).map(|(job, index)| {
        let submit = (work / demand - stretch * AHEAD_SECS).max(f64::from(index) * FILLING_SECS / units);
        let is_large = large > 0 && submit >= next_large;
        let (size, mut runtime, limit) = if is_large {
            next_large += large_every;
            (large, median, 1.5 * median)
        } else {
            let gpus = job.spec.shape.total().gpus;
            let gpus = (if gpus > 8 { gpus / 16 } else { gpus }).min(pool.units);
            (pool.rounded_up(gpus), narrowed(Oracle::new().runtime(&job.truth)), narrowed(job.spec.limit))
        };
        // The jobs that fill the cluster are partly done, or they would all end at about the same time.
        if filled < pool.units && !is_large {
            runtime = runtime * f64::from(1 + index % 8) / 8.0;
        }
        filled = filled.saturating_add(size);
        if !is_large {
            work += f64::from(size) * runtime;
        }
        let time = |secs: f64| pool.allowed(SimDuration::from_secs(secs as u64));
        let limit = time((1.1 * limit / LIMIT_STEP_SECS).ceil() * LIMIT_STEP_SECS);
        let spec = JobSpec { limit, shape: pool.shape(size), ..Arc::unwrap_or_clone(job.spec) };
        Some((
            SimTime::from_secs_f64(submit)?,
            Job { spec: Arc::new(spec), truth: Truth::new(time(runtime)) },
        ))
    });
    jobs.map_while(|job| job).collect()
}
