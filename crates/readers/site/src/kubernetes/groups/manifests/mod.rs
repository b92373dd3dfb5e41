//! Jobs that haven't been applied, such as a JobSet or a PyTorchJob.
//!
//! Every kind is first turned into a list of pod sets. The pods, and the Workload or PodGroup, are then derived from that
//! list as the controllers would create them, so that the rest of the reader can't tell them from dumped objects.
//!
//! # Gangs
//!
//! The table shows which pods must start together.
//!
//! | Kind | Kueue | Volcano | KAI |
//! |---|---|---|---|
//! | Job | All, or `job-min-parallelism` | `group-min-member`, or 1 | `batch-min-member`, or 1 |
//! | [JobSet](https://jobset.sigs.k8s.io) | All | Each Job separately, as above | All, unless `batch-min-member` or `InOrder` lowers that |
//! | [Kubeflow](https://www.kubeflow.org) TrainJob | All | All if its runtime has a `podGroupPolicy` for Volcano | As its JobSet |
//! | PyTorchJob, MPIJob, TFJob and the like | All | `minAvailable`, or all | `minAvailable`, an elastic job's `minReplicas`, or all |
//! | [Ray](https://github.com/ray-project/kuberay)'s RayJob, RayCluster and RayService | All, including a RayJob's submitter and suspended worker groups | All, or `minReplicas` with the autoscaler. A RayJob's submitter counts toward `minResources` | The head and each group's `minReplicas`, or else its `replicas` |
//! | [LeaderWorkerSet](https://lws.sigs.k8s.io) | Each group | Each group | Each group |
//! | Volcano Job | | `minAvailable`, or all | 1 |
//! | StatefulSet | All | `group-min-member`, or 1 | 1 |
//! | Deployment | Each pod | `group-min-member`, or 1 | Each pod |
//! | Pod | Its `pod-group-name` group, once that is complete | Its PodGroup, or itself | Its PodGroup, or itself |
//!
//! A CronJob counts as one run of its Job, and an AppWrapper as the sum of its components. A component of another kind
//! needs `podSets`.
//!
//! As in Trainer 2.3, `runtimePatches` are applied to the runtime, and `resourcesPerNode` is merged into the trainer
//! step's resources key by key. In an MPI runtime that step is the launcher, so the workers only get those resources
//! with `runLauncherAsNode`. The Volcano queue comes from the runtime's template or a patch, and not from the
//! TrainJob's own annotations.
//!
//! Kueue rejects a RayJob without `shutdownAfterJobFinishes`, and Ray's autoscaler in a job that isn't elastic. The
//! answer says so.
//!
//! # Names
//!
//! - A job with `generateName: train-` is called `train-`. The next one with that prefix is `train-2`.
//! - If two manifests of different kinds share a name, the second gets its kind as a suffix, as in `train-jobset`.
//! - If a manifest has several parts that start separately, they are numbered from `train-0`. `--job train` lists them
//!   all, and the headline also says when the last one starts.
//! - A manifest is ignored if the dump has an unfinished job of the same name. The assumptions list it, and also any
//!   dumped job whose pods can't be determined.
//!
//! # Queues and priorities
//!
//! The first of these that is set applies.
//!
//! | Scheduler | Queue | Priority |
//! |---|---|---|
//! | Kueue | The job's `queue-name` label; the LocalQueue named `default` in its namespace | The job's `priority-class` label; the pods' `priorityClassName`; the `globalDefault` class |
//! | Volcano | A Volcano Job's `queue`, the operator's own setting, or the pods' `queue-name` annotation; that annotation on the Namespace, except for a Volcano Job; `default` | The job's or the pods' `priorityClassName`; the `globalDefault` class |
//! | KAI | The `queue` label of the job, then of its pods; their `runai/queue` or `project` label; `default-queue` | For Ray, the `ray.io/priority-class-name` label; the `priorityClassName` label of the job, then of its pods; the pods' `priorityClassName`; the `globalDefault` class; `inference` for a Deployment, and otherwise `train` |
//!
//! If the files include Kueue's configuration, `integrations.frameworks`, `managedJobsNamespaceSelector` and
//! `manageJobsWithoutQueueName` decide which jobs Kueue manages. A suspended job that Kueue doesn't manage never
//! starts.
//!
//! The headline points out common keys that are in a place where the scheduler doesn't read them, such as
//! `podset-required-topology` on a Job instead of its pod template. It also says when a job names a queue of Volcano or
//! KAI but lacks the `schedulerName`.

mod controllers;
mod kinds;
mod kueue;
mod misplaced;
mod pod_group;
mod trainer;
mod uncreated;

