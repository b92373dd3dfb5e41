//! The replicas: their roles, timers and votes, the messages between them, and where the network is partitioned.

use switchyard_actions::quorum::are_connected;
use switchyard_actions::words::counted;
use switchyard_drawing::Color;
use switchyard_drawing::raft::{self, Content, Diagram, Group, Message};
use switchyard_lessons::lab::votes;
use switchyard_model::SharedSort;
use switchyard_raft::Role;
use switchyard_sim::{Endpoint, MessageKind, Replica, World};

use super::log::LogView;

#[derive(Clone, Debug, PartialEq)]
pub struct ReplicasView {
    pub diagram: Diagram,
    /// A description of what the cluster's jobs are doing.
    pub jobs: String,
    pub log: Option<LogView>,
}

impl ReplicasView {
    pub(super) fn of(world: &World, has_log: bool) -> Self {
        let log = has_log.then(|| LogView::of(world));
        let (all, voters) = (world.replicas(), world.voters().count());
        let needed = voters / 2 + 1;
        let logs = log.as_ref().map(LogView::diagram).unwrap_or_default();
        let replica = |replica: &Replica| {
            let status = replica.raft().map(switchyard_raft::RawNode::status);
            let (role, role_name, asks_for) = match status.as_ref().map(|status| status.role) {
                None if replica.is_spare() => (raft::Role::Down, "Spare", None),
                None => (raft::Role::Down, "Down", None),
                Some(Role::Follower) => (raft::Role::Follower, "Follower", None),
                Some(Role::PreCandidate) => (raft::Role::Candidate, "Timed out", Some("pre-votes")),
                Some(Role::Candidate) => (raft::Role::Candidate, "Candidate", Some("votes")),
                Some(Role::Leader) => (raft::Role::Leader, "Leader", None),
            };
            let tally = status.as_ref().map(votes).zip(asks_for);
            raft::Replica {
                letter: replica.id().letter(),
                name: None,
                role,
                role_name,
                note: status.as_ref().map(|status| format!("Term {}", status.term)).unwrap_or_default(),
                timer: status.as_ref().and_then(crate::raft::timer).map(f64::from),
                remark: tally
                    .map(|(received, what)| (format!("{received} of {needed} {what}"), Color::Baseline)),
                log: logs.replicas.get(replica.id().index()).map(|row| row.log.clone()).unwrap_or_default(),
            }
        };
        // An arrow would suggest that a message gets through the partition.
        let flights = world.raft_flights().into_iter();
        let arriving = flights.filter(|(flight, _)| !world.network().is_cut(flight.from, flight.to));
        let messages = arriving.filter_map(|(flight, _)| {
            let (Endpoint::Replica(from), Endpoint::Replica(to)) = (flight.from, flight.to) else {
                return None;
            };
            let progress = world.now().since(flight.sent).as_secs_f64()
                / flight.arrives.since(flight.sent).as_secs_f64().max(1e-6);
            let is_vote = matches!(flight.kind, MessageKind::VoteRequest | MessageKind::Vote);
            let content = if is_vote { Content::Vote } else { Content::Other };
            Some(Message {
                from: from.index(),
                to: to.index(),
                progress: progress.min(1.0),
                content,
                is_lost: false,
            })
        });
        let connected = |one: &Replica, other: &Replica| {
            are_connected(world, Endpoint::Replica(one.id()), Endpoint::Replica(other.id()))
        };
        let groups = all.chunk_by(connected).map(|group| {
            let up = world.voters().filter(|voter| voter.is_up() && connected(&group[0], voter)).count();
            let first = group[0].id().index();
            let mut side = Group::new(first..first + group.len(), up, voters);
            if group.len() < all.len()
                && are_connected(world, Endpoint::Login, Endpoint::Replica(group[0].id()))
            {
                side.text += ", with your client";
            }
            side
        });
        let mut running: Vec<u64> =
            world.agents().iter().flat_map(|agent| agent.running().map(|part| part.job.0)).collect();
        running.shared_sort();
        running.dedup();
        let waiting = counted(world.login().unanswered() as u64, "submission");
        ReplicasView {
            diagram: Diagram {
                first_index: logs.first_index,
                replicas: all.iter().map(replica).collect(),
                messages: messages.collect(),
                groups: groups.collect(),
            },
            jobs: format!("{} running, {waiting} not yet accepted", counted(running.len() as u64, "job")),
            log,
        }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let mut text = String::new();
        for group in &self.diagram.groups {
            for replica in &self.diagram.replicas[group.replicas.clone()] {
                let tally = replica.remark.as_ref().map(|(text, _)| format!(", {text}")).unwrap_or_default();
                text += &format!("{}: {}{tally}. ", replica.letter, replica.role_name);
            }
            text += &format!("{}. ", group.text);
        }
        format!("{text}{}. {}", self.jobs, self.log.as_ref().map(LogView::description).unwrap_or_default())
    }
}
