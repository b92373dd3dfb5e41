//! Replays one workload on one cluster, and keeps the few metrics that answers are made of.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{Oracle, Outcome, SimTime};
use switchyard_scheduler::metrics::Better;
use switchyard_scheduler::{ReplayOptions, SlowdownRule, Stopped};
use switchyard_workload::Workload;

use super::cluster::Cluster;
use super::mix::TRAINING_JOB;
use super::words::{amount, rounded};
use crate::replay::replay_under;
use crate::teams::TeamResult;
use crate::trial::{QueueNotes, Trial};

#[derive(Clone, Debug, PartialEq)]
pub struct Measures {
    pub jobs: usize,
    pub mean_wait_secs: f64,
    pub p95_wait_secs: f64,
    pub utilization: f64,
    pub wasted_hours: f64,
    /// Attempts that a failure ended.
    pub interruptions: usize,
    pub never_started: usize,
    pub why_never: Option<String>,
    pub timed_out: u64,
    /// Why the replay stopped early, if it did.
    pub stopped: Option<String>,
    pub training: Option<Training>,
    /// Empty unless one side of the question has queues.
    pub teams: Vec<TeamResult>,
    pub queue_notes: QueueNotes,
}

/// How the training run went.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Training {
    /// From its submission to its end, or until the replay stopped.
    pub secs: f64,
    pub is_finished: bool,
    pub ettr: f64,
    pub interruptions: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Metric {
    #[serde(rename = "mean_wait_s")]
    MeanWait,
    #[serde(rename = "p95_wait_s")]
    P95Wait,
    #[serde(rename = "utilization")]
    Utilization,
    #[serde(rename = "wasted_gpu_h")]
    Wasted,
    #[serde(rename = "training_time_s")]
    TrainingTime,
    #[serde(rename = "training_ettr")]
    TrainingEttr,
}

impl Metric {
    pub const fn title(self) -> &'static str {
        match self {
            Metric::MeanWait => "Mean wait",
            Metric::P95Wait => "95th percentile wait",
            Metric::Utilization => "Utilization",
            Metric::Wasted => "Wasted GPU-hours",
            Metric::TrainingTime => "Training time",
            Metric::TrainingEttr => "Training ETTR",
        }
    }

    /// As the subject of a sentence.
    pub(super) const fn noun(self) -> &'static str {
        match self {
            Metric::MeanWait => "the mean wait",
            Metric::P95Wait => "the 95th percentile wait",
            Metric::Utilization => "utilization",
            Metric::Wasted => "the number of wasted GPU-hours",
            Metric::TrainingTime => "the training time",
            Metric::TrainingEttr => "the run's ETTR",
        }
    }

    pub const fn about(self) -> &'static str {
        match self {
            Metric::MeanWait => "The mean time that a job is pending, including after an interruption",
            Metric::P95Wait => "95% of the jobs are pending for this long or less",
            Metric::Utilization => {
                "The share of GPU time that is allocated to jobs, from the first submission until the last job ends. Without GPUs, it counts CPUs."
            }
            Metric::Wasted => {
                "GPU-hours spent on work that was lost, on restarts, and on writing checkpoints"
            }
            Metric::TrainingTime => "The time from submitting the training run until it ends",
            Metric::TrainingEttr => {
                "Effective training time ratio: the training run's length without any overhead, divided by its actual length"
            }
        }
    }

    pub const fn better(self) -> Better {
        if matches!(self, Metric::Utilization | Metric::TrainingEttr) {
            Better::Higher
        } else {
            Better::Lower
        }
    }

    pub fn text(self, value: f64) -> String {
        match self {
            Metric::MeanWait | Metric::P95Wait | Metric::TrainingTime => rounded(value),
            Metric::Utilization => format!("{:.0}%", value * 100.0),
            Metric::TrainingEttr => format!("{:.1}%", value * 100.0),
            Metric::Wasted => amount(value),
        }
    }

    pub(super) fn of(self, run: &Measures) -> f64 {
        match self {
            Metric::MeanWait => run.mean_wait_secs,
            Metric::P95Wait => run.p95_wait_secs,
            Metric::Utilization => run.utilization,
            Metric::Wasted => run.wasted_hours,
            Metric::TrainingTime => run.training.map_or(0.0, |training| training.secs),
            Metric::TrainingEttr => run.training.map_or(0.0, |training| training.ettr),
        }
    }

    pub(super) fn mean(self, runs: &[Measures]) -> f64 {
        super::answer::mean(runs, |run| self.of(run))
    }
}

impl Measures {
    /// `until` is given if the workload has a training run, and says when to stop waiting for it.
    pub(super) fn of(
        cluster: &Cluster,
        workload: &Workload,
        seed: u64,
        until: Option<SimTime>,
        by_team: bool,
    ) -> Result<Measures, String> {
        let mut conditions = cluster.conditions.clone();
        (conditions.seed, conditions.until) = (seed, until.or(conditions.until));
        let options = ReplayOptions {
            site: Arc::new(cluster.site.clone()),
            unix_start: workload.unix_start,
            ..ReplayOptions::default()
        };
        let replayed =
            replay_under(&Arc::new(cluster.build()?), workload, None, &cluster.policy, options, &conditions)
                .map_err(|error| error.to_string())?;
        let (run, Trial { summary, queue_notes, .. }) =
            (&replayed.run, replayed.trial(SlowdownRule::CLASSICAL));
        // Jobs that were waiting when a replay stopped might still have started.
        let never_started = if replayed.stopped.is_some() { &[][..] } else { &run.never_started };
        let training = until.zip(workload.jobs.first()).map(|(until, job)| {
            let attempts = || run.spans.iter().filter(|span| span.job == TRAINING_JOB);
            let end = attempts().find(|span| span.outcome == Outcome::Completed).map(|span| span.end);
            let secs = end.unwrap_or(until).as_secs_f64();
            Training {
                secs,
                is_finished: end.is_some(),
                ettr: end.map_or(0.0, |_| Oracle::new().runtime(&job.truth).as_secs_f64() / secs),
                interruptions: attempts().filter(|span| span.outcome == Outcome::NodeFail).count() as u32,
            }
        });
        Ok(Measures {
            jobs: workload.jobs.len(),
            mean_wait_secs: summary.mean_wait_secs,
            p95_wait_secs: summary.p95_wait_secs,
            utilization: replayed.ledger.allocated().share_of(replayed.ledger.capacity),
            wasted_hours: replayed
                .goodput
                .as_ref()
                .map_or(0.0, |goodput| goodput.time().overhead().as_hours_f64()),
            interruptions: run.spans.iter().filter(|span| span.outcome == Outcome::NodeFail).count(),
            never_started: never_started.len(),
            stopped: replayed
                .stopped
                .filter(|stopped| *stopped != Stopped::Until)
                .map(|stopped| stopped.to_string()),
            why_never: never_started.first().map(|(job, reason)| format!("Job {job}: {reason}")),
            timed_out: replayed.ledger.jobs.timed_out,
            training,
            teams: if by_team { replayed.teams(&workload.jobs) } else { Vec::new() },
            queue_notes,
        })
    }
}
