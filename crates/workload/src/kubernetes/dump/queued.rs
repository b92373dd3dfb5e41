//! A dump as a trace for Kueue, Volcano and KAI. Each job's account is its queue, and jobs that have no pods yet are included.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_kube::{HOSTNAME, Operator, Requirement};
use switchyard_model::JobSpec;
use switchyard_queues::{Queues, kueue, volcano};
use switchyard_site::kubernetes::{find_queues, has_queues};

use super::{Dump, File, NOT_MODELED, each_object};
use crate::kubernetes::{KubernetesError, PODS_MAX, PodJob};

/// The label under which a pod carries the name of its queue through the trace.
pub(super) const QUEUE_LABEL: &str = "switchyard/queue";
/// Labels and annotations that name a pod's Workload or PodGroup.
const GROUP_KEYS: [&str; 5] = [
    "kueue.x-k8s.io/workload",
    "kueue.x-k8s.io/pod-group-name",
    "scheduling.k8s.io/group-name",
    "scheduling.volcano.sh/group-name",
    "pod-group-name",
];
/// Those that name its queue directly.
const QUEUE_KEYS: [&str; 4] = [
    "kueue.x-k8s.io/cluster-queue-name",
    "kai.scheduler/queue",
    "volcano.sh/queue-name",
    "scheduling.volcano.sh/queue-name",
];

/// What a dump that is read by queue has in addition.
#[derive(Debug, Default)]
pub(super) struct Queued {
    /// The node labels that flavors and topologies select by.
    pub(super) label_keys: BTreeSet<String>,
    pub(super) notes: Vec<String>,
}

/// The objects that say which queue a pod is in, by namespace and name.
#[derive(Default)]
struct Index<'a> {
    groups: BTreeMap<(&'a str, &'a str), &'a Value>,
    local_queues: BTreeMap<(&'a str, &'a str), &'a str>,
}

impl Dump {
    /// Reads files, each a name and a text, together with the queues that they define. Without any queues, this is the same as
    /// [adding](Self::add) each file.
    ///
    /// # Errors
    /// As for `add`, and when a queue is malformed.
    pub fn with_queues(files: &[(&str, &str)]) -> Result<(Dump, Queues), KubernetesError> {
        let mut dump = Dump::default();
        let found = if files.iter().any(|(_, text)| has_queues(text)) { find_queues(files)? } else { None };
        let Some(queues) = found else {
            files.iter().try_for_each(|(name, text)| dump.add(name, Box::new(text.as_bytes())))?;
            return Ok((dump, Queues::default()));
        };
        let mut objects: Vec<Vec<Value>> = vec![Vec::new(); files.len()];
        for ((name, text), own) in files.iter().zip(&mut objects) {
            each_object(name, Box::new(text.as_bytes()), &mut |object| {
                own.push(object.clone());
                Ok(())
            })?;
        }
        let index = Index::of(objects.iter().flatten());
        let mut queued = Queued { label_keys: label_keys(&queues), notes: Vec::new() };
        let with_pods: BTreeSet<_> = objects.iter().flatten().filter_map(job_of_pod).collect();
        for ((name, _), own) in files.iter().zip(&objects) {
            let mut file = File { name: (*name).to_owned(), ..File::default() };
            let (mut unqueued, mut fractions) = (0, 0);
            let awaited = own.iter().filter(|object| !with_pods.contains(&key(object))).flat_map(future_pods);
            for mut object in own.iter().cloned().chain(awaited.take(PODS_MAX + 1)) {
                if object["kind"] == "Pod" {
                    fractions += usize::from(round_up_fraction(&mut object));
                    index.prepare(&mut object, &queued.label_keys);
                }
                dump.inventory.add(&object);
                file.object(&object).map_err(|error| KubernetesError::new(format!("{name}: {error}")))?;
            }
            file.pods.retain(|_, pod| {
                let is_queued = pod.spec.labels.get(QUEUE_LABEL).is_some();
                unqueued += usize::from(!is_queued);
                is_queued
            });
            let counts = [
                (unqueued, "pods that aren't in any queue, which are skipped"),
                (fractions, "fractional GPU requests, which are rounded up to whole GPUs"),
            ];
            for (count, what) in counts.into_iter().filter(|(count, _)| *count > 0) {
                queued.notes.push(format!("{name}: {NOT_MODELED}{what} (pods affected: {count})."));
            }
            for setting in own.iter().flat_map(unmodeled).collect::<BTreeSet<_>>() {
                queued.notes.push(format!("{name}: {NOT_MODELED}{setting}."));
            }
            dump.insert(file);
        }
        dump.queued = Some(queued);
        Ok((dump, queues))
    }
}

