//! Captions about the replicas: an election step by step, the two sides of a partition, and a lost quorum.

use glam::Vec3;
use switchyard_actions::quorum::{Quorum, electable, reaches};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{grouped, listed};
use switchyard_model::{ReplicaId, SimDuration, SimTime};
use switchyard_raft::{Role, Status};
use switchyard_sim::{Endpoint, Event, Replica, World, replica_of};

use super::caption::{Anchor, Caption, Cost, Focus, Note, Shot, Tone, Topic, replicas};
use crate::layout::control::replica_pose;
use crate::layout::measures::COLUMN;
use crate::tape::leader_changes;

/// How long the camera stays with a new leader, in seconds.
const RESULT_SECS: f64 = 5.0;

/// An election that ends more than this many timeouts after an action is not counted as its consequence.
const ELECTION_TIMEOUTS: u64 = 10;

/// The votes that a leader needs, and how many there are.
pub(crate) fn majority(world: &World) -> (usize, usize) {
    let voters = world.voters().count();
    (voters / 2 + 1, voters)
}

/// `Replicas D and E`. A bare "A" would read as an article.
fn letters(replicas: &[ReplicaId]) -> String {
    let letters: Vec<String> = replicas.iter().map(|id| id.letter().to_string()).collect();
    format!("{} {}", if replicas.len() == 1 { "Replica" } else { "Replicas" }, listed(&letters))
}

/// The replicas that are running but can't reach any of `deciders`.
fn minority(world: &World, deciders: &[ReplicaId]) -> Vec<ReplicaId> {
    let up = world.voters().filter(|replica| replica.is_up()).map(Replica::id);
    up.filter(|id| !reaches(world, Endpoint::Replica(*id), deciders)).collect()
}

/// Nothing for a replica that is down.
pub(crate) fn status_of(world: &World, id: ReplicaId) -> Option<Status> {
    Some(world.replicas().get(id.index())?.raft()?.status())
}

pub(crate) fn is_asking_for_votes(world: &World, id: ReplicaId) -> bool {
    status_of(world, id).is_some_and(|status| matches!(status.role, Role::PreCandidate | Role::Candidate))
}

/// Frames the control plane with the votes that `candidate` has, and an arrow from each replica that gave one.
pub(crate) fn tally(world: &World, candidate: &Status, mut notes: Vec<Note>) -> Focus {
    let (id, needed) = (replica_of(candidate.id), majority(world).0);
    let voters = candidate.granted.iter().map(|peer| replica_of(*peer)).filter(|voter| *voter != id);
    let arrows: Vec<_> =
        voters.map(|voter| (Thing::Replica(voter), Thing::Replica(id), Tone::Good)).collect();
    let (votes, kind) =
        (arrows.len() + 1, if candidate.role == Role::Candidate { "votes" } else { "pre-votes" });
    let note = Note::at(Thing::Replica(id), Tone::Good, format!("{votes} of {needed} {kind}"));
    notes.insert(0, Note { votes: Some((votes, needed)), ..note });
    Focus { arrows, ..control_plane(world, notes) }
}

/// Frames the control plane, and labels both sides of a partition.
pub(crate) fn control_plane(world: &World, mut notes: Vec<Note>) -> Focus {
    let others = electable(world);
    let (apart, voters) = (minority(world, &others), majority(world).1);
    if let Some(last) = apart.last().filter(|_| apart.len() < majority(world).0) {
        let text = format!("Minority: {} of {voters}", apart.len());
        // A cut-off replica that has timed out raises a flag, which needs a label of its own.
        let asking = apart.iter().rfind(|id| is_asking_for_votes(world, **id));
        let other = apart.iter().rfind(|id| Some(*id) != asking).unwrap_or(last);
        notes.push(Note::at(Thing::Replica(*other), Tone::Bad, text));
        notes.extend(asking.map(|id| Note::at(Thing::Replica(*id), Tone::Plain, "Can't get enough votes")));
        let is_unlabeled =
            |id: &&ReplicaId| notes.iter().all(|note| note.anchor != Anchor::Thing(Thing::Replica(**id)));
        let farthest = others.iter().filter(is_unlabeled).max_by_key(|id| id.0.abs_diff(last.0));
        let text = format!("Majority: {} of {voters}", others.len());
        notes.extend(farthest.map(|id| Note::at(Thing::Replica(*id), Tone::Plain, text)));
    }
    let all: Vec<ReplicaId> = world.replicas().iter().map(Replica::id).collect();
    Focus { lit: replicas(&all), notes, shot: Shot::ControlPlane, ..Focus::default() }
}

