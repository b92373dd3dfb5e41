//! Forecasts for a Kubernetes dump, with the model of kube-scheduler.
//!
//! The snapshot also has each pod as a job, which gives it an ID, a time limit and a place in the scene. Where and when
//! a pod runs is decided here, from the pod's own spec.

mod evidence;
mod play;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_kube::{KubeScheduler, PodSpec, Profile};
use switchyard_model::{JobId, Resources};
use switchyard_scheduler::Reason;
use switchyard_workload::kubernetes::{ClusterState, PodState};

use super::LiveCluster;
use super::change::Case;
use super::forecaster::Queued;
use super::read::KUBERNETES;

pub(super) use play::{play, profile_for};

/// The pods and nodes of a dump.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Pods {
    state: ClusterState,
    /// The job of each pod. Small services and terminating pods have none.
    jobs: Vec<Option<JobId>>,
    /// The pending pods that make room for themselves by preemption.
    preemptors: BTreeSet<JobId>,
}

impl Pods {
    fn all(&self) -> impl Iterator<Item = (&PodState, Option<JobId>)> {
        self.state.pods.iter().zip(self.jobs.iter().copied())
    }

    fn pending(&self) -> impl Iterator<Item = (&PodState, JobId)> {
        self.all().filter_map(|(pod, job)| Some((pod, job.filter(|_| pod.node.is_none())?)))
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

/// Makes `live` forecast with kube-scheduler, and checks that model against what the dump reports.
pub(super) fn attach(live: &mut LiveCluster, state: ClusterState) {
    let ids: BTreeMap<&str, JobId> = live.reported.iter().map(|one| (&*one.id, one.job)).collect();
    let jobs = state.pods.iter().map(|pod| ids.get(&*pod.label).copied()).collect();
    let mut pods = Pods { state, jobs, preemptors: BTreeSet::new() };
    let has_nodes = !pods.state.nodes.is_empty();

    // The rest of the snapshot's reader has Slurm's commands in mind, and approximates what is exact here.
    let is_for_slurm = |sentence: &String| {
        ["scontrol", "squeue", "sinfo", "sacct", "slurm.conf", "requested feature"]
            .iter()
            .any(|word| sentence.contains(word))
    };
    live.assumptions.retain(|sentence| !is_for_slurm(sentence));
    live.assume("Each pod is equally likely to end at any time between now and its activeDeadlineSeconds.");
    live.assume(match (has_nodes, pods.state.profile) {
        (false, _) => {
            "Without a list of nodes, pods start in priority order on the nodes that running pods name."
        }
        (true, None) => {
            "kube-scheduler has its default settings. Add its KubeSchedulerConfiguration if it has one."
        }
        (true, Some(_)) => "kube-scheduler has the settings of the KubeSchedulerConfiguration.",
    });
    live.evidence.clear();
    let outcome = Case::of(live, &[]).ok().filter(|_| has_nodes).map(|case| {
        let profile = pods.state.profile.unwrap_or_default();
        play(live, &pods, (&case, profile), &case.jobs(live, 0, 0), 1, None)
    });
    for (unknown, jobs) in evidence::unknowns(live, &pods, outcome.as_ref()) {
        live.evidence.add(unknown, jobs);
    }
    pods.preemptors = outcome.map(|outcome| outcome.preemptors).unwrap_or_default();
    live.pods = (has_nodes && *live.policy.name == *KUBERNETES).then(|| Arc::new(pods));
}

/// The pending pods in the scheduler's order, with gated ones last.
pub(super) fn queue(live: &LiveCluster, pods: &Pods) -> Vec<Queued> {
    let specs: BTreeMap<JobId, _> = live.waiting().map(|spec| (spec.id, spec)).collect();
    let messages = pods.messages(live);
    let mut pending: Vec<(&PodState, JobId)> = pods.pending().collect();
    pending.sort_by_key(|(pod, _)| (!pod.gates.is_empty(), std::cmp::Reverse(pods.spec(pod).priority)));
    let queued = |(pod, job): (&PodState, JobId)| {
        let reason = match messages.get(&pod.spec).cloned().flatten() {
            _ if !pod.gates.is_empty() => Some(Reason::Held),
            // Released output lists a pod that no node accepts as held, unless the scheduler has said why.
            Some(_) if live.reported_reason(job).is_empty() && live.initial.held.contains(&job) => {
                Some(Reason::Held)
            }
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
    pending.into_iter().filter_map(queued).collect()
}

/// Why a pod is pending, where the scheduler's own words say it best.
pub(super) fn why(live: &LiveCluster, job: JobId, reason: &Reason, with_evidence: bool) -> Option<String> {
    let pods = live.pods.as_ref()?;
    match reason {
        Reason::PodsPending { message: Some(message), .. } if pods.preemptors.contains(&job) => {
            Some(format!("{message} It will preempt pods of lower priority to make room."))
        }
        Reason::PodsPending { message, .. } => message.as_deref().map(str::to_owned),
        Reason::Held if with_evidence => {
            let (pod, _) = pods.pending().find(|(_, own)| *own == job)?;
            if pod.gates.is_empty() {
                return pods.messages(live).remove(&pod.spec)?.as_deref().map(str::to_owned);
            }
            Some("The scheduler doesn't consider a pod that has scheduling gates.".to_owned())
        }
        _ => None,
    }
}

/// What keeps the containers of a bound pod from running, as a sentence to follow the headline.
pub(super) fn container_problem(live: &LiveCluster, job: JobId) -> Option<String> {
    let (pod, _) = live
        .pods
        .as_ref()?
        .all()
        .find(|(pod, own)| *own == Some(job) && !pod.container_problem.is_empty())?;
    Some(format!(
        "Job {} is bound to a node and holds its resources, but a container is waiting with {}. Run `{}` for details.",
        pod.label,
        pod.container_problem,
        evidence::describe_command(&pod.label)
    ))
}

/// Makes sure that a headline names the schedulers that aren't simulated, even if other doubts come first or no pod is pending.
pub(super) fn with_other_schedulers(live: &LiveCluster, headline: String) -> String {
    match live.pods.as_deref().and_then(evidence::other_schedulers) {
        Some(sentence) if !headline.contains(&sentence) => format!("{headline} {sentence}"),
        _ => headline,
    }
}
