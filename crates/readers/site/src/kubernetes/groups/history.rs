//! The queues of a dump that is replayed as a trace, where jobs that have ended count too.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use switchyard_kube::HOSTNAME;
use switchyard_model::CollectTree;
use switchyard_queues::{Kind, kueue, volcano};

use super::pod_groups::queue_label;
use super::workloads::{Workloads, holds, queue_name};
use super::{Builder, Groups, Key, owner_name, priority};
use crate::kubernetes::object::label;
use crate::kubernetes::queue_objects::SCHEDULERS;
use crate::kubernetes::{KubernetesError, ListedPod};
use crate::parse::json::{at, text};

/// The Workload or PodGroup of a pod. Both names start with the namespace.
#[derive(Clone, Debug)]
pub(in crate::kubernetes) struct JobName {
    /// The name of the object itself, which is unique.
    pub(in crate::kubernetes) object: String,
    /// What its users call it.
    pub(in crate::kubernetes) name: String,
}

/// Finds the Workloads or PodGroups of one scheduler's pods.
struct Finder<'a> {
    kind: Kind,
    workloads: Workloads<'a>,
    names: BTreeMap<&'a Key, JobName>,
}

impl<'a> Finder<'a> {
    fn new(kind: Kind, objects: &'a BTreeMap<Key, Value>) -> Self {
        let mut owners: BTreeMap<(&str, String), usize> = BTreeMap::new();
        for (key, object) in objects.iter().filter(|(_, object)| !has_ended(object)) {
            *owners.entry((&key.0, owner_name(object))).or_default() += 1;
        }
        let name = |(key, object): (&'a Key, &Value)| {
            let owner = owner_name(object);
            let is_shared = owners.get(&(&*key.0, owner.clone())) > Some(&1);
            let name = format!("{}/{}", key.0, if is_shared { &key.1 } else { &owner });
            (key, JobName { object: format!("{}/{}", key.0, key.1), name })
        };
        Finder {
            kind,
            workloads: Workloads::new(objects, objects.iter()),
            names: objects.iter().map(name).collect_tree(),
        }
    }

    /// The key of a pod's object, which may not be in the files.
    fn key(&self, pod: &ListedPod) -> Key {
        self.workloads.of(pod).filter(|_| self.kind == Kind::Kueue).unwrap_or_else(|| pod.group_key())
    }

    fn name(&self, key: &Key) -> Option<JobName> {
        self.names.get(key).cloned()
    }
}

impl Groups {
    /// Keeps an object that a later file has replaced, if it was pending. No dump of a series may have caught its pods.
    pub(super) fn remember_if_pending(&mut self, earlier: Option<Value>, kind: Kind, key: Key) {
        if let Some(earlier) = earlier.filter(is_pending) {
            self.once_pending.insert((text(&earlier, "kind"), kind.project(), key), earlier);
        }
    }

    /// A copy in which a job that is pending in any of the files is still pending.
    fn for_history(&self) -> Groups {
        let mut groups = self.clone();
        for ((kind, project, key), pending) in std::mem::take(&mut groups.once_pending) {
            let latest = match &*kind {
                "Job" => groups.volcano_jobs.get_mut(&key),
                _ => groups.groups.get_mut(&(project, key)),
            };
            if let Some(latest) = latest.filter(|latest| !is_pending(latest)) {
                *latest = pending;
            }
        }
        groups
    }

    fn objects_of(&self, kind: Kind) -> BTreeMap<Key, Value> {
        let own = self.groups.iter().filter(|((project, _), _)| *project == kind.project());
        own.map(|((_, key), object)| (key.clone(), object.clone())).collect_tree()
    }

    /// What could change the decisions of `kind` but isn't modeled, a noun phrase each.
    pub(crate) fn unmodeled(&self, kind: Kind) -> BTreeSet<String> {
        let mut all = BTreeSet::new();
        for object in self.groups.values().chain(self.once_pending.values()) {
            match object["kind"].as_str() {
                Some("Workload") => {
                    all.extend(kueue::JobOptions::unmodeled(object).into_iter().map(str::to_owned));
                }
                Some("PodGroup") => all.extend(volcano::JobOptions::unmodeled(object)),
                _ => {}
            }
        }
        let others =
            self.groups.keys().map(|(project, _)| *project).filter(|project| *project != kind.project());
        all.extend(others.map(|other| format!("the queues of {other}, whose jobs are skipped")));
        all
    }

