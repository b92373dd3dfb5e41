//! Checks the model against what kube-scheduler reported about each pod, and names what the model leaves out.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_kube::{Amounts, PodSpec};
use switchyard_model::{CollectTree, JobId, NamedResources, SharedSort};
use switchyard_queues::Kind;
use switchyard_site::kubernetes::{Catalog, Caveat, PodState, SUSPENDED, dump_command};

use super::Pods;
use super::diagnosis::Diagnosis;
use super::messages::{is_about_volume, quoted};
use super::play::removal;
use crate::evidence::EXAMINED;
use crate::play::Played;
use crate::range::AT_ONCE;
use crate::words::counted;
use crate::{LiveCluster, Unknown, UnknownKind};

/// Only asked for if the dump shows that some nodes are missing.
const GET_NODES: &str = "kubectl get nodes -o json";
/// Only asked for if the dump has the pods of a single namespace.
const GET_OTHER_PODS: &str = "kubectl get pods --all-namespaces -o json";
pub(super) const GET_EVENTS: &str = "kubectl get events -A -o json";
pub(super) const GET_VOLUMES: &str = "kubectl get pvc,pv,storageclasses -A -o json";

/// What is unknown, and for which pending pods.
#[derive(Default)]
pub(super) struct Found(BTreeMap<Unknown, Vec<JobId>>);

impl Found {
    pub(super) fn add(
        &mut self,
        kind: UnknownKind,
        sentence: String,
        command: &str,
        jobs: impl IntoIterator<Item = JobId>,
    ) {
        self.0.entry(Unknown::new(kind, sentence, command)).or_default().extend(jobs);
    }

    /// Records the cluster's warning about a job as its pending reason.
    pub(super) fn add_warning(&mut self, sentence: String, job: JobId) {
        let unknown = Unknown::new(UnknownKind::Reason, sentence, "");
        self.0.entry(Unknown { quotes_warning: true, ..unknown }).or_default().push(job);
    }

    pub(super) fn add_guessed_start(&mut self, job: JobId) {
        let sentence = "It is waiting for jobs that have no deadline, so its start time is a guess.";
        let unknown = Unknown::new(UnknownKind::Missing, sentence.to_owned(), "");
        self.0.entry(Unknown { is_guessed_start: true, ..unknown }).or_default().push(job);
    }

    /// Records a warning about a setting that the forecast can't simulate. `subject` is the word "pod" or "job".
    pub(super) fn add_caveat(&mut self, subject: &str, caveat: &Caveat, job: JobId) {
        let Caveat { what, command, .. } = caveat;
        let (kind, sentence) = match command {
            _ if caveat.is_obstacle() => (UnknownKind::Reason, what.clone()),
            _ if caveat.is_ignored() => (UnknownKind::Unmodeled, format!("The {subject} has {what}.")),
            Some(_) => {
                (UnknownKind::Missing, format!("The {subject} uses {what} that the dump doesn't describe."))
            }
            None => (
                UnknownKind::Unmodeled,
                format!("The {subject} uses {what}, which the forecast doesn't model."),
            ),
        };
        self.add(kind, sentence, command.as_deref().unwrap_or_default(), [job]);
    }
}

/// What the forecast doesn't know about the pending pods. `outcome` is the simulation in which every pod runs to its deadline,
/// or `None` if the dump has no nodes.
pub(super) fn unknowns(
    live: &LiveCluster,
    pods: &Pods,
    outcome: Option<&Played>,
    mut found: Found,
) -> Vec<(Unknown, Vec<JobId>)> {
    about_cluster(live, pods, &mut found);
    for (pod, job) in pods.pending() {
        match &pod.diagnosis.blocker {
            None => about_pod(pod, job, &mut found),
            Some(blocker) if outcome.is_none() => {
                found.add(UnknownKind::Reason, blocker.to_string(), "", [job]);
            }
            Some(_) => {}
        }
        if let Some(quota) = pod.diagnosis.quota_wait.as_ref().filter(|_| outcome.is_none()) {
            found.add(UnknownKind::Reason, quota.to_string(), "", [job]);
        }
        if let Some(warning) = pod.diagnosis.warning.as_ref().filter(|_| outcome.is_none()) {
            found.add_warning(warning.to_string(), job);
        }
        if outcome.is_none() && !pod.message.is_empty() {
            let message = pod.message.split(" preemption:").next().unwrap_or_default().trim_end_matches('.');
            found.add(
                UnknownKind::Reason,
                format!("The scheduler reports \"{}\".", quoted(message)),
                "",
                [job],
            );
        }
    }
    if let Some(outcome) = outcome {
        about_obstacles(live, pods, outcome, &mut found);
        about_nodes(live, pods, &mut found);
    }
    let all = found.0.into_iter().filter(|(_, jobs)| !jobs.is_empty());
    all.map(|(unknown, jobs)| (without_given(unknown, &pods.state.catalog), jobs)).collect()
}

