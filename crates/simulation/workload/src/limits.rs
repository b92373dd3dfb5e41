//! Replaces a trace's time limits with a model, to study the effect of better or worse user estimates.
//!
//! The models need true runtimes, which schedulers must not see. That is safe here, because they prepare the input
//! before any policy sees a job.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use switchyard_model::{JobSpec, Oracle, SimDuration, Site, stream};
use thiserror::Error;

use crate::generate::draw::uniform;
use crate::generate::mersenne::PythonRandom;
use crate::workload::Workload;

const MINUTE: SimDuration = SimDuration::from_secs(60);
/// The shortest substitute for a missing time limit, since a zero limit would be invalid.
pub const LEAST_LIMIT: SimDuration = SimDuration::from_secs(1);

/// Where time limits come from. Written and read as `as-given`, `exact`, `padded:F`, `synthetic:SEED` or
/// `f:F:SEED`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum LimitModel {
    /// From the trace or the generator.
    #[default]
    AsGiven,
    /// Perfect estimates: the runtime, rounded up to a whole minute as `sbatch` does, and at least one minute.
    Exact,
    /// Padded estimates: the runtime times a factor, rounded up to a whole minute, and at least one minute.
    Padded {
        /// The factor, which is at least 1.
        factor: f64,
    },
    /// The model of slurm-scheduler-lab. Each job in order draws a factor from a normal distribution with mean 3 and
    /// standard deviation 1 (Python's `random.Random(seed).gauss`), with a minimum of 1.05. The limit is rounded up to
    /// a whole minute, and is at least one minute.
    Synthetic {
        /// The seed of the draws.
        seed: u64,
    },
    /// The f-model (Mu'alem and Feitelson, "Utilization, Predictability, Workloads, and User Runtime Estimates in Scheduling
    /// the IBM SP2 with Backfilling", 2001): uniform between the runtime r and (f + 1) r, not rounded, at least 1 s. Each job
    /// in its turn draws one number.
    F {
        /// The inaccuracy of the estimates, which is at least 0.
        f: f64,
        /// The seed of the draws.
        seed: u64,
    },
}

/// The reason that a time limit model can't be parsed.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LimitModelError {
    /// No such model.
    #[error(
        "unknown time limit model \"{found}\"; choose one of exact, padded:F, synthetic:SEED, f:F:SEED, as-given"
    )]
    Unknown {
        /// The text that was given.
        found: String,
    },
    /// The factor is invalid.
    #[error("padded:F multiplies runtimes by F, which must be at least 1, as in padded:3; found \"{found}\"")]
    Factor {
        /// The text that was given.
        found: String,
    },
    /// The seed is invalid.
    #[error("synthetic:SEED requires a whole number as SEED, as in synthetic:5; found \"{found}\"")]
    Synthetic {
        /// The text that was given.
        found: String,
    },
    /// The parameters of the f-model are invalid.
    #[error(
        "f:F:SEED samples limits from 1 to F + 1 times the runtime, where F is at least 0 and SEED is a \
         whole number, as in f:3:1; found \"{found}\""
    )]
    F {
        /// The text that was given.
        found: String,
    },
}

impl LimitModel {
    /// Sets the time limit of every job in `workload` according to this model.
    pub fn apply(&self, workload: &mut Workload) {
        match *self {
            LimitModel::AsGiven => {}
            LimitModel::Exact => set_limits(workload, exact_limit),
            LimitModel::Padded { factor } => set_limits(workload, |runtime| padded(runtime, factor)),
            LimitModel::Synthetic { seed } => {
                let mut random = PythonRandom::new(seed);
                set_limits(workload, |runtime| padded(runtime, random.gauss(3.0, 1.0).max(1.05)));
            }
            LimitModel::F { f, seed } => {
                let mut chance = stream(seed, "limits f");
                set_limits(workload, |runtime| {
                    let more = runtime.as_secs_f64() * f * uniform(&mut chance);
                    (runtime + SimDuration::from_secs_f64(more).unwrap_or(SimDuration::MAX)).max(LEAST_LIMIT)
                });
            }
        }
    }
}

fn set_limits(workload: &mut Workload, mut of_runtime: impl FnMut(SimDuration) -> SimDuration) {
    for job in &mut workload.jobs {
        let limit = of_runtime(Oracle::new().runtime(&job.truth));
        if limit != job.spec.limit {
            Arc::make_mut(&mut job.spec).limit = limit;
        }
    }
}

