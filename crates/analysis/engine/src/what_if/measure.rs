//! Replays one workload on one cluster, and keeps the few metrics that answers are made of.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_inputs::Error;
use switchyard_model::{
    CollectTree, Job, JobId, Oracle, Outcome, Price, Reliability, SharedSort, SimDuration, SimTime,
};
use switchyard_scheduler::metrics::Resource;
use switchyard_scheduler::{ReplayOptions, Run, SlowdownRule, Stopped};
use switchyard_settings::mix::TRAINING_JOB;
use switchyard_workload::Workload;

use crate::cluster::Cluster;
use crate::load::Load;
use crate::metric::Metric;
use crate::recorded::Waits;
use crate::replay::{Observer, Under, replay_unless};
use crate::teams::TeamResult;
use crate::trial::QueueNotes;
use crate::verdict::Terms;

/// What an answer needs of one replay. Workers exchange it in a format without field names, so no field may be skipped.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Measures {
    pub jobs: usize,
    /// The metrics that apply to this run.
    pub values: BTreeMap<Metric, f64>,
    /// Whether the run has failures, checkpoints, spares or a restart time.
    pub has_reliability: bool,
    /// Whether a custom scheduler has preempted jobs.
    pub takes_turns: bool,
    /// Whether nodes can fail in this run.
    pub has_failures: bool,
    /// The price of a GPU-hour. It is `None` on a cluster without GPUs.
    pub price: Option<Price>,
    /// Attempts that a failure ended.
    pub interruptions: usize,
    pub terms: Terms,
    /// The number of jobs that can never start.
    pub never_started: usize,
    pub why_never: Option<String>,
    pub timed_out: u64,
    /// Why the replay was given up on, if it was.
    pub stopped: Option<String>,
    /// Whether it reached its stop time with jobs left.
    pub is_cut_off: bool,
    /// Whether a job spent most of the run waiting for nodes after a failure.
    pub awaits_repairs: bool,
    /// The time from the first submission to the last end.
    pub period_secs: f64,
    /// The GPU-hours (or CPU-hours) that the cluster has during the run, and those that jobs held.
    pub capacity_hours: f64,
    pub allocated_hours: f64,
    /// The offered and the effective load, unless the jobs arrive as one batch.
    pub load: Option<[f64; 2]>,
    /// The most GPUs that were in use at once.
    pub peak_gpus: u32,
    /// The mean time from a job's submission until its dependencies and begin time let it start.
    pub ineligible_secs: f64,
    /// See [`Cluster::keeps_groups`].
    pub keeps_groups: bool,
    pub training: Option<Training>,
    /// The results per team. Empty unless one side of the question has queues.
    #[serde(with = "crate::teams::all_fields")]
    pub teams: Vec<TeamResult>,
    pub queue_notes: QueueNotes,
    pub script_notes: Vec<String>,
    /// The jobs' waits. Empty unless they are compared with the recorded waits.
    pub waits: Vec<(JobId, SimDuration)>,
}

/// What else to keep of a run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Wanted {
    pub(super) teams: bool,
    pub(super) waits: bool,
}

/// How the training run went.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Training {
    /// The run's duration from its submission to its end, or until the replay stopped.
    pub secs: f64,
    pub is_finished: bool,
    pub interruptions: u32,
}

pub(super) fn terms_of(runs: &[Measures]) -> Vec<&Terms> {
    runs.iter().map(|run| &run.terms).collect()
}

/// What a GPU-hour costs in these runs.
pub(super) fn price_of(runs: &[Measures]) -> Option<Price> {
    runs.first()?.price
}

/// What `metric` costs when it has this value, if it is in GPU-hours and the runs have a price.
pub(super) fn cost_of(metric: Metric, value: f64, runs: &[Measures]) -> Option<f64> {
    Some(price_of(runs).filter(|_| metric.is_gpu_hours())?.cost(value))
}

/// The mean over `runs` of a metric.
pub(super) fn mean_of(metric: Metric, runs: &[Measures]) -> f64 {
    super::answer::mean(runs, |run| run.value(metric))
}

impl Measures {
    /// A metric that doesn't apply is 0: a run without failures or checkpoints wastes nothing.
    pub(super) fn value(&self, metric: Metric) -> f64 {
        self.values.get(&metric).copied().unwrap_or(0.0)
    }

    pub(super) fn has_waits(&self) -> bool {
        self.values.contains_key(&Metric::MeanWait)
    }

    /// Whether the run was given up on, so that its metrics can't be compared with those of a run that finished.
    pub(super) fn is_stopped(&self) -> bool {
        self.stopped.is_some() || self.training.is_some_and(|training| !training.is_finished)
    }

