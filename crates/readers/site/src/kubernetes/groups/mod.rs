//! The jobs in a dump of Kueue, Volcano or KAI: Workloads and PodGroups, each with its pods.
//!
//! A job that is waiting for quota often has no pods yet, and a manifest has neither pods nor a group. Both are created
//! here as the controllers would create them, so that the rest of the reader only sees pods.

mod admission;
mod history;
mod known;
mod manifests;
mod membership;
mod namespaces;
mod new_workloads;
mod notes;
mod obstacles;
mod pod_groups;
mod pod_sets;
mod setbacks;
mod state;
mod subgroups;
mod topology;
mod workloads;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use switchyard_format::shown;
use switchyard_model::{CollectTree, JobId, SharedSort, SimTime};
use switchyard_queues::{Job, Kind, QueueError, Queues};
use switchyard_text::stamp;

use super::queue_objects::{Provenance, QueueObjects, SCHEDULERS, scheduler_of};
use super::quotas::QuotaRule;
use super::spec::namespace;
use super::{Caveat, KubernetesError, ListedPod};
use crate::parse::json::{at, list, text};

pub(super) use history::JobName;

pub use manifests::SUSPENDED;
use manifests::{Manifests, too_many_pods};
pub(super) use membership::Membership;
use notes::Notes;
pub use setbacks::PastEviction;
pub use state::{QueueState, QueuedJob};

/// How many pods may be created from templates.
const TEMPLATE_PODS_MAX: u64 = 200_000;

/// A namespace and a name.
type Key = (String, String);

/// The command that lists everything that a forecast under this scheduler reads.
pub const fn dump_command(kind: Kind) -> &'static str {
    match kind {
        Kind::Kueue => {
            "kubectl get nodes,pods,jobs,workloads,clusterqueues,localqueues,resourceflavors,cohorts,topologies,\
             workloadpriorityclasses,priorityclasses,pvc,pv,storageclasses,resourcequotas,limitranges,runtimeclasses,events -A -o json"
        }
        Kind::Kai => {
            "kubectl get nodes,pods,priorityclasses,queues.scheduling.run.ai,podgroups.scheduling.run.ai,\
             pvc,pv,storageclasses,resourcequotas,limitranges,runtimeclasses,events -A -o json"
        }
        _ => {
            "kubectl get nodes,pods,priorityclasses,queues.scheduling.volcano.sh,podgroups.scheduling.volcano.sh,\
             jobs.batch.volcano.sh,pvc,pv,storageclasses,resourcequotas,limitranges,runtimeclasses,events -A -o json"
        }
    }
}

/// Collects queues, and the objects that describe their jobs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Groups {
    queues: QueueObjects,
    /// Workloads and PodGroups, by the name of their project.
    groups: BTreeMap<(&'static str, Key), Value>,
    /// Kubernetes Jobs that are meant for one of the schedulers.
    batch_jobs: BTreeMap<Key, Value>,
    volcano_jobs: BTreeMap<Key, Value>,
    /// The objects in `groups` and `volcano_jobs` that an earlier file had as pending, by their kind and project.
    once_pending: BTreeMap<(String, &'static str, Key), Value>,
    /// One pod of each group, for the settings that are on pods. A pod without a group has its own name.
    samples: BTreeMap<Key, Value>,
    /// The value of each priority class, also where only a pod shows it.
    priorities: BTreeMap<String, i32>,
    manifests: Manifests,
    /// The notes on each job, by the name of its Workload or PodGroup.
    notes: BTreeMap<Key, Notes>,
    /// The unknown settings of each object that has any.
    unknown: BTreeMap<Key, Vec<known::Unknown>>,
    namespaces: namespaces::Namespaces,
    events: setbacks::Events,
}

/// Whether the files have a scheduler's current jobs as well as its queues.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Jobs {
    Listed,
    Missing,
}

/// The jobs of one scheduler. Their pods are in the list that [`Groups::assemble`] was given.
pub(crate) struct Assembly {
    kind: Kind,
    pub(super) queues: Queues,
    has_edited_settings: bool,
    has_settings_from_manifests: bool,
    /// The jobs, oldest first.
    pub(crate) groups: Vec<Group>,
}

