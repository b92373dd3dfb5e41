//! Says what keeps a Slurm job from starting, and what its user can do. Every part of an answer takes its words from here.

use switchyard_model::{JobId, JobSpec};
use switchyard_scheduler::{Reason, Wording};
use switchyard_site::snapshot::{ReasonHelp, ReasonKind};

use super::obstacle::Obstacle;
use super::outages;
use crate::change::Case;
use crate::forecaster::Queued;
use crate::words::reported_reason;
use crate::{Change, LiveCluster, Start};

/// Quotes a reason that Slurm reported, with its meaning.
pub(crate) fn quote(reason: &str) -> String {
    // scontrol prints underscores in place of spaces.
    let text = reason.trim_end_matches('.').replace('_', " ");
    let text = if text.contains(' ') { format!("\"{text}\"") } else { text };
    match ReasonHelp::of(reason, "") {
        Some(help) => format!("Slurm reports {text}, so {}.", help.meaning),
        None => format!("Slurm reports {text}."),
    }
}

/// The job's state, or nothing if it is simply pending or running.
fn state(live: &LiveCluster, job: JobId) -> &str {
    live.slurm.as_ref().and_then(|files| files.states.get(&job)).map_or("", |state| state)
}

fn failed_dependency(live: &LiveCluster, job: JobId) -> Option<&String> {
    live.slurm.as_ref()?.background.dependencies.failed.get(&job)
}

pub(super) fn never_satisfied(dependency: &str) -> String {
    format!("Its dependency {dependency} can never be satisfied.")
}

/// Whether the job has a hold that `scontrol release` lifts.
pub(crate) fn has_hold(live: &LiveCluster, job: JobId) -> bool {
    let has_no_priority = live.reported(job).is_some_and(|said| said.priority == Some(0));
    match (state(live, job), ReasonKind::of(live.reported_reason(job))) {
        ("SUSPENDED", _) | (_, ReasonKind::Invalid) => false,
        ("REQUEUE_HOLD" | "SPECIAL_EXIT", _) | (_, ReasonKind::Hold) => true,
        _ => has_no_priority && !matches!(live.reported_reason(job), "Priority" | "Resources"),
    }
}

/// A sentence that says who can release a held job, and how.
pub(crate) fn how_to_release(live: &LiveCluster, job: JobId) -> String {
    ReasonHelp::release(live.reported_reason(job), &live.label(job))
}

/// Whether the job's own record shows that it stays blocked until somebody acts.
pub(crate) fn needs_action(live: &LiveCluster, job: JobId) -> bool {
    live.slurm.is_some() && has_hold(live, job) || failed_dependency(live, job).is_some()
}

pub(crate) fn is_suspended(live: &LiveCluster, job: JobId) -> bool {
    state(live, job) == "SUSPENDED"
}

/// Everything that blocks a job that the simulation holds.
pub(crate) fn of_held(live: &LiveCluster, job: JobId) -> String {
    let (reason, mut causes) = (live.reported_reason(job), Vec::new());

    if has_hold(live, job) && ReasonKind::of(reason) != ReasonKind::Hold {
        causes.push("It is held.".to_owned());
    }
    causes.extend((!reason.is_empty() || is_suspended(live, job)).then(|| reported_reason(live, job)));
    causes.extend(failed_dependency(live, job).map(|dependency| never_satisfied(dependency)));
    if causes.is_empty() { "Held.".to_owned() } else { causes.join(" ") }
}

/// A sentence about a job that has its nodes but isn't simply running. Empty for any other job.
pub(crate) fn of_running(live: &LiveCluster, job: JobId) -> &'static str {
    match state(live, job) {
        "CONFIGURING" | "POWER_UP_NODE" => {
            "Its script hasn't begun yet, because its nodes are still booting or being configured."
        }
        "STOPPED" => "It was stopped with SIGSTOP, and keeps its nodes.",
        _ if live.reported_reason(job) == "Prolog" => "Its prolog is still running.",
        _ => "",
    }
}

