//! A dump as a trace for Kueue, Volcano and KAI. Each job's account is its queue, and jobs that have no pods yet are included.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_kube::{HOSTNAME, Operator, Requirement};
use switchyard_model::JobSpec;
use switchyard_queues::{Queues, kueue, volcano};
use switchyard_site::kubernetes::{Groups, Object, find_queues, has_queues};

use super::{Dump, File, NOT_MODELED, each_object};
use crate::kubernetes::{KubernetesError, PodJob};

/// What a dump that is read by queue has in addition.
#[derive(Debug, Default)]
pub(super) struct Queued {
    /// The node labels that flavors and topologies select by.
    pub(super) label_keys: BTreeSet<String>,
    pub(super) notes: Vec<String>,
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
        let (mut groups, mut read, mut settings) = (Groups::default(), Vec::new(), BTreeSet::new());
        let mut fractions = 0;
        for (name, text) in files {
            let mut file = File { name: (*name).to_owned(), ..File::default() };
            each_object(name, Box::new(text.as_bytes()), &mut |object| {
                let mut object = object.clone();
                fractions += usize::from(object["kind"] == "Pod" && round_up_fraction(&mut object));
                settings.extend(unmodeled(&object));
                dump.inventory.add(&object);
                groups.add_to_history(&object)?;
                let parsed = Object::read(&object)?;
                if let Object::Pod(pod) = &parsed {
                    groups.add_pod(pod, &object);
                }
                file.add(parsed, &object)
            })?;
            read.push(file);
        }
        let others = queues.scheduler().map(|kind| groups.other_schedulers(kind)).unwrap_or_default();
        settings.extend(others.iter().map(|other| format!("the queues of {other}, whose jobs are skipped")));
        let label_keys = label_keys(&queues);
        let future = groups.enqueue(read.iter_mut().flat_map(|file| file.pods.values_mut()), &label_keys)?;
        if let Some(newest) = read.iter_mut().max_by_key(|file| file.latest) {
            future.into_iter().try_for_each(|pod| newest.pod(pod))?;
        }
        let mut unqueued = 0;
        for mut file in read {
            unqueued += file.pods.extract_if(.., |_, pod| pod.queue.is_none()).count();
            dump.insert(file);
        }
        let counts = [
            (unqueued, "pods outside the simulated queues, which are skipped"),
            (fractions, "fractional GPU requests, which are rounded up to whole GPUs"),
        ];
        let counts = counts.into_iter().filter(|(count, _)| *count > 0);
        let left_out = counts.map(|(count, what)| format!("{what} (pods affected: {count})")).chain(settings);
        let notes = left_out.map(|what| format!("{NOT_MODELED}{what}.")).collect();
        dump.queued = Some(Queued { label_keys, notes });
        Ok((dump, queues))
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