/// Gives jobs that have no time limit in the trace (`Partition_Limit`) their partition's `DefaultTime` or `MaxTime`, if
/// it has one. Returns the number of jobs that were changed.
pub fn limit_by_partition(workload: &mut Workload, site: &Site) -> u64 {
    if workload.history.len() != workload.jobs.len() || site.partitions.is_empty() {
        return 0;
    }
    let mut changed = 0;
    for (job, recorded) in workload.jobs.iter_mut().zip(&mut workload.history) {
        if !recorded.limit_assumed {
            continue;
        }
        let asks_for_none = Arc::new(JobSpec { limit: SimDuration::ZERO, ..(*job.spec).clone() });
        let limit = site.with_limit(asks_for_none).limit;
        if limit > SimDuration::ZERO {
            Arc::make_mut(&mut job.spec).limit = limit;
            recorded.limit_assumed = false;
            changed += 1;
        }
    }
    changed
}

fn padded(runtime: SimDuration, factor: f64) -> SimDuration {
    let padded = whole_minutes(runtime.as_secs_f64() * factor);
    SimDuration::from_secs_f64(padded).unwrap_or(SimDuration::MAX).max(MINUTE)
}

/// Rounds up to a whole minute.
pub(crate) fn whole_minutes(secs: f64) -> f64 {
    libm::ceil(secs / 60.0) * 60.0
}

/// The runtime rounded up to whole minutes, and at least one minute.
pub fn exact_limit(runtime: SimDuration) -> SimDuration {
    let minutes = runtime.as_micros().div_ceil(MINUTE.as_micros());
    MINUTE.saturating_mul(minutes.max(1))
}

impl FromStr for LimitModel {
    type Err = LimitModelError;

    fn from_str(text: &str) -> Result<Self, LimitModelError> {
        let found = text.to_owned();
        let from = |least: f64, text: &str| {
            text.parse().ok().filter(|number: &f64| number.is_finite() && *number >= least)
        };
        match text.split_once(':').unwrap_or((text, "")) {
            _ if text == "as-given" => Ok(LimitModel::AsGiven),
            _ if text == "exact" => Ok(LimitModel::Exact),
            ("padded", factor) => from(1.0, factor)
                .map(|factor| LimitModel::Padded { factor })
                .ok_or(LimitModelError::Factor { found }),
            ("synthetic", seed) => seed
                .parse()
                .map(|seed| LimitModel::Synthetic { seed })
                .or(Err(LimitModelError::Synthetic { found })),
            ("f", rest) => {
                let numbers = rest.split_once(':').and_then(|(f, seed)| from(0.0, f).zip(seed.parse().ok()));
                numbers.map(|(f, seed)| LimitModel::F { f, seed }).ok_or(LimitModelError::F { found })
            }
            _ => Err(LimitModelError::Unknown { found }),
        }
    }
}

impl fmt::Display for LimitModel {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LimitModel::AsGiven => out.write_str("as-given"),
            LimitModel::Exact => out.write_str("exact"),
            LimitModel::Padded { factor } => write!(out, "padded:{factor}"),
            LimitModel::Synthetic { seed } => write!(out, "synthetic:{seed}"),
            LimitModel::F { f, seed } => write!(out, "f:{f}:{seed}"),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use proptest::prelude::*;
    use switchyard_model::{Job, JobId, JobSpec, Resources, Shape, SimTime, Truth};

    /// Jobs with these runtimes in milliseconds, and limits of 7 s.
    fn jobs(runtimes: &[u64]) -> Workload {
        let shape = Shape::Tasks { tasks: 1, per_task: Resources::cpus(1) };
        let job = |(id, &millis): (u64, &u64)| Job {
            spec: Arc::new(JobSpec::new(JobId(id), SimTime::ZERO, SimDuration::from_secs(7), shape)),
            truth: Truth::new(SimDuration::from_millis(millis)),
        };
        Workload::new("limits", (0..).zip(runtimes).map(job).collect())
    }

    fn limits(model: &str, runtimes: &[u64]) -> Vec<f64> {
        let mut workload = jobs(runtimes);
        model.parse::<LimitModel>().unwrap().apply(&mut workload);
        workload.jobs.iter().map(|job| job.spec.limit.as_secs_f64()).collect()
    }