impl<'a> Index<'a> {
    fn of(objects: impl Iterator<Item = &'a Value>) -> Self {
        let mut index = Index::default();
        for object in objects {
            match (object["kind"].as_str(), object["spec"]["clusterQueue"].as_str()) {
                (Some("Workload" | "PodGroup"), _) => _ = index.groups.insert(key(object), object),
                (Some("LocalQueue"), Some(queue)) => _ = index.local_queues.insert(key(object), queue),
                _ => {}
            }
        }
        index
    }

    /// Labels a pod with its queue, gives it its Workload's priority, and undoes the node selector that Kueue added to it.
    fn prepare(&self, pod: &mut Value, label_keys: &BTreeSet<String>) {
        let namespace = key(pod).0;
        let group = GROUP_KEYS.iter().find_map(|key| self.groups.get(&(namespace, tag(pod, key)?)).copied());
        let spec = group.map_or(&Value::Null, |group| &group["spec"]);
        let local = spec["queueName"].as_str().or_else(|| tag(pod, "kueue.x-k8s.io/queue-name"));
        let queue = local.and_then(|local| self.local_queues.get(&(namespace, local)).copied());
        let queue =
            queue.or(spec["queue"].as_str()).or_else(|| QUEUE_KEYS.iter().find_map(|key| tag(pod, key)));
        let queue =
            queue.or((pod["spec"]["schedulerName"] == "volcano").then_some("default")).map(str::to_owned);
        let was_admitted = tag(pod, "kueue.x-k8s.io/podset").is_some();
        let (Some(queue), true) = (queue, pod["spec"].is_object()) else { return };
        set_label(pod, QUEUE_LABEL, &queue);
        if spec["priority"].is_i64() {
            pod["spec"]["priority"] = spec["priority"].clone();
        }
        let own = &spec["podSets"][0]["template"]["spec"]["nodeSelector"];
        if let Some(selector) =
            pod["spec"].get_mut("nodeSelector").and_then(Value::as_object_mut).filter(|_| was_admitted)
        {
            selector
                .retain(|key, _| own.get(key).is_some() || !(key == HOSTNAME || label_keys.contains(key)));
        }
    }
}

impl Queued {
    /// Keeps a job's real priority as the name of its QOS, and its choice of flavor as a feature.
    pub(super) fn complete(&self, job: &mut PodJob) {
        let Some(pod) = job.pods.first() else { return };
        let spec: &mut JobSpec = Arc::make_mut(&mut job.job.spec);
        spec.terms.qos = Some(format!("p{}", pod.priority).into());
        for Requirement { key, operator, values } in &pod.node_selector.0 {
            if let (Operator::In, [value], true) = (operator, &values[..], self.label_keys.contains(&**key)) {
                spec.terms.features.push(format!("{key}={value}").into());
            }
        }
    }
}

/// The settings of a Workload or PodGroup that could change decisions but aren't modeled.
fn unmodeled(object: &Value) -> Vec<String> {
    match object["kind"].as_str() {
        Some("Workload") => kueue::JobOptions::unmodeled(object).into_iter().map(str::to_owned).collect(),
        Some("PodGroup") => volcano::JobOptions::unmodeled(object),
        _ => Vec::new(),
    }
}

fn key(object: &Value) -> (&str, &str) {
    let metadata = &object["metadata"];
    (metadata["namespace"].as_str().unwrap_or("default"), metadata["name"].as_str().unwrap_or_default())
}

