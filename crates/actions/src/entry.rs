//! Entries of the replicated log in words.

use switchyard_model::{Fleet, JobId, Outcome};
use switchyard_raft::Payload;
use switchyard_sim::{Entry, NodeState, Op};

use crate::words::{counted, node_name, node_names};

/// An entry in a sentence.
pub fn told(fleet: &Fleet, entry: &switchyard_raft::Entry) -> String {
    let data = match &entry.payload {
        Payload::Membership(_) => return "The membership of the Raft group changes.".to_owned(),
        Payload::Nothing => {
            return "A new leader's first entry, which commits the entries left by earlier leaders."
                .to_owned();
        }
        Payload::Command(data) => data,
    };
    match Entry::decode(data) {
        Some(Entry::Request(request)) => match request.op {
            Op::Submit(spec) => format!("Job {} is accepted.", spec.id),
            Op::SetBackfill(on) => format!("Backfill is turned {}.", if on { "on" } else { "off" }),
            Op::SetPolicy(name) => format!("The scheduling policy changes to {name}."),
            Op::Order { .. } | Op::Drain { .. } => {
                "An operator command for a job, node or replica.".to_owned()
            }
            Op::SetLimits(_) => "The time limits of pending jobs change.".to_owned(),
            Op::CreateReservation(reservation) => format!("Reservation {} is created.", reservation.name),
            Op::DeleteReservation(name) => format!("Reservation {name} is deleted."),
            Op::SetQueues(_) => "The queues change.".to_owned(),
            Op::SetReclaim(on) => format!("Reclaim is turned {}.", if on { "on" } else { "off" }),
            Op::Unsaved(_) => "A job is rejected because its script could not be saved.".to_owned(),
        },
        Some(Entry::Start { job, attempt, placement, .. }) => {
            let nodes: Vec<_> = placement.nodes().collect();
            format!("Job {job} starts on {} (attempt {attempt}).", node_names(fleet, &nodes))
        }
        Some(Entry::Finish { job, outcome, .. }) => finished(job, outcome),
        Some(Entry::Preempt { job, .. }) => format!("Job {job} is being preempted."),
        Some(Entry::Bind { job, pods, .. }) if pods.is_empty() => {
            format!("Job {job} no longer has any bound pods.")
        }
        Some(Entry::Bind { job, pods, .. }) => {
            format!("Job {job} has {} bound.", counted(pods.len() as u64, "pod"))
        }
        Some(Entry::Admit { job, .. }) => format!("Job {job} is admitted and holds quota."),
        Some(Entry::Revoke { job, .. }) => format!("Job {job} no longer holds quota."),
        Some(Entry::Requeue { job, .. }) => format!("Job {job} is requeued."),
        Some(Entry::Node { node, state, .. }) => {
            let how = match state {
                NodeState::Joining => "is joining",
                NodeState::Up => "is up",
                NodeState::Suspect => "is not responding",
                NodeState::Down => "is down",
            };
            format!("Node {} {how}.", node_name(fleet, node))
        }
        Some(Entry::Gpus { node, faults, .. }) if faults.is_empty() => {
            format!("All GPUs on {} are healthy.", node_name(fleet, node))
        }
        Some(Entry::Gpus { node, faults, .. }) => {
            format!(
                "Node {} reports {}.",
                node_name(fleet, node),
                counted(faults.all().len().into(), "failed GPU")
            )
        }
        None => "This entry cannot be decoded.".to_owned(),
    }
}

/// How a job ended, in a sentence.
pub(crate) fn finished(job: JobId, outcome: Outcome) -> String {
    let how = match outcome {
        Outcome::Completed => "completed",
        Outcome::TimeLimit => "timed out",
        Outcome::Failed => "failed",
        Outcome::NodeFail => "failed because it lost a node",
        Outcome::Preempted => "was preempted",
        Outcome::Cancelled => "was canceled",
    };
    format!("Job {job} {how}.")
}

/// An entry in a word.
pub fn word(entry: &switchyard_raft::Entry) -> &'static str {
    let data = match &entry.payload {
        Payload::Membership(_) => return "config",
        Payload::Nothing => return "no-op",
        Payload::Command(data) => data,
    };
    match Entry::decode(data) {
        Some(Entry::Request(request)) => match request.op {
            Op::Submit(_) => "job",
            Op::SetBackfill(_) => "backfill",
            Op::SetPolicy(_) => "policy",
            Op::Order { .. } | Op::Drain { .. } => "admin",
            Op::SetLimits(_) => "limits",
            Op::CreateReservation(_) | Op::DeleteReservation(_) => "admin",
            Op::SetQueues(_) => "queues",
            Op::SetReclaim(_) => "reclaim",
            Op::Unsaved(_) => "reject",
        },
        Some(Entry::Start { .. }) => "start",
        Some(Entry::Finish { .. }) => "end",
        Some(Entry::Preempt { .. }) => "preempt",
        Some(Entry::Bind { .. }) => "bind",
        Some(Entry::Admit { .. }) => "admit",
        Some(Entry::Revoke { .. }) => "revoke",
        Some(Entry::Requeue { .. }) => "requeue",
        Some(Entry::Node { state: NodeState::Up, .. }) => "up",
        Some(Entry::Node { state: NodeState::Suspect, .. }) => "suspect",
        Some(Entry::Node { state: NodeState::Down, .. }) => "down",
        Some(Entry::Node { state: NodeState::Joining, .. }) => "node",
        Some(Entry::Gpus { .. }) => "GPUs",
        None => "?",
    }
}
