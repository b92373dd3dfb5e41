//! The figures of one policy on one workload.

use switchyard_scheduler::metrics::{Curves, Goodput, Row};
use switchyard_scheduler::{
    EvictionLoop, Run, SlowdownRule, Stopped, Summary, SummaryOptions, UtilisationOf,
};

use crate::teams::TeamResult;

/// What came of a run.
#[derive(Debug)]
pub struct Trial {
    pub summary: Summary,
    /// Where the fleet has GPUs.
    pub gpu_utilisation: Option<f64>,
    /// Why the first job that never started didn't.
    pub never: Option<String>,
    /// Where they are asked for.
    pub metrics: Vec<Row>,
    /// Where they are asked for.
    pub curves: Option<Curves>,
    pub pod_hours: PodHours,
    /// In a run with hardware, failures or checkpoints.
    pub goodput: Option<Goodput>,
    /// Why the run ended before its jobs did, if it did.
    pub stopped: Option<Stopped>,
    /// Where they are asked for.
    pub teams: Vec<TeamResult>,
    pub queue_notes: QueueNotes,
}

/// What a reader must know about a run under Kueue, Volcano or KAI.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QueueNotes {
    /// Settings that could change decisions but aren't modeled, as noun phrases.
    pub unmodeled: Vec<String>,
    /// The scheduler that the queues were written for, if it is another one.
    pub translated_from: Option<&'static str>,
    pub eviction_loops: Vec<EvictionLoop>,
}

impl QueueNotes {
    /// What isn't modeled, in a sentence.
    pub fn not_modeled(&self) -> Option<String> {
        (!self.unmodeled.is_empty()).then(|| format!("Not modeled: {}.", self.unmodeled.join("; ")))
    }

    /// What `policy` made of another scheduler's queues, in a sentence.
    pub fn translation(&self, policy: &str) -> Option<String> {
        self.translated_from.map(|original| {
            format!(
                "The queues were written for {original}, so {policy} gets only their GPU quotas, borrowing limits and \
                 reclaim setting."
            )
        })
    }

    /// The first eviction loop, and how the replay got past it.
    pub fn loops(&self) -> Option<String> {
        let (first, more) = self.eviction_loops.split_first()?;
        let more = match more.len() {
            0 => String::new(),
            count => format!(", and {} followed", crate::text::counted(count, "other loop")),
        };
        Some(format!(
            "{first} It began at {}{more}. The replay pauses a loop until a job arrives or finishes, so a real cluster \
             would lose more work.",
            first.at
        ))
    }
}

/// GPU-hours that tell schedulers of pods apart.
#[derive(Clone, Copy, Debug, Default)]
pub struct PodHours {
    /// Whether the run was replayed pod by pod, or under Kueue, Volcano or KAI. A comparison shows these hours if any run was.
    pub is_by_pod: bool,
    pub stranded: f64,
    pub lost: f64,
}

/// The main metrics of a run, by their keys in JSON.
#[derive(Debug, serde::Serialize)]
pub struct MainMetrics {
    jobs: usize,
    never_started: usize,
    backfilled: usize,
    preemptions: usize,
    mean_wait_s: f64,
    median_wait_s: f64,
    p95_wait_s: f64,
    max_wait_s: f64,
    mean_bounded_slowdown: f64,
    utilisation: f64,
    #[serde(skip_serializing_if = "Option::is_none")]
    gpu_utilisation: Option<f64>,
    makespan_s: f64,
}

impl Trial {
    pub const fn main_metrics(&self) -> MainMetrics {
        let summary = &self.summary;
        MainMetrics {
            jobs: summary.jobs,
            never_started: summary.never_started,
            backfilled: summary.backfilled,
            preemptions: summary.preemptions,
            mean_wait_s: summary.mean_wait_secs,
            median_wait_s: summary.median_wait_secs,
            p95_wait_s: summary.p95_wait_secs,
            max_wait_s: summary.max_wait_secs,
            mean_bounded_slowdown: summary.mean_bounded_slowdown,
            utilisation: summary.utilisation,
            gpu_utilisation: self.gpu_utilisation,
            makespan_s: summary.makespan_secs,
        }
    }

    /// With the usual figures alone.
    pub fn of(run: &Run, slowdown: SlowdownRule) -> Trial {
        let summary = |utilisation| Summary::of(run, SummaryOptions { slowdown, utilisation });
        Trial {
            summary: summary(UtilisationOf::Cpus),
            gpu_utilisation: (run.capacity.gpus > 0).then(|| summary(UtilisationOf::Gpus).utilisation),
            never: None,
            metrics: Vec::new(),
            curves: None,
            pod_hours: PodHours::default(),
            goodput: None,
            stopped: None,
            teams: Vec::new(),
            queue_notes: QueueNotes::default(),
        }
    }
}