/// The value of a label or annotation.
fn tag<'a>(object: &'a Value, key: &str) -> Option<&'a str> {
    object["metadata"]["labels"][key].as_str().or(object["metadata"]["annotations"][key].as_str())
}

fn set_label(pod: &mut Value, key: &str, value: &str) {
    if let Some(metadata) = pod.get_mut("metadata").and_then(Value::as_object_mut) {
        let mut labels = metadata.get("labels").and_then(Value::as_object).cloned().unwrap_or_default();
        labels.insert(key.to_owned(), json!(value));
        metadata.insert("labels".to_owned(), labels.into());
    }
}

fn label_keys(queues: &Queues) -> BTreeSet<String> {
    let specs = || queues.objects.iter().map(|object| &object["spec"]);
    let of_flavors = specs()
        .filter_map(|spec| spec["nodeLabels"].as_object())
        .flat_map(|labels| labels.keys().map(String::as_str));
    let of_levels = specs()
        .filter_map(|spec| spec["levels"].as_array())
        .flatten()
        .filter_map(|level| level["nodeLabel"].as_str());
    of_flavors.chain(of_levels).filter(|key| *key != HOSTNAME).map(str::to_owned).collect()
}

/// The Workload or Volcano Job that a pod belongs to.
fn job_of_pod(object: &Value) -> Option<(&str, &str)> {
    let keys = ["kueue.x-k8s.io/workload", "kueue.x-k8s.io/pod-group-name", "volcano.sh/job-name"];
    let name = keys.iter().filter(|_| object["kind"] == "Pod").find_map(|key| tag(object, key))?;
    Some((key(object).0, name))
}

/// The pods that a pending Workload or Volcano Job will get.
fn future_pods(object: &Value) -> impl Iterator<Item = Value> {
    let (spec, status, (namespace, name)) = (&object["spec"], &object["status"], key(object));
    let is_finished = status["conditions"]
        .as_array()
        .into_iter()
        .flatten()
        .any(|condition| condition["type"] == "Finished");
    // A Workload that a pod owns has that pod already, whether or not the pod names it.
    let is_of_pod = object["metadata"]["ownerReferences"][0]["kind"] == "Pod";
    let (sets, count) = match object["kind"].as_str() {
        Some("Workload") if status["admission"].is_null() && !is_finished && !is_of_pod => {
            (&spec["podSets"], "count")
        }
        Some("Job") if status["state"]["phase"] == "Pending" => (&spec["tasks"], "replicas"),
        _ => (&Value::Null, ""),
    };
    let templates = sets.as_array().into_iter().flatten();
    let templates =
        templates.flat_map(move |set| (0..set[count].as_u64().unwrap_or(1)).map(move |_| &set["template"]));
    templates.enumerate().map(move |(index, template)| {
        let queue = if count == "replicas" { spec["queue"].as_str().or(Some("default")) } else { None };
        json!({
            "kind": "Pod",
            "metadata": {
                "namespace": namespace,
                "name": format!("{name}-{index}"),
                "creationTimestamp": object["metadata"]["creationTimestamp"],
                "annotations": {"pod-group-name": name, "volcano.sh/queue-name": queue},
            },
            "spec": template["spec"],
            "status": {"phase": "Pending"},
        })
    })
}

/// Lets a pod that shares a GPU under KAI request a whole one. Returns whether it did.
fn round_up_fraction(pod: &mut Value) -> bool {
    let Some(annotations) = pod.pointer_mut("/metadata/annotations").and_then(Value::as_object_mut) else {
        return false;
    };
    let removed = ["gpu-fraction", "gpu-memory"].map(|key| annotations.remove(key).is_some());
    let containers =
        pod.pointer_mut("/spec/containers").and_then(Value::as_array_mut).filter(|_| removed.contains(&true));
    containers.map(|all| all.push(json!({"resources": {"limits": {"nvidia.com/gpu": "1"}}}))).is_some()
}
