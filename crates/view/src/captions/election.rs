//! Captions about the replicas: an election step by step, who takes no part, and why nobody can win.

use switchyard_model::{ReplicaId, SimDuration, SimTime};
use switchyard_raft::{Role, Status};
use switchyard_sim::{Command, Endpoint, Event, Replica, World, replica_of};

use super::caption::{Caption, Lifetime, Topic};
use crate::mark::Mark;
use crate::quorum::{Quorum, are_connected, electable};
use crate::scene_state::Thing;
use crate::words::{listed, number_word, span};

/// The four phases of an election, and which of them it is in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phases {
    pub names: [String; 4],
    pub current: usize,
}

impl Phases {
    pub(super) fn new(world: &World, candidate: Option<ReplicaId>, current: usize) -> Self {
        let who = candidate.map_or_else(|| "One".to_owned(), |id| id.letter().to_string());
        let (needed, voters) = majority(world);
        let agree = format!("{needed} of {voters} must agree");
        let names = ["Silence".to_owned(), format!("{who} asks for votes"), agree, format!("{who} leads")];
        Phases { names, current }
    }
}

/// The votes that a leader needs, and how many there are.
fn majority(world: &World) -> (usize, usize) {
    let voters = world.voters().count();
    (voters / 2 + 1, voters)
}

fn letters(replicas: &[ReplicaId]) -> String {
    listed(&replicas.iter().map(|id| id.letter().to_string()).collect::<Vec<_>>())
}

/// The election that is under way. Votes are counted only if time is slow enough to follow them (`counts_votes`).
pub(super) fn under_way(world: &World, counts_votes: bool) -> Option<(Caption, Phases)> {
    let status = |id: &ReplicaId| Some(world.replicas().get(id.index())?.raft()?.status());
    let all: Vec<Status> = electable(world).iter().filter_map(status).collect();
    let asks = |status: &&Status| matches!(status.role, Role::PreCandidate | Role::Candidate);
    let lead = |status: &&Status| (status.term, status.role == Role::Candidate, status.granted.len());
    let (caption, phases) = match all.iter().filter(asks).max_by_key(lead).filter(|_| counts_votes) {
        Some(status) => {
            let phase = if status.role == Role::Candidate { 2 } else { 1 };
            let rivals = all.iter().filter(asks).filter(|other| other.id != status.id);
            let rivals: Vec<ReplicaId> = rivals.map(|other| replica_of(other.id)).collect();
            (asking(world, status, &rivals), Phases::new(world, Some(replica_of(status.id)), phase))
        }
        None => {
            let left = |status: &&Status| status.election_timeout.saturating_sub(status.election_elapsed);
            (waiting(world, replica_of(all.iter().min_by_key(left)?.id)), Phases::new(world, None, 0))
        }
    };
    Some((caption.with_lifetime(Lifetime::Live), phases))
}

fn waiting(world: &World, next: ReplicaId) -> Caption {
    let title = match world.leader() {
        Some((leader, _)) => format!("{} can no longer decide.", leader.id().letter()),
        None => "Silence: nobody leads.".to_owned(),
    };
    Caption::new(
        Topic::Election,
        Thing::Replica(next),
        &title,
        "The first whose ring runs out asks for votes.",
    )
}

fn asking(world: &World, status: &Status, rivals: &[ReplicaId]) -> Caption {
    let id = replica_of(status.id);
    let title = match silence(world, id, world.now()) {
        Some(silence) => format!("{} heard nothing for {}. It asks for votes.", id.letter(), span(silence)),
        None => format!("{} asks for votes.", id.letter()),
    };
    let others = status.granted.iter().filter(|peer| **peer != status.id);
    let mut whose = vec!["its own".to_owned()];
    whose.extend(others.map(|peer| format!("{}'s", replica_of(*peer).letter())));
    let (votes, needed) = (whose.len(), majority(world).0);
    let round = if status.role == Role::Candidate { "Real vote" } else { "Trial vote" };
    let rivals = match rivals {
        [] => String::new(),
        [one] => format!(" {} asks too.", one.letter()),
        _ => " Others ask too.".to_owned(),
    };
    let body = format!("{round}: {}, {votes} of the {needed} it needs.{rivals}", listed(&whose));
    let caption = Caption::new(Topic::Election, Thing::Replica(id), &title, &body);
    Caption { votes: Some((votes, needed)), ..caption.marked(Mark::Election) }
}

