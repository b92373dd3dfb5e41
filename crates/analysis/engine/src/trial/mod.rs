//! The record of one run: one variant on one workload.

mod replayed;
mod training;

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{CollectTree, Outcome, Price};
use switchyard_runs::attempts;
use switchyard_runs::packing::Packing;
use switchyard_runs::recorded::Waits;
use switchyard_runs::replay::QueueNotes;
use switchyard_runs::replay::Replayed;
use switchyard_runs::terms::Terms;
use switchyard_runs::waits::{SIZE_BANDS, Tally, by_size_band};
use switchyard_scheduler::metrics::{
    CompletionTimes, Curves, Goodput, Resource, Row, Serving, TimeStats, Unit,
};
use switchyard_scheduler::{Reason, Run, SlowdownRule, Stopped, Summary, SummaryOptions, UtilisationOf};
use switchyard_sim::World;
use switchyard_workload::Workload;

pub use self::training::Training;
use crate::metric::{Meaning, Metric, live};
use crate::teams::TeamResult;

/// The results of one replay. Read them through [`Metric::of`].
///
/// Workers exchange it in a format without field names, and without the series and details that only tables and charts need.
#[derive(Clone, Debug, serde::Serialize, serde::Deserialize)]
pub struct Trial {
    /// The counts, and the waits and slowdowns over all of each job's attempts.
    pub summary: Summary,
    /// Whether a custom scheduler has preempted jobs.
    pub takes_turns: bool,
    /// Whether any attempt was cut short.
    pub has_interruptions: bool,
    /// Waits and slowdowns up to each job's last attempt.
    pub last_attempts: Summary,
    /// Whether `summary` counts jobs that were still pending when the replay was stopped.
    pub has_pending_at_stop: bool,
    /// The jobs' completion times, or `None` if no job finished.
    pub completion: Option<CompletionTimes>,
    /// The mean time to a job's first start, or `None` if no job started.
    pub mean_response_secs: Option<f64>,
    pub allocated: Shares,
    /// The allocated share of the resource that the ledger covers.
    pub utilization: f64,
    /// The capacity that was out of service, in GPU-hours (or CPU-hours) and as a share.
    pub down_hours: f64,
    pub down_share: f64,
    /// All GPU-hours (or CPU-hours) that the cluster had, and those that jobs held.
    pub capacity_hours: f64,
    pub allocated_hours: f64,
    /// The cluster's GPUs, or its CPUs if it has none.
    pub units: u64,
    /// The attempts that a failure ended, and the jobs that reached their time limits.
    pub node_failures: usize,
    pub timed_out: u64,
    /// See [`Trial::set_price`].
    pub price: Option<Price>,
    /// Utilization, excluding interrupted attempts.
    pub effective: Shares,
    pub fragmentation: Option<f64>,
    /// The pending reason of the first job that never started.
    pub never: Option<String>,
    /// Whether the cluster or the policy kept a job from ever starting. A hold or a failed dependency does that anywhere.
    pub has_refused_jobs: bool,
    /// See [`Trial::drop_partial_times`].
    pub has_no_times: bool,
    pub terms: Terms,
    /// The waits by job size.
    pub size_bands: [Tally; SIZE_BANDS.len()],
    /// The detailed metrics. Empty unless requested.
    #[serde(skip)]
    pub metrics: Vec<Row>,
    /// The queue and utilization over time, if requested.
    #[serde(skip)]
    pub curves: Option<Curves>,
    /// The jobs and their schedule. Empty unless requested.
    #[serde(skip)]
    pub replay: Option<Arc<(Workload, Replayed)>>,
    pub pod_hours: PodHours,
    /// Fragmentation and starvation. `None` unless requested.
    pub packing: Option<Packing>,
    /// The goodput metrics, in a run with hardware, failures or checkpoints.
    pub goodput: Option<Goodput>,
    /// The results of the inference services, if the run has any.
    pub serving: Option<Serving>,
    /// Why the run ended before its jobs did, if it did.
    pub stopped: Option<Stopped>,
    /// The results per team. Empty unless requested.
    #[serde(with = "crate::teams::all_fields")]
    pub teams: Vec<TeamResult>,
    pub queue_notes: QueueNotes,
    /// The warnings about the policy's script, and what it printed.
    pub script_notes: Vec<String>,
    /// Each job's wait. Empty unless requested.
    pub waits: Waits,
    /// The workload's training run, if a what-if question follows one.
    pub training: Option<Training>,
    pub context: Context,
}

