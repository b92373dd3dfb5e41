//! Captions about the replicas: an election in three beats, the two sides of a partition, and a lost quorum.

use switchyard_actions::quorum::Quorum;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, grouped, listed};
use switchyard_model::ReplicaId;
use switchyard_raft::{Role, Status};
use switchyard_sim::{Replica, World, replica_of};

use super::caption::{Caption, Focus, Note, Shot, Tone, Topic, replicas};
use super::{logs, recovery};
use crate::cost::Cost;
use crate::situation::{Situation, majority};
use crate::status::running_jobs_now;

/// How long the camera stays with a new leader, in seconds.
const RESULT_SECS: f64 = 3.0;

/// `Replicas D and E`. A bare "A" would read as an article.
pub(crate) fn letters(replicas: &[ReplicaId]) -> String {
    let letters: Vec<String> = replicas.iter().map(|id| id.letter().to_string()).collect();
    format!("{} {}", if replicas.len() == 1 { "Replica" } else { "Replicas" }, listed(&letters))
}

/// Frames the control plane with the votes that `candidate` has, and an arrow from each replica that gave one.
pub(crate) fn tally(world: &World, candidate: &Status, mut notes: Vec<Note>) -> Focus {
    let (id, needed) = (replica_of(candidate.id), majority(world).0);
    let voters = candidate.granted.iter().map(|peer| replica_of(*peer)).filter(|voter| *voter != id);
    let arrows: Vec<_> =
        voters.map(|voter| (Thing::Replica(voter), Thing::Replica(id), Tone::Good)).collect();
    let votes = arrows.len() + 1;
    let note = Note::at(Thing::Replica(id), Tone::Good, format!("{} so far", counted(votes as u64, "vote")));
    notes.insert(0, Note { votes: Some((votes, needed)), ..note });
    Focus { arrows, ..control_plane(world, notes) }
}

/// Frames the control plane. During a partition, it points at the entry that can't commit.
pub(crate) fn control_plane(world: &World, mut notes: Vec<Note>) -> Focus {
    let all: Vec<ReplicaId> = world.replicas().iter().map(Replica::id).collect();
    notes.extend(logs::stranded_note(world));
    Focus { subjects: replicas(&all), notes, shot: Shot::ControlPlane, ..Focus::default() }
}

pub(super) fn no_heartbeats(world: &World, now: &Situation) -> Caption {
    let title = match world.leader() {
        _ if majority(world).1 == 1 => "The only replica is about to elect itself.",
        None if now.control.cut_off.is_empty() => "With no leader, no job can start.",
        _ => "The larger side of the split has no leader.",
    };
    let body = "Each ring counts down to an election.";
    Caption::new(Topic::Electing, title, body)
        .pointing(control_plane(world, Vec::new()))
        .costing(Some(outage(world, now)))
}

pub(super) fn voting(world: &World, now: &Situation) -> Caption {
    let (needed, voters) = majority(world);
    let candidates = now.control.candidates.iter().filter(|status| status.role == Role::Candidate);
    let label =
        |rival: &Status| Note::at(Thing::Replica(replica_of(rival.id)), Tone::Plain, "Also a candidate");
    let focus = match candidates.clone().max_by_key(|status| (status.term, status.granted.len())) {
        Some(leading) => {
            tally(world, leading, candidates.filter(|one| one.id != leading.id).map(label).collect())
        }
        None => control_plane(world, Vec::new()),
    };
    let body = format!("It needs a majority: {needed} of {voters}.");
    Caption::new(Topic::Voting, "A replica is requesting votes to become leader.", body)
        .pointing(focus)
        .costing(Some(outage(world, now)))
}

