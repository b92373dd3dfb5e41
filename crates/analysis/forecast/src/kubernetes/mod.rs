//! Forecasts for a Kubernetes dump, with the model of kube-scheduler or of a queue manager.
//!
//! The snapshot also has each pod as a job, which gives it an ID, a time limit and a place in the scene. Where and when
//! a pod runs is decided here, from the pod's own spec.
//!
//! # How an answer is found under Kueue, Volcano or KAI
//!
//! - **The reason and the steps:** One cycle of the scheduler on the dump.
//! - **What must end first:** Running jobs are ended in a copy of the cluster: the 32 likeliest one at a time, and then
//!   up to 16 together. Other pending jobs compete for the room.
//! - **The scheduler's own message:** It is quoted, and checked against the model for each job. If the model starts a
//!   job that the real scheduler refused, or the message names an obstacle that the model doesn't know, that message
//!   is the reason and there is no start time. The check is skipped for a job that only waits for terminating
//!   pods, or whose queue a manifest may have changed.
//! - **An earlier eviction:** Its time, and the job that needed the room, come from a Workload's `Evicted` condition or
//!   a PodGroup's `Evict` event. The time pending counts from then.
//! - **Eviction loops:** If a pod is evicted four times while no job ends, scheduling pauses until one does.
//!
//! # When a start is unknown or uncertain
//!
//! - **kube-scheduler reports an obstacle that the model doesn't find, or hasn't placed a pod that fits:** No start
//!   time, only a lower bound. A modeled obstacle on less than a quarter of the nodes is assumed to be out of date.
//! - **The pod has a scheduling gate, names a scheduler that has left no trace in the dump, or needs a
//!   `ReadWriteOncePod` claim that is in use:** No start time.
//! - **The dump has no nodes:** No start times.
//! - **No node would take the pod, but an autoscaler is adding one, or a cluster on GKE, EKS or AKS has no GPU
//!   nodes at all:** No start time.
//! - **A new pod names a kind of class that the dump doesn't list, or falls under a quota that isn't modeled, such
//!   as one on resource claims:** No start time.
//! - **A pod uses Kueue, Volcano or KAI but the dump lacks its queues or jobs, or a pending pod names another
//!   scheduler:** Every start is marked as uncertain.
//! - **The pod is in a gang, shares a GPU by memory or percent, or has claims or volumes that can't be counted:**
//!   Its start is marked as uncertain.
//! - **Some nodes are missing, overcommitted or autoscaled, or a pod is stuck terminating:** The same.
//! - **The pod waits for one without a deadline:** The same. That pod is assumed to run for one day, or twice its
//!   runtime so far.

mod causes;
mod diagnosis;
mod evidence;
mod messages;
mod names;
mod neighbors;
mod play;
mod queued;
mod quotas;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_kube::{KubeScheduler, PodSpec, Profile};
use switchyard_model::{CollectTree, Job, JobId, Resources, SharedSort};
use switchyard_scheduler::Reason;
use switchyard_site::kubernetes::{Caveat, ClusterState, PodState, SUSPENDED};

use super::answer::Findings;
use super::change::Case;
use super::forecaster::Queued;
use super::paragraph::Paragraph;
use super::play::Played;
use super::read::KUBERNETES;
use super::{ForecastError, LiveCluster};

use play::profile_for;

pub(super) use causes::{StuckPods, headline_of_pod, with_message};
pub(super) use names::DumpNames;

pub use queued::{DumpedJob, DumpedQueues, Eviction, QueueChart, QueueReport, TeamCost, TeamCosts};
pub(super) use queued::{JobRecord, QueuedCluster};

/// The pods and nodes of a dump.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Pods {
    state: ClusterState,
    /// The job of each pod. Small services, terminating pods and the pods of a queue manager have none.
    jobs: Vec<Option<JobId>>,
    /// The index of each pending pod that has a job of its own.
    pending_pods: BTreeMap<JobId, usize>,
    /// The pending pods that make room for themselves by preemption.
    preemptors: BTreeSet<JobId>,
    /// The index of each of the queue manager's jobs in `state`.
    queued_jobs: BTreeMap<JobId, usize>,
    assessment: queued::Assessment,
}