/// The election that is under way.
pub(super) fn under_way(world: &World) -> Caption {
    let all: Vec<Status> = electable(world).into_iter().filter_map(|id| status_of(world, id)).collect();
    let title = match world.leader() {
        Some((leader, _)) => {
            let is_cut_off = minority(world, &electable(world)).contains(&leader.id());
            format!(
                "Leader {} is {}, so the majority holds an election.",
                leader.id().letter(),
                if is_cut_off { "cut off" } else { "silent" }
            )
        }
        None if majority(world).1 == 1 => "The only replica is about to elect itself.".to_owned(),
        None if !minority(world, &electable(world)).is_empty() => {
            "The majority side has no leader, so it holds an election.".to_owned()
        }
        None => "There is no leader, so the Raft replicas hold an election.".to_owned(),
    };
    let candidates = all.iter().filter(|status| matches!(status.role, Role::PreCandidate | Role::Candidate));
    let rivals = candidates.clone().count().saturating_sub(1);
    let leading =
        candidates.max_by_key(|status| (status.term, status.role == Role::Candidate, status.granted.len()));
    let Some(candidate) = leading else {
        let body = "Each ring is a randomized election timer. The first follower to time out asks for votes.";
        return Caption::new(Topic::Electing, title, body).pointing(control_plane(world, Vec::new()));
    };
    let (id, needed) = (replica_of(candidate.id), majority(world).0);
    let body = if candidate.role == Role::Candidate {
        format!("Replica {} is a candidate. It needs {needed} votes, including its own.", id.letter())
    } else {
        format!("Replica {} timed out. In a pre-vote, it checks whether it could win.", id.letter())
    };
    let body = match rivals {
        0 => body,
        1 => format!("{body} Another replica is competing with it."),
        _ => format!("{body} Others are competing with it."),
    };
    Caption::new(Topic::Electing, title, body).pointing(tally(world, candidate, Vec::new()))
}

/// When `leader` was elected, if it won the first election after `since` and that came soon enough to be a consequence.
fn elected_at(world: &World, leader: ReplicaId, since: SimTime) -> Option<SimTime> {
    let recent = world.landmarks().iter().rev().take_while(|record| record.at >= since);
    let elections = recent.filter_map(|record| match record.event {
        Event::LeaderElected { replica, .. } => Some((replica, record.at)),
        _ => None,
    });
    let soon = since
        + SimDuration::from_micros(ELECTION_TIMEOUTS * world.timing().election_timeout_max().as_micros());
    elections.last().filter(|(replica, at)| *replica == leader && *at <= soon).map(|(_, at)| at)
}

/// How the control plane came through a killed replica or a partition at `since`.
pub(super) fn outcome(world: &World, leader: ReplicaId, since: SimTime) -> Option<Caption> {
    let (needed, voters) = majority(world);
    let (letter, apart) = (leader.letter(), minority(world, &[leader]));
    let Some(elected) = elected_at(world, leader, since) else { return unaffected(world, leader, &apart) };
    let cost = scheduling_paused(elected.since(since), "Until a new leader was elected");
    let pause = format!("{} {}", cost.value, cost.unit);
    let (title, body) = if apart.is_empty() {
        let elsewhere = if switchyard_actions::kubernetes::is_in_force(world) {
            "Kubernetes stores its state in etcd, which uses Raft too."
        } else {
            "Real Slurm uses a backup controller, not Raft."
        };
        (
            format!("Replica {letter} won {needed} of {voters} votes and is the new leader."),
            format!("Scheduling paused for {pause}, but running jobs continued. {elsewhere}"),
        )
    } else {
        let (they, _) = pronouns(&apart);
        (
            "The majority side elected a new leader and kept going.".to_owned(),
            format!(
                "Scheduling paused for {pause}. {} can't reach a quorum of {needed}, so {they} can't commit anything.",
                letters(&apart)
            ),
        )
    };
    let mut notes = vec![Note::at(Thing::Replica(leader), Tone::Good, "New leader")];
    // The logs change color with the new term, which would otherwise look like a change in health.
    let followers = world.voters().filter(|replica| replica.is_up() && apart.is_empty()).map(Replica::id);
    let farthest = followers.filter(|id| *id != leader).max_by_key(|id| id.index().abs_diff(leader.index()));
    if let Some(id) = farthest {
        let log = replica_pose(id.index(), world.replicas().len()).at + Vec3::new(0.0, 0.15, COLUMN / 2.0);
        let text = "Log entries, colored by term".to_owned();
        notes.push(Note { anchor: Anchor::Point(log), text, tone: Tone::Plain, votes: None });
    }
    let focus = control_plane(world, notes);
    Some(
        Caption::new(Topic::Elected, title, body)
            .pointing(Focus { secs: Some(RESULT_SECS), ..focus })
            .costing(Some(cost)),
    )
}

