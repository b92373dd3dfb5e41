//! The Raft figure: what the diagram shows of each replica, and what the reader can do to them.

use switchyard_actions::entry::word;
use switchyard_actions::quorum::{Quorum, are_connected};
use switchyard_drawing::raft::{self, Content, Diagram, Group, Message, Safety};
use switchyard_drawing::{Canvas, Color};
use switchyard_format::capital;
use switchyard_model::ReplicaId;
use switchyard_raft::{Payload, Role};
use switchyard_sim::{Command, Endpoint, Entry, Flight, MessageKind, NodeState, Replica, World};

use super::Scene;
use super::raft_sentence::sentence;
use crate::frame::{Action, Frame, Target};
use crate::logs::{decoded, entry, last_index, submitted};

/// The replicas in groups that can reach each other.
pub(super) fn sides(world: &World) -> Vec<Vec<ReplicaId>> {
    let mut sides: Vec<Vec<ReplicaId>> = Vec::new();
    for id in world.replicas().iter().filter(|replica| !replica.is_spare()).map(Replica::id) {
        let reaches =
            |other: &ReplicaId| are_connected(world, Endpoint::Replica(id), Endpoint::Replica(*other));
        match sides.iter_mut().find(|side| side.iter().any(reaches)) {
            Some(side) => side.push(id),
            None => sides.push(vec![id]),
        }
    }
    sides
}

pub(super) fn draw(scene: &Scene<'_>, canvas: &mut Canvas) -> Frame {
    let (world, sides) = (scene.world, sides(scene.world));
    let order = sides.concat();
    let (last, rows) =
        (world.replicas().iter().map(last_index).max().unwrap_or(0), Diagram::entries_per_column(canvas));
    let first_index = last.saturating_sub(rows) + 1;
    let replicas = || order.iter().filter_map(|id| world.replicas().get(id.index()));
    let with_log = |replica| raft::Replica {
        log: (first_index..first_index + rows).map(|index| log_entry(scene, replica, index)).collect(),
        ..state(world, replica)
    };
    let diagram = Diagram {
        replicas: replicas().map(with_log).collect(),
        first_index,
        groups: groups(world, &sides),
        messages: messages(world, &order),
    };
    let mut targets = Vec::new();
    for ((rect, shown), replica) in
        diagram.draw_columns(canvas).into_iter().zip(&diagram.replicas).zip(replicas())
    {
        let (verb, command, term) = match replica.is_up() {
            true => ("Kill", Command::CrashReplica(replica.id()), format!(", {}", shown.note)),
            false => ("Restart", Command::RestartReplica(replica.id()), String::new()),
        };
        let state = format!("{}{term}, with {} log entries.", shown.role_name, last_index(replica));
        targets.push(Target {
            rect,
            state,
            action: Action::command(format!("{verb} {}", shown.letter), command),
        });
    }
    let alt = format!("{} Raft replicas, each above its log.", order.len());
    let (button, killable) = (button(world, &sides), "replica");
    Frame { sentence: sentence(scene, &sides), alt, targets, button, killable, ..Frame::default() }
}

/// Heals the network, or strands the leader and the client in the largest minority.
fn button(world: &World, sides: &[Vec<ReplicaId>]) -> Option<Action> {
    let [all] = sides else {
        return Some(Action::command("Heal the network".to_owned(), Command::Heal));
    };
    let leader = world.leader().map(|(leader, _)| leader.id());
    let others = all.iter().copied().filter(|id| Some(*id) != leader);
    let minority = leader.into_iter().chain(others).take((all.len() - 1) / 2).map(Endpoint::Replica);
    let command = Command::Partition(minority.chain([Endpoint::Login]).collect());
    (all.len() > 2).then(|| Action::command("Partition the network".to_owned(), command))
}

/// The labeled sides of a network partition. Empty if there is no partition.
fn groups(world: &World, sides: &[Vec<ReplicaId>]) -> Vec<Group> {
    let is_up = |id: &&ReplicaId| world.replicas().get(id.index()).is_some_and(Replica::is_up);
    let mut end = 0;
    let group = |side: &Vec<ReplicaId>| {
        end += side.len();
        Group::new(end - side.len()..end, side.iter().filter(is_up).count(), world.voters().count())
    };
    if sides.len() > 1 { sides.iter().map(group).collect() } else { Vec::new() }
}