pub(super) fn elected(world: &World, now: &Situation, leader: ReplicaId) -> Caption {
    let (needed, voters) = majority(world);
    let (letter, apart, cost) = (leader.letter(), &now.control.cut_off, outage(world, now));
    let (title, body) = if apart.is_empty() {
        let is_unharmed = now.damage.victims.is_empty() && now.nodes.cut_off.is_empty();
        let jobs = if is_unharmed { ", but running jobs continued" } else { "" };
        (
            format!("Replica {letter} won {needed} of {voters} votes and is the new leader."),
            format!("Scheduling paused for {} {}{jobs}.", cost.value, cost.unit),
        )
    } else {
        let others = Vec::from_iter(apart.iter().map(|id| id.letter().to_string()));
        (
            format!("The majority elected {letter} and moved on without {}.", listed(&others)),
            format!("Every decision needs {needed} of {voters} replicas, so only one side can start jobs."),
        )
    };
    let longer_wait = recovery::longer_wait(world, now);
    // The caveat follows the sentence about the pause, and makes no sense after any other.
    let caveat = if apart.is_empty() && longer_wait.is_none() { pause_caveat(world) } else { "" };
    let body = longer_wait.unwrap_or(body);
    let notes = apart.is_empty().then(|| Note::at(Thing::Replica(leader), Tone::Good, "New leader"));
    Caption { caveat, ..Caption::new(Topic::Elected, title, body) }
        .pointing(result(world, Vec::from_iter(notes)))
        .costing(Some(cost))
}

/// A short look at the replicas, after which the camera returns to the cluster.
fn result(world: &World, notes: Vec<Note>) -> Focus {
    Focus { secs: Some(RESULT_SECS), ..control_plane(world, notes) }
}

fn pause_caveat(world: &World) -> &'static str {
    if switchyard_actions::kubernetes::is_in_force(world) {
        "A real Kubernetes cluster's pause would differ."
    } else {
        "A real Slurm cluster's pause would differ."
    }
}

fn outage(world: &World, now: &Situation) -> Cost {
    let end = now.control.outage.until;
    let (value, unit) = match now.control.outage.length(world.now()).as_secs_f64() {
        secs if secs < 100.0 => (format!("{secs:.1}"), "seconds"),
        secs => (grouped((secs / 60.0).round() as u64), "minutes"),
    };
    Cost {
        label: "Scheduling paused",
        value,
        unit: unit.to_owned(),
        detail: if end.is_some() { pause_caveat(world) } else { "So far" }.to_owned(),
        about: "How long the cluster went without a working leader. No job can start without one.",
        tone: if end.is_some() { Tone::Plain } else { Tone::Bad },
    }
}

pub(super) fn quorum_kept(world: &World, now: &Situation) -> Caption {
    let ((needed, voters), dead, apart) = (majority(world), &now.control.down, &now.control.cut_off);
    let (missing, state) = if apart.is_empty() { (dead, "down") } else { (apart, "cut off") };
    let outcome = if now.nodes.connected > 0 { "scheduling continues" } else { "the leader has a quorum" };
    let title = format!(
        "{} {} {state}, but {outcome}.",
        letters(missing),
        if missing.len() == 1 { "is" } else { "are" }
    );
    let reached = voters - dead.len() - apart.len();
    let body = format!("Any {needed} of the {voters} replicas are enough.");
    let cost = Cost {
        label: "Replicas in contact",
        value: reached.to_string(),
        unit: format!("of {voters}"),
        detail: format!("A quorum takes {needed}"),
        about: "The leader and the replicas that it can reach. It can commit as long as they are a majority.",
        tone: Tone::Plain,
    };
    Caption::new(Topic::Change, title, body).pointing(result(world, Vec::new())).costing(Some(cost))
}

pub(super) fn no_quorum(world: &World, now: &Situation) -> Option<Caption> {
    let (needed, voters) = majority(world);
    let why = match now.control.quorum {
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
    let body = format!("{why} {}", running_jobs_now(world, &now.nodes).unwrap_or_default());
    let focus = result(world, Vec::new());
    let title = if now.nodes.fenced > 0 && now.nodes.expiring == 0 {
        match world.services() {
            Some(_) => "There is no quorum, so all training has stopped.",
            None => "There is no quorum, so all jobs have stopped.",
        }
    } else {
        "There is no quorum, so no new job can start."
    };
    let cost = Some(outage(world, now));
    Some(Caption::new(Topic::NoQuorum, title, body.trim_end()).pointing(focus).costing(cost))
}