/// A job, before its pods have their final specs.
pub(crate) struct Group {
    /// The job, without an ID or pods yet. Its name is `namespace/name`.
    pub(crate) job: Job,
    /// The indexes of its pods, in the scheduler's order.
    pub(crate) pods: Vec<usize>,
    /// The creation time, or `None` for a manifest.
    pub(crate) created: Option<SimTime>,
    /// When the scheduler last started it.
    pub(crate) started: Option<SimTime>,
    deadline_secs: Option<u64>,
    /// The scheduler's reason code and explanation, if it is pending.
    pub(crate) reason: String,
    message: String,
    /// Why the scheduler doesn't consider it at all.
    pub(crate) blocked: Option<String>,
    /// Whether its queue doesn't exist, as far as the scheduler is concerned.
    lacks_queue: bool,
    eviction: Option<PastEviction>,
    admission_checks: Vec<String>,
    local_queue: String,
    awaits_admission_checks: bool,
    /// The hostname that a topology has assigned to each pod.
    hosts: Vec<String>,
    caveats: Vec<Caveat>,
    /// The place of its manifest in the files, from 1; zero if it has none.
    place: usize,
    /// The name of its Workload or PodGroup, which is unique.
    key: Key,
}

impl Groups {
    /// Takes note of an object, and returns whether it was of a kind that only matters here.
    pub(crate) fn add(&mut self, object: &Value) -> Result<bool, KubernetesError> {
        let key = || (namespace(object), text(object, "metadata.name"));
        self.note_unknown(object);
        let is_manifest = self.manifests.add(object);
        match (object["kind"].as_str(), scheduler_of(object)) {
            (Some("Workload" | "PodGroup"), Some(kind)) => {
                let earlier = self.groups.insert((kind.project(), key()), object.clone());
                self.remember_if_pending(earlier, kind, key());
            }
            (Some("Job"), Some(Kind::Volcano)) => {
                let earlier = self.volcano_jobs.insert(key(), object.clone());
                self.remember_if_pending(earlier, Kind::Volcano, key());
            }
            (Some("Job"), None) => {
                let is_managed = workloads::queue_name(object).is_some()
                    || super::object::queue_manager(at(object, "spec.template")).is_some();
                self.batch_jobs.extend(is_managed.then(|| (key(), object.clone())));
                return Ok(is_managed || is_manifest);
            }
            (Some("BindRequest"), Some(Kind::Kai)) => {}
            (Some("PriorityClass"), _) => {
                self.priorities.insert(key().1, priority(&object["value"]).unwrap_or(0));
                return self.queues.add(object);
            }
            _ if is_manifest => {}
            (Some("Event"), _) => {
                self.events.add(object);
                return Ok(false);
            }
            (Some("RuntimeClass" | "LimitRange" | "ResourceQuota"), _) => {
                return Ok(self.namespaces.add(object));
            }
            // A Namespace only matters to the jobs of queues.
            _ if self.namespaces.add(object) => return Ok(!self.queues.is_empty()),
            _ => return self.queues.add(object),
        }
        Ok(true)
    }

    /// Takes note of a pod and the object that it was read from.
    pub(crate) fn add_pod(&mut self, pod: &ListedPod, object: &Value) {
        let class = at(object, "spec.priorityClassName").as_str();
        if let Some((class, value)) = class.zip(priority(at(object, "spec.priority"))) {
            self.priorities.entry(class.to_owned()).or_insert(value);
        }
        self.manifests.add_pod(pod, object);
        if pod.queue_manager.is_some() || pod.is_manifest() {
            let sample = || json!({"kind": "Pod", "metadata": object["metadata"], "spec": object["spec"]});
            self.samples.entry(pod.group_key()).or_insert_with(sample);
        }
    }