/// Narrows a request for `kubectl get TYPES -A` to the resource types that the dump doesn't have.
fn without_given(mut unknown: Unknown, catalog: &Catalog) -> Unknown {
    let words: Vec<&str> = unknown.command.iter().flat_map(|command| command.split(' ')).collect();
    if let ["kubectl", "get", resources, "-A", ..] = words[..] {
        let missing: Vec<&str> = resources.split(',').filter(|resource| !catalog.lists(resource)).collect();
        unknown.command =
            (!missing.is_empty()).then(|| format!("kubectl get {} -A -o json", missing.join(",")));
    }
    unknown
}

pub(super) fn describe_command(label: &str) -> String {
    let (namespace, name) = label.split_once('/').unwrap_or(("default", label));
    format!("kubectl describe pod -n {namespace} {name}")
}

pub(super) fn other_schedulers(pods: &Pods) -> Option<Unknown> {
    let others = &pods.state.other_schedulers;
    let names = others.iter().take(3).cloned().collect::<Vec<_>>().join(" and ");
    let is_named = |kind: &Kind| pods.state.queued.is_none() && others[..] == [kind.project()];
    let (sentence, command) = match [Kind::Kueue, Kind::Volcano, Kind::Kai].into_iter().find(is_named) {
        Some(kind) => {
            (format!("This cluster uses {names}, but the dump lacks its queues or jobs."), dump_command(kind))
        }
        None => (format!("This cluster uses {names}, whose queues, quotas and gangs are not modeled."), ""),
    };
    (!others.is_empty())
        .then(|| without_given(Unknown::new(UnknownKind::Unmodeled, sentence, command), &pods.state.catalog))
}

fn about_cluster(live: &LiveCluster, pods: &Pods, found: &mut Found) {
    let (state, all) = (&pods.state, || live.waiting().map(|spec| spec.id));
    if let Some(Unknown { kind, sentence, command, .. }) = other_schedulers(pods) {
        found.add(kind, sentence, &command.unwrap_or_default(), all());
    }
    for note in &state.notes {
        found.add(UnknownKind::Unmodeled, format!("In {note}"), "", all());
    }
    if state.nodes.is_empty() {
        let sentence = "The dump has no nodes, so the forecast can't tell where the pod would fit.";
        found.add(UnknownKind::Reason, sentence.to_owned(), GET_NODES, all());
    } else if let Some(first) = state.unlisted_nodes.first() {
        let nodes = counted(state.unlisted_nodes.len(), "node");
        let sentence = format!("Pods are running on {nodes} that the dump doesn't list, such as {first}.");
        found.add(UnknownKind::Missing, sentence, GET_NODES, all());
    }
}

fn about_pod(pod: &PodState, job: JobId, found: &mut Found) {
    pod.caveats.iter().for_each(|caveat| found.add_caveat("pod", caveat, job));
    if pod.gates.iter().any(|gate| gate == SUSPENDED) {
        let sentence = "Its job is suspended, so the pod is only created once suspend is set to false.";
        found.add(UnknownKind::Reason, sentence.to_owned(), "", [job]);
    } else if let Some(gate) = pod.gates.first() {
        let sentence = format!(
            "The pod has the scheduling gate {}, and the dump doesn't say when its controller will remove it.",
            quoted(gate)
        );
        found.add(UnknownKind::Reason, sentence, "", [job]);
    }
}