impl Pods {
    fn all(&self) -> impl Iterator<Item = (&PodState, Option<JobId>)> {
        self.state.pods.iter().zip(self.jobs.iter().copied())
    }

    /// Whether a job's time limit is only assumed.
    pub(crate) fn lacks_deadline(&self, job: JobId) -> bool {
        let queued =
            self.queued_jobs.get(&job).and_then(|index| self.state.queued.as_ref()?.jobs.get(*index));
        queued.map_or_else(
            || self.all().any(|(pod, own)| own == Some(job) && pod.lacks_deadline),
            |job| job.lacks_deadline,
        )
    }

    /// Whether an autoscaler may add a node for a pending pod that nothing else blocks.
    pub(crate) fn may_get_node(&self, job: JobId) -> bool {
        self.pending_pod(job).is_some_and(|pod| {
            pod.diagnosis.may_get_node == Some(true)
                && pod.diagnosis.blocker.is_none()
                && pod.gates.is_empty()
        })
    }

    /// Whether a pending pod has no obstacle other than its scheduling gates, which a release removes.
    pub(crate) fn is_gated(&self, job: JobId) -> bool {
        self.pending_pod(job)
            .is_some_and(|pod| !pod.gates.is_empty() && !pod.caveats.iter().any(Caveat::is_obstacle))
    }

    fn pending(&self) -> impl Iterator<Item = (&PodState, JobId)> {
        self.all().filter_map(|(pod, job)| Some((pod, job.filter(|_| pod.node.is_none())?)))
    }

    fn pending_pod(&self, job: JobId) -> Option<&PodState> {
        self.state.pods.get(*self.pending_pods.get(&job)?)
    }

    fn spec(&self, pod: &PodState) -> &Arc<PodSpec> {
        &self.state.specs[pod.spec]
    }

    /// For each spec of a pending pod, why it fits on no node right now, in the scheduler's words.
    fn messages(&self, live: &LiveCluster) -> BTreeMap<usize, Option<Arc<str>>> {
        let profile = Profile { preemption: false, ..self.state.profile.unwrap_or_default() };
        let mut scheduler = KubeScheduler::new(profile, play::nodes(live, self, &live.initial));
        for pod in &self.state.pods {
            if let Some(node) = pod.node {
                let id = scheduler.add_bound_pod(
                    Arc::clone(self.spec(pod)),
                    node,
                    live.initial.at,
                    live.initial.at,
                );
                if pod.deleted.is_some() {
                    scheduler.mark_terminating(id);
                }
            }
        }
        let mut messages = BTreeMap::new();
        for (pod, _) in self.pending() {
            messages.entry(pod.spec).or_insert_with(|| scheduler.why_not(self.spec(pod)).map(Arc::from));
        }
        messages
    }
}

/// Whether the scenario is simulated pod by pod, under kube-scheduler or a queue manager. Other policies schedule whole jobs.
pub(super) fn simulates(live: &LiveCluster, case: &Case) -> bool {
    QueuedCluster::of(live).is_some_and(|cluster| cluster.kind_in(case).is_some())
        || live.pods.as_ref().is_some_and(|pods| profile_for(live, pods, case).is_some())
}

/// Runs a scenario that this module [`simulates`]. `jobs` have the runtimes of this run.
pub(super) fn play(
    (live, pods): (&LiveCluster, &Pods),
    case: &Case,
    jobs: &[Job],
    effort: u64,
    target: Option<JobId>,
) -> Result<Played, ForecastError> {
    match QueuedCluster::with(live, pods) {
        Some(cluster) => {
            cluster.play((case, cluster.kind_in(case).unwrap_or(cluster.kind())), jobs, effort, target)
        }
        None => {
            let profile = profile_for(live, pods, case).or(pods.state.profile).unwrap_or_default();
            Ok(play::play(live, pods, (case, profile), jobs, effort, target))
        }
    }
}