/// What a what-if answer says about the circumstances of a run. Comparisons of policies don't measure it.
#[derive(Clone, Copy, Debug, Default, serde::Serialize, serde::Deserialize)]
pub struct Context {
    /// The number of jobs in the workload.
    pub jobs: usize,
    /// Whether the run has failures, checkpoints, spares or a restart time.
    pub has_reliability: bool,
    /// Whether nodes can fail.
    pub has_failures: bool,
    /// See [`Cluster::keeps_groups`](switchyard_runs::cluster::Cluster::keeps_groups).
    pub keeps_groups: bool,
    /// The offered and the effective load, unless the jobs arrive as one batch.
    pub load: Option<[f64; 2]>,
    /// The most GPUs that were in use at once.
    pub peak_gpus: u32,
    /// The mean time from a job's submission until its dependencies and begin time let it start.
    pub ineligible_secs: f64,
}

/// Shares of the cluster's capacity.
#[derive(Clone, Copy, Debug, serde::Serialize, serde::Deserialize)]
pub struct Shares {
    pub cpus: f64,
    /// The share of GPU capacity, or `None` on a cluster without GPUs.
    pub gpus: Option<f64>,
}

/// The GPU-hour totals that are used to compare pod schedulers.
#[derive(Clone, Copy, Debug, Default, serde::Serialize, serde::Deserialize)]
pub struct PodHours {
    /// Whether the run was replayed pod by pod, or under Kueue, Volcano or KAI. A comparison shows these hours if any run was.
    pub is_by_pod: bool,
    pub stranded: f64,
    pub lost: f64,
    /// The part of `lost` that checkpoints saved.
    pub saved: f64,
}

/// The main metrics of a run, by their keys in JSON.
#[derive(Debug, serde::Serialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema))]
pub struct MainMetrics {
    /// Jobs that ran.
    jobs: usize,
    /// Jobs that didn't.
    never_started: usize,
    /// Jobs that were backfilled.
    backfilled: usize,
    /// Preempted attempts.
    preemptions: usize,
    /// The mean wait, which is the total time that a job is pending. Like the next four, it is `null` if no job started.
    mean_wait_s: Option<f64>,
    /// The median wait.
    median_wait_s: Option<f64>,
    /// The 95th percentile wait.
    p95_wait_s: Option<f64>,
    /// The maximum wait.
    max_wait_s: Option<f64>,
    /// The mean bounded slowdown, over all attempts.
    mean_bounded_slowdown: Option<f64>,
    /// The allocated share of the CPUs.
    cpu_utilization: f64,
    /// The allocated share of the GPUs, if there are any.
    #[serde(skip_serializing_if = "Option::is_none")]
    gpu_utilization: Option<f64>,
    /// From the first submission to the last end.
    makespan_s: f64,
    /// The main metrics, under their IDs:
    #[serde(flatten)]
    #[cfg_attr(feature = "schemars", schemars(!flatten, rename = "*by_id", with = "serde_json::Value"))]
    by_id: BTreeMap<Metric, f64>,
    /// With a price: `price_usd`, and the costs, whose keys end in `_usd`.
    #[serde(flatten)]
    #[cfg_attr(feature = "schemars", schemars(!flatten, rename = "*costs"))]
    costs: BTreeMap<String, f64>,
}

impl Trial {
    /// The terms of each of these replays.
    pub fn terms_of(trials: &[Trial]) -> Vec<&Terms> {
        trials.iter().map(|trial| &trial.terms).collect()
    }