use std::collections::BTreeMap;

use serde_json::{Value, json};
use switchyard_queues::Kind;

use super::{Groups, Key, in_field};
use crate::kubernetes::object::{label, queue_manager};
use crate::kubernetes::spec::namespace;
use crate::kubernetes::{Caveat, KubernetesError, ListedPod, Object};
use crate::parse::json::{at, list, text};

pub use controllers::SUSPENDED;
pub(super) use kueue::workload;
pub(super) use pod_group::of_pod;

const KUEUE_QUEUE: &str = "kueue.x-k8s.io/queue-name";
const KAI_QUEUE: &str = "kai.scheduler/queue";
const VOLCANO_QUEUE: &str = "scheduling.volcano.sh/queue-name";
/// The label from which KubeRay reads a job's Volcano queue.
const RAY_VOLCANO_QUEUE: &str = "volcano.sh/queue-name";
/// Kubernetes' own objects in these API groups have no pods, but a Helm chart may give them a job's labels.
const BUILT_IN_GROUPS: [&str; 5] =
    ["authorization.k8s.io", "networking.k8s.io", "scheduling.k8s.io", "storage.k8s.io", "resource.k8s.io"];

/// The controller that creates a job's pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Operator {
    Job,
    JobSet,
    Trainer,
    Kubeflow,
    Ray,
    LeaderWorkerSet,
    Deployment,
    StatefulSet,
    Volcano,
    AppWrapper,
}

/// Pods that are made from one template.
#[derive(Clone, Debug)]
pub(super) struct PodSet {
    name: String,
    /// The number of pods in each of its `jobs`.
    count: u64,
    /// The `replicas` of a JobSet's replicated job, and otherwise 1.
    jobs: u64,
    /// The fewest pods that an elastic set can run with.
    least: Option<u64>,
    template: Value,
    /// For a JobSet, the metadata of the Job that owns these pods.
    job: Value,
}

impl PodSet {
    /// Adds one more pod to the set.
    pub(super) const fn grow(&mut self) {
        self.count += 1;
    }

    pub(super) fn new(name: &str, count: u64, template: &Value) -> PodSet {
        let template = json!({"metadata": metadata(template), "spec": template["spec"]});
        PodSet { name: name.to_lowercase(), count, jobs: 1, least: None, template, job: Value::Null }
    }

    const fn total(&self) -> u64 {
        self.count.saturating_mul(self.jobs)
    }
}

/// A job of any kind.
#[derive(Clone, Debug)]
struct Manifest {
    operator: Operator,
    /// The object itself, or the Job or JobSet that it stands for under its own kind and name.
    object: Value,
    sets: Vec<PodSet>,
    /// Ray's suspended worker groups. They have no pods, but Kueue reserves quota for them.
    suspended_sets: Vec<PodSet>,
    /// How many times the sets are repeated: the `replicas` of a LeaderWorkerSet, and otherwise 1.
    groups: u64,
    caveats: Vec<Caveat>,
    /// The field that makes some of its pods wait for others. Kueue reserves quota for all of them anyway.
    ordered_by: Option<&'static str>,
}

impl Manifest {
    fn key(&self) -> Key {
        (namespace(&self.object), text(&self.object, "metadata.name"))
    }

    fn total(&self) -> u64 {
        self.sets.iter().map(PodSet::total).fold(0, u64::saturating_add)
    }

    /// Whether the scheduler has a say in this job.
    fn is_for(&self, kind: Kind) -> bool {
        match kind {
            Kind::Kueue => self.operator != Operator::Volcano && label(&self.object, KUEUE_QUEUE).is_some(),
            _ => self.sets.iter().any(|set| queue_manager(&set.template) == Some(kind.project())),
        }
    }

    fn is_suspended(&self) -> bool {
        ["spec.suspend", "spec.runPolicy.suspend"].iter().any(|path| at(&self.object, path) == true)
    }
}