/// Compares each pod's `FailedScheduling` message with the model's.
fn about_obstacles(live: &LiveCluster, pods: &Pods, outcome: &Played, found: &mut Found) {
    let (state, messages) = (&pods.state, pods.messages(live));
    let mut namespaces = state.pods.iter().map(|pod| pod.label.split('/').next());
    let has_one_namespace = namespaces.next().is_some_and(|first| namespaces.all(|other| other == first));
    let submitted: BTreeMap<JobId, _> = live.waiting().map(|spec| (spec.id, spec.submit)).collect_tree();
    for (pod, job) in
        pods.pending().filter(|(pod, _)| pod.gates.is_empty() && pod.diagnosis.blocker.is_none())
    {
        let modeled = messages.get(&pod.spec).and_then(Option::as_deref);
        let reported = Message::parse(&pod.message);
        let own = Message::parse(modeled.unwrap_or_default());
        let is_soon = outcome.starts.get(&job).is_some_and(|at| *at <= live.initial.at + AT_ONCE);
        let reason = live.reported_reason(job);
        // A few nodes may have changed since the scheduler's last attempt.
        let is_outdated =
            |kind: &str, nodes: usize| modeled.is_some() && is_modeled(kind) && 4 * nodes < state.nodes.len();
        // A node that a simulated volume rules out is listed under its resources instead, once it is full.
        let has_volume = !pods.spec(pod).volume_nodes.is_empty() && modeled.is_some();
        let mut unexplained: Vec<_> = (reported.obstacles.iter())
            .filter(|(kind, (nodes, _))| !own.obstacles.contains_key(*kind) && !is_outdated(kind, *nodes))
            .filter(|(kind, (_, words))| !(has_volume && is_modeled(kind) && is_about_volume(words)))
            .collect();
        // A volume rules out nodes, which makes the other obstacles look unexplained too.
        unexplained.shared_sort_by_key(|(_, (_, words))| !words.to_ascii_lowercase().contains("volume"));
        if let Some(nodes) =
            reported.nodes.filter(|nodes| *nodes > state.nodes.len() && state.unlisted_nodes.is_empty())
        {
            let sentence = format!(
                "The scheduler saw {}, but the dump has {}.",
                counted(nodes, "node"),
                state.nodes.len()
            );
            found.add(UnknownKind::Missing, sentence, GET_NODES, [job]);
        }
        let is_dump_partial = reported.nodes > Some(state.nodes.len()) && modeled.is_some();
        let diagnosis = Diagnosis::of(pods, job);
        let fits = modeled.is_none() && pod.nominated.is_none();
        let is_overlooked = fits && !pod.is_uncreated && !pod.caveats.iter().any(Caveat::is_obstacle);
        if let Some(((kind, (_, words)), message)) = unexplained
            .first()
            .zip(diagnosis.messages.first())
            .filter(|_| !is_dump_partial && pod.nominated.is_none())
        {
            let mut sentence = message.unsimulated(words);
            if *kind == "claims"
                && state.catalog.lists("deviceclasses")
                && !state.catalog.lists("resourceslices")
            {
                sentence += " No ResourceSlice in the dump offers any device, so check that the DRA driver is running.";
            }
            let command = if has_one_namespace && depends_on_other_pods(kind) {
                sentence += " The dump only has the pods of one namespace.";
                GET_OTHER_PODS
            } else {
                command_for(kind)
            };
            found.add(UnknownKind::Reason, sentence, command, [job]);
        } else if let Some(warning) = diagnosis.unsimulated_warning().filter(|_| is_overlooked) {
            found.add_warning(warning, job);
        } else if fits && !reason.is_empty() {
            let sentence =
                format!("Kubernetes reports {}, but the pod fits on a node in this dump.", quoted(reason));
            found.add(UnknownKind::Reason, sentence, GET_EVENTS, [job]);
        } else if is_overlooked && submitted.get(&job).is_some_and(|at| *at + EXAMINED < live.initial.at) {
            let sentence = "The pod fits on a node, but no scheduler has placed it.";
            found.add(UnknownKind::Reason, sentence.to_owned(), GET_EVENTS, [job]);
        } else if is_soon
            && outcome.preemptors.contains(&job)
            && pod.nominated.is_none()
            && !reason.is_empty()
        {
            let sentence = "The pod could preempt others, but kube-scheduler hasn't nominated a node for it. \
                Preemption may be turned off.";
            found.add(UnknownKind::Reason, sentence.to_owned(), "", [job]);
        }
        // Skip a pod that fits on no existing node, because its pending reason already mentions the autoscaler.
        let may_start_sooner = |may_get_node| may_get_node && pod.diagnosis.misfit.is_none();
        if pod.diagnosis.may_get_node.map_or(state.has_autoscaler && !is_soon, may_start_sooner) {
            let sentence = "An autoscaler may add a node for the pod, which the forecast doesn't model.";
            found.add(UnknownKind::Unmodeled, sentence.to_owned(), "", [job]);
        }
        if let Some(&other) = outcome.guessed.get(&job) {
            let sentence = format!(
                "The pod is waiting for pods that have no deadline, such as {}, so its start time is a guess and could be later.",
                state.pods[other].label
            );
            found.add(UnknownKind::Missing, sentence, "", [job]);
        }
    }
}