fn scheduling_paused(duration: SimDuration, detail: &str) -> Cost {
    let (value, unit) = match duration.as_secs_f64() {
        secs if secs < 100.0 => (format!("{secs:.1}"), "seconds"),
        secs => (grouped((secs / 60.0).round() as u64), "minutes"),
    };
    Cost {
        label: "Scheduling paused",
        value,
        unit: unit.to_owned(),
        detail: detail.to_owned(),
        about: "How long the cluster went without a working leader. No job can start without one.",
        tone: Tone::Plain,
    }
}

fn pronouns(replicas: &[ReplicaId]) -> (&'static str, &'static str) {
    if replicas.len() == 1 { ("it", "is") } else { ("they", "are") }
}

/// The leader kept its quorum, although followers are down or cut off.
fn unaffected(world: &World, leader: ReplicaId, apart: &[ReplicaId]) -> Option<Caption> {
    let (needed, voters) = majority(world);
    let dead: Vec<ReplicaId> = world.voters().filter(|replica| !replica.is_up()).map(Replica::id).collect();
    let (missing, state) = if apart.is_empty() { (&dead[..], "down") } else { (apart, "cut off") };
    missing.first()?;
    let title = format!("{} {} {state}, but scheduling continues.", letters(missing), pronouns(missing).1);
    let reached = voters - dead.len() - apart.len();
    let body = format!(
        "Leader {} can still reach {reached} of {voters} replicas, and Raft needs only {needed}.",
        leader.letter()
    );
    let focus = Focus { secs: Some(RESULT_SECS), ..control_plane(world, Vec::new()) };
    Some(Caption::new(Topic::Change, title, body).pointing(focus))
}

pub(super) fn no_quorum(world: &World, quorum: Quorum) -> Option<Caption> {
    let (needed, voters) = majority(world);
    let why = match quorum {
        Quorum::Led(_) | Quorum::Electing => return None,
        _ if voters == 1 => "The only replica isn't working.".to_owned(),
        Quorum::Split => format!("Raft needs {needed} of {voters} replicas, and no side has that many."),
        Quorum::TooFew { working: 0, .. } => {
            format!("Raft needs {needed} of {voters} replicas, and none can vote.")
        }
        Quorum::TooFew { working, .. } => {
            format!("Raft needs {needed} of {voters} replicas, and only {working} can vote.")
        }
    };
    let body = format!("{why} {}", crate::status::running_jobs_now(world).unwrap_or_default());
    let focus = Focus { secs: Some(RESULT_SECS), shot: Shot::Cluster, ..control_plane(world, Vec::new()) };
    let title = if crate::status::have_all_jobs_stopped(world) {
        match world.services() {
            Some(_) => "There is no quorum, so all training has stopped.",
            None => "There is no quorum, so all jobs have stopped.",
        }
    } else {
        "There is no quorum, so no new job can start."
    };
    let leaderless_since = leader_changes(world).last().filter(|(_, term)| term.is_none()).map(|(at, _)| at);
    let cost = leaderless_since
        .map(|at| Cost { tone: Tone::Bad, ..scheduling_paused(world.now().since(at), "So far") });
    Some(Caption::new(Topic::NoQuorum, title, body.trim_end()).pointing(focus).costing(cost))
}