    /// Groups the pods into jobs, and adds the pods that don't exist yet. `simulated` is the scheduler whose queues and
    /// jobs are in the files. Without one, this returns `None` and changes nothing.
    pub(crate) fn assemble(
        &mut self,
        simulated: Option<Kind>,
        pods: &mut Vec<ListedPod>,
    ) -> Result<Option<Assembly>, KubernetesError> {
        let Some(kind) = simulated else { return Ok(None) };
        let mut queues = self.queues.queues(kind);
        let mut builder = Builder::new(kind, &queues, self, pods);
        let objects = builder.take_groups();
        let setbacks = setbacks::Setbacks::new(kind, &objects, &builder.source.events);
        let mut groups = builder.groups(objects)?;
        groups.retain(|group| !group.pods.is_empty());
        builder.source.apply_notes(kind, &queues, &mut groups, builder.pods);
        groups.iter_mut().for_each(|group| setbacks.apply(group, builder.pods, &builder.source.events));
        builder.find_obstacles(&mut groups);
        groups.shared_sort_by(|one, other| one.age().cmp(&other.age()));
        make_names_unique(&mut groups);
        // Volcano creates its default queue itself, so manifests needn't have it.
        let is_default =
            |object: &Value| object["kind"] == "Queue" && at(object, "metadata.name") == "default";
        if kind == Kind::Volcano
            && groups.iter().any(|group| &*group.job.queue == "default")
            && !queues.objects.iter().any(is_default)
        {
            let api_version = "scheduling.volcano.sh/v1beta1";
            queues
                .objects
                .push(json!({"apiVersion": api_version, "kind": "Queue", "metadata": {"name": "default"}}));
        }
        let has_edited_settings = self.queues.has_setting(kind, Provenance::Edit);
        let has_settings_from_manifests = self.queues.has_setting(kind, Provenance::Manifest);
        Ok(Some(Assembly { kind, queues, has_edited_settings, has_settings_from_manifests, groups }))
    }

    /// Of the schedulers that have queues or a configuration here, the one with the most jobs. If none has any, it is the one
    /// whose pods have run the most, and then the one with the most queues.
    pub(crate) fn scheduler<'a>(&self, pods: impl Iterator<Item = &'a ListedPod>) -> Option<(Kind, Jobs)> {
        let pods: Vec<&ListedPod> = pods.collect();
        let rank = |kind: Kind| {
            let own = pods.iter().copied().filter(move |pod| pod.queue_manager == Some(kind.project()));
            let jobs = self.count_jobs(kind, own.clone().filter(|pod| pod.ended.is_none()));
            ((jobs, own.count(), self.queues.weight(kind)), kind)
        };
        let installed = SCHEDULERS
            .into_iter()
            .filter(|kind| self.queues.weight(*kind) > 0 || self.needs_no_queues(*kind));
        let ((jobs, ..), kind) = installed.map(rank).max_by_key(|(rank, _)| *rank)?;
        Some((kind, if jobs > 0 { Jobs::Listed } else { Jobs::Missing }))
    }

    /// The jobs and live pods of a scheduler, or zero if the files lack what it takes to simulate them.
    fn count_jobs<'a>(&self, kind: Kind, pods: impl Iterator<Item = &'a ListedPod> + Clone) -> usize {
        let groups = self.groups.keys().filter(|(project, _)| *project == kind.project()).count();
        let is_for_it = |job: &&Value| match kind {
            Kind::Kueue => workloads::queue_name(job).is_some(),
            _ => super::object::queue_manager(at(job, "spec.template")) == Some(kind.project()),
        };
        let volcano_jobs = if kind == Kind::Volcano { self.volcano_jobs.len() } else { 0 };
        let jobs =
            self.batch_jobs.values().filter(is_for_it).count() + volcano_jobs + self.manifests.count(kind);
        // Nothing else says which queue and flavor a running pod counts against.
        let lacks_groups = groups == 0 && pods.clone().any(|pod| !pod.node.is_empty());
        let has_queues = self.queues.has_queues_of(kind) || (groups == 0 && self.needs_no_queues(kind));
        if lacks_groups || !has_queues { 0 } else { groups + jobs + pods.count() }
    }

    /// Whether all jobs are for the default queue, which every install of Volcano has.
    fn needs_no_queues(&self, kind: Kind) -> bool {
        let is_default = |job: &Value| matches!(&*text(job, "spec.queue"), "" | "default");
        kind == Kind::Volcano && !self.volcano_jobs.is_empty() && self.volcano_jobs.values().all(is_default)
    }

    /// The queues and configuration of one scheduler.
    pub(crate) fn queues(&self, kind: Kind) -> Queues {
        self.queues.queues(kind)
    }

    /// The entries of a namespace's ResourceQuotas.
    pub(super) fn quota_rules(&self, in_namespace: &str) -> impl Iterator<Item = &QuotaRule> {
        self.namespaces.quota_rules(in_namespace)
    }

    /// Whether the files have this class, or a pod that was created with it.
    pub(super) fn has_priority_class(&self, name: &str) -> bool {
        self.priorities.contains_key(name)
    }

    pub(super) const fn runtime_classes(&self) -> &BTreeMap<String, Value> {
        &self.namespaces.runtime_classes
    }

    /// Whether there are queues or jobs, which are of no use without nodes.
    pub(crate) fn has_objects(&self) -> bool {
        self.queues.scheduler().is_some()
            || !self.volcano_jobs.is_empty()
            || !self.batch_jobs.is_empty()
            || !self.manifests.is_empty()
    }
}