/// Warns about overcommitted nodes, pods stuck terminating and uncounted devices, for the pending pods that they affect.
fn about_nodes(live: &LiveCluster, pods: &Pods, found: &mut Found) {
    let state = &pods.state;
    let mut used = vec![(Amounts::default(), NamedResources::new()); state.nodes.len()];
    // The first example of each problem, and the nodes that have it.
    let mut problems: BTreeMap<(UnknownKind, &str), (String, BTreeSet<u32>)> = BTreeMap::new();
    let mut note = |problem, sentence, node| {
        problems.entry(problem).or_insert((sentence, BTreeSet::new())).1.insert(node);
    };
    for (pod, node) in state.pods.iter().filter_map(|pod| Some((pod, pod.node?))) {
        let (amounts, extended) = &mut used[node as usize];
        *amounts = amounts.plus(pods.spec(pod).requests);
        extended.add_all(&pods.spec(pod).extended);
        if pod.deleted.is_some_and(|deleted| removal(live, deleted).is_none()) {
            let sentence = format!(
                "The pod {} is stuck terminating, and holds its resources until it is gone.",
                pod.label
            );
            note((UnknownKind::Missing, "stuck"), sentence, node);
        }
    }
    for ((listed, (amounts, extended)), place) in state.nodes.iter().zip(&used).zip(0..) {
        if !listed.node.allocatable.covers(amounts) || !listed.node.extended.covers(extended) {
            let sentence = format!(
                "The pods on node {} request more than the node's allocatable resources.",
                listed.node.name
            );
            note((UnknownKind::Allocation, "over"), sentence, place);
        }
    }
    for ((kind, _), (sentence, nodes)) in problems {
        let accepts = |spec: &PodSpec| {
            nodes.iter().any(|&place| spec.accepts(place, &state.nodes[place as usize].node))
        };
        let is_affected: Vec<bool> = state.specs.iter().map(|spec| accepts(spec)).collect();
        found.add(
            kind,
            sentence,
            "",
            pods.pending().filter(|(pod, _)| is_affected[pod.spec]).map(|(_, job)| job),
        );
    }
    // Devices held through resource claims that the model can't count would wrongly appear free to pending pods.
    let mut bound = state.pods.iter().filter(|pod| pod.node.is_some());
    if let Some(holder) = bound.find(|pod| pod.diagnosis.has_uncounted_claims) {
        let has_claims = |pod: &PodState| {
            pods.spec(pod).extended.iter().any(|(name, _)| name.starts_with(switchyard_kube::CLAIM_PREFIX))
        };
        let sentence =
            format!("The devices that {} holds through resource claims aren't counted.", holder.label);
        found.add(
            UnknownKind::Allocation,
            sentence,
            "",
            pods.pending().filter(|(pod, _)| has_claims(pod)).map(|(_, job)| job),
        );
    }
}

