//! Puts what keeps a pod from starting into the headline.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{CollectTree, JobId, SharedSort};
use switchyard_scheduler::Reason;
use switchyard_site::kubernetes::Caveat;

use super::Pods;
use super::diagnosis::{Cause, Diagnosis};
use super::evidence::describe_command;
use crate::answer::Findings;
use crate::forecaster::Queued;
use crate::paragraph::Paragraph;
use crate::range::AT_ONCE;
use crate::words::{counted, span};
use crate::{LiveCluster, Start};

/// The pods that were given a node, but aren't running.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct StuckPods {
    /// Each stuck pod's name, its controller's name, and a phrase that describes its problem, sorted.
    all: Vec<(String, String, Arc<str>)>,
    /// For each job with a stuck pod, that pod's index in `all`, and whether it has never started.
    jobs: BTreeMap<JobId, (usize, bool)>,
}

impl StuckPods {
    pub(super) fn of(live: &LiveCluster, pods: &Pods) -> StuckPods {
        let mut all = pods.state.stuck_pods.clone();
        all.shared_sort_by(|one, other| one.0.cmp(&other.0));
        let indexes: BTreeMap<&str, usize> =
            all.iter().enumerate().map(|(index, one)| (&*one.0, index)).collect_tree();
        // If the dump has no node list, `pods` omits the bound pods, so match them to the snapshot's jobs by name.
        let by_name =
            live.reported.iter().filter_map(|one| Some((one.job, (*indexes.get(&*one.id)?, false))));
        let mut jobs: BTreeMap<JobId, (usize, bool)> = by_name.collect_tree();
        for (pod, own) in pods.all() {
            let queued = pod.job.and_then(|index| Some(pods.state.queued.as_ref()?.jobs[index].job.id));
            if let Some((job, &index)) = queued.or(own).zip(indexes.get(&*pod.label)) {
                jobs.insert(job, (index, pod.diagnosis.is_starting));
            }
        }
        jobs.retain(|job, _| live.started(*job).is_some());
        StuckPods { all, jobs }
    }

    pub(crate) fn contains(&self, job: JobId) -> bool {
        self.jobs.contains_key(&job)
    }

    pub(crate) fn is_starting(&self, job: JobId) -> bool {
        self.jobs.get(&job).is_some_and(|(_, is_starting)| *is_starting)
    }

    pub(crate) fn count_starting(&self) -> usize {
        self.jobs.values().filter(|(_, is_starting)| *is_starting).count()
    }

    /// The headline for a job that holds its nodes, but has a pod that isn't running.
    pub(crate) fn headline(&self, live: &LiveCluster, job: JobId) -> Option<Paragraph> {
        let &(index, is_starting) = self.jobs.get(&job)?;
        let ((pod, _, problem), name) = (&self.all[index], live.label(job));
        let subject =
            if *pod == name { format!("Job {name}") } else { format!("The pod {pod} of job {name}") };
        let waited = live.started(job).map(|since| live.initial.at.since(since));
        let waited = waited.filter(|waited| is_starting && *waited >= AT_ONCE);
        let waited = waited.map(|waited| format!("It has had its node for {}.", span(waited)));
        let advice = format!("Run `{}` for details.", describe_command(pod));
        Some(Paragraph::new(format!("{subject} {problem}")).and(waited).and([advice]))
    }

    /// The words that follow the name of a stuck pod.
    pub(super) fn problem(&self, pod: &str) -> Option<&str> {
        let index = self.all.binary_search_by_key(&pod, |(label, ..)| label).ok()?;
        Some(&self.all[index].2)
    }
}

/// What the cluster itself reports about a pending job, and about the nodes that it is waiting for.
pub(super) fn warnings(findings: &Findings<'_>, job: JobId) -> Option<String> {
    let live = findings.live;
    let Diagnosis { pods, warning, .. } = Diagnosis::of(live.pods.as_ref()?, job);
    let is_waiting =
        findings.is_unexplained(job) || findings.range(job).about.bound() > live.initial.at + AT_ONCE;
    // A warning that is the job's pending reason is quoted there.
    let own = warning.filter(|_| !findings.unknowns_of(job).iter().any(|one| one.quotes_warning));
    let mut waiting =
        pods.iter().filter(|pod| is_waiting && pod.diagnosis.blocker.is_none() && pod.gates.is_empty());
    joined([own, waiting.find_map(|pod| pod.diagnosis.node_warning.as_deref())])
}

