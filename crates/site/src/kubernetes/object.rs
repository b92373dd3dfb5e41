//! The one reader of the objects that `kubectl get -o json` prints. Both traces and snapshots are built from its results.

use serde_json::Value;
use switchyard_kube::{DisruptionBudget, NAMESPACE, Node, PodSpec, Requirement, Selector};
use switchyard_model::{NamedResources, SimTime};

use super::KubernetesError;
use super::resources::{allocatable, requests};
use super::spec::{self, equal_to, namespace, selector};
use crate::parse::json::{at, list, text};
use crate::parse::{shown, stamp};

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

/// An entry of a dump. Objects in a namespace come with that and their name.
#[derive(Debug)]
#[non_exhaustive]
#[allow(missing_docs, reason = "the names are the API's")]
pub enum Object {
    Node(ListedNode),
    Pod(Box<ListedPod>),
    Service((String, String), Selector),
    Budget((String, String), DisruptionBudget),
    /// The list around the other objects.
    List,
    Other,
}

/// A node and its state.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ListedNode {
    /// The node as it is while in service.
    pub node: Node,
    /// Its allocatable resources other than CPU and memory.
    pub named: NamedResources,
    /// Whether its `Ready` condition is true or missing.
    pub is_ready: bool,
    /// Whether it is cordoned.
    pub is_cordoned: bool,
}

/// A pod and what has happened to it.
#[derive(Debug)]
#[non_exhaustive]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub struct ListedPod {
    pub namespace: String,
    pub name: String,
    pub spec: PodSpec,
    /// Its requests other than CPU and memory.
    pub named: NamedResources,
    /// Its gang, as `namespace/name`.
    pub group: Option<String>,
    pub scheduler: String,
    /// Whether it is meant to run indefinitely.
    pub is_service: bool,
    pub deadline_secs: Option<u64>,
    pub is_gated: bool,
    pub has_claims: bool,
    /// The node that it is bound to; empty if there is none.
    pub node: String,
    /// Why it isn't scheduled; may be empty.
    pub reason: String,
    pub created: Option<SimTime>,
    pub started: Option<SimTime>,
    /// When it succeeded or failed; zero if the pod has no times.
    pub ended: Option<SimTime>,
    pub has_failed: bool,
    pub is_terminating: bool,
}

impl Object {
    /// Reads an entry.
    ///
    /// # Errors
    /// When a quantity or a time is malformed.
    pub fn read(object: &Value) -> Result<Object, KubernetesError> {
        let key = (namespace(object), text(object, "metadata.name"));
        let within = |mut selector: Selector| {
            selector.0.push(Requirement::equal(NAMESPACE, &namespace(object)));
            selector
        };
        let has = |path| at(object, path).is_object();
        // The API's own lists name the kind only once.
        Ok(match text(object, "kind").as_str() {
            _ if object.get("items").is_some() => Object::List,
            "Pod" | "" if at(object, "spec.containers").is_array() => {
                Object::Pod(Box::new(pod(object, key)?))
            }
            "Node" | "" if has("status.allocatable") || has("status.capacity") => Object::Node(ListedNode {
                node: spec::node(object)?,
                named: allocatable(object)?.named,
                is_ready: condition(object, "Ready").is_none_or(|ready| ready["status"] == "True"),
                is_cordoned: at(object, "spec.unschedulable") == true,
            }),
            "Service" if has("spec.selector") => {
                Object::Service(key, within(equal_to(at(object, "spec.selector"))))
            }
            "PodDisruptionBudget" => {
                let allowed = text(object, "status.disruptionsAllowed").parse().unwrap_or(0);
                Object::Budget(
                    key,
                    DisruptionBudget { selector: within(selector(at(object, "spec.selector"))), allowed },
                )
            }
            _ => Object::Other,
        })
    }
}

impl ListedNode {
    /// Permanently takes what a pod requests out of what the node has.
    pub fn reserve(&mut self, pod: &ListedPod) {
        self.node.allocatable = self.node.allocatable.minus(pod.spec.requests);
        self.node.max_pods = self.node.max_pods.saturating_sub(1);
        self.named.remove_all(&pod.named);
    }
}

impl ListedPod {
    /// `namespace/name`.
    pub fn label(&self) -> String {
        format!("{}/{}", self.namespace, self.name)
    }
}

/// The latest time in an object's conditions. The dump was written after it.
pub fn last_condition(object: &Value) -> Option<SimTime> {
    latest(object, "status.conditions", "lastHeartbeatTime").max(latest(
        object,
        "status.conditions",
        "lastTransitionTime",
    ))
}

fn latest(object: &Value, list_path: &str, time_path: &str) -> Option<SimTime> {
    list(object, list_path).iter().filter_map(|entry| stamp(&text(entry, time_path))).max()
}

fn condition<'a>(object: &'a Value, kind: &str) -> Option<&'a Value> {
    list(object, "status.conditions").iter().find(|condition| condition["type"] == kind)
}

fn pod(pod: &Value, (namespace, name): (String, String)) -> Result<ListedPod, KubernetesError> {
    let time = |path| match text(pod, path).as_str() {
        "" => Ok(None),
        found => stamp(found).map(Some).ok_or_else(|| {
            KubernetesError(format!(
                "expected a time like 2026-01-05T14:02:11Z for {path}, found \"{}\"",
                shown(found)
            ))
        }),
    };
    let (created, started) = (time("metadata.creationTimestamp")?, time("status.startTime")?);
    let (spec, phase) = (&pod["spec"], text(pod, "status.phase"));
    let ended = matches!(phase.as_str(), "Succeeded" | "Failed").then(|| {
        let finished = latest(pod, "status.containerStatuses", "state.terminated.finishedAt");
        let changed = latest(pod, "status.conditions", "lastTransitionTime");
        finished.or(changed).or(started).or(created).unwrap_or_default()
    });
    let owner = text(&at(pod, "metadata.ownerReferences")[0], "kind");
    Ok(ListedPod {
        namespace,
        name,
        spec: spec::pod_spec(pod)?,
        named: requests(spec, |given| given)?.named,
        group: group_of(pod),
        scheduler: spec::scheduler_name(spec),
        is_service: spec["restartPolicy"] == "Always"
            || matches!(owner.as_str(), "DaemonSet" | "ReplicaSet" | "StatefulSet" | "Node"),
        deadline_secs: spec["activeDeadlineSeconds"].as_u64(),
        is_gated: !list(spec, "schedulingGates").is_empty(),
        has_claims: spec["resourceClaims"].is_array(),
        node: text(spec, "nodeName"),
        reason: condition(pod, "PodScheduled").map(|scheduled| text(scheduled, "reason")).unwrap_or_default(),
        created,
        started,
        ended,
        has_failed: phase == "Failed",
        is_terminating: at(pod, "metadata.deletionTimestamp").is_string(),
    })
}

/// The gang that a label or an annotation names, or else the Indexed Job that owns the pod.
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