/// Collects the manifests of the files.
#[derive(Clone, Debug, Default)]
pub(super) struct Manifests {
    /// The manifests, in the order of the files. One that is given twice counts as it was given last.
    objects: Vec<Value>,
    /// The index of each object, by its `apiVersion` and kind.
    indexes: BTreeMap<(String, Key), usize>,
    /// Kubeflow Trainer's runtimes. A ClusterTrainingRuntime has an empty namespace.
    runtimes: BTreeMap<Key, Value>,
    /// How often each `generateName` has been used.
    generated: BTreeMap<Key, usize>,
    /// The parsed manifests, which are set once all files have been read.
    jobs: Vec<Manifest>,
    /// The value and name of the `globalDefault` priority class. If there are several, the lowest counts.
    default_class: Option<(i64, String)>,
    /// The Volcano queue that an annotation gives each namespace.
    namespace_queues: BTreeMap<String, String>,
    /// The pending pods of Kueue's pod groups, which may differ from each other.
    grouped_pods: BTreeMap<Key, Value>,
    /// The manifests that are left out because the dump has a job of that name.
    repeated: Vec<String>,
    /// The dumped jobs that are left out because their pods can't be determined.
    unreadable: Vec<String>,
    /// The dumped Jobs, Deployments and StatefulSets whose status counts fewer pods than they should have.
    short_of_pods: BTreeMap<Key, Value>,
}

impl Groups {
    /// The manifests, as `namespace/name`, that are left out because the dump has a job of that name.
    pub(crate) fn repeated_manifests(&self) -> &[String] {
        &self.manifests.repeated
    }

    /// The dumped jobs, as `namespace/name`, that are left out because their pods can't be determined.
    pub(crate) fn unreadable_jobs(&self) -> &[String] {
        &self.manifests.unreadable
    }

    /// A copy with a name, if the object only has a `generateName`. The first is named `train-`, and the next `train-2`.
    pub(crate) fn named(&mut self, object: &Value) -> Option<Value> {
        let prefix = at(object, "metadata.generateName").as_str()?;
        if !text(object, "metadata.name").is_empty() {
            return None;
        }
        let uses = self.manifests.generated.entry((namespace(object), prefix.to_owned())).or_default();
        *uses += 1;
        let mut named = object.clone();
        named["metadata"]["name"] = if *uses == 1 { json!(prefix) } else { json!(format!("{prefix}{uses}")) };
        Some(named)
    }
}

impl Manifests {
    /// Keeps a job that may not have pods yet, or a runtime, and returns whether it did.
    pub(super) fn add(&mut self, object: &Value) -> bool {
        let key = (namespace(object), text(object, "metadata.name"));
        let counts = uncreated::pod_counts(object);
        if counts.is_some_and(|(wanted, reported)| reported < wanted) {
            self.short_of_pods.insert(key.clone(), object.clone());
        } else if counts.is_some() {
            self.short_of_pods.remove(&key);
        }
        match object["kind"].as_str() {
            Some("TrainingRuntime") => _ = self.runtimes.insert(key, object.clone()),
            Some("ClusterTrainingRuntime") => {
                _ = self.runtimes.insert((String::new(), key.1), object.clone());
            }
            Some("PriorityClass") if object["globalDefault"] == true => {
                let class = (object["value"].as_i64().unwrap_or(0), key.1);
                self.default_class = self.default_class.take().into_iter().chain([class]).min();
            }
            Some("Namespace") => {
                let Some(queue) = given(annotation(object, VOLCANO_QUEUE)) else { return false };
                self.namespace_queues.insert(key.1, queue.to_owned());
                return false;
            }
            _ if may_lack_pods(object) => {
                let kind = text(object, "apiVersion") + &text(object, "kind");
                let index = *self.indexes.entry((kind, key)).or_insert(self.objects.len());
                match self.objects.get_mut(index) {
                    Some(earlier) => *earlier = object.clone(),
                    None => self.objects.push(object.clone()),
                }
            }
            _ => return counts.is_some(),
        }
        true
    }

    pub(super) fn add_pod(&mut self, pod: &ListedPod, object: &Value) {
        if pod.node.is_empty() && only_label(object, "kueue.x-k8s.io/pod-group-name").is_some() {
            let template = json!({"metadata": metadata(object), "spec": object["spec"]});
            self.grouped_pods.insert((pod.namespace.clone(), pod.name.clone()), template);
        }
    }

    /// The labels, annotations and `spec` of a pending pod in one of Kueue's pod groups.
    pub(super) fn grouped_pod(&self, pod: &ListedPod) -> Option<&Value> {
        self.grouped_pods.get(&(pod.namespace.clone(), pod.name.clone()))
    }

    /// The queue that Volcano's webhook gives a new PodGroup in place of `default`.
    pub(super) fn queue_of_namespace(&self, namespace: &str) -> Option<&str> {
        self.namespace_queues.get(namespace).map(String::as_str)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.objects.is_empty()
    }