fn joined<const N: usize>(sentences: [Option<&str>; N]) -> Option<String> {
    let sentences: Vec<&str> = sentences.into_iter().flatten().collect();
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// What the cluster reports about the running job that the question names.
pub(super) fn of_running_job(findings: &Findings<'_>) -> Option<String> {
    let Findings { live, question, focus: None, .. } = findings else { return None };
    let pods = live.pods.as_ref()?;
    let job = question.job.or(live.find(question.find.trim()).first().copied())?;
    Diagnosis::of(pods, job).warning.map(str::to_owned)
}

/// What keeps a pending pod outside all queues from starting, if it isn't just waiting for room.
fn cause(findings: &Findings<'_>, queued: &Queued) -> Option<String> {
    let job = queued.spec.id;
    let pod = findings.live.pods.as_ref()?.pending_pod(job)?;
    let diagnosis = &pod.diagnosis;
    if let Some(blocker) = &diagnosis.blocker {
        return Some(blocker.to_string());
    }
    let is_never = matches!(findings.range(job).about, Start::Never | Start::Unknown) && pod.gates.is_empty();
    let of_model = match &queued.reason {
        Some(Reason::PodsPending { message, .. }) if !findings.is_unexplained(job) => message.as_ref(),
        _ => None,
    };
    let misfit = diagnosis.stuck_rollout.as_deref().or(diagnosis.misfit.as_deref()).filter(|_| is_never);
    joined([misfit, diagnosis.quota_wait.as_deref()])
        .or_else(|| of_model.filter(|_| is_never).map(ToString::to_string))
}

/// The affinity or spread rule that limits a pod outside all queues, if it fits on no node right now.
fn rule_about_other_pods(findings: &Findings<'_>, queued: &Queued) -> Option<String> {
    let pods =
        findings.live.pods.as_ref().filter(|_| matches!(queued.reason, Some(Reason::PodsPending { .. })))?;
    pods.pending_pod(queued.spec.id)?;
    Diagnosis::of(pods, queued.spec.id).rule_about_other_pods()
}

/// Adds the scheduler's own message to the reason of the selected pod, unless the model has the same words.
pub(crate) fn with_message(findings: &Findings<'_>, reason: String) -> String {
    let Some((pods, job)) = findings.live.pods.as_deref().zip(findings.focus.map(|one| one.spec.id)) else {
        return reason;
    };
    if pods.pending_pod(job).is_none_or(|pod| reason.contains(&pod.message)) {
        return reason;
    }
    [vec![reason], Diagnosis::of(pods, job).quotes(None)].concat().join(" ")
}

/// The headline for the selected pod, if the dump shows what blocks it or lists no nodes. `unknowns` has the
/// warnings about missing facts, and may be empty.
pub(crate) fn headline_of_pod(
    findings: &Findings<'_>,
    subject: &str,
    unknowns: &[String],
) -> Option<Paragraph> {
    let unreliable = || Paragraph::new(format!("{subject} has no reliable start time."));
    let (live, queued) = (findings.live, findings.focus?);
    if live.evidence.is_dump_without_nodes() {
        return Some(unreliable().and(unknowns.to_vec()));
    }
    let (job, range) = (queued.spec.id, findings.range(queued.spec.id));
    let pod = live.pods.as_ref()?.pending_pod(job)?;
    let is_waiting = range.about.bound() > live.initial.at + AT_ONCE;
    let idle_nodes = pod.diagnosis.idle_nodes.as_deref().filter(|_| is_waiting).map(str::to_owned);
    let cause = cause(findings, queued).or(idle_nodes);
    let diagnosis = Diagnosis::of(live.pods.as_ref()?, job);
    let rule = rule_about_other_pods(findings, queued);
    let causes: Vec<String> = [warnings(findings, job), rule, cause].into_iter().flatten().collect();
    if causes.is_empty() {
        // An unmodeled obstacle needn't clear when other pods end, so don't quote their end times.
        let has_warning = diagnosis.warning.is_some() && diagnosis.cause(findings, job) == Cause::Reported;
        return (has_warning || pod.caveats.iter().any(Caveat::is_obstacle))
            .then(|| unreliable().and(unknowns.to_vec()));
    }
    let start = range.sentence(live);
    Some(if pod.diagnosis.blocker.is_some() || unknowns.is_empty() {
        Paragraph::new(format!("{subject} {start}.")).and(causes)
    } else if findings.is_unexplained(job) {
        unreliable().and(causes).and(unknowns.to_vec())
    } else {
        Paragraph::new(format!("{subject} {start}, but this is uncertain."))
            .and(causes)
            .and(unknowns.to_vec())
    })
}

/// Sentences for the headline of the whole queue: one pending pod that is held back, and one that is stuck on its node.
pub(super) fn of_queue(findings: &Findings<'_>) -> Vec<String> {
    let live = findings.live;
    let with_cause = findings.queue.iter().find(|one| cause(findings, one).is_some());
    let held_back = with_cause.into_iter().chain(findings.queue).find_map(|one| {
        let cause = joined([warnings(findings, one.spec.id).as_deref(), cause(findings, one).as_deref()])?;
        let cause = joined([rule_about_other_pods(findings, one).as_deref(), Some(&cause)])?;
        let is_never = findings.range(one.spec.id).about == Start::Never;
        Some(format!(
            "Job {} {}. {cause}",
            live.label(one.spec.id),
            if is_never { "can't start" } else { "has to wait" }
        ))
    });
    let stuck = &live.evidence.stuck_pods;
    let first = stuck.jobs.keys().next().and_then(|job| Some(stuck.headline(live, *job)?.text()));
    let others = (stuck.jobs.len() > 1)
        .then(|| format!("In all, {} have pods that aren't running.", counted(stuck.jobs.len(), "job")));
    let mut jobs =
        live.pods.iter().flat_map(|pods| pods.all()).filter(|(pod, own)| pod.job.is_some() || own.is_some());
    let troubled = jobs.find_map(|(pod, _)| {
        let warning = pod.diagnosis.warning.as_ref().filter(|_| findings.queue.is_empty())?;
        Some(format!("The pod {} is running, but there is a warning. {warning}", pod.label))
    });
    [held_back, first.or(troubled), others].into_iter().flatten().collect()
}
