//! The one reader of the objects that `kubectl get` prints. Both traces and snapshots are built from its results.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use switchyard_format::shown;
use switchyard_kube::{DisruptionBudget, HOST_PORT_PREFIX, NAMESPACE, Node, PodSpec, Requirement, Selector};
use switchyard_model::{CollectTree, NamedResources, SimTime};
use switchyard_text::stamp;

use super::KubernetesError;
use super::devices::{Claim, claims_of};
use super::diagnosis::{Diagnosis, Startup, StorageRequest, VolumeClaim, cards};
use super::groups::{JobName, Membership};
use super::quotas::QuotaTraits;
use super::resources::{allocatable, is_gpu_share, requests, unhealthy_devices};
use super::spec::{self, equal_to, namespace, selector};
use crate::parse::json::{at, list, text};

/// Labels and annotations that ask a scheduler to start a group of pods together.
const GANG_KEYS: [&str; 8] = [
    "scheduling.x-k8s.io/pod-group",
    "scheduling.k8s.io/group-name",
    "kueue.x-k8s.io/pod-group-name",
    "pod-group-name",
    "pod-group.scheduling.sigs.k8s.io",
    "pod-group.scheduling.sigs.k8s.io/name",
    "scheduling.volcano.sh/group-name",
    "gang.scheduling.koordinator.sh/name",
];
/// Labels and annotations that name the job that a pod belongs to.
pub(super) const JOB_KEYS: [&str; 8] = [
    "jobset.sigs.k8s.io/jobset-name",
    "training.kubeflow.org/job-name",
    "ray.io/cluster",
    "volcano.sh/job-name",
    "mpi-job-name",
    "mpi_job_name",
    "pytorch-job-name",
    "tf-job-name",
];
pub(super) const KUEUE_PREFIX: &str = "kueue.x-k8s.io/";
/// The default of `terminationGracePeriodSeconds`.
const GRACE_SECS: u64 = 30;

/// Something that affects where or when a pod runs, and that the simulation leaves out.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Caveat {
    /// A noun phrase, such as `resource claims`.
    pub what: String,
    /// The command whose output would let it be modeled, if there is one.
    pub command: Option<String>,
    #[serde(default)]
    cause: Cause,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
enum Cause {
    #[default]
    Unmodeled,
    UnknownSetting,
    Ignored,
    Obstacle,
}

impl Caveat {
    pub(super) fn unmodeled(what: &str) -> Caveat {
        Caveat { what: what.to_owned(), command: None, cause: Cause::Unmodeled }
    }

    pub(super) const fn ignored(what: String) -> Caveat {
        Caveat { what, command: None, cause: Cause::Ignored }
    }

    pub(super) const fn unknown_setting(what: String) -> Caveat {
        Caveat { what, command: None, cause: Cause::UnknownSetting }
    }

    /// A caveat that holds a pod back. `kinds` are the kinds of objects that would explain it, if any.
    pub(super) fn obstacle(sentence: String, kinds: Option<&str>) -> Caveat {
        let command = kinds.map(|kinds| format!("kubectl get {kinds} -A -o json"));
        Caveat { what: sentence, command, cause: Cause::Obstacle }
    }

    /// Whether it holds the pod back for an unknown time. Then `what` is a whole sentence.
    pub fn is_obstacle(&self) -> bool {
        self.cause == Cause::Obstacle
    }

    /// Whether the real scheduler ignores it too, which its author may not expect. Then `what` also says why.
    pub fn is_ignored(&self) -> bool {
        self.cause == Cause::Ignored
    }

    /// Whether it lists fields, labels or annotations that the forecast doesn't know.
    pub fn is_unknown_setting(&self) -> bool {
        self.cause == Cause::UnknownSetting
    }

    pub(super) fn missing(what: &str, kinds: &str) -> Caveat {
        Caveat { command: Some(format!("kubectl get {kinds} -A -o json")), ..Caveat::unmodeled(what) }
    }
}