    /// A metric that doesn't apply is 0: a run without failures or checkpoints wastes nothing.
    pub fn value(&self, metric: Metric) -> f64 {
        metric.of(self).unwrap_or(0.0)
    }

    pub(crate) fn has_waits(&self) -> bool {
        self.pending().is_some()
    }

    /// The time from the first submission to the last end.
    pub(crate) fn period_secs(&self) -> f64 {
        self.capacity_hours * 3_600.0 / self.units.max(1) as f64
    }

    /// The number of jobs that can never start. Those that were waiting when a replay stopped might still have.
    pub(crate) const fn unschedulable(&self) -> usize {
        if self.stopped.is_some() { 0 } else { self.summary.never_started }
    }

    /// Whether it reached its stop time with jobs left.
    pub(crate) fn is_cut_off(&self) -> bool {
        self.stopped == Some(Stopped::Until)
    }

    /// Whether it was given up on, so that its metrics can't be compared with those of a run that finished.
    pub(crate) fn is_given_up(&self) -> bool {
        self.stopped.is_some() && !self.is_cut_off() || self.training.is_some_and(|run| !run.is_finished)
    }

    /// Whether a job spent most of the run waiting for nodes after a failure.
    pub(crate) fn awaits_repairs(&self) -> bool {
        matches!(self.stopped, Some(Stopped::TooFewNodes { .. }))
            || self.training.is_some_and(|run| run.pending > run.secs / 2.0)
    }

    /// The waits up to each job's last start, unless no job started.
    pub(crate) fn started(&self) -> Option<&Summary> {
        (self.last_attempts.jobs > 0 && !self.has_no_times).then_some(&self.last_attempts)
    }

    /// The total times pending, unless no job has one.
    pub(crate) fn pending(&self) -> Option<&Summary> {
        ((self.summary.jobs > 0 || self.has_pending_at_stop) && !self.has_no_times).then_some(&self.summary)
    }

    /// Drops the jobs' waits and completion times if they leave out jobs that can never start here. In a table without
    /// verdicts, a cluster that refuses its large jobs would otherwise look best.
    pub fn drop_partial_times(&mut self) {
        if !self.has_refused_jobs || self.stopped.is_some() {
            return;
        }
        (self.has_no_times, self.completion, self.mean_response_secs) = (true, None, None);
        (self.summary.mean_bounded_slowdown, self.last_attempts.mean_bounded_slowdown) = (0.0, 0.0);
        for team in self.teams.iter_mut().filter(|team| team.never_started > 0) {
            (team.mean_wait_s, team.mean_pending_s, team.mean_to_last_start_s) = (None, None, None);
        }
        let is_of_jobs = |row: &&mut Row| row.definition.unit == Unit::Seconds && !row.of.is_empty();
        self.metrics.iter_mut().filter(is_of_jobs).for_each(|row| row.value = None);
    }

    /// Replaces the times pending with those of a replay that was stopped while jobs were pending.
    pub(crate) fn set_pending_at_stop(&mut self, times: &TimeStats) {
        let waits = &mut self.summary;
        (waits.mean_wait_secs, waits.median_wait_secs) = (times.mean_secs, times.median_secs);
        (waits.p95_wait_secs, waits.max_wait_secs) = (times.p95_secs, times.max_secs);
        self.has_pending_at_stop = true;
    }

    /// Replaces the times pending with those of a live cluster, where pending jobs count with their time so far.
    pub fn set_live_waits(&mut self, world: &World) {
        let times = live::times_pending(world);
        if !times.is_empty() {
            self.set_pending_at_stop(&TimeStats::of(times));
        }
    }

    pub fn main_metrics(&self) -> MainMetrics {
        let summary = &self.summary;
        MainMetrics {
            jobs: summary.jobs,
            never_started: summary.never_started,
            backfilled: summary.backfilled,
            preemptions: summary.preemptions,
            mean_wait_s: Metric::MeanWait.of(self),
            median_wait_s: Metric::MedianWait.of(self),
            p95_wait_s: Metric::P95Wait.of(self),
            max_wait_s: Metric::MaxWait.of(self),
            mean_bounded_slowdown: Metric::Slowdown.of(self),
            cpu_utilization: self.allocated.cpus,
            gpu_utilization: self.allocated.gpus,
            makespan_s: summary.makespan_secs,
            costs: self.costs(),
            by_id: Metric::in_json().filter_map(|metric| Some((metric, metric.of(self)?))).collect_tree(),
        }
    }

