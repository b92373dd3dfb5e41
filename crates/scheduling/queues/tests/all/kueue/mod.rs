//! Tests of Kueue that the recordings don't cover: explanations, objects, restored jobs and invariants.

mod examples;
mod objects;
mod properties;

use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_kube::{Amounts, Node, PodSpec};
use switchyard_model::{JobId, SimTime};
use switchyard_queues::{Job, Kind, Pod, QueueError, QueueScheduler, Queues};

fn object(kind: &str, name: &str, spec: &Value) -> Value {
    json!({"apiVersion": "kueue.x-k8s.io/v1beta2", "kind": kind, "metadata": {"name": name}, "spec": spec})
}

fn configuration(version: &str, mut fields: Value) -> Value {
    fields["apiVersion"] = format!("config.kueue.x-k8s.io/{version}").into();
    fields["kind"] = "Configuration".into();
    fields
}

/// A resource group with a quota of one resource in each flavor.
fn group(resource: &str, quotas: &[(&str, u32)]) -> Value {
    let flavor = |(name, quota): &(&str, u32)| json!({"name": name, "resources": [{"name": resource, "nominalQuota": quota}]});
    json!({"coveredResources": [resource], "flavors": quotas.iter().map(flavor).collect::<Vec<_>>()})
}

/// A ClusterQueue with GPUs of the flavor `gpus`, unless `spec` has its own resource groups.
fn cluster_queue(name: &str, gpus: u32, mut spec: Value) -> Value {
    spec["namespaceSelector"] = json!({});
    if spec["resourceGroups"].is_null() {
        spec["resourceGroups"] = json!([group("nvidia.com/gpu", &[("gpus", gpus)])]);
    }
    object("ClusterQueue", name, &spec)
}

/// The objects, after a flavor named `gpus`.
fn queues(objects: &[Value]) -> Queues {
    Queues {
        objects: [&[object("ResourceFlavor", "gpus", &json!({}))], objects].concat(),
        ..Queues::default()
    }
}

/// Nodes `n0`, `n1` and so on with these GPUs, two to a rack.
fn nodes(gpus: &[u64]) -> Vec<Node> {
    let node = |(index, &gpus): (usize, &u64)| {
        let mut node =
            Node::new(&format!("n{index}"), Amounts { gpus, cpu_milli: 64_000, memory_bytes: 512 << 30 });
        node.labels.0.push(("rack".into(), format!("r{}", index / 2).into()));
        node
    };
    gpus.iter().enumerate().map(node).collect()
}

fn scheduler(queues: &Queues, gpus: &[u64]) -> Result<QueueScheduler, QueueError> {
    let mut scheduler = QueueScheduler::new(Kind::Kueue, queues, nodes(gpus), SimTime::ZERO)?;
    scheduler.set_explains(true);
    Ok(scheduler)
}

fn pod(gpus: u64) -> Pod {
    Pod::new(Arc::new(PodSpec::new(Amounts { gpus, ..Amounts::default() })))
}

fn job(id: u64, queue: &str, pods: usize, gpus: u64) -> Job {
    Job::new(JobId(id), &format!("job {id}"), queue, SimTime::ZERO, vec![pod(gpus); pods])
        .with_title(&format!("Job {id}"))
}
