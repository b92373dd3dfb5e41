//! `kubectl get nodes,pods -o json` as a trace: each pod comes when it was created, and runs as long as it did.

use std::collections::BTreeMap;
use std::io::BufRead;
use std::sync::Arc;

use serde_json::Value;
use switchyard_kube::{Amounts, DisruptionBudget, NAMESPACE, Node, PodSpec, Requirement, Selector};
use switchyard_model::{SimDuration, SimTime};

use super::objects::{self, equal_to, is_service, namespace, selector};
use super::trace::Group;
use super::{KubernetesError, PodTrace};
use crate::ReadError;
use crate::sacct::stamp;
use crate::slurm_json::entries;
use crate::slurm_json::value::{at, list, text};
use crate::source::Source;

/// Labels and annotations that name a pod's gang.
const GROUP_KEYS: [&str; 7] = [
    "scheduling.x-k8s.io/pod-group",
    "scheduling.k8s.io/group-name",
    "kueue.x-k8s.io/pod-group-name",
    "pod-group-name",
    "jobset.sigs.k8s.io/jobset-name",
    "training.kubeflow.org/job-name",
    "ray.io/cluster",
];
/// A pod that is created so much later than the first of its group belongs to a later run of it.
const GROUP_WINDOW: SimDuration = SimDuration::from_secs(60);

/// Whether a file begins like what `kubectl get -o json` prints.
pub fn is_dump(head: &[u8]) -> bool {
    Source::open("", Box::new(head)).is_ok_and(|source| {
        let has = |member: &str| source.head().contains(&format!("\"{member}\""));
        has("items") && (has("apiVersion") || has("kind") || has("metadata"))
            || has("apiVersion") && has("metadata")
    })
}

#[derive(Debug)]
struct Pod {
    spec: PodSpec,
    group: Option<String>,
    created: SimTime,
    started: Option<SimTime>,
    ended: Option<SimTime>,
}

/// The objects of one or several files. An object that is in several counts once, as the last one has it.
#[derive(Debug, Default)]
pub struct Dump {
    files: Vec<String>,
    nodes: BTreeMap<String, Node>,
    /// By namespace, name and time of creation.
    pods: BTreeMap<(String, SimTime), Pod>,
    /// What pods that run for ever take, with their nodes.
    services: BTreeMap<String, (String, Amounts)>,
    selectors: Vec<Selector>,
    budgets: Vec<DisruptionBudget>,
    latest: SimTime,
}