/// Makes `live` forecast with the dump's scheduler, and checks that model against what the dump reports.
pub(super) fn attach(live: &mut LiveCluster, mut state: ClusterState) -> Result<(), ForecastError> {
    let ids: BTreeMap<&str, JobId> = live.reported.iter().map(|one| (&*one.id, one.job)).collect_tree();
    let jobs: Vec<Option<JobId>> =
        state.pods.iter().map(|pod| ids.get(&*pod.label).copied().filter(|_| pod.job.is_none())).collect();
    let queued_jobs = state.queued.as_mut().map(|queued| queued::identify(queued, &ids)).unwrap_or_default();
    let (preemptors, assessment) = Default::default();
    let pending_pods = (jobs.iter().zip(&state.pods).enumerate())
        .filter_map(|(index, (job, pod))| Some((job.filter(|_| pod.node.is_none())?, index)))
        .collect_tree();
    let mut pods = Pods { state, jobs, pending_pods, preemptors, queued_jobs, assessment };
    live.evidence.stuck_pods = StuckPods::of(live, &pods);
    live.evidence.names = Arc::new(DumpNames::take(live, &mut pods));
    let has_nodes = !pods.state.nodes.is_empty();

    let assumptions = match QueuedCluster::with(live, &pods) {
        Some(cluster) => cluster.assumptions().to_vec(),
        None => assumptions(&pods.state).map(str::to_owned).to_vec(),
    };
    live.assumptions.extend(assumptions);
    live.evidence.clear();
    let (mut outcome, mut found) = (None, evidence::Found::default());
    if has_nodes {
        let case = Case::unchanged(live);
        let by_deadlines = play((live, &pods), &case, &case.jobs(live, 0, 0), 1, None)?;
        let assessed = QueuedCluster::with(live, &pods).map(|cluster| cluster.assess(&case)).transpose()?;
        let (assessment, at_once) = assessed.unwrap_or_default();
        pods.assessment = assessment;
        if let Some(cluster) = QueuedCluster::with(live, &pods) {
            cluster.add_unknowns(&at_once, &by_deadlines, &mut found);
        }
        outcome = Some(by_deadlines);
    }
    for (unknown, jobs) in evidence::unknowns(live, &pods, outcome.as_ref(), found) {
        live.evidence.add(unknown, jobs);
    }
    pods.preemptors = outcome.map(|outcome| outcome.preemptors).unwrap_or_default();
    live.pods = (has_nodes && *live.policy.name == *KUBERNETES).then(|| Arc::new(pods));
    Ok(())
}

fn assumptions(state: &ClusterState) -> [&'static str; 2] {
    let settings = match state.profile {
        _ if state.nodes.is_empty() => "Without a list of nodes, no start times are forecast.",
        None => {
            "kube-scheduler is assumed to use its default settings. Add its KubeSchedulerConfiguration if it has one."
        }
        Some(_) => "kube-scheduler uses the settings from the KubeSchedulerConfiguration.",
    };
    ["Each pod is equally likely to end at any time between now and its activeDeadlineSeconds.", settings]
}

/// The queue manager's pending jobs, and then the other pending pods in the scheduler's order, with gated ones last.
pub(super) fn queue(live: &LiveCluster, pods: &Pods) -> Vec<Queued> {
    let specs: BTreeMap<JobId, _> = live.waiting().map(|spec| (spec.id, spec)).collect_tree();
    let messages = pods.messages(live);
    let mut pending: Vec<(&PodState, JobId)> = pods.pending().collect();
    pending
        .shared_sort_by_key(|(pod, _)| (!pod.gates.is_empty(), std::cmp::Reverse(pods.spec(pod).priority)));
    let queued = |(pod, job): (&PodState, JobId)| {
        let reason = match messages.get(&pod.spec).cloned().flatten() {
            _ if !pod.gates.is_empty() || pod.diagnosis.blocker.is_some() => Some(Reason::Held),
            _ if pod.diagnosis.quota_wait.is_some() => Some(Reason::PodsPending {
                pods: 1,
                bound: 0,
                held: Resources::default(),
                message: pod.diagnosis.quota_wait.clone(),
            }),
            Some(message) => Some(Reason::PodsPending {
                pods: 1,
                bound: 0,
                held: Resources::default(),
                message: Some(message),
            }),
            None => None,
        };
        Some(Queued { spec: Arc::clone(specs.get(&job)?), reason })
    };
    let of_queues = QueuedCluster::with(live, pods).map(QueuedCluster::queue).unwrap_or_default();
    of_queues.into_iter().chain(pending.into_iter().filter_map(queued)).collect()
}

