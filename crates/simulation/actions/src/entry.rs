//! Descriptions of Raft log entries.

use std::fmt;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, Outcome};
use switchyard_raft::Payload;
use switchyard_sim::{Entry, Event, NodeState, Op, Order, World};

use crate::commands::describe_order;
use crate::inference::is_scaled_down;
use crate::words::{counted, node_name, node_names};

/// An index and a term identify an entry, even where the logs disagree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct EntryId {
    pub index: u64,
    pub term: u64,
}

impl EntryId {
    pub const fn of(entry: &switchyard_raft::Entry) -> Self {
        EntryId { index: entry.index, term: entry.term }
    }
}

/// A short name for an entry, such as "Start job 58 on n29", in parts so that the job can stand out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EntryLabel {
    pub action: String,
    pub job: String,
    pub place: String,
    /// What committing it does to its job: "Job 64 joins the queue".
    pub effect: Option<String>,
}

impl fmt::Display for EntryLabel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}{}", self.action, self.job, self.place)
    }
}

impl EntryLabel {
    pub fn of(world: &World, entry: &switchyard_raft::Entry) -> Self {
        let plain = |action: &str| EntryLabel { action: action.to_owned(), ..Self::default() };
        let decoded = match &entry.payload {
            Payload::Membership(_) => return plain("Change the membership"),
            Payload::Nothing => return plain(&election(world, entry.term)),
            Payload::Command(data) => Entry::decode(data),
        };
        let Some((job, verb, effect)) = decoded.as_ref().and_then(job_action) else {
            return plain(told(world, entry).trim_end_matches('.'));
        };
        let place = match &decoded {
            Some(Entry::Start { placement, .. }) => match &placement.0[..] {
                [only] => format!(" on {}", node_name(world.fleet(), only.node)),
                several => format!(" on {}", counted(several.len() as u64, "node")),
            },
            _ => String::new(),
        };
        let effect = Some(format!("{} {effect}", world.names().job_title(job)));
        EntryLabel { action: format!("{verb} "), job: world.names().job_phrase(job), place, effect }
    }
}

fn election(world: &World, wanted: u64) -> String {
    let leader = world.landmarks().iter().rev().find_map(|record| match record.event {
        Event::LeaderElected { replica, term } if term == wanted => Some(replica.letter()),
        _ => None,
    });
    leader.map_or_else(|| "A new term begins".to_owned(), |letter| format!("{letter} becomes the leader"))
}

/// The job that an entry is about, with the action as a command and as its effect.
fn job_action(entry: &Entry) -> Option<(JobId, &'static str, &'static str)> {
    Some(match entry {
        Entry::Request(request) => match &request.op {
            Op::Submit(spec) => (spec.id, "Submit", "joins the queue"),
            Op::Order { order, .. } => match *order {
                Order::Cancel(job) => (job, "Cancel", "is canceled"),
                Order::Hold(job) => (job, "Hold", "is put on hold"),
                Order::Release(job) => (job, "Release", "is released"),
                Order::Requeue(job) => (job, "Stop", "is stopped"),
                Order::SetLimit { job, .. } => (job, "Update", "gets its new limit"),
                _ => return None,
            },
            _ => return None,
        },
        Entry::Start { job, .. } => (*job, "Start", "starts"),
        Entry::Finish { job, .. } => (*job, "End", "counts as ended"),
        Entry::Preempt { job, .. } => (*job, "Preempt", "is preempted"),
        Entry::Bind { job, pods, .. } if pods.is_empty() => (*job, "Unbind", "loses its pods"),
        Entry::Bind { job, .. } => (*job, "Bind", "gets its pods bound"),
        Entry::Admit { job, .. } => (*job, "Admit", "is admitted"),
        Entry::Revoke { job, .. } => (*job, "Evict", "loses its quota"),
        Entry::Requeue { job, .. } => (*job, "Requeue", "rejoins the queue"),
        Entry::Node { .. } | Entry::Gpus { .. } | Entry::Plan => return None,
    })
}