impl Dump {
    /// Adds a file, which may be packed with gzip. `name` is what messages call it.
    ///
    /// # Errors
    /// When it is no JSON, or an object lacks what it needs.
    pub fn add<'a>(&mut self, name: &str, input: Box<dyn BufRead + 'a>) -> Result<(), KubernetesError> {
        self.files.push(name.to_owned());
        let mut take = |object: &Value, line| {
            self.object(object).map_err(|problem| ReadError::Json {
                file: name.to_owned(),
                line,
                column: 1,
                problem: problem.0,
            })
        };
        Ok(entries::each(name, Source::open(name, input)?.reader(), &mut take)?)
    }

    /// Whether any file had nodes.
    pub fn has_nodes(&self) -> bool {
        !self.nodes.is_empty()
    }

    /// Whether any file had pods.
    pub fn has_pods(&self) -> bool {
        !self.pods.is_empty() || !self.services.is_empty()
    }

    fn object(&mut self, object: &Value) -> Result<(), KubernetesError> {
        let within = |mut selector: Selector| {
            selector.0.push(Requirement::equal(NAMESPACE, &namespace(object)));
            selector
        };
        for condition in list(object, "status.conditions") {
            let stamps =
                ["lastHeartbeatTime", "lastTransitionTime"].map(|name| stamp(&text(condition, name)));
            self.latest = stamps.into_iter().flatten().fold(self.latest, SimTime::max);
        }
        // The API's own lists name the kind only once.
        match text(object, "kind").as_str() {
            "Pod" | "" if at(object, "spec.containers").is_array() => self.pod(object)?,
            "Node" | ""
                if at(object, "status.allocatable").is_object()
                    || at(object, "status.capacity").is_object() =>
            {
                self.nodes.insert(text(object, "metadata.name"), objects::node(object)?);
            }
            "Service" if at(object, "spec.selector").is_object() => {
                self.selectors.push(within(equal_to(at(object, "spec.selector"))))
            }
            "PodDisruptionBudget" => self.budgets.push(DisruptionBudget {
                selector: within(selector(at(object, "spec.selector"))),
                allowed: text(object, "status.disruptionsAllowed").parse().unwrap_or(0),
            }),
            _ => {}
        }
        Ok(())
    }

    fn pod(&mut self, pod: &Value) -> Result<(), KubernetesError> {
        let (spec, name) =
            (objects::pod_spec(pod)?, format!("{}/{}", namespace(pod), text(pod, "metadata.name")));
        let has_ended = matches!(text(pod, "status.phase").as_str(), "Succeeded" | "Failed");
        if is_service(pod) {
            let node = if has_ended { String::new() } else { text(pod, "spec.nodeName") };
            self.services.insert(name, (node, spec.requests));
            return Ok(());
        }
        let created = stamp(&text(pod, "metadata.creationTimestamp")).ok_or_else(|| {
            let name = crate::error::shown(&name);
            KubernetesError(format!(
                "the pod {name} has no creationTimestamp; give what kubectl get prints, not a manifest"
            ))
        })?;
        let started = stamp(&text(pod, "status.startTime"));
        let finished = list(pod, "status.containerStatuses")
            .iter()
            .filter_map(|one| stamp(&text(one, "state.terminated.finishedAt")));
        let changed =
            list(pod, "status.conditions").iter().filter_map(|one| stamp(&text(one, "lastTransitionTime")));
        let ended = has_ended.then(|| finished.max().or(changed.max()).or(started).unwrap_or(created));
        self.latest = [Some(created), started, ended].into_iter().flatten().fold(self.latest, SimTime::max);
        self.pods.insert((name, created), Pod { spec, group: group_of(pod), created, started, ended });
        Ok(())
    }

    /// The nodes by name, without what their services take.
    pub fn nodes(&self) -> Vec<Node> {
        let mut nodes = self.nodes.clone();
        for (name, requests) in self.services.values() {
            if let Some(node) = nodes.get_mut(name) {
                (node.allocatable, node.max_pods) =
                    (node.allocatable.minus(*requests), node.max_pods.saturating_sub(1));
            }
        }
        nodes.into_values().collect()
    }

    /// The pods as jobs on these nodes.
    ///
    /// # Errors
    /// When no pod is a job that has started, there are too many, or the nodes make no fleet.
    pub fn trace(self, nodes: Vec<Node>) -> Result<PodTrace, KubernetesError> {
        let name = self.files.join(", ");
        let ran = |pod: &Pod| Some(pod.ended.unwrap_or(self.latest).since(pod.started?));
        let mut known: Vec<SimDuration> = self.pods.values().filter_map(ran).collect();
        known.sort_unstable();
        let median = *known.get(known.len() / 2).ok_or_else(|| {
            KubernetesError(format!(
                "{name}: no pod of a job has started, so there is nothing to replay; give kubectl get nodes,pods -A -o json with finished pods"
            ))
        })?;
        let count = |is: fn(&Pod) -> bool| self.pods.values().filter(|pod| is(pod)).count();
        let notes = [
            (self.services.len(), "pods that run for ever (Deployments, DaemonSets and the like) keep their share of their nodes".to_owned()),
            (count(|pod| pod.started.is_some() && pod.ended.is_none()), "pods that still run count with their time so far".to_owned()),
            (count(|pod| pod.started.is_none()), format!("pods that never started run as long as the median pod, {median}")),
        ];
        let mut pods: Vec<&Pod> = self.pods.values().collect();
        pods.sort_by_key(|pod| pod.created);
        let (mut groups, mut open): (Vec<Group>, BTreeMap<&str, usize>) = Default::default();
        for pod in pods {
            let mut spec = pod.spec.clone();
            self.selectors
                .iter()
                .filter(|one| one.matches(&pod.spec.labels))
                .for_each(|one| spec.selected_by_service(one));
            let (duration, account) =
                (ran(pod).unwrap_or(median), spec.labels.get(NAMESPACE).unwrap_or_default().into());
            let gang = pod.group.as_deref().and_then(|group| groups.get_mut(*open.get(group)?));
            if let Some(gang) = gang.filter(|gang| pod.created.since(gang.submit) <= GROUP_WINDOW) {
                // The pod that started last did not wait for the others.
                gang.duration =
                    if pod.started.is_some() { gang.duration.min(duration) } else { gang.duration };
                gang.pods.push(Arc::new(spec));
            } else {
                open.extend(pod.group.as_deref().map(|group| (group, groups.len())));
                groups.push(Group { account, submit: pod.created, duration, pods: vec![Arc::new(spec)] });
            }
        }
        let mut trace = PodTrace::of_groups(&name, groups, nodes)?;
        trace.notes = notes
            .iter()
            .filter(|(count, _)| *count > 0)
            .map(|(count, what)| format!("{name}: {what} ({count})."))
            .collect();
        trace.budgets = self.budgets;
        Ok(trace)
    }
}

/// The gang that a label or an annotation names, or else the Indexed Job that the pod is of.
fn group_of(pod: &Value) -> Option<String> {
    let named = |key: &str| {
        at(pod, "metadata.labels")[key].as_str().or(at(pod, "metadata.annotations")[key].as_str())
    };
    let indexed = || {
        named("batch.kubernetes.io/job-completion-index")
            .and(at(pod, "metadata.ownerReferences")[0]["name"].as_str())
    };
    Some(format!("{}/{}", namespace(pod), GROUP_KEYS.into_iter().find_map(named).or_else(indexed)?))
}