/// Why a pod is pending, in Kubernetes terms. `None` if the general wording of `reason` applies.
pub(super) fn why(live: &LiveCluster, job: JobId, reason: &Reason, with_evidence: bool) -> Option<String> {
    let pods = live.pods.as_ref()?;
    let cluster = QueuedCluster::with(live, pods);
    if let Some(blocked) = cluster.and_then(|cluster| cluster.blocked_reason(job)) {
        return Some(blocked);
    }
    if let Some(blocker) = pods.pending_pod(job).and_then(|pod| pod.diagnosis.blocker.as_deref()) {
        return Some(blocker.to_owned());
    }
    match reason {
        Reason::PodsPending { message: Some(message), .. }
            if cluster.is_none() && pods.preemptors.contains(&job) =>
        {
            Some(format!("{message} It will preempt pods of lower priority to make room."))
        }
        Reason::PodsPending { message, .. } => {
            let diagnosis = pods.pending_pod(job).map(|pod| &pod.diagnosis);
            let misfit = diagnosis.and_then(|one| {
                one.misfit.as_deref().map(|misfit| one.stuck_rollout.as_deref().unwrap_or(misfit))
            });
            misfit.or(message.as_deref()).map(str::to_owned)
        }
        Reason::Held if with_evidence => {
            let pod = pods.pending_pod(job)?;
            if pod.gates.is_empty() {
                return None;
            }
            if pod.gates.iter().any(|gate| gate == SUSPENDED) {
                return Some("A suspended job has no pods.".to_owned());
            }
            Some("The scheduler doesn't consider a pod that has scheduling gates.".to_owned())
        }
        _ => None,
    }
}

/// Whether `name` is this `namespace/name`, with or without the namespace.
fn is_named(label: &str, name: &str) -> bool {
    label == name || label.split_once('/').is_some_and(|(_, own)| own == name)
}

/// The jobs or pods of a manifest or a controller. Its namespace, and the dash of a `generateName`, may be left out.
pub(super) fn jobs_of_manifest(live: &LiveCluster, name: &str) -> Vec<JobId> {
    let Some(pods) = &live.pods else { return Vec::new() };
    let is_meant = |label: &String| is_named(label, name) || is_named(label.trim_end_matches('-'), name);
    let queued = |pod: &PodState| Some(pods.state.queued.as_ref()?.jobs[pod.job?].job.id);
    let meant = pods.all().filter(|(pod, _)| pod.manifest.iter().chain(&pod.controller).any(is_meant));
    let jobs: BTreeSet<JobId> = meant.filter_map(|(pod, own)| queued(pod).or(own)).collect();
    let mut jobs: Vec<JobId> = jobs.into_iter().collect();
    jobs.shared_sort_by_key(|job| !live.evidence.stuck_pods.contains(*job));
    jobs
}

/// Makes sure that a headline names unread jobs, stuck pods, what isn't simulated and any eviction loop, even if other doubts come
/// first or no pod is pending.
pub(super) fn with_warnings(findings: &Findings<'_>, headline: Paragraph) -> Paragraph {
    let of_queues = QueuedCluster::of(findings.live).map(|cluster| cluster.warnings(findings));
    let other_schedulers = findings.live.pods.as_deref().and_then(evidence::other_schedulers);
    let is_about_queue = findings.focus.is_none()
        && findings.question.job.is_none()
        && findings.question.find.trim().is_empty();
    let stuck = if is_about_queue {
        causes::of_queue(findings)
    } else {
        causes::of_running_job(findings).into_iter().collect()
    };
    let unread = findings.live.unread_jobs().iter().cloned();
    unread
        .chain(stuck)
        .chain(of_queues.into_iter().flatten())
        .chain(other_schedulers.map(|unknown| unknown.words()))
        .fold(headline, Paragraph::and_once)
}