/// Describes a log entry in one sentence.
pub fn told(world: &World, entry: &switchyard_raft::Entry) -> String {
    let fleet = world.fleet();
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
            Op::Submit(spec) => format!("{} is accepted.", world.names().job_title(spec.id)),
            Op::SetBackfill(on) => format!("Backfill is turned {}.", if on { "on" } else { "off" }),
            Op::SetPolicy(name) => {
                format!("The scheduling policy changes to {}.", crate::policy::policy_title(&name))
            }
            Op::Order { order: Order::Cancel(job), .. } if is_scaled_down(world, job) => {
                format!("The autoscaler removes {}.", world.names().job_phrase(job))
            }
            Op::Order { order, .. } => describe_order(fleet, world.names(), order).committed,
            Op::Drain { node, .. } => describe_order(fleet, world.names(), Order::Drain(node)).committed,
            Op::SetLimits(_) => "The time limits of pending jobs change.".to_owned(),
            Op::CreateReservation(reservation) => format!("Reservation {} is created.", reservation.name),
            Op::DeleteReservation(name) => format!("Reservation {name} is deleted."),
            Op::SetQueues(_) => "The queues change.".to_owned(),
            Op::SetReclaim(on) => format!("Reclaim is turned {}.", if on { "on" } else { "off" }),
            Op::Unsaved(_) => "A job is rejected because its script could not be saved.".to_owned(),
        },
        Some(Entry::Start { job, attempt, placement, .. }) => {
            let nodes: Vec<_> = placement.nodes().collect();
            format!(
                "{} starts on {} (attempt {attempt}).",
                world.names().job_title(job),
                node_names(fleet, &nodes)
            )
        }
        Some(Entry::Finish { job, outcome, .. }) => finished(world, job, outcome),
        Some(Entry::Preempt { job, .. }) => format!("{} is being preempted.", world.names().job_title(job)),
        Some(Entry::Bind { job, pods, .. }) if pods.is_empty() => {
            format!("{} no longer has any bound pods.", world.names().job_title(job))
        }
        Some(Entry::Bind { job, pods, .. }) => {
            format!("{} has {} bound.", world.names().job_title(job), counted(pods.len() as u64, "pod"))
        }
        Some(Entry::Admit { job, .. }) => {
            format!("{} is admitted and holds quota.", world.names().job_title(job))
        }
        Some(Entry::Revoke { job, .. }) => format!("{} no longer holds quota.", world.names().job_title(job)),
        Some(Entry::Plan) => "The scheduler updates its plan.".to_owned(),
        Some(Entry::Requeue { job, .. }) => format!("{} is requeued.", world.names().job_title(job)),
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
pub(crate) fn finished(world: &World, job: JobId, outcome: Outcome) -> String {
    let how = match outcome {
        Outcome::Completed => "completed",
        Outcome::TimeLimit => "timed out",
        Outcome::Failed => "failed",
        Outcome::NodeFail => "failed because it lost a node",
        Outcome::Preempted => "was preempted",
        Outcome::Cancelled if is_scaled_down(world, job) => "was removed, because its service scaled down",
        Outcome::Cancelled => "was canceled",
    };
    format!("{} {how}.", world.names().job_title(job))
}

pub const SUBMISSION: &str = "job";
pub const NO_OP: &str = "no-op";
pub const START: &str = "start";

/// A one-word label for a log entry.
pub fn word(entry: &switchyard_raft::Entry) -> &'static str {
    let data = match &entry.payload {
        Payload::Membership(_) => return "config",
        Payload::Nothing => return NO_OP,
        Payload::Command(data) => data,
    };
    match Entry::decode(data) {
        Some(Entry::Request(request)) => match request.op {
            Op::Submit(_) => SUBMISSION,
            Op::SetBackfill(_) => "backfill",
            Op::SetPolicy(_) => "policy",
            Op::Order { .. } | Op::Drain { .. } => "admin",
            Op::SetLimits(_) => "limits",
            Op::CreateReservation(_) | Op::DeleteReservation(_) => "admin",
            Op::SetQueues(_) => "queues",
            Op::SetReclaim(_) => "reclaim",
            Op::Unsaved(_) => "reject",
        },
        Some(Entry::Start { .. }) => START,
        Some(Entry::Finish { .. }) => "end",
        Some(Entry::Preempt { .. }) => "preempt",
        Some(Entry::Bind { .. }) => "bind",
        Some(Entry::Admit { .. }) => "admit",
        Some(Entry::Revoke { .. }) => "revoke",
        Some(Entry::Plan) => "plan",
        Some(Entry::Requeue { .. }) => "requeue",
        Some(Entry::Node { state: NodeState::Up, .. }) => "up",
        Some(Entry::Node { state: NodeState::Suspect, .. }) => "suspect",
        Some(Entry::Node { state: NodeState::Down, .. }) => "down",
        Some(Entry::Node { state: NodeState::Joining, .. }) => "node",
        Some(Entry::Gpus { .. }) => "GPUs",
        None => "?",
    }
}