/// A `FailedScheduling` message, such as `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) had untolerated taint(s).`
#[derive(Debug, Default, PartialEq)]
struct Message<'a> {
    nodes: Option<usize>,
    /// Each kind of obstacle, with the number of nodes that have it and the words for it.
    obstacles: BTreeMap<String, (usize, &'a str)>,
}

impl<'a> Message<'a> {
    fn parse(text: &'a str) -> Self {
        let ends = [" preemption:", " no new claims to deallocate", " still not schedulable"];
        let text = ends.iter().fold(text, |text, end| text.split(end).next().unwrap_or_default());
        let counted = text.strip_prefix("0/").and_then(|rest| rest.split_once(" nodes are available"));
        let nodes = counted.and_then(|(count, _)| count.parse().ok());
        let list = counted.map_or(text, |(_, rest)| rest.trim_start_matches([':', '.', ' ']));
        let mut message = Message { nodes, ..Message::default() };
        // Old releases wrote "had taint {key: value}, that the pod didn't tolerate".
        for item in list.split(", ").filter(|item| !item.starts_with("that the pod")) {
            let item = item.trim().trim_end_matches(['.', ',']);
            let numbered = item.split_once(' ').and_then(|(count, words)| Some((count.parse().ok()?, words)));
            let (count, words) = numbered.unwrap_or((usize::MAX / 4, item));
            if !words.is_empty() {
                let entry = message.obstacles.entry(kind_of(words)).or_insert((0, words));
                entry.0 = entry.0.saturating_add(count).min(usize::MAX / 4);
            }
        }
        message
    }
}

/// Maps a phrase in a `FailedScheduling` message to the kind of obstacle, across Kubernetes releases. The first match wins.
const KINDS: [(&str, &str); 11] = [
    ("volume node affinity", "node selector"),
    ("PersistentVolume's node affinity", "node selector"),
    ("taint", "taint"),
    ("were unschedulable", "taint"),
    ("node affinity", "node selector"),
    ("node selector", "node selector"),
    ("NodeAffinity", "node selector"),
    ("topology spread", "spread"),
    ("affinity", "pod affinity"),
    ("free ports", "ports"),
    ("allocate all claims", "claims"),
];

fn kind_of(words: &str) -> String {
    match KINDS.iter().find(|(word, _)| words.contains(word)) {
        Some((_, kind)) => (*kind).to_owned(),
        None if words == "Insufficient pods" => "Too many pods".to_owned(),
        None => words.to_owned(),
    }
}

fn is_modeled(kind: &str) -> bool {
    kind.starts_with("Insufficient ")
        || kind == "Too many pods"
        || KINDS.iter().any(|(_, known)| *known == kind)
}

fn depends_on_other_pods(kind: &str) -> bool {
    kind.starts_with("Insufficient ") || matches!(kind, "Too many pods" | "pod affinity" | "ports")
}

fn command_for(kind: &str) -> &'static str {
    match kind.to_ascii_lowercase() {
        words if words.contains("volume") => GET_VOLUMES,
        words if words.contains("claim") => {
            "kubectl get resourceslices,deviceclasses,resourceclaims -A -o json"
        }
        _ => "",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_of_old_and_new_releases_name_the_same_obstacles() {
        let kinds = |text| {
            Message::parse(text)
                .obstacles
                .into_iter()
                .map(|(kind, (nodes, _))| (kind, nodes))
                .collect::<Vec<_>>()
        };
        let old = "0/5 nodes are available: 1 node(s) had taint {a: b}, that the pod didn't tolerate, 2 Insufficient \
            nvidia.com/gpu, 2 node(s) didn't match node selector.";
        let new = "0/5 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient nvidia.com/gpu, 2 node(s) \
            didn't match Pod's node affinity/selector. no new claims to deallocate, preemption: 0/5 nodes are available: \
            5 Preemption is not helpful for scheduling.";
        let expected = [("Insufficient nvidia.com/gpu", 2), ("node selector", 2), ("taint", 1)];
        assert_eq!(kinds(old), expected.map(|(kind, nodes)| (kind.to_owned(), nodes)));
        assert_eq!(kinds(new), kinds(old));
        assert_eq!(
            Message::parse("0/1 nodes are available."),
            Message { nodes: Some(1), ..Message::default() }
        );
    }
}