    /// How many of the jobs are meant for a scheduler.
    pub(super) fn count(&self, kind: Kind) -> usize {
        let has_pods_for_kueue =
            |job: &Manifest| job.sets.iter().any(|set| label(&set.template, KUEUE_QUEUE).is_some());
        let is_meant = |job: &&Manifest| job.is_for(kind) || (kind == Kind::Kueue && has_pods_for_kueue(job));
        self.jobs.iter().filter(|job| job.operator != Operator::Volcano).filter(is_meant).count()
    }

    fn read(&self, object: &Value) -> Result<Manifest, KubernetesError> {
        let Some(operator) = kinds::operator_of(object) else {
            let problem = "the pods of this kind of object are unknown; use a Job, JobSet, TrainJob, PyTorchJob, \
                           MPIJob, RayJob, LeaderWorkerSet or Volcano Job, or apply it and take a new dump";
            return Err(in_field(object, "kind", problem));
        };
        kinds::read(operator, object, self)
    }
}

/// A nameless pod from a template of `owner`, and the object that it was read from.
pub(super) fn template_pod(owner: &Value, template: &Value) -> Result<(ListedPod, Value), KubernetesError> {
    let mut object = json!({"kind": "Pod", "metadata": metadata(template), "spec": template["spec"]});
    object["metadata"]["namespace"] = json!(namespace(owner));
    object["metadata"]["creationTimestamp"] = at(owner, "metadata.creationTimestamp").clone();
    let mut pod = match Object::read(&object) {
        Ok(Object::Pod(pod)) => *pod,
        Ok(_) => return Err(in_field(owner, "template.spec.containers", "expected a list of containers")),
        Err(error) => return Err(in_field(owner, "template", &error.0)),
    };
    pod.owner = (text(owner, "kind"), text(owner, "metadata.name"));
    object["metadata"]["name"] = json!(pod.owner.1);
    Ok((pod, object))
}

pub(super) fn too_many_pods(owner: &Value) -> KubernetesError {
    in_field(owner, "spec", "the jobs in these files have more than 200,000 pods in total")
}

fn is_applied(object: &Value) -> bool {
    !at(object, "metadata.creationTimestamp").is_null()
}

/// Whether an object is a manifest, or a job of the dump that its controller or Kueue may not have seen yet.
fn may_lack_pods(object: &Value) -> bool {
    let Some(operator) = kinds::operator_of(object) else {
        // An unknown custom resource that names a queue is a job too, and must not be dropped.
        let version = text(object, "apiVersion");
        let group = version.split_once('/').map_or("", |(group, _)| group);
        let names_queue =
            [KUEUE_QUEUE, KAI_QUEUE, VOLCANO_QUEUE].iter().any(|key| label(object, key).is_some());
        return names_queue
            && !is_applied(object)
            && group.contains('.')
            && !BUILT_IN_GROUPS.iter().any(|built_in| group.ends_with(built_in))
            && Kind::of_api_group(group).is_none();
    };
    let is_child = list(object, "metadata.ownerReferences").iter().any(|owner| owner["kind"] != "CronJob");
    let is_held = label(object, KUEUE_QUEUE).is_some() && at(object, "spec.suspend") == true;
    match operator {
        _ if !is_applied(object) => true,
        Operator::Job => object["kind"] == "Job" && is_held && !is_child,
        Operator::Deployment | Operator::StatefulSet | Operator::Volcano => false,
        _ => !is_child && object["status"].as_object().is_none_or(serde_json::Map::is_empty),
    }
}

/// The labels and annotations of an object, as two maps even if it has none.
fn metadata(object: &Value) -> Value {
    let map = |path| at(object, path).as_object().cloned().unwrap_or_default();
    json!({"labels": map("metadata.labels"), "annotations": map("metadata.annotations")})
}

/// Only a label, for the keys that a scheduler ignores as annotations.
fn only_label<'a>(object: &'a Value, key: &str) -> Option<&'a str> {
    at(object, "metadata.labels")[key].as_str()
}

fn annotation<'a>(object: &'a Value, key: &str) -> &'a Value {
    &at(object, "metadata.annotations")[key]
}

/// A string that isn't empty.
fn given(value: &Value) -> Option<&str> {
    value.as_str().filter(|text| !text.is_empty())
}

/// Sets the member at a path, and replaces anything on the way that isn't an object.
pub(super) fn set(object: &mut Value, path: &[&str], value: Value) {
    let mut place = object;
    for name in path {
        if !place.is_object() {
            *place = json!({});
        }
        place = &mut place[*name];
    }
    *place = value;
}

/// Copies the members of a map into the map at a path.
fn merge(object: &mut Value, path: [&str; 2], members: &Value) {
    for (key, value) in members.as_object().into_iter().flatten() {
        set(object, &[path[0], path[1], key], value.clone());
    }
}
