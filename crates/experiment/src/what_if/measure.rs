//! Replays one workload on one cluster, and keeps the few metrics that answers are made of.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Oracle, Outcome, SimTime};
use switchyard_scheduler::{ReplayOptions, SlowdownRule, Stopped};
use switchyard_workload::Workload;

use super::cluster::Cluster;
use super::mix::TRAINING_JOB;
use crate::metric::{Metric, ReleasedKey};
use crate::replay::replay_under;
use crate::teams::TeamResult;
use crate::trial::QueueNotes;

#[derive(Clone, Debug, PartialEq)]
pub struct Measures {
    pub jobs: usize,
    /// The metrics that apply to this run.
    pub values: BTreeMap<Metric, f64>,
    /// Whether failures or checkpoints make [`Metric::MeanPending`] the wait that matters.
    pub is_time_pending: bool,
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
    pub efficiency: f64,
    pub interruptions: u32,
}

/// The metric that stands for `metric` in these runs. Both sides of a question have to use the same one.
pub(super) fn applicable<'a>(metric: Metric, runs: impl IntoIterator<Item = &'a Measures>) -> Metric {
    match (metric, runs.into_iter().any(|run| run.is_time_pending)) {
        (Metric::MeanWait, true) => Metric::MeanPending,
        (Metric::P95Wait, true) => Metric::P95Pending,
        _ => metric,
    }
}

/// The mean over `runs` of the [`applicable`] metric.
pub(super) fn mean_of(metric: Metric, runs: &[Measures]) -> f64 {
    let metric = applicable(metric, runs);
    super::answer::mean(runs, |run| run.value(metric))
}

impl Measures {
    /// A metric that doesn't apply is 0: a run without failures or checkpoints wastes nothing.
    pub(super) fn value(&self, metric: Metric) -> f64 {
        self.values.get(&metric).copied().unwrap_or(0.0)
    }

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
        let (run, trial) = (&replayed.run, replayed.trial(SlowdownRule::CLASSICAL));
        // Jobs that were waiting when a replay stopped might still have started.
        let never_started = if replayed.stopped.is_some() { &[][..] } else { &run.never_started };
        let training = until.zip(workload.jobs.first()).map(|(until, job)| {
            let attempts = || run.spans.iter().filter(|span| span.job == TRAINING_JOB);
            let end = attempts().find(|span| span.outcome == Outcome::Completed).map(|span| span.end);
            let secs = end.unwrap_or(until).as_secs_f64();
            Training {
                secs,
                is_finished: end.is_some(),
                efficiency: end.map_or(0.0, |_| Oracle::new().runtime(&job.truth).as_secs_f64() / secs),
                interruptions: attempts().filter(|span| span.outcome == Outcome::NodeFail).count() as u32,
            }
        });
        let mut values: BTreeMap<Metric, f64> =
            Metric::ALL.iter().filter_map(|&metric| Some((metric, metric.of(&trial)?))).collect();
        if let Some(training) = training {
            values.extend([
                (Metric::TrainingTime, training.secs),
                (Metric::TrainingEfficiency, training.efficiency),
            ]);
        }
        Ok(Measures {
            jobs: workload.jobs.len(),
            values,
            is_time_pending: ReleasedKey::MEAN_WAIT.metric(&trial) == Metric::MeanPending,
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
            queue_notes: trial.queue_notes,
        })
    }
}
