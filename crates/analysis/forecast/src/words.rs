//! Formats counts, durations and pending reasons for forecasts.

use switchyard_format as text;
use switchyard_model::{JobId, JobSpec, NamedResources, Shape, SimDuration};
use switchyard_scheduler::{Reason, Wording};

use super::forecaster::Queued;
use super::kubernetes::QueuedCluster;
use super::runtimes::UNLIMITED;
use super::slurm::diagnosis;
use super::{LiveCluster, Unknown, UnknownKind};

/// The condition behind every simulated start time. A sentence that gives a latest start has to name it.
pub const NO_NEW_JOBS: &str = "if no other job is submitted";

pub(super) fn grouped(n: usize) -> String {
    text::grouped(n as u64)
}

pub(super) fn counted(n: usize, noun: &str) -> String {
    text::counted(grouped(n), noun)
}

/// Formats a duration to the nearest minute.
pub(super) fn span(duration: SimDuration) -> String {
    match (duration.as_micros() / 1_000_000 + 30) / 60 {
        0 => "0 min".to_owned(),
        minutes => SimDuration::from_secs(minutes * 60).to_string(),
    }
}

/// Formats a change in start time, as in `45 min later`, `2 h earlier` or `no change`.
pub fn shift(secs: i64) -> String {
    difference(secs, "earlier", "later")
}

/// Formats a change in wait time, as in `45 min longer`, `2 h shorter`.
pub(super) fn wait_change(secs: i64) -> String {
    difference(secs, "shorter", "longer")
}

fn difference(secs: i64, less: &str, more: &str) -> String {
    let length = span(SimDuration::from_secs(secs.unsigned_abs()));
    match secs {
        ..=-60 => format!("{length} {less}"),
        60.. => format!("{length} {more}"),
        _ => "no change".to_owned(),
    }
}

/// Formats a job's size, as in `4 × 8 GPUs`, `96 CPUs` or `0.25 CPUs`.
pub(super) fn size(spec: &JobSpec) -> String {
    let (nodes, each) = match spec.shape {
        Shape::Nodes { nodes: nodes @ 2.., per_node } => (format!("{nodes} × "), per_node),
        shape => (String::new(), shape.total()),
    };
    let amount = match spec.terms.resources.get(NamedResources::MILLICPU) {
        _ if each.gpus > 0 => counted(each.gpus as usize, "GPU"),
        0 => counted(each.cpus as usize, "CPU"),
        milli => format!("{} CPUs", (u64::from(each.cpus) * 1000 + milli) as f64 / 1000.0),
    };
    nodes + &amount
}

/// Formats a pending job's size and time limit. `only_listed` omits values that were assumed because the files lack them.
pub(super) fn request(live: &LiveCluster, spec: &JobSpec, only_listed: bool) -> String {
    let is_assumed = |jobs: &[JobId]| only_listed && jobs.binary_search(&spec.id).is_ok();
    let size = match spec.shape {
        Shape::Nodes { nodes, .. } if is_assumed(&live.evidence.assumed_sizes) => {
            counted(nodes as usize, "node")
        }
        _ => size(spec),
    };
    match spec.limit {
        limit if limit >= UNLIMITED => format!("{size}, no limit"),
        _ if is_assumed(&live.evidence.assumed_limits) => size,
        limit => format!("{size}, {}", span(limit)),
    }
}

/// The reason that all views give for a pending job, and a second sentence with the numbers if a queue manager has one.
pub(super) fn pending_reason(live: &LiveCluster, queued: &Queued, unknowns: &[Unknown]) -> (String, String) {
    let job = queued.spec.id;
    match (unknowns, QueuedCluster::of(live).and_then(|cluster| cluster.pending_reason(job))) {
        ([first, ..], _) if first.kind == UnknownKind::Reason => (first.sentence.clone(), String::new()),
        ([first, ..], _) if first.kind == UnknownKind::Incomplete => {
            (reported_reason(live, job), String::new())
        }
        (_, Some(sentences)) => sentences,
        _ => (why(live, job, queued.reason.as_ref(), false), String::new()),
    }
}

/// Explains why a job is pending, using local times and Slurm's job IDs.
pub(super) fn why(live: &LiveCluster, job: JobId, reason: Option<&Reason>, with_evidence: bool) -> String {
    if live.evidence.is_dump_without_nodes() {
        return "The dump has no nodes.".to_owned();
    }
    let Some(reason) = reason else {
        if live.evidence.has_obstacle(job) {
            return "The nodes have room for it, so something else is holding it back.".to_owned();
        }
        if live.evidence.is_kubernetes && live.evidence.has_unknowns(job) {
            return "The nodes have room for it, but the forecast can't check everything that it needs."
                .to_owned();
        }
        return "It fits now and will start in the next scheduling pass.".to_owned();
    };
    if let Some(text) = super::kubernetes::why(live, job, reason, with_evidence) {
        return text;
    }
    if let Some(limit) = live.evidence.refusal(job) {
        return limit.to_owned();
    }
    if *reason == Reason::Held {
        return match (live.evidence.limit(job), live.reported_reason(job)) {
            (Some(limit), _) => limit.words(),
            _ if !live.evidence.is_kubernetes => diagnosis::of_held(live, job),
            (None, "") => "Held.".to_owned(),
            (None, said) => format!("Blocked: {said}."),
        };
    }
    let wording = Wording::new(&live.initial.names, live.initial.at);
    let sentence = wording.sentence(reason);
    if with_evidence { format!("{sentence} {}", wording.evidence(reason)) } else { sentence }
}

const NO_REASON: &str = "These files give no reason why it is pending.";

/// Explains the pending reason that Slurm reported, for use when the files are too incomplete to simulate one.
pub(super) fn reported_reason(live: &LiveCluster, job: JobId) -> String {
    if let Some(limit) = live.evidence.limit(job) {
        return limit.words();
    }
    match live.reported_reason(job).trim_end_matches('.') {
        _ if diagnosis::is_suspended(live, job) => "It is suspended.".to_owned(),
        "" if !live.evidence.is_kubernetes => format!(
            "{NO_REASON} If Slurm shows None, the scheduler hasn't examined the job yet, so check again in a minute."
        ),
        "" => NO_REASON.to_owned(),
        reason => diagnosis::quote(reason),
    }
}
