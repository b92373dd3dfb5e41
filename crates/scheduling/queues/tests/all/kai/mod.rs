//! Tests of KAI that need no recordings.

mod examples;
mod objects;
mod properties;

use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_kube::{Amounts, Node, PodSpec};
use switchyard_model::{JobId, SimTime};
use switchyard_queues::{Job, Kind, Pod, QueueError, QueueScheduler, Queues};

const NOW: SimTime = SimTime::ZERO;

/// Nodes with these numbers of GPUs, 96 CPUs and 1 TiB of memory.
fn nodes(gpus: &[u64]) -> Vec<Node> {
    let size = |gpus| Amounts { gpus, cpu_milli: 96_000, memory_bytes: 1 << 40 };
    gpus.iter().enumerate().map(|(index, &gpus)| Node::new(&format!("n{index}"), size(gpus))).collect()
}

/// A gang with one pod for each number of GPUs. Each also requests a CPU.
fn job(id: u64, queue: &str, gpus: &[u64]) -> Job {
    let pod =
        |&gpus: &u64| Pod::new(Arc::new(PodSpec::new(Amounts { gpus, cpu_milli: 1000, memory_bytes: 0 })));
    Job::new(JobId(id), &format!("job {id}"), queue, NOW, gpus.iter().map(pod).collect())
        .with_title(&format!("Job {id}"))
}

/// A queue with this GPU quota and no limits.
fn queue(name: &str, quota: i64) -> Value {
    let resource = |quota: i64| json!({"quota": quota, "limit": -1, "overQuotaWeight": 1});
    let resources = json!({"gpu": resource(quota), "cpu": resource(-1), "memory": resource(-1)});
    json!({"apiVersion": "scheduling.run.ai/v2", "kind": "Queue", "metadata": {"name": name}, "spec": {"resources": resources}})
}

fn config(mut fields: Value) -> Value {
    fields["apiVersion"] = "config.run.ai/v1".into();
    fields["kind"] = "SchedulerConfiguration".into();
    fields
}

fn with_objects(objects: Vec<Value>, nodes: Vec<Node>) -> Result<QueueScheduler, QueueError> {
    let queues = Queues { objects, ..Queues::default() };
    QueueScheduler::new(Kind::Kai, &queues, nodes, NOW)
}