/// A held job that this one depends on.
pub(crate) fn held_predecessor(live: &LiveCluster, spec: &JobSpec) -> Option<JobId> {
    spec.terms.after.iter().map(|on| on.job).find(|job| live.started(*job).is_none() && has_hold(live, *job))
}

/// Names the held job or the out-of-service nodes that a job is waiting for.
pub(crate) fn root_cause(live: &LiveCluster, Queued { spec, reason }: &Queued) -> Option<String> {
    if let Some(other) = held_predecessor(live, spec) {
        return Some(format!("It depends on job {}, which is held.", live.label(other)));
    }
    let reported = live.reported_reason(spec.id);
    let is_relevant = matches!(reason, Some(Reason::NodesUnavailable { .. }))
        || Obstacle::of(reported) == Obstacle::Nodes
        || matches!(reported, "PartitionNodeLimit" | "PartitionConfig" | "BadConstraints")
        || reported == "Resources" && live.evidence.is_incomplete(spec.id);
    is_relevant.then(|| outages::of_job(live, spec)).flatten()
}

/// Adds the next step to a job's pending reason. A job that is only waiting for its turn gets simulated remedies instead.
pub(crate) fn with_next_step(live: &LiveCluster, job: JobId, start: Start, text: String) -> String {
    let is_in_line = start.at().is_some() && matches!(live.reported_reason(job), "Priority" | "Resources");
    match live.next_step(job, start).filter(|_| !is_in_line) {
        Some(step) => format!("{text} {step}"),
        None => text,
    }
}

/// Why a job never starts after these changes.
pub(crate) fn after_changes(live: &LiveCluster, changes: &[Change], job: JobId) -> Option<String> {
    live.slurm.as_ref()?;
    let mut case = Case::of(live, changes).ok()?;
    if case.initial.held.contains(&job) {
        return case.causes.remove(&job);
    }
    let plan =
        live.resume(&case.jobs(live, 0, 0), &case.policy.backfill_off(), &case.initial).ok()?.explain();
    let waiting = plan.waiting.iter().find(|one| one.job == job)?;
    let sentence = Wording::new(&live.initial.names, live.initial.at).sentence(&waiting.reason);
    Some(match waiting.reason {
        Reason::Dependency { .. } => format!("{sentence} That dependency may never be satisfied."),
        _ => sentence,
    })
}

impl LiveCluster {
    /// What the user of a pending Slurm job can do about the state and the reason that Slurm reports.
    pub fn next_step(&self, job: JobId, start: Start) -> Option<String> {
        self.slurm.as_ref()?;
        let (id, reason) = (self.label(job), self.reported_reason(job));
        let step = |reason: &str| ReasonHelp::of(reason, &id).map(|help| help.next_step);
        if is_suspended(self, job) {
            return Some(format!(
                "If it was preempted, it resumes by itself. Otherwise an operator has to run `scontrol resume {id}`."
            ));
        }
        // The advice for these is to wait, which doesn't help if something else blocks the job for good.
        let is_temporary = reason != "Dependency"
            && matches!(
                Obstacle::of(reason),
                Obstacle::None
                    | Obstacle::Priority
                    | Obstacle::Resources
                    | Obstacle::Topology
                    | Obstacle::Licenses
                    | Obstacle::OwnCondition
            );
        match (failed_dependency(self, job), has_hold(self, job)) {
            (Some(_), true) => Some(format!(
                "Releasing it isn't enough. First run `scontrol update job={id} Dependency=`. {}",
                how_to_release(self, job)
            )),
            (Some(_), false) => step("DependencyNeverSatisfied"),
            (None, true) if ReasonKind::of(reason) == ReasonKind::Hold => step(reason),
            (None, true) => Some(how_to_release(self, job)),
            _ if reason.is_empty() || is_temporary && start == Start::Never => None,
            _ => step(reason).or_else(|| {
                Some(
                    "That reason is truncated or specific to this cluster, so ask an operator about it."
                        .to_owned(),
                )
            }),
        }
    }
}
