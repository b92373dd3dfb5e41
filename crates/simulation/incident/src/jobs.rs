//! A case's workload: the `yard` jobs at four times their pace and with capacity to spare, one long
//! multi-node job, and bursts.

use std::sync::Arc;

use rand::RngExt as _;
use serde::{Deserialize, Serialize};
use switchyard_model::{Job, JobId, JobSpec, Oracle, Resources, Shape, SimDuration, SimTime, Truth, stream};
use switchyard_workload::{Generator, Recipe, Workload};

/// About seven hours' worth of jobs.
const YARD_JOBS: u32 = 1_200;
const PACE: u64 = 4;
/// How many of the 256 GPUs the background jobs may request at once, before and after the long job arrives.
/// This keeps a healthy cluster's queue empty.
const MOST_GPUS: (u32, u32) = (96, 168);
const LONG: SimDuration = SimDuration::from_secs(24 * 3_600);
const EARLIER: SimDuration = SimDuration::from_secs(600);

/// The parameters that determine a case's workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Jobs {
    pub(crate) seed: u64,
    pub(crate) fault_at: SimTime,
    pub(crate) observe: SimDuration,
    pub(crate) burst: u32,
    pub(crate) earlier_burst: u32,
}

pub(crate) fn is_long(job: &Job) -> bool {
    job.spec.limit == LONG
}

fn sized(like: &JobSpec, submit: SimTime, (nodes, gpus): (u32, u32), runs: SimDuration) -> Job {
    let per_node = Resources { cpus: 8 * gpus, gpus, memory_mib: (128 << 10) * u64::from(gpus) };
    let limit = runs.max(SimDuration::from_secs(60));
    Job {
        spec: Arc::new(JobSpec { submit, limit, shape: Shape::Nodes { nodes, per_node }, ..like.clone() }),
        truth: Truth::new(runs),
    }
}

impl Jobs {
    pub fn reported_at(&self) -> SimTime {
        self.fault_at + self.observe
    }

    /// Generates the jobs, numbered in submission order.
    pub fn workload(&self) -> Workload {
        let yard = Recipe::new(Generator::Yard, YARD_JOBS, self.seed)
            .generate(None)
            .map(|yard| yard.jobs)
            .unwrap_or_default();
        let long_place = stream(self.seed, "incident long job").random_range(0..24_u32) as usize;
        let shortened = |span: SimDuration| SimDuration::from_micros(span.as_micros() / PACE);
        let (mut jobs, mut held) = (Vec::new(), Vec::<(SimTime, u32)>::new());
        for (place, Job { spec, truth }) in yard.iter().enumerate() {
            let submit = SimTime::from_secs(10) + shortened(spec.submit.since(SimTime::ZERO));
            let (runs, gpus) = (shortened(Oracle::new().runtime(truth)), spec.shape.total().gpus);
            held.retain(|(until, _)| *until > submit);
            let most = if place < long_place { MOST_GPUS.0 } else { MOST_GPUS.1 };
            if place == long_place {
                jobs.push(sized(spec, submit, (4, 8), LONG));
                self.add_bursts(spec, &mut jobs);
            } else if held.iter().map(|(_, gpus)| gpus).sum::<u32>() + gpus <= most {
                held.push((submit + runs, gpus));
                let limit =
                    SimDuration::from_secs((shortened(spec.limit).as_micros()).div_ceil(60_000_000) * 60);
                jobs.push(Job {
                    spec: Arc::new(JobSpec { submit, limit, ..JobSpec::clone(spec) }),
                    truth: Truth::new(runs),
                });
            }
        }
        jobs.sort_by_key(|job| job.spec.submit);
        jobs.iter_mut().zip(1..).for_each(|(job, id)| Arc::make_mut(&mut job.spec).id = JobId(id));
        Workload::new("incident", jobs)
    }

    /// Adds five-second, one-GPU jobs from the long job's owner, spread over three quarters of each burst's
    /// period.
    fn add_bursts(&self, like: &JobSpec, jobs: &mut Vec<Job>) {
        let before = SimTime::ZERO + self.fault_at.since(SimTime::ZERO + EARLIER);
        for (count, from, span) in
            [(self.earlier_burst, before, EARLIER), (self.burst, self.fault_at, self.observe)]
        {
            let after = |number: u32| {
                SimDuration::from_micros(span.as_micros() * 3 / 4 * u64::from(number) / u64::from(count))
            };
            jobs.extend(
                (1..=count)
                    .map(|number| sized(like, from + after(number), (1, 1), SimDuration::from_secs(5))),
            );
        }
    }
}