fn messages(world: &World, order: &[ReplicaId]) -> Vec<Message> {
    let now = world.now();
    let latency = (world.timing().latency_micros as f64 / 1e6).max(1e-6);
    let lost = world
        .losses()
        .iter()
        .map(|loss| loss.flight.clone())
        .filter(|flight| now.since(flight.sent).as_secs_f64() < 2.0 * latency);
    let flights = world.raft_flights().into_iter().map(|(flight, _)| (flight, false));
    let position = |host: Endpoint| order.iter().position(|id| Endpoint::Replica(*id) == host);
    let message = |(flight, is_lost): (Flight, bool)| {
        let length =
            if is_lost { latency } else { flight.arrives.since(flight.sent).as_secs_f64().max(1e-6) };
        let content = match flight.kind {
            MessageKind::Append(1..) | MessageKind::Snapshot => Content::Entries,
            MessageKind::VoteRequest | MessageKind::Vote => Content::Vote,
            _ => Content::Other,
        };
        let progress = (now.since(flight.sent).as_secs_f64() / length).min(1.0);
        Some(Message { from: position(flight.from)?, to: position(flight.to)?, progress, content, is_lost })
    };
    flights.chain(lost.map(|flight| (flight, true))).take(40).filter_map(message).collect()
}

/// A replica without its log.
fn state(world: &World, replica: &Replica) -> raft::Replica {
    let id = replica.id();
    let Some(status) = replica.raft().map(switchyard_raft::RawNode::status) else {
        return raft::Replica::new(id.letter(), raft::Role::Down, "Down");
    };
    let (role, name) = match status.role {
        Role::Leader if world.leader().is_some_and(|(other, _)| other.id() != id) => {
            (raft::Role::StaleLeader, "Old leader")
        }
        Role::Leader if matches!(Quorum::of(world), Quorum::Led(leader) if leader == id) => {
            (raft::Role::Leader, "Leader")
        }
        Role::Leader => (raft::Role::StaleLeader, "Leader"),
        Role::Follower => (raft::Role::Follower, "Follower"),
        Role::PreCandidate => (raft::Role::Candidate, "Pre-vote"),
        Role::Candidate => (raft::Role::Candidate, "Candidate"),
    };
    let left = 1.0 - f64::from(status.election_elapsed) / f64::from(status.election_timeout.max(1));
    raft::Replica {
        note: format!("term {}", status.term),
        timer: (status.role != Role::Leader).then_some(left),
        ..raft::Replica::new(id.letter(), role, name)
    }
}

fn log_entry(scene: &Scene<'_>, replica: &Replica, index: u64) -> Option<raft::Entry> {
    let entry = entry(replica, index)?;
    let job = submitted(entry);
    let is_yours = job.is_some_and(|job| scene.is_yours(job));
    let color = if is_yours {
        Color::Yours
    } else {
        [Color::Reserved, Color::Running, Color::Backfilled][entry.term as usize % 3]
    };
    // A figure only tells committed entries from the others.
    let safety = replica
        .raft()
        .map(|raft| if index <= raft.status().commit { Safety::Committed } else { Safety::Durable });
    let long = match (job, decoded(entry)) {
        (Some(job), _) => scene.names.job_title(job),
        (_, Some(Entry::Start { job, .. })) => format!("Start {}", scene.names.job_phrase(job)),
        (_, Some(Entry::Finish { job, .. })) => format!("End {}", scene.names.job_phrase(job)),
        (_, Some(Entry::Node { node, state: NodeState::Up, .. })) => {
            format!("{} is up", scene.node_name(node))
        }
        _ if entry.payload == Payload::Nothing => format!("Term {}", entry.term),
        _ => capital(word(entry)),
    };
    let short = if is_yours { "You".to_owned() } else { capital(word(entry)) };
    Some(raft::Entry { is_yours, ..raft::Entry::new(color, safety, vec![long, short]) })
}