/// For how many seconds `listener` had not heard from the leader at `until`: if the last act silenced that leader.
fn silence(world: &World, listener: ReplicaId, until: SimTime) -> Option<SimDuration> {
    let before = || world.landmarks().iter().rev().skip_while(|record| record.at >= until);
    let (elected, leader) = before().find_map(|record| match record.event {
        Event::LeaderElected { replica, .. } => Some((record.at, replica)),
        _ => None,
    })?;
    let (at, command) = before().find_map(|record| match &record.event {
        Event::Intervened(command) => Some((record.at, command)),
        _ => None,
    })?;
    let host = Endpoint::Replica(leader);
    let silenced = match command {
        Command::CrashReplica(dead) => *dead == leader,
        Command::Pause(paused) => *paused == host,
        Command::Partition(side) => side.contains(&host) != side.contains(&Endpoint::Replica(listener)),
        _ => false,
    };
    let secs = (until.since(at).as_micros() + 500_000) / 1_000_000;
    // The silence began with the last heartbeat, before the act, and has lasted a timeout at least.
    let shortest = world.timing().election_timeout_max().as_micros() / 2 / 1_000_000;
    (silenced && at >= elected && secs > 0).then(|| SimDuration::from_secs(secs.max(shortest)))
}

/// The whole election in one caption, for whom it went by too fast.
pub(super) fn won(world: &World, winner: ReplicaId, at: SimTime) -> Caption {
    let (needed, voters) = majority(world);
    let title = format!("{needed} of {voters} votes: {} leads.", winner.letter());
    let body = match silence(world, winner, at) {
        Some(silence) => {
            format!("It heard nothing for {} and asked for votes. Now it decides.", span(silence))
        }
        None => "Now it decides which job runs where.".to_owned(),
    };
    Caption::new(Topic::Election, Thing::Replica(winner), &title, &body).marked(Mark::Crown)
}

pub(super) fn no_majority(world: &World, quorum: Quorum) -> Option<Caption> {
    let (needed, voters) = majority(world);
    let title = match quorum {
        Quorum::Led(_) | Quorum::Electing => return None,
        Quorum::Split => format!("No majority: no side has {needed} of {voters}."),
        Quorum::TooFew { working: 0, .. } => "No control computer works.".to_owned(),
        Quorum::TooFew { working, .. } => format!("No majority: only {working} of {voters} can vote."),
    };
    let body = format!("A leader needs {needed}, however many are missing. No new job starts.");
    let at = world.voters().find(|replica| replica.is_up()).or_else(|| world.voters().next())?;
    let caption = Caption::new(Topic::Election, Thing::Replica(at.id()), &title, &body);
    Some(caption.marked(Mark::Cross).with_lifetime(Lifetime::Lasting))
}

pub(super) fn dead(world: &World) -> Option<Caption> {
    let dead: Vec<ReplicaId> = world.voters().filter(|replica| !replica.is_up()).map(Replica::id).collect();
    let at = Thing::Replica(*dead.last()?);
    let (are, they, count) = if dead.len() == 1 { ("is", "It", "counts") } else { ("are", "They", "count") };
    let (some, all) = (number_word(dead.len()), number_word(majority(world).1));
    let body = if some == all {
        "Only what is on their disks is left.".to_owned()
    } else {
        format!("{they} can't vote, but still {count} as {some} of {all}.")
    };
    let title = format!("{} {are} off.", letters(&dead));
    Some(Caption::new(Topic::DeadReplicas, at, &title, &body).marked(Mark::Cross))
}

/// The replicas that reach none of `deciders`: those who lead or could.
pub(super) fn cut_off(world: &World, deciders: &[ReplicaId]) -> Option<Caption> {
    let up = world.voters().filter(|replica| replica.is_up()).map(Replica::id);
    let apart: Vec<ReplicaId> = up.filter(|id| !reaches(world, Endpoint::Replica(*id), deciders)).collect();
    let last = *apart.last().filter(|_| !deciders.is_empty())?;
    let (are, they) = if apart.len() == 1 { ("is", "it") } else { ("are", "they") };
    let title = format!("{} {are} cut off.", letters(&apart));
    let body =
        format!("{} of {} is no majority, so {they} can decide nothing.", apart.len(), majority(world).1);
    Some(Caption::new(Topic::CutOffReplicas, Thing::Replica(last), &title, &body).marked(Mark::Cut))
}

pub(super) fn reaches(world: &World, host: Endpoint, replicas: &[ReplicaId]) -> bool {
    replicas.iter().any(|replica| are_connected(world, host, Endpoint::Replica(*replica)))
}
