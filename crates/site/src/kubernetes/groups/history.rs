//! The queues of a dump that is replayed as a trace, where jobs that have ended count too.

use std::collections::BTreeSet;

use serde_json::Value;
use switchyard_kube::HOSTNAME;
use switchyard_queues::Kind;

use super::pod_groups::queue_label;
use super::workloads::{Workloads, holds, queue_name};
use super::{Builder, Groups, Key, priority};
use crate::kubernetes::object::label;
use crate::kubernetes::queue_objects::scheduler_of;
use crate::kubernetes::spec::namespace;
use crate::kubernetes::{KubernetesError, ListedPod};
use crate::parse::json::{at, text};

impl Groups {
    /// Takes note of an object from a series of dumps in any order. A job that is pending in one of them stays so, because no
    /// dump may have caught its pods.
    ///
    /// # Errors
    /// If it is a ConfigMap with a malformed configuration.
    pub fn add_to_history(&mut self, object: &Value) -> Result<(), KubernetesError> {
        let key = (namespace(object), text(object, "metadata.name"));
        let earlier = match (object["kind"].as_str(), scheduler_of(object)) {
            (Some("Workload" | "PodGroup"), Some(kind)) => self.groups.get(&(kind.project(), key)),
            (Some("Job"), Some(Kind::Volcano)) => self.volcano_jobs.get(&key),
            _ => None,
        };
        if !earlier.is_some_and(is_pending) || is_pending(object) {
            self.add(object)?;
        }
        Ok(())
    }

    /// The schedulers other than `kind` that have jobs here.
    pub fn other_schedulers(&self, kind: Kind) -> BTreeSet<&'static str> {
        self.groups.keys().map(|(project, _)| *project).filter(|project| *project != kind.project()).collect()
    }

    /// Gives each pod the queue, priority and gang of its job, as a forecast would. Returns the pods that pending jobs will
    /// get. `node_labels` are the keys that Kueue may have added to a pod's node selector.
    ///
    /// # Errors
    /// If a pending job is malformed.
    pub fn enqueue<'a>(
        mut self,
        pods: impl Iterator<Item = &'a mut ListedPod>,
        node_labels: &BTreeSet<String>,
    ) -> Result<Vec<ListedPod>, KubernetesError> {
        let Some(kind) = self.queues.scheduler() else { return Ok(Vec::new()) };
        let (queues, mut future) = (self.queues.queues(kind), Vec::new());
        let mut builder = Builder::new(kind, &queues, &mut self, &mut future);
        builder.allows_missing_queues = true;
        let mut objects = builder.take_groups();
        let (workloads, mut with_pods) = (Workloads::new(&objects, objects.iter()), BTreeSet::new());
        for pod in pods {
            let key = workloads.of(pod).filter(|_| kind == Kind::Kueue).unwrap_or_else(|| pod.group_key());
            let object = objects.get(&key);
            builder.enqueue(pod, object, &key);
            if kind == Kind::Kueue && pod.gates.is_empty() {
                remove_assigned_labels(pod, object.unwrap_or(&Value::Null), node_labels);
            }
            builder.source.volcano_jobs.remove(&(pod.namespace.clone(), pod.owner.1.clone()));
            with_pods.insert(key);
        }

        objects.retain(|key, object| !with_pods.contains(key) && is_pending(object));
        builder.source.volcano_jobs.retain(|_, job| is_pending(job));
        builder.source.batch_jobs.clear();
        for group in builder.groups(objects)? {
            for &index in &group.pods {
                future[index].join(&group.key, group.job.priority);
                future[index].queue = group.blocked.is_none().then(|| group.job.queue.to_string());
            }
        }
        future.retain(|pod| pod.created.is_some());
        Ok(future)
    }
}

impl Builder<'_> {
    /// `object` is the pod's Workload or PodGroup. Without one, only the pod's own labels are left.
    fn enqueue(&self, pod: &mut ListedPod, object: Option<&Value>, key: &Key) {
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
            pod.join(key, value);
        }
    }
}

impl ListedPod {
    fn join(&mut self, (namespace, group): &Key, priority: i32) {
        self.group = Some(format!("{namespace}/{group}"));
        (self.spec.priority, self.priority_class) = (priority, None);
    }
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