impl Group {
    /// Creates the group for an object. `name` is what users call the job.
    fn new(object: &Value, name: &str, queue: &str) -> Group {
        let key = (namespace(object), text(object, "metadata.name"));
        let created = stamp(&text(object, "metadata.creationTimestamp"));
        let label = format!("{}/{name}", key.0);
        Group {
            job: Job::new(JobId(0), &label, queue, created.unwrap_or(SimTime::MAX), Vec::new()),
            pods: Vec::new(),
            lacks_queue: false,
            eviction: None,
            admission_checks: Vec::new(),
            local_queue: String::new(),
            awaits_admission_checks: false,
            created,
            started: None,
            deadline_secs: None,
            reason: String::new(),
            message: String::new(),
            blocked: None,
            hosts: Vec::new(),
            caveats: Vec::new(),
            place: 0,
            key,
        }
    }

    fn age(&self) -> (SimTime, usize, &Key) {
        (self.job.created, self.place, &self.key)
    }

    /// How long it may run. A gang ends when its first pod does.
    pub(crate) fn deadline_secs(&self, pods: &[ListedPod]) -> Option<u64> {
        self.pods.iter().filter_map(|&pod| pods[pod].deadline_secs).chain(self.deadline_secs).min()
    }

    /// Whether it is meant to run indefinitely.
    pub(crate) fn is_service(&self, pods: &[ListedPod]) -> bool {
        self.pods.iter().all(|&pod| pods[pod].is_service)
    }

    /// Whether enough of its pods are bound and not terminating.
    pub(crate) fn is_running(&self, pods: &[ListedPod]) -> bool {
        let needed = self.job.admission.as_ref().map_or(self.job.min_pods, |admission| admission.pods);
        let running =
            self.pods.iter().filter(|&&pod| !pods[pod].node.is_empty() && !pods[pod].is_terminating);
        running.count() >= needed.max(1) as usize
    }
}

/// Renames groups that share an owner, as the pods of a Deployment do, after their own objects.
fn make_names_unique(groups: &mut [Group]) {
    let mut counts = BTreeMap::new();
    for group in &*groups {
        *counts.entry(group.job.name.clone()).or_insert(0) += 1;
    }
    for group in groups.iter_mut().filter(|group| counts[&group.job.name] > 1) {
        group.job.name = format!("{}/{}", group.key.0, group.key.1).into();
    }
}

/// Builds the groups of one scheduler.
struct Builder<'a> {
    kind: Kind,
    queues: &'a Queues,
    source: &'a mut Groups,
    pods: &'a mut Vec<ListedPod>,
    created_pods: u64,
    /// Whether the jobs are for a replay, which skips those whose queue isn't in the files.
    is_for_history: bool,
    /// The queue objects, by their kind, namespace and name.
    index: BTreeMap<(String, String, String), &'a Value>,
    /// The namespaces and ClusterQueues of admitted Workloads.
    accepted: BTreeSet<Key>,
    /// The resources for which Kueue has admitted a Workload without quota.
    exempt: BTreeSet<String>,
    /// The real pod that each pod of a Workload stands in for.
    originals: BTreeMap<usize, usize>,
}

impl<'a> Builder<'a> {
    fn new(kind: Kind, queues: &'a Queues, source: &'a mut Groups, pods: &'a mut Vec<ListedPod>) -> Self {
        let key = |object: &Value| {
            let scope = if object["kind"] == "LocalQueue" { namespace(object) } else { String::new() };
            (text(object, "kind"), scope, text(object, "metadata.name"))
        };
        let index = queues.objects.iter().map(|object| (key(object), object)).collect_tree();
        let (accepted, exempt, originals) = Default::default();
        Builder {
            kind,
            queues,
            source,
            pods,
            created_pods: 0,
            is_for_history: false,
            index,
            accepted,
            exempt,
            originals,
        }
    }

