//! The one runner: replays variants on workloads, and returns a [`Trial`] for each run.
//!
//! Comparisons, What if and its searches, Side by side, the scoreboard and sweeps each list their [`Arm`]s and call [`run`], or
//! [`Arm::trial`] if they can't wait for a whole batch. Every record says whether its replay was found to fit the trace, which
//! [the verdict](crate::verdict) depends on.

use std::sync::Arc;

use switchyard_inputs::Error;
use switchyard_model::{Fleet, Job};
use switchyard_runs::cluster::Cluster;
use switchyard_runs::recorded::{Calibration, Check, Waits};
use switchyard_runs::replay::Replayed;
use switchyard_runs::replicate::Replicate;
use switchyard_scheduler::metrics::MetricsOptions;
use switchyard_settings::Variant;

use crate::compare::Experiment;
use crate::executor::Executor;
use crate::teams::TeamResult;
use crate::trial::Trial;
use crate::what_if::Study;

/// What to keep of a replay, besides its summary.
#[derive(Clone, Copy, Debug, Default)]
pub struct Wanted {
    /// Whether to keep the detailed metrics.
    pub metrics: bool,
    /// Whether to keep the queue and the utilization over time.
    pub curves: bool,
    /// Whether to keep the results of each account.
    pub teams: bool,
    /// Whether to keep each job's wait.
    pub waits: bool,
    /// Whether to measure fragmentation and starvation, which a comparison of pod schedulers shows.
    pub packing: bool,
    /// Whether to keep the jobs and their whole schedule.
    pub replay: bool,
}

impl Wanted {
    pub fn trial(self, replayed: &Replayed, fleet: &Fleet, jobs: &[Job], options: MetricsOptions) -> Trial {
        Trial {
            metrics: if self.metrics { replayed.metrics(fleet, jobs, options).rows() } else { Vec::new() },
            curves: self.curves.then(|| replayed.curves(jobs)),
            teams: if self.teams { TeamResult::of_replay(replayed, jobs) } else { Vec::new() },
            waits: if self.waits { Waits::of(replayed) } else { Waits::default() },
            packing: if self.packing { replayed.packing(jobs) } else { None },
            ..Trial::of_replay(replayed, options.slowdown)
        }
    }
}

/// What is known about how well an experiment's replays fit their trace. The default knows nothing, so it allows no verdict.
#[derive(Clone, Debug, Default)]
pub struct Footing {
    /// The inferred outages and holds that every replay gets.
    pub(crate) calibration: Calibration,
    /// How the replays compare with the trace's recorded waits, if it has any.
    pub(crate) check: Option<Check>,
    pub(crate) allows_verdicts: bool,
}

impl Footing {
    pub const fn check(&self) -> Option<&Check> {
        self.check.as_ref()
    }

    pub fn is_calibrated(&self) -> bool {
        !self.calibration.is_empty()
    }
}

/// Each arm's trials, in the order of the workloads.
pub type TrialsByArm = Vec<Vec<Trial>>;

/// One of the things that are compared.
#[derive(Clone, Copy)]
pub enum Arm<'a> {
    /// A policy, on these workloads of an experiment.
    Policy {
        experiment: &'a Experiment,
        variant: &'a Variant,
        workloads: &'a [Replicate],
        footing: &'a Footing,
    },
    /// A study's cluster or a changed copy of it, on the study's seeds.
    Cluster { study: &'a Study, cluster: &'a Cluster },
}

impl Arm<'_> {
    /// Replays the workload with this index.
    ///
    /// # Errors
    /// When the jobs can't be generated or replayed.
    pub fn trial(self, workload: usize, wanted: Wanted) -> Result<Trial, Error> {
        let ((mut trial, replay), allows_verdicts) = match self {
            Arm::Policy { experiment, variant, workloads, footing } => {
                let replay = experiment.replay(variant, &workloads[workload], &footing.calibration)?;
                ((experiment.record(&replay, wanted), replay), footing.allows_verdicts)
            }
            Arm::Cluster { study, cluster } => {
                (study.record(cluster, workload, wanted)?, study.allows_verdicts)
            }
        };
        trial.terms.fits_poorly = !allows_verdicts;
        trial.replay = wanted.replay.then(|| Arc::new(replay));
        Ok(trial)
    }
}

/// Runs each arm on its first `workloads`.
///
/// The batch goes workload by workload, so that its beginning is enough for a preliminary answer.
///
/// # Errors
/// When a replay fails.
pub fn run(
    arms: &[Arm<'_>],
    workloads: usize,
    wanted: &(dyn Fn(usize) -> Wanted + Sync),
    execute: Executor<'_>,
) -> Result<TrialsByArm, Error> {
    let task = |index: usize| arms[index % arms.len()].trial(index / arms.len(), wanted(index / arms.len()));
    let mut by_arm = vec![Vec::new(); arms.len()];
    for (index, trial) in execute(arms.len() * workloads, &task)?.into_iter().enumerate() {
        by_arm[index % arms.len()].push(trial);
    }
    Ok(by_arm)
}
