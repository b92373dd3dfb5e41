//! The replicas in a row: their roles, timers and votes, the messages between them, and where the network is partitioned.

use std::ops::Range;

use switchyard_actions::quorum::are_connected;
use switchyard_actions::words::counted;
use switchyard_lessons::lab::votes;
use switchyard_raft::Role;
use switchyard_sim::{Endpoint, MessageKind, Replica, World};

use super::log::LogView;

#[derive(Clone, Debug, PartialEq)]
pub struct ReplicaView {
    pub letter: char,
    /// `None` while it is down.
    pub role: Option<Role>,
    pub role_name: &'static str,
    pub term: u64,
    /// What is left of its election timeout, from 0 to 1.
    pub timer: Option<f32>,
    /// The votes that it has and needs, and the same in words, while it is asking for them.
    pub tally: Option<(usize, usize, String)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    pub from: usize,
    pub to: usize,
    /// How far it has come, from 0 to 1.
    pub progress: f32,
    pub is_vote: bool,
}

/// Neighboring replicas that can reach each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    pub replicas: Range<usize>,
    pub has_quorum: bool,
    /// `2 of 5: no quorum`.
    pub text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ReplicasView {
    pub replicas: Vec<ReplicaView>,
    pub messages: Vec<Message>,
    pub groups: Vec<Group>,
    /// What the cluster is doing meanwhile.
    pub jobs: String,
    pub log: Option<LogView>,
}

impl ReplicasView {
    pub(super) fn of(world: &World, has_log: bool) -> Self {
        let (all, voters) = (world.replicas(), world.voters().count());
        let needed = voters / 2 + 1;
        let replica = |replica: &Replica| {
            let status = replica.raft().map(switchyard_raft::RawNode::status);
            let (role_name, asks_for) = match status.as_ref().map(|status| status.role) {
                None if replica.is_spare() => ("Spare", None),
                None => ("Down", None),
                Some(Role::Follower) => ("Follower", None),
                Some(Role::PreCandidate) => ("Timed out", Some("pre-votes")),
                Some(Role::Candidate) => ("Candidate", Some("votes")),
                Some(Role::Leader) => ("Leader", None),
            };
            let tally = status.as_ref().map(votes).zip(asks_for);
            ReplicaView {
                letter: replica.id().letter(),
                role: status.as_ref().map(|status| status.role),
                role_name,
                term: status.as_ref().map_or(0, |status| status.term),
                timer: status.as_ref().and_then(crate::raft::timer),
                tally: tally.map(|(has, what)| (has, needed, format!("{has} of {needed} {what}"))),
            }
        };
        let messages = world.raft_flights().into_iter().filter_map(|(flight, _)| {
            let (Endpoint::Replica(from), Endpoint::Replica(to)) = (flight.from, flight.to) else {
                return None;
            };
            let progress = world.now().since(flight.sent).as_secs_f64()
                / flight.arrives.since(flight.sent).as_secs_f64().max(1e-6);
            let is_vote = matches!(flight.kind, MessageKind::VoteRequest | MessageKind::Vote);
            Some(Message { from: from.index(), to: to.index(), progress: progress.min(1.0) as f32, is_vote })
        });
        let connected = |one: &Replica, other: &Replica| {
            are_connected(world, Endpoint::Replica(one.id()), Endpoint::Replica(other.id()))
        };
        let groups = all.chunk_by(connected).map(|group| {
            let up = world.voters().filter(|voter| voter.is_up() && connected(&group[0], voter)).count();
            let (first, has_quorum) = (group[0].id().index(), up >= needed);
            let text = format!("{up} of {voters}: {}quorum", if has_quorum { "" } else { "no " });
            Group { replicas: first..first + group.len(), has_quorum, text }
        });
        let mut running: Vec<u64> =
            world.agents().iter().flat_map(|agent| agent.running().map(|part| part.job.0)).collect();
        running.sort_unstable();
        running.dedup();
        let waiting = counted(world.login().unanswered() as u64, "submission");
        ReplicasView {
            replicas: all.iter().map(replica).collect(),
            messages: messages.collect(),
            groups: groups.collect(),
            jobs: format!("{} running, {waiting} not yet accepted", counted(running.len() as u64, "job")),
            log: has_log.then(|| LogView::of(world)),
        }
    }

    /// For screen readers.
    pub fn description(&self) -> String {
        let mut text = String::new();
        for group in &self.groups {
            for replica in &self.replicas[group.replicas.clone()] {
                let tally =
                    replica.tally.as_ref().map(|(.., words)| format!(", {words}")).unwrap_or_default();
                text += &format!("{}: {}{tally}. ", replica.letter, replica.role_name);
            }
            text += &format!("{}. ", group.text);
        }
        format!("{text}{}. {}", self.jobs, self.log.as_ref().map(LogView::description).unwrap_or_default())
    }
}