    /// Tells each pod which Workload or PodGroup it belongs to, under any of the schedulers.
    pub(crate) fn identify<'a>(&self, pods: impl Iterator<Item = &'a mut ListedPod>) {
        let objects = SCHEDULERS.map(|kind| (kind, self.objects_of(kind)));
        let in_use = objects.iter().filter(|(_, objects)| !objects.is_empty());
        let finders: Vec<Finder<'_>> = in_use.map(|(kind, objects)| Finder::new(*kind, objects)).collect();
        for pod in pods {
            pod.job = finders.iter().find_map(|finder| finder.name(&finder.key(pod)));
        }
    }

    /// Gives each pod the queue, priority and gang of its job, as a forecast would. Returns the pods that pending jobs will
    /// get. `node_labels` are the keys that Kueue may have added to a pod's node selector.
    ///
    /// # Errors
    /// If a pending job is malformed.
    pub(crate) fn enqueue<'a>(
        &self,
        kind: Kind,
        pods: impl Iterator<Item = &'a mut ListedPod>,
        node_labels: &BTreeSet<String>,
    ) -> Result<Vec<ListedPod>, KubernetesError> {
        let (mut source, queues, mut future) = (self.for_history(), self.queues(kind), Vec::new());
        let mut builder = Builder::new(kind, &queues, &mut source, &mut future);
        builder.is_for_history = true;
        let objects = builder.take_groups();
        let (finder, mut with_pods) = (Finder::new(kind, &objects), BTreeSet::new());
        for pod in pods {
            let key = finder.key(pod);
            let object = objects.get(&key);
            builder.enqueue(pod, object);
            pod.job = finder.name(&key);
            if kind == Kind::Kueue && pod.gates.is_empty() {
                remove_assigned_labels(pod, object.unwrap_or(&Value::Null), node_labels);
            }
            builder.source.volcano_jobs.remove(&(pod.namespace.clone(), pod.owner.1.clone()));
            with_pods.insert(key);
        }

        let without_pods =
            objects.iter().filter(|(key, object)| !with_pods.contains(key) && is_pending(object));
        let without_pods = without_pods.map(|(key, object)| (key.clone(), object.clone())).collect_tree();
        builder.source.volcano_jobs.retain(|_, job| is_pending(job));
        builder.source.batch_jobs.clear();
        for group in builder.groups(without_pods)? {
            let job = finder.name(&group.key).unwrap_or_else(|| JobName {
                object: format!("{}/{}", group.key.0, group.key.1),
                name: group.job.name.to_string(),
            });
            for &index in &group.pods {
                let pod = &mut future[index];
                pod.set_priority(group.job.priority);
                pod.job = Some(job.clone());
                pod.queue = group.blocked.is_none().then(|| group.job.queue.to_string());
            }
        }
        future.retain(|pod| pod.created.is_some());
        Ok(future)
    }
}

impl Builder<'_> {
    /// Assigns a pod to its queue. `object` is the pod's Workload or PodGroup. Without one, only the pod's own labels are left.
    fn enqueue(&self, pod: &mut ListedPod, object: Option<&Value>) {
        let sample = self.source.samples.get(&pod.group_key()).unwrap_or(&Value::Null);
        let spec = |path| at(object?, path).as_str().filter(|name| !name.is_empty());
        let queue = if self.kind == Kind::Kueue {
            let local = spec("spec.queueName").or(queue_name(sample));
            let local = local.and_then(|name| self.local_queue(&pod.namespace, name));
            spec("status.admission.clusterQueue")
                .or(local.and_then(|queue| at(queue, "spec.clusterQueue").as_str()))
                .or(label(sample, "kueue.x-k8s.io/cluster-queue-name"))
        } else {
            let is_managed = pod.queue_manager == Some(self.kind.project());
            spec("spec.queue").or(queue_label(sample)).or(is_managed.then(|| self.default_queue()))
        };
        pod.queue = queue.map(str::to_owned);
        if let Some(object) = object {
            let value = match self.kind {
                Kind::Kueue => priority(at(object, "spec.priority")).unwrap_or(0),
                _ => self.priority(object, &mut pod.caveats),
            };
            pod.set_priority(value);
        }
    }
}

impl ListedPod {
    fn set_priority(&mut self, priority: i32) {
        self.spec.priority = priority;
        self.priority_class = None;
    }
}

fn has_ended(object: &Value) -> bool {
    holds(object, "Finished").is_some() || at(object, "status.phase") == "Completed"
}

/// Whether a Workload, PodGroup or Volcano Job is still waiting to get its pods.
fn is_pending(object: &Value) -> bool {
    let has_started = |phase| !matches!(&*text(object, phase), "" | "Pending" | "Inqueue");
    // A Workload that a pod owns gets no other pod.
    let is_of_pod = at(object, "metadata.ownerReferences")[0]["kind"] == "Pod";
    let is_admitted = !at(object, "status.admission").is_null() || holds(object, "Finished").is_some();
    !(is_admitted || is_of_pod || has_started("status.phase") || has_started("status.state.phase"))
}

/// Undoes the node selector that Kueue added when it admitted a pod, since a replay may choose another flavor or rack.
fn remove_assigned_labels(pod: &mut ListedPod, workload: &Value, node_labels: &BTreeSet<String>) {
    let requested = at(&at(workload, "spec.podSets")[0], "template.spec.nodeSelector");
    let is_assigned =
        |key: &str| requested.get(key).is_none() && (key == HOSTNAME || node_labels.contains(key));
    pod.spec.node_selector.0.retain(|rule| !is_assigned(&rule.key));
}
