//! Small `kubectl` dumps. It is 12:00 UTC in all of them.

use std::sync::atomic::{AtomicUsize, Ordering};

use serde_json::{Value, json};

use crate::common::file;

/// Recursively merges `more` into `base`.
pub(crate) fn with(mut base: Value, more: Value) -> Value {
    let (Some(own), Value::Object(members)) = (base.as_object_mut(), more.clone()) else { return more };
    for (name, value) in members {
        let merged = with(own.remove(&name).unwrap_or_default(), value);
        own.insert(name, merged);
    }
    base
}

fn at(hour: u32) -> String {
    format!("2026-03-10T{hour:02}:00:00Z")
}

/// A node with 32 CPUs and 256Gi, unless `allocatable` says otherwise.
pub(crate) fn node(name: &str, allocatable: Value) -> Value {
    json!({
        "apiVersion": "v1", "kind": "Node",
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}},
        "status": {
            "allocatable": with(json!({"cpu": "32", "memory": "256Gi", "pods": "110"}), allocatable),
            "conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": at(12)}],
        },
    })
}

/// A container with these requests, and the limits that extended resources need.
pub(crate) fn container(requests: Value) -> Value {
    let extended = requests.as_object().into_iter().flatten().filter(|(name, _)| name.contains('/'));
    let limits = Value::from_iter(extended.map(|(name, amount)| (name, amount.clone())));
    json!({"name": "main", "resources": Value::from_iter([("requests", requests), ("limits", limits)])})
}

/// A pod of one hour that was created just now.
pub(crate) fn pending(name: &str, requests: Value) -> Value {
    let container = container(requests);
    json!({
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": name, "namespace": "ml", "creationTimestamp": at(12)},
        "spec": {"activeDeadlineSeconds": 3600, "containers": [container]},
        "status": {"phase": "Pending"},
    })
}

/// A pod that started at 10:00 and reaches its deadline at the hour `until`.
pub(crate) fn running(name: &str, node: &str, until: u32, requests: Value) -> Value {
    let more = json!({
        "metadata": {"creationTimestamp": at(10)},
        "spec": {"nodeName": node, "activeDeadlineSeconds": (until - 10) * 3600},
        "status": {"phase": "Running", "startTime": at(10)},
    });
    with(pending(name, requests), more)
}

pub(crate) fn service(name: &str, node: &str, requests: Value) -> Value {
    with(
        running(name, node, 13, requests),
        json!({"spec": {"restartPolicy": "Always", "activeDeadlineSeconds": null}}),
    )
}

/// A pod that ran from 10:00 to 11:00.
pub(crate) fn ended(name: &str, requests: Value) -> Value {
    let status = json!({"phase": "Succeeded", "containerStatuses": [{"state": {"terminated": {"finishedAt": at(11)}}}]});
    with(running(name, "n1", 13, requests), json!({"status": status}))
}

pub(crate) fn unschedulable(pod: Value, message: &str) -> Value {
    let condition =
        json!({"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message});
    with(pod, json!({"status": {"conditions": [condition]}}))
}

pub(crate) fn gpus(count: u32) -> Value {
    json!({"nvidia.com/gpu": count})
}

/// Writes `text` to a new temporary file, and returns its path.
pub(crate) fn saved(text: &str) -> String {
    static COUNT: AtomicUsize = AtomicUsize::new(0);
    file(&format!("forecasts-{}-{}", std::process::id(), COUNT.fetch_add(1, Ordering::Relaxed)), text)
}

pub(crate) fn dump(items: &[Value]) -> String {
    saved(&json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())
}

/// A ResourceSlice with this many GPUs, and a template `one` that claims one of them.
pub(crate) fn devices(node: &str, count: usize) -> [Value; 2] {
    let all: Vec<Value> = (0..count).map(|index| json!({"name": format!("gpu-{index}")})).collect();
    let requests = json!([{"name": "gpu", "exactly": {"deviceClassName": "gpu.nvidia.com"}}]);
    [
        json!({"kind": "ResourceSlice", "metadata": {"name": node}, "spec": {"driver": "gpu.nvidia.com", "nodeName": node, "devices": all}}),
        json!({"kind": "ResourceClaimTemplate", "metadata": {"name": "one", "namespace": "ml"}, "spec": {"spec": {"devices": {"requests": requests}}}}),
    ]
}

pub(crate) fn claiming(pod: Value) -> Value {
    with(pod, json!({"spec": {"resourceClaims": [{"name": "gpu", "resourceClaimTemplateName": "one"}]}}))
}