    /// What each of the [`main_metrics`](Self::main_metrics) means, as far as these replays have them.
    pub fn meanings(trials: &[&Trial]) -> BTreeMap<&'static str, Meaning> {
        let by_key = Metric::SUMMARY.map(|metric| (metric.key(), metric));
        let by_id = Metric::in_json().chain([Metric::Makespan]).map(|metric| (metric.id(), metric));
        let applies = |(_, metric): &(&str, Metric)| trials.iter().any(|trial| metric.of(trial).is_some());
        by_key
            .into_iter()
            .chain(by_id)
            .filter(applies)
            .map(|(key, metric)| (key, metric.meaning()))
            .collect_tree()
    }

    /// Takes the utilization from the results of a schedule that also has the model replicas.
    pub(crate) fn take_utilization(&mut self, all: &Trial) {
        (self.allocated, self.effective) = (all.allocated, all.effective);
    }

    /// Replaces the CPU utilization that whole CPUs gave with the exact share.
    pub(crate) fn set_cpu_utilization(&mut self, share: f64) {
        let effective =
            if self.allocated.cpus > 0.0 { self.effective.cpus / self.allocated.cpus } else { 1.0 };
        (self.allocated.cpus, self.effective.cpus) = (share, share * effective);
        if self.allocated.gpus.is_none() {
            self.utilization = share;
        }
    }

    /// The metrics that follow from a schedule alone.
    pub fn of(run: &Run, slowdown: SlowdownRule) -> Trial {
        let summarize = |run: &Run| {
            let of = |utilisation| Summary::of(run, SummaryOptions { slowdown, utilisation });
            let summary = of(UtilisationOf::Cpus);
            let gpus = (run.capacity.gpus > 0).then(|| of(UtilisationOf::Gpus).utilisation);
            (Shares { cpus: summary.utilisation, gpus }, summary)
        };
        let (effective, last_attempts) = summarize(run);
        let has_interruptions = attempts::has_interruptions(run);
        let ((allocated, summary), size_bands) = if has_interruptions {
            let combined = attempts::combined(run);
            (summarize(&combined), by_size_band(&combined))
        } else {
            ((effective, last_attempts.clone()), by_size_band(run))
        };
        Trial {
            summary: Summary { preemptions: last_attempts.preemptions, ..summary },
            takes_turns: false,
            has_interruptions,
            last_attempts,
            has_pending_at_stop: false,
            completion: CompletionTimes::of(run),
            mean_response_secs: run.mean_response_secs(),
            allocated,
            utilization: allocated.gpus.unwrap_or(allocated.cpus),
            down_hours: 0.0,
            down_share: 0.0,
            capacity_hours: 0.0,
            allocated_hours: 0.0,
            units: Resource::main(&run.capacity).amount(&run.capacity),
            node_failures: run.spans.iter().filter(|span| span.outcome == Outcome::NodeFail).count(),
            timed_out: 0,
            price: None,
            effective,
            fragmentation: None,
            never: None,
            has_refused_jobs: run.never_started.iter().any(|(_, reason)| {
                !matches!(
                    reason,
                    Reason::Held | Reason::Dependency { .. } | Reason::DependencyNeverSatisfied { .. }
                )
            }),
            has_no_times: false,
            terms: Terms::default(),
            size_bands,
            metrics: Vec::new(),
            curves: None,
            replay: None,
            pod_hours: PodHours::default(),
            packing: None,
            goodput: None,
            serving: None,
            stopped: None,
            teams: Vec::new(),
            queue_notes: QueueNotes::default(),
            script_notes: Vec::new(),
            waits: Waits::default(),
            training: None,
            context: Context::default(),
        }
    }
}