    /// The jobs of these Workloads or PodGroups, and of the pods and manifests that have none yet.
    fn groups(&mut self, objects: BTreeMap<Key, Value>) -> Result<Vec<Group>, KubernetesError> {
        if self.kind == Kind::Kueue { self.workloads(objects) } else { self.pod_groups(objects) }
    }

    /// A queue object. Only a LocalQueue has a namespace.
    fn find(&self, kind: &str, in_namespace: &str, name: &str) -> Option<&'a Value> {
        self.index.get(&(kind.to_owned(), in_namespace.to_owned(), name.to_owned())).copied()
    }

    /// The queue objects of one kind.
    fn objects(&self, kind: &'a str) -> impl Iterator<Item = &'a Value> + use<'a> {
        self.queues.objects.iter().filter(move |object| object["kind"] == kind)
    }

    /// Removes this scheduler's Workloads or PodGroups from the source.
    fn take_groups(&mut self) -> BTreeMap<Key, Value> {
        let all = std::mem::take(&mut self.source.groups).into_iter();
        all.filter(|((project, _), _)| *project == self.kind.project())
            .map(|((_, key), group)| (key, group))
            .collect_tree()
    }

    /// Creates pods from a template of `owner`, and returns their indexes. They are named `prefix-0`, `prefix-1` and so on.
    fn create_pods(
        &mut self,
        owner: &Value,
        template: &Value,
        prefix: &str,
        count: u64,
    ) -> Result<std::ops::Range<usize>, KubernetesError> {
        self.created_pods = self.created_pods.saturating_add(count);
        if self.created_pods > TEMPLATE_PODS_MAX {
            return Err(too_many_pods(owner));
        }
        let (mut pod, _) = self.source.namespaces.create_pod(owner, template)?;
        pod.queue_manager = Some(self.kind.project());
        if owner["kind"] == "Workload" {
            // The pods of a group all own its Workload, but each has its own warnings.
            let jobs = list(owner, "metadata.ownerReferences").iter().filter(|job| job["kind"] != "Pod");
            pod.membership.workload_owners = jobs.map(|job| (text(job, "kind"), text(job, "name"))).collect();
        }
        pod.caveats.extend(self.runtime_class_caveat(&pod));
        pod.gates.retain(|gate| !self.is_own_gate(gate));
        if let Some(&value) = pod.priority_class.as_ref().and_then(|class| self.source.priorities.get(class))
        {
            pod.spec.priority = value;
        }
        let first = self.pods.len();
        self.pods
            .extend((0..count).map(|index| ListedPod { name: format!("{prefix}-{index}"), ..pod.clone() }));
        Ok(first..self.pods.len())
    }
}

/// The name of the only owner of a group, which is what users know it by, or else its own name.
fn owner_name(group: &Value) -> String {
    match list(group, "metadata.ownerReferences") {
        [owner] if at(group, "metadata.annotations")["kueue.x-k8s.io/is-group-workload"].is_null() => {
            text(owner, "name")
        }
        _ => text(group, "metadata.name"),
    }
}

/// A number of pods in a field of `object`.
fn count(object: &Value, value: &Value, field: &str) -> Result<Option<u64>, KubernetesError> {
    match value.as_u64().or_else(|| value.as_str()?.trim().parse().ok()) {
        None if !value.is_null() => Err(in_field(
            object,
            field,
            &format!("expected a whole number, found {}", shown(&value.to_string())),
        )),
        count => Ok(count.map(|count| count.min(u32::MAX.into()))),
    }
}

fn priority(value: &Value) -> Option<i32> {
    let number = value.as_i64().or_else(|| value.as_str()?.trim().parse().ok())?;
    Some(number.clamp(i32::MIN.into(), i32::MAX.into()) as i32)
}

fn in_field(object: &Value, field: &str, problem: &str) -> KubernetesError {
    let name = shown(&format!("{}/{}", namespace(object), text(object, "metadata.name")));
    QueueError::in_field(&text(object, "kind"), &name, field, problem).into()
}

impl From<QueueError> for KubernetesError {
    fn from(error: QueueError) -> Self {
        // These errors end a sentence, and so do the callers that show them.
        KubernetesError(error.to_string().trim_end_matches('.').to_owned())
    }
}