    #[test]
    fn by_hand() {
        let runtimes = [0, 1, 60_000, 60_001, 90_000];
        assert_eq!(limits("as-given", &runtimes), [7.0; 5]);
        assert_eq!(limits("exact", &runtimes), [60.0, 60.0, 60.0, 120.0, 120.0]);
        assert_eq!(limits("padded:1", &runtimes), limits("exact", &runtimes));
        assert_eq!(limits("padded:3", &runtimes), [60.0, 60.0, 180.0, 240.0, 300.0]);
        assert_eq!(limits("padded:1.5", &runtimes), [60.0, 60.0, 120.0, 120.0, 180.0]);
        assert_eq!(limits("f:0:1", &runtimes), [1.0, 1.0, 60.0, 60.001, 90.0]);
    }

    #[test]
    fn the_f_model_is_uniform_above_the_runtime_and_has_a_stream_of_its_own() {
        let drawn = limits("f:3:1", &[100_000; 20_000]);
        assert!(drawn.iter().all(|limit| (100.0..=400.0).contains(limit)));
        let mean = drawn.iter().sum::<f64>() / 20_000.0;
        assert!((mean - 250.0).abs() < 3.0, "{mean}");
        let low = drawn.iter().filter(|&&limit| limit < 175.0).count();
        assert!((4_800..5_200).contains(&low), "{low}");
        assert_ne!(drawn, limits("f:3:2", &[100_000; 20_000]));
        // The same draws for another f, and for other jobs in front: only the runtime scales them.
        let other = limits("f:6:1", &[50_000; 20_000]);
        assert!(drawn.iter().zip(&other).all(|(a, b)| ((a - 100.0) - (b - 50.0)).abs() < 1e-5));
    }

    /// Python: `r = random.Random(0); [max(1.05, r.gauss(3, 1)) for _ in range(3)]` gives 3.9417, 1.6034, 2.3203.
    #[test]
    fn the_labs_limit_factors_match_python() {
        assert_eq!(limits("synthetic:0", &[1_000_000; 3]), [3960.0, 1620.0, 2340.0]);
        assert!(limits("synthetic:1", &[1_000_000; 2_000]).iter().all(|limit| *limit >= 1_080.0));
    }

    #[test]
    fn absurd_runtimes_get_the_longest_limit() {
        let longest = SimDuration::MAX.as_secs_f64();
        for model in ["exact", "padded:1e30", "f:1e30:1"] {
            assert!(limits(model, &[u64::MAX])[0] >= longest * 0.999, "{model}");
        }
    }

    #[test]
    fn invalid_models_are_rejected_with_a_message() {
        let said = |text: &str| text.parse::<LimitModel>().unwrap_err().to_string();
        insta::assert_snapshot!(said("perfect"), @r#"unknown time limit model "perfect"; choose one of exact, padded:F, synthetic:SEED, f:F:SEED, as-given"#);
        for text in ["padded", "padded:0.9", "padded:nan", "padded:inf", "padded:1:2", "padded:"] {
            assert!(said(text).starts_with("padded:F multiplies"), "{text}");
        }
        for text in ["synthetic", "synthetic:x", "synthetic:-1", "synthetic:1:2"] {
            assert!(said(text).starts_with("synthetic:SEED requires"), "{text}");
        }
        for text in ["f", "f:3", "f:-1:3", "f:3:x", "f:3:-1", "f:1:2:3"] {
            assert!(said(text).starts_with("f:F:SEED samples"), "{text}");
        }
        for text in ["", "exact:1", "as-given:2", "Exact"] {
            assert!(said(text).starts_with("unknown time limit model"), "{text}");
        }
    }

    proptest! {
        #[test]
        fn limits_are_never_shorter_than_the_job(
            runtimes in proptest::collection::vec(0u64..100_000_000, 1..40), factor in 1.0f64..50.0, seed: u64,
        ) {
            let drawn = [LimitModel::Synthetic { seed }, LimitModel::F { f: factor, seed }];
            for model in [LimitModel::Exact, LimitModel::Padded { factor }].into_iter().chain(drawn) {
                prop_assert_eq!(model.to_string().parse::<LimitModel>().unwrap(), model);
                let mut workload = jobs(&runtimes);
                model.apply(&mut workload);
                for (job, millis) in workload.jobs.iter().zip(&runtimes) {
                    prop_assert!(job.spec.limit >= SimDuration::from_millis(*millis).max(LEAST_LIMIT));
                }
            }
        }
    }
}
