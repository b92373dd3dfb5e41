//! Entries of the replicated log in words.

use switchyard_model::{Fleet, Outcome};
use switchyard_raft::Payload;
use switchyard_sim::{Entry, NodeState, Op};

use crate::words::{counted, node_name, node_names};

/// An entry in a sentence.
pub(crate) fn told(fleet: &Fleet, entry: &switchyard_raft::Entry) -> String {
    let data = match &entry.payload {
        Payload::Membership(_) => return "Other replicas take part from here on.".to_owned(),
        Payload::Nothing => {
            return "A new leader's first entry: it commits what earlier ones left.".to_owned();
        }
        Payload::Command(data) => data,
    };
    match Entry::decode(data) {
        Some(Entry::Request(request)) => match request.op {
            Op::Submit(spec) => format!("Job {} is accepted.", spec.id),
            Op::SetBackfill(on) => format!("Backfill is switched {}.", if on { "on" } else { "off" }),
            Op::SetPolicy(name) => format!("Jobs are scheduled by {name} from here on."),
            Op::Order { .. } | Op::Drain { .. } => "The operator's order about a job or node.".to_owned(),
            Op::SetLimits(_) => "The waiting jobs get other time limits.".to_owned(),
            Op::Unsaved(_) => "A job was refused: its script could not be saved.".to_owned(),
        },
        Some(Entry::Start { job, attempt, placement, .. }) => {
            let nodes: Vec<_> = placement.nodes().collect();
            format!("Job {job} starts on {}, attempt {attempt}.", node_names(fleet, &nodes))
        }
        Some(Entry::Finish { job, outcome, .. }) => {
            let how = match outcome {
                Outcome::Completed => "it completed",
                Outcome::TimeLimit => "it reached its time limit",
                Outcome::Failed => "it failed by itself",
                Outcome::NodeFail => "a node under it was lost",
                Outcome::Preempted => "it made room for another job",
                Outcome::Cancelled => "it was cancelled",
            };
            format!("Job {job} has ended: {how}.")
        }
        Some(Entry::Preempt { job, .. }) => format!("Job {job} has to make room for another job."),
        Some(Entry::Bind { job, pods, .. }) if pods.is_empty() => {
            format!("No pod of job {job} waits for the others any more.")
        }
        Some(Entry::Bind { job, pods, .. }) => {
            format!("Job {job} has {} bound.", counted(pods.len() as u64, "pod"))
        }
        Some(Entry::Requeue { job, .. }) => format!("Job {job} goes back to the queue."),
        Some(Entry::Node { node, state, .. }) => {
            let how = match state {
                NodeState::Joining => "joins",
                NodeState::Up => "is up",
                NodeState::Suspect => "is suspect",
                NodeState::Down => "is down",
            };
            format!("{} {how}.", node_name(fleet, node))
        }
        Some(Entry::Gpus { node, faults, .. }) if faults.is_empty() => {
            format!("All GPUs of {} work.", node_name(fleet, node))
        }
        Some(Entry::Gpus { node, faults, .. }) => {
            format!(
                "{} reports {}.",
                node_name(fleet, node),
                counted(faults.all().len().into(), "broken GPU")
            )
        }
        None => "Nobody can read this entry.".to_owned(),
    }
}

/// An entry in a word.
pub(crate) fn word(entry: &switchyard_raft::Entry) -> &'static str {
    let data = match &entry.payload {
        Payload::Membership(_) => return "group",
        Payload::Nothing => return "no-op",
        Payload::Command(data) => data,
    };
    match Entry::decode(data) {
        Some(Entry::Request(request)) => match request.op {
            Op::Submit(_) => "job",
            Op::SetBackfill(_) => "switch",
            Op::SetPolicy(_) => "policy",
            Op::Order { .. } | Op::Drain { .. } => "order",
            Op::SetLimits(_) => "limits",
            Op::Unsaved(_) => "refusal",
        },
        Some(Entry::Start { .. }) => "start",
        Some(Entry::Finish { .. }) => "end",
        Some(Entry::Preempt { .. }) => "preempt",
        Some(Entry::Bind { .. }) => "bind",
        Some(Entry::Requeue { .. }) => "requeue",
        Some(Entry::Node { state: NodeState::Up, .. }) => "up",
        Some(Entry::Node { state: NodeState::Suspect, .. }) => "suspect",
        Some(Entry::Node { state: NodeState::Down, .. }) => "down",
        Some(Entry::Node { state: NodeState::Joining, .. }) => "node",
        Some(Entry::Gpus { .. }) => "GPUs",
        None => "?",
    }
}
