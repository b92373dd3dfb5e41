//! Tests of Volcano that need no recordings.
#![allow(clippy::print_stdout)]

mod examples;
mod objects;
mod properties;

use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_kube::{Amounts, Node, PodSpec};
use switchyard_model::{JobId, SimTime, stream};
use switchyard_queues::{Decision, Job, Kind, Pod, QueueError, QueueScheduler, Queues};

const NOW: SimTime = SimTime::ZERO;

/// Nodes with 8 GPUs, 96 CPUs and 1 TiB of memory.
fn nodes(count: u32) -> Vec<Node> {
    let size = Amounts { gpus: 8, cpu_milli: 96_000, memory_bytes: 1 << 40 };
    (0..count).map(|index| Node::new(&format!("n{index}"), size)).collect()
}

/// A gang with one pod for each number of GPUs. Each also requests a CPU.
fn job(id: u64, queue: &str, gpus: &[u64]) -> Job {
    let pod = |&gpus: &u64| {
        let requests = Amounts { gpus, cpu_milli: 1000, memory_bytes: 0 };
        Pod::new(Arc::new(PodSpec { preempts: true, ..PodSpec::new(requests) }))
    };
    Job::new(JobId(id), &format!("job {id}"), queue, NOW, gpus.iter().map(pod).collect())
        .with_title(&format!("Job {id}"))
}

fn queue(name: &str, spec: Value) -> Value {
    let mut queue = json!({ "apiVersion": "scheduling.volcano.sh/v1beta1", "kind": "Queue", "metadata": { "name": name } });
    queue["spec"] = spec;
    queue
}

/// A configuration with these tiers. A plugin is a name, or its whole entry.
fn config(actions: &str, tiers: &Value) -> Value {
    let entry = |plugin: &Value| if plugin.is_string() { json!({ "name": plugin }) } else { plugin.clone() };
    let tier =
        |tier: &Value| json!({ "plugins": tier.as_array().unwrap().iter().map(entry).collect::<Value>() });
    let tiers: Value = tiers.as_array().unwrap().iter().map(tier).collect();
    json!({ "apiVersion": "config.volcano.sh/v1", "kind": "SchedulerConfiguration", "actions": actions, "tiers": tiers })
}

fn with_objects(objects: Vec<Value>, node_count: u32) -> Result<QueueScheduler, QueueError> {
    let queues = Queues { objects, ..Queues::default() };
    QueueScheduler::new(Kind::Volcano, &queues, nodes(node_count), NOW)
}

/// Runs cycles until the scheduler has nothing more to do at this time.
fn settle(scheduler: &mut QueueScheduler, now: SimTime) -> Vec<Decision> {
    let (mut decisions, mut draws) = (Vec::new(), stream(now.as_micros(), "volcano"));
    for _ in 0..100 {
        decisions.extend(scheduler.cycle(now, &mut draws));
        if scheduler.wake_at(now) != Some(now) {
            break;
        }
    }
    assert_ne!(scheduler.wake_at(now), Some(now), "the scheduler never settles");
    decisions
}
