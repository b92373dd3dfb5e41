//! The nodes of a small cluster beside its quota, to show where the two disagree.

use std::sync::Arc;

use switchyard_actions::words::{counted, span};
use switchyard_model::SimTime;
use switchyard_queues::{JobState, QueueScheduler};

use super::rows::{Block, QueueRow, distinct_color, gpu_count};

/// More nodes or GPUs than this don't fit in one row.
const MAX_NODES: usize = 4;
const MAX_GPUS: u64 = 32;

/// A node and the pods on it.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeRow {
    pub name: Arc<str>,
    pub gpus: f64,
    pub idle: f64,
    pub pods: Vec<Block>,
}

/// A large number with a label.
#[derive(Clone, Debug, PartialEq)]
pub struct Meter {
    pub label: &'static str,
    pub value: String,
    pub detail: String,
    /// How full its bar is, if it has one.
    pub fraction: Option<f32>,
    pub is_alarming: bool,
}

/// One row for each node. Also gives each job in the row its own color, since there is only one queue.
pub(super) fn of(scheduler: &QueueScheduler, row: &mut QueueRow) -> Vec<NodeRow> {
    let nodes: Vec<_> = (0..).map_while(|index| scheduler.node(index)).take(MAX_NODES + 1).collect();
    if nodes.len() > MAX_NODES
        || !(1..=MAX_GPUS).contains(&nodes.iter().map(|node| node.allocatable.gpus).sum())
    {
        return Vec::new();
    }
    let mut rows: Vec<NodeRow> = (nodes.iter())
        .map(|node| {
            let gpus = node.allocatable.gpus as f64;
            NodeRow { name: Arc::clone(&node.name), gpus, idle: gpus, pods: Vec::new() }
        })
        .collect();
    for block in row.holding.iter_mut().chain(&mut row.pending) {
        let Some(job) = block.job.and_then(|job| scheduler.job(job)) else { continue };
        block.color = distinct_color(job.id.0.saturating_sub(1) as usize);
        let per_pod = block.gpus / job.pods.len().max(1) as f64;
        match block.state {
            JobState::Pending => {
                block.detail =
                    format!("{} with {}", counted(job.pods.len() as u64, "pod"), gpu_count(per_pod));
            }
            JobState::Running => block.detail.clear(),
            _ => {}
        }
        for binding in job.pods.iter().filter_map(|pod| pod.bound.as_ref()) {
            let node = &mut rows[binding.node as usize];
            let state = if block.is_terminating() { block.state } else { JobState::Running };
            node.idle -= per_pod;
            node.pods.push(Block { gpus: per_pod, detail: String::new(), state, ..block.clone() });
        }
    }
    rows
}

pub(super) fn meters(
    scheduler: &QueueScheduler,
    row: &QueueRow,
    nodes: &[NodeRow],
    has_quota: bool,
    now: SimTime,
) -> Vec<Meter> {
    let total: f64 = nodes.iter().map(|node| node.gpus).sum();
    let busy = total - nodes.iter().map(|node| node.idle).sum::<f64>();
    let share = |label, part: f64, whole: f64, is_alarming| Meter {
        label,
        value: format!("{:.0}%", 100.0 * part / whole.max(1.0)),
        detail: format!("{} of {}", (part * 10.0).round() / 10.0, gpu_count(whole)),
        fraction: Some((part / whole.max(1.0)).min(1.0) as f32),
        is_alarming,
    };
    let waiting = row.holding.iter().filter(|block| block.state == JobState::Admitted).chain(&row.pending);
    let longest = waiting
        .filter_map(|block| Some((scheduler.job(block.job?)?.created, block)))
        .min_by_key(|(created, _)| *created);
    let mut meters = Vec::from_iter(has_quota.then(|| share("Quota in use", row.used, row.quota, false)));
    meters.push(share("GPU utilization", busy, total, longest.is_some() && busy < total / 2.0));
    meters.extend(longest.map(|(created, block)| Meter {
        label: "Longest wait",
        value: span(now.since(created)),
        detail: block.label.clone(),
        fraction: None,
        is_alarming: false,
    }));
    meters
}
