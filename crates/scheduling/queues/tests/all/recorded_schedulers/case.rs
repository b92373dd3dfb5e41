//! Reads the parts of `scheduler-case/1` that all three schedulers use.

use std::sync::Arc;

use serde_json::Value;
use switchyard_kube::{Amounts, Node, PodSpec, Requirement, Toleration};
use switchyard_model::{JobId, SimTime};
use switchyard_queues::{Job, Pod};

/// The items of a list that may be missing.
pub(crate) fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn pairs(mapping: &Value) -> impl Iterator<Item = (&str, &str)> {
    mapping.as_object().into_iter().flatten().map(|(key, value)| (key.as_str(), value.as_str().unwrap()))
}

fn amounts(of: &Value) -> Amounts {
    let scaled = |key: &str, unit: f64| (of[key].as_f64().unwrap_or(0.0) * unit).round() as u64;
    Amounts {
        gpus: scaled("gpus", 1.0),
        cpu_milli: scaled("cpus", 1e3),
        memory_bytes: scaled("memory_gib", f64::from(1 << 30)),
    }
}

pub(crate) fn node(recorded: &Value) -> Node {
    let mut node = Node::new(recorded["name"].as_str().unwrap(), amounts(recorded));
    node.labels.0.extend(pairs(&recorded["labels"]).map(|(key, value)| (key.into(), value.into())));
    for taint in items(&recorded["taints"]) {
        let mut taint = taint.clone();
        taint["value"] = taint["value"].as_str().unwrap_or_default().into();
        node.taints.push(serde_json::from_value(taint).unwrap());
    }
    node
}

/// The job of a `submit` action. Its priority is left to the caller if the action names only a class.
pub(crate) fn job(id: JobId, submit: &Value, now: SimTime) -> Job {
    let mut spec = PodSpec::new(amounts(submit));
    spec.preempts = true;
    spec.node_selector
        .0
        .extend(pairs(&submit["node_selector"]).map(|(key, value)| Requirement::equal(key, value)));
    spec.tolerations.extend(items(&submit["tolerations"]).iter().map(|toleration| Toleration {
        key: toleration["key"].as_str().map(Arc::from),
        value: toleration["value"].as_str().filter(|_| toleration["operator"] != "Exists").map(Arc::from),
        effect: serde_json::from_value(toleration["effect"].clone()).unwrap(),
    }));
    let pods = vec![Pod::new(Arc::new(spec)); submit["pods"].as_u64().unwrap() as usize];
    let mut job = Job::new(id, submit["job"].as_str().unwrap(), submit["queue"].as_str().unwrap(), now, pods);
    job.priority = submit["priority"].as_i64().unwrap_or(0) as i32;
    job.min_pods = submit["min_pods"].as_u64().map_or(job.min_pods, |count| count as u32);
    job
}