/// An entry of a dump. Objects in a namespace come with that and their name.
#[derive(Debug)]
pub(crate) enum Object {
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
pub struct ListedNode {
    /// The node as it is while in service.
    pub node: Node,
    /// Its allocatable resources other than CPU and memory.
    pub named: NamedResources,
    /// Whether its `Ready` condition is true or missing.
    pub is_ready: bool,
    /// Whether it is cordoned.
    pub is_cordoned: bool,
    /// The resources that it lists with an allocatable amount of zero.
    pub(super) exhausted: Vec<String>,
    /// The devices in its capacity that aren't allocatable.
    pub(super) unhealthy: NamedResources,
    /// How many physical cards are behind each of its vGPU resources.
    pub(super) cards: NamedResources,
}

/// A pod and what has happened to it.
#[derive(Clone, Debug)]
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
    /// The names of its scheduling gates.
    pub gates: Vec<String>,
    /// The kind and name of its first owner; empty if it has none.
    pub owner: (String, String),
    pub grace_secs: u64,
    /// The node on which it has preempted others; empty if there is none.
    pub nominated: String,
    /// The scheduler's explanation of its last failed attempt; may be empty.
    pub message: String,
    /// Why a container of a bound pod hasn't started, such as `ImagePullBackOff`; may be empty.
    pub container_problem: String,
    /// The Kueue, Volcano or KAI that admits or schedules it.
    pub queue_manager: Option<&'static str>,
    /// Its queue, in a [history by queue](super::Dump::history_by_queue).
    pub queue: Option<String>,
    /// Its Workload or PodGroup, in a history.
    pub(super) job: Option<JobName>,
    /// Whether it asks KAI for part of a GPU.
    pub(super) has_gpu_fraction: bool,
    /// The largest request of any of its containers for a resource that may count vGPUs.
    pub(super) cards: Option<(&'static str, u64)>,
    /// Its resource claims and volume claims that the dump's other objects haven't resolved yet.
    pub(super) claims: Vec<Claim>,
    pub(super) volumes: Vec<VolumeClaim>,
    /// The node affinity of its bound volumes, by the names of their claims.
    pub(super) volume_affinity: Vec<(String, Vec<Selector>)>,
    pub(super) quota_traits: QuotaTraits,
    pub(super) startup: Startup,
    /// Whether its `Ready` condition is true.
    pub(super) is_ready: bool,
    /// If its controller should have created it: the controller's message, and the caveat that says so.
    pub(super) creation_failure: Option<(Option<String>, Caveat)>,
    /// What keeps the pod from starting. Only a forecast fills this in.
    pub(crate) diagnosis: Diagnosis,
    pub(super) caveats: Vec<Caveat>,
    pub(super) is_gang: bool,
    pub(super) membership: Membership,
    /// Whether another pod or a job already accounts for it, so that it must not be counted.
    pub(crate) is_superseded: bool,
    /// Whether it doesn't exist yet, and was created here from its job's template.
    pub(super) is_from_template: bool,
    /// Why the API server would refuse to create it, as a sentence.
    pub(super) rejection: Option<String>,
    /// Its priority class, as long as the value of that is unknown. Only a manifest lacks the value.
    pub(super) priority_class: Option<String>,
    /// Its `runtimeClassName`; may be empty.
    pub(super) runtime_class: String,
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
    /// When its grace period ends, if it is terminating.
    pub deleted: Option<SimTime>,
}

impl Object {
    /// Reads an entry.
    ///
    /// # Errors
    /// When a quantity or a time is malformed.
    pub(crate) fn read(object: &Value) -> Result<Object, KubernetesError> {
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
                is_ready: condition(object, "Ready")
                    .is_none_or(|ready| ready["status"] == "True" || ready["status"] == true),
                is_cordoned: at(object, "spec.unschedulable") == true,
                unhealthy: unhealthy_devices(object),
                cards: cards::of_node(object),
                exhausted: (at(object, "status.allocatable").as_object().into_iter().flatten())
                    .filter(|(_, amount)| **amount == "0" || **amount == 0)
                    .map(|(name, _)| name.clone())
                    .collect(),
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
    pub(crate) fn reserve(&mut self, pod: &ListedPod) {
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

    /// Lets a pod that shares a GPU under KAI request a whole one. Returns whether it did.
    pub(super) fn round_up_gpu_fraction(&mut self) -> bool {
        if self.has_gpu_fraction {
            for amounts in [&mut self.spec.requests, &mut self.spec.scored_requests] {
                amounts.gpus = amounts.gpus.saturating_add(1);
            }
            self.named.add("nvidia.com/gpu", 1);
        }
        self.has_gpu_fraction
    }

    /// What a simulation leaves out about it, besides its scheduler and its gang.
    pub fn caveats(&self) -> Vec<Caveat> {
        let missing = [
            (
                !self.claims.is_empty(),
                "resource claims",
                self.claims.first().map_or("", Claim::lacking_kinds),
            ),
            (!self.volumes.is_empty(), "persistent volumes", "pvc,pv"),
            (self.priority_class.is_some(), "priority classes", "priorityclasses"),
        ];
        let missing = missing.into_iter().filter(|(applies, ..)| *applies);
        missing.map(|(_, what, kinds)| Caveat::missing(what, kinds)).chain(self.caveats.clone()).collect()
    }
}

/// The latest time in an object's conditions. The dump was written after it.
pub(super) fn last_condition(object: &Value) -> Option<SimTime> {
    latest(object, "status.conditions", "lastHeartbeatTime").max(latest(
        object,
        "status.conditions",
        "lastTransitionTime",
    ))
}

fn latest(object: &Value, list_path: &str, time_path: &str) -> Option<SimTime> {
    list(object, list_path).iter().filter_map(|entry| stamp(&text(entry, time_path))).max()
}

pub(super) fn condition<'a>(object: &'a Value, kind: &str) -> Option<&'a Value> {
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
    let owner = ["kind", "name"].map(|member| text(&at(pod, "metadata.ownerReferences")[0], member));
    let scheduled = |member| condition(pod, "PodScheduled").map(|one| text(one, member)).unwrap_or_default();
    let mut named = requests(spec, |given| given)?.named;
    let shares = named.iter().map(|(name, _)| name).filter(|name| is_gpu_share(name)).take(1);
    let mut caveats: Vec<Caveat> =
        shares.map(|name| Caveat::unmodeled(&format!("GPU sharing through {}", shown(name)))).collect();
    if spec::selects_namespaces_by_label(spec) {
        caveats.push(Caveat::unmodeled("namespace labels in pod affinity"));
    }
    named.add_all(&host_ports(spec));
    let max_runtime = label(pod, "kueue.x-k8s.io/max-exec-time-seconds").and_then(|secs| secs.parse().ok());
    let waiting = ["status.initContainerStatuses", "status.containerStatuses"]
        .iter()
        .flat_map(|path| list(pod, path))
        .map(|status| text(status, "state.waiting.reason"))
        .find(|reason| !matches!(reason.as_str(), "" | "PodInitializing" | "ContainerCreating"));
    let volume_claim = |volume: &Value| match &volume["ephemeral"] {
        Value::Null => {
            let name = at(volume, "persistentVolumeClaim.claimName").as_str()?.to_owned();
            Some(VolumeClaim { name, template: None })
        }
        ephemeral => Some(VolumeClaim {
            name: format!("{name}-{}", text(volume, "name")),
            template: Some(StorageRequest::of(&ephemeral["volumeClaimTemplate"])),
        }),
    };
    let volumes = list(spec, "volumes").iter().filter_map(volume_claim).collect();
    Ok(ListedPod {
        namespace,
        name,
        spec: spec::pod_spec(pod)?,
        named,
        group: group_of(pod),
        scheduler: spec::scheduler_name(spec),
        is_service: spec["restartPolicy"] == "Always"
            || matches!(owner[0].as_str(), "DaemonSet" | "ReplicaSet" | "StatefulSet" | "Node"),
        deadline_secs: spec["activeDeadlineSeconds"].as_u64().into_iter().chain(max_runtime).min(),
        gates: list(spec, "schedulingGates").iter().map(|gate| text(gate, "name")).collect(),
        owner: owner.into(),
        grace_secs: spec["terminationGracePeriodSeconds"].as_u64().unwrap_or(GRACE_SECS),
        nominated: text(pod, "status.nominatedNodeName"),
        message: scheduled("message"),
        container_problem: waiting.unwrap_or_default(),
        queue_manager: queue_manager(pod),
        queue: None,
        job: None,
        has_gpu_fraction: ["gpu-fraction", "gpu-memory"]
            .iter()
            .any(|key| at(pod, "metadata.annotations").get(key).is_some()),
        cards: cards::of_pod(spec),
        claims: claims_of(pod),
        volumes,
        volume_affinity: Vec::new(),
        quota_traits: QuotaTraits::of(spec),
        startup: Startup::of(pod),
        is_ready: condition(pod, "Ready").is_some_and(|ready| ready["status"] == "True"),
        creation_failure: None,
        diagnosis: Diagnosis::default(),
        caveats,
        is_gang: gang_of(pod).is_some(),
        membership: Membership::of(pod),
        is_superseded: false,
        is_from_template: false,
        rejection: None,
        priority_class: spec["priorityClassName"]
            .as_str()
            .filter(|_| spec["priority"].is_null())
            .map(str::to_owned),
        runtime_class: text(spec, "runtimeClassName"),
        node: text(spec, "nodeName"),
        reason: scheduled("reason"),
        created,
        started,
        ended,
        has_failed: phase == "Failed",
        is_terminating: at(pod, "metadata.deletionTimestamp").is_string(),
        deleted: time("metadata.deletionTimestamp")?,
    })
}

fn host_ports(spec: &Value) -> NamedResources {
    let sidecars =
        list(spec, "initContainers").iter().filter(|container| container["restartPolicy"] == "Always");
    let name = |port: &Value| {
        let implied = port["containerPort"].as_u64().filter(|_| spec["hostNetwork"] == true);
        let number = port["hostPort"].as_u64().or(implied).filter(|number| *number > 0)?;
        let protocol = if port["protocol"] == "UDP" { "udp" } else { "tcp" };
        Some(format!("{HOST_PORT_PREFIX}{protocol}-{number}"))
    };
    let ports =
        list(spec, "containers").iter().chain(sidecars).flat_map(|container| list(container, "ports"));
    let names: BTreeSet<String> = ports.filter_map(name).collect_tree();
    names.into_iter().map(|name| (name, 1)).collect()
}

pub(super) fn queue_manager(pod: &Value) -> Option<&'static str> {
    let scheduler = text(pod, "spec.schedulerName");
    let keys =
        ["metadata.labels", "metadata.annotations"].into_iter().filter_map(|path| at(pod, path).as_object());
    let gates = list(pod, "spec.schedulingGates").iter().filter_map(|gate| gate["name"].as_str());
    let mut names = keys.flat_map(|map| map.keys().map(String::as_str)).chain(gates);
    if scheduler.starts_with("volcano") {
        Some("Volcano")
    } else if scheduler.starts_with("kai-") || scheduler.starts_with("runai-") {
        Some("KAI")
    } else {
        names.any(|name| name.starts_with(KUEUE_PREFIX)).then_some("Kueue")
    }
}

/// The value of a label, or else of an annotation.
pub(super) fn label<'a>(pod: &'a Value, key: &str) -> Option<&'a str> {
    at(pod, "metadata.labels")[key].as_str().or(at(pod, "metadata.annotations")[key].as_str())
}

pub(super) fn gang_of(pod: &Value) -> Option<&str> {
    let native = || {
        ["spec.schedulingGroup.podGroupName", "spec.workloadRef.name"]
            .iter()
            .find_map(|path| at(pod, path).as_str())
    };
    GANG_KEYS.into_iter().find_map(|key| label(pod, key)).or_else(native)
}

/// The gang that a label or an annotation names, or else the Indexed Job that owns the pod.
fn group_of(pod: &Value) -> Option<String> {
    let named = |key: &str| label(pod, key);
    let indexed = || {
        named("batch.kubernetes.io/job-completion-index")
            .and(at(pod, "metadata.ownerReferences")[0]["name"].as_str())
    };
    Some(format!(
        "{}/{}",
        namespace(pod),
        gang_of(pod).or_else(|| JOB_KEYS.into_iter().find_map(named)).or_else(indexed)?
    ))
}