    /// `until` is given if the workload has a training run, and says when to stop waiting for it.
    pub(super) fn of(
        cluster: &Cluster,
        workload: &Workload,
        load: Option<Load>,
        until: Option<SimTime>,
        wanted: Wanted,
        observer: Observer<'_>,
    ) -> Result<Measures, Error> {
        let conditions = &cluster.conditions;
        let options = ReplayOptions {
            site: Arc::new(cluster.site.clone()),
            unix_start: workload.unix_start,
            ..ReplayOptions::default()
        };
        let (fleet, under) = (Arc::new(cluster.build()?), Under::Conditions(conditions));
        let replayed = replay_unless(&fleet, workload, None, &cluster.policy, options, under, observer)?;
        let (run, trial) = (&replayed.run, replayed.trial(SlowdownRule::CLASSICAL));
        // Jobs that were waiting when a replay stopped might still have started.
        let never_started = if replayed.stopped.is_some() { &[][..] } else { &run.never_started };
        let mut values: BTreeMap<Metric, f64> =
            Metric::ALL.iter().filter_map(|&metric| Some((metric, metric.of(&trial)?))).collect_tree();
        let training = until
            .zip(workload.jobs.first())
            .map(|(until, job)| Training::of(job, run, &conditions.reliability, until, &mut values));
        let awaits_repairs = matches!(replayed.stopped, Some(Stopped::TooFewNodes { .. }))
            || training
                .zip(values.get(&Metric::TrainingPending))
                .is_some_and(|(run, pending)| *pending > run.secs / 2.0);
        let capacity_hours = replayed.ledger.capacity.as_hours_f64();
        let units = Resource::main(&run.capacity).amount(&run.capacity).max(1);
        let first_attempts = || run.spans.iter().filter(|span| span.attempt == 1);
        let ineligible: f64 =
            first_attempts().map(|span| span.eligible.since(span.submit).as_secs_f64()).sum();
        Ok(Measures {
            jobs: workload.jobs.len(),
            values,
            has_reliability: !conditions.reliability.is_off(),
            takes_turns: trial.takes_turns,
            has_failures: conditions.reliability.has_failures(),
            price: cluster.price.filter(|_| run.capacity.gpus > 0),
            interruptions: run.spans.iter().filter(|span| span.outcome == Outcome::NodeFail).count(),
            terms: trial.terms,
            never_started: never_started.len(),
            stopped: replayed
                .stopped
                .filter(|stopped| *stopped != Stopped::Until)
                .map(|stopped| stopped.to_string()),
            is_cut_off: replayed.stopped == Some(Stopped::Until),
            awaits_repairs,
            period_secs: capacity_hours * 3_600.0 / units as f64,
            capacity_hours,
            allocated_hours: replayed.ledger.allocated().as_hours_f64(),
            load: load.map(|load| load.in_replay(&workload.jobs, cluster, &replayed)),
            peak_gpus: peak_gpus(replayed.occupancy()),
            ineligible_secs: ineligible / first_attempts().count().max(1) as f64,
            keeps_groups: cluster.keeps_groups,
            why_never: never_started.first().map(|(job, reason)| format!("Job {job}: {reason}")),
            timed_out: replayed.ledger.jobs.timed_out,
            training,
            teams: if wanted.teams { replayed.teams(&workload.jobs) } else { Vec::new() },
            queue_notes: trial.queue_notes,
            script_notes: trial.script_notes,
            waits: if wanted.waits { Waits::of(&replayed).jobs } else { Vec::new() },
        })
    }
}

impl Training {
    /// Also adds the training metrics to `values`. The causes add up to the training time.
    fn of(
        job: &Job,
        run: &Run,
        reliability: &Reliability,
        until: SimTime,
        values: &mut BTreeMap<Metric, f64>,
    ) -> Training {
        let attempts = || run.spans.iter().filter(|span| span.job == TRAINING_JOB);
        let end = attempts().find(|span| span.outcome == Outcome::Completed).map(|span| span.end);
        let (secs, work) =
            (end.unwrap_or(until).as_secs_f64(), Oracle::new().runtime(&job.truth).as_secs_f64());
        let (mut running, mut writing, mut restarting, mut unsaved) = (0.0, 0.0, 0.0, 0.0);
        for span in attempts() {
            // Checkpoints follow the clock, so an attempt's length tells how it spent its time, whatever its speed.
            let length = span.end.since(span.start);
            let spent = reliability
                .progress(span.start, length, SimDuration::ZERO, span.attempt > 1)
                .time_spent(span.end);
            running += length.as_secs_f64();
            writing += spent.writing.as_secs_f64();
            restarting += spent.restart.as_secs_f64();
            if span.outcome != Outcome::Completed {
                unsaved += spent.unsaved.as_secs_f64();
            }
        }
        // A preempted job may keep more than it had saved.
        let rest = (running - writing - restarting - work).max(0.0);
        let lost = unsaved.min(rest);
        values.extend([
            (Metric::TrainingTime, secs),
            (Metric::TrainingEfficiency, end.map_or(0.0, |_| work / secs)),
            (Metric::TrainingCompute, work),
            (Metric::TrainingSlowdown, (rest - lost).round()),
            (Metric::TrainingWrites, writing),
            (Metric::TrainingLost, lost),
            (Metric::TrainingRestarts, restarting),
            (Metric::TrainingPending, (secs - running).max(0.0).round()),
        ]);
        let interruptions = attempts().filter(|span| span.outcome == Outcome::NodeFail).count() as u32;
        Training { secs, is_finished: end.is_some(), interruptions }
    }
}

fn peak_gpus(run: &Run) -> u32 {
    let mut changes: Vec<(SimTime, i64)> = Vec::with_capacity(2 * run.spans.len());
    for span in &run.spans {
        let gpus = i64::from(span.placement.total().gpus);
        changes.extend([(span.start, gpus), (span.end, -gpus)]);
    }
    changes.shared_sort();
    let (mut in_use, mut peak) = (0, 0);
    for (_, change) in changes {
        in_use += change;
        peak = peak.max(in_use);
    }
    peak as u32
}
