//! Captions about the replicas: an election in three beats, the two sides of a partition, and a lost quorum.

use switchyard_actions::quorum::{Quorum, electable, reaches};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{grouped, listed};
use switchyard_model::{ReplicaId, SimDuration, SimTime};
use switchyard_raft::{Role, Status};
use switchyard_sim::{Command, Endpoint, Event, Replica, World, replica_of};

use super::caption::{Caption, Focus, Note, Shot, Tone, Topic, replicas};
use super::logs;
use crate::cost::{Cost, CostChart};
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
pub(super) fn letters(replicas: &[ReplicaId]) -> String {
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

/// Frames the control plane with the votes that `candidate` has, and an arrow from each replica that gave one.
pub(crate) fn tally(world: &World, candidate: &Status, mut notes: Vec<Note>) -> Focus {
    let (id, needed) = (replica_of(candidate.id), majority(world).0);
    let voters = candidate.granted.iter().map(|peer| replica_of(*peer)).filter(|voter| *voter != id);
    let arrows: Vec<_> =
        voters.map(|voter| (Thing::Replica(voter), Thing::Replica(id), Tone::Good)).collect();
    let votes = arrows.len() + 1;
    let note = Note::at(Thing::Replica(id), Tone::Good, format!("{votes} of {needed} votes needed"));
    notes.insert(0, Note { votes: Some((votes, needed)), ..note });
    let focus = control_plane(world, notes);
    // In a column, arrows would cross the logs.
    if focus.shot == Shot::Logs { focus } else { Focus { arrows, ..focus } }
}

/// Frames the control plane. During a partition, it lines up the logs and points at the entry that can't commit.
pub(crate) fn control_plane(world: &World, mut notes: Vec<Note>) -> Focus {
    let all: Vec<ReplicaId> = world.replicas().iter().map(Replica::id).collect();
    let is_split = all
        .windows(2)
        .any(|pair| world.network().separates(Endpoint::Replica(pair[0]), Endpoint::Replica(pair[1])));
    notes.extend(logs::stranded_note(world));
    Focus {
        subjects: replicas(&all),
        notes,
        shot: if is_split { Shot::Logs } else { Shot::ControlPlane },
        ..Focus::default()
    }
}

/// Whether a candidate has begun a term that has no entry yet. A pre-vote begins none.
pub(crate) fn has_new_term(world: &World) -> bool {
    let mut cores = electable(world).into_iter().filter_map(|id| world.replicas().get(id.index())?.raft());
    cores.any(|core| core.log().term_at(core.log().last_index()) < Some(core.term()))
}

/// The first two beats of an election. Their wording stays the same throughout, so that it can be read.
pub(super) fn under_way(world: &World) -> Caption {
    let (side, (needed, voters)) = (electable(world), majority(world));
    let cost = Some(outage(world, outage_began(world), None));
    if !has_new_term(world) {
        let title = match minority(world, &side).is_empty() {
            _ if voters == 1 => "The only replica is about to elect itself.",
            true => "There is no leader, so the heartbeats have stopped.",
            false => "The majority side hears no heartbeats from a leader.",
        };
        let body = "Each ring is an election timer, counting down from a random timeout.";
        return Caption::new(Topic::Electing, title, body)
            .pointing(control_plane(world, Vec::new()))
            .costing(cost);
    }
    let candidates =
        side.iter().filter_map(|id| status_of(world, *id)).filter(|status| status.role == Role::Candidate);
    let focus = match candidates.clone().max_by_key(|status| (status.term, status.granted.len())) {
        Some(leading) => {
            let rivals = candidates.filter(|status| status.id != leading.id);
            tally(
                world,
                &leading,
                rivals
                    .map(|rival| {
                        Note::at(Thing::Replica(replica_of(rival.id)), Tone::Plain, "Also a candidate")
                    })
                    .collect(),
            )
        }
        None => control_plane(world, Vec::new()),
    };
    let body = format!("It needs {needed} of the {voters} votes, including its own.");
    Caption::new(Topic::Voting, "A replica has timed out and is requesting votes.", body)
        .pointing(focus)
        .costing(cost)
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
    let cost = outage(world, since, Some((elected, leader)));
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
        (
            format!("The majority elected {letter}. {} can't commit.", letters(&apart)),
            format!(
                "Committing an entry takes {needed} of the {voters} replicas. Running jobs aren't affected."
            ),
        )
    };
    let notes = apart.is_empty().then(|| Note::at(Thing::Replica(leader), Tone::Good, "New leader"));
    Some(
        Caption::new(Topic::Elected, title, body)
            .pointing(result(world, notes.into_iter().collect()))
            .costing(Some(cost)),
    )
}

/// The camera stays with the logs as long as they are partitioned, and otherwise returns to the cluster.
fn result(world: &World, notes: Vec<Note>) -> Focus {
    let focus = control_plane(world, notes);
    Focus { secs: (focus.shot != Shot::Logs).then_some(RESULT_SECS), ..focus }
}

/// When the current outage began.
fn outage_began(world: &World) -> SimTime {
    let left =
        leader_changes(world).last().filter(|(_, term)| term.is_none()).map_or(world.now(), |(at, _)| at);
    // A leader that is cut off takes a while to notice, and commits nothing meanwhile.
    let notices = world.timing().election_timeout_max();
    let cause = world.interventions().iter().rfind(|one| {
        one.at <= left
            && left.since(one.at) <= notices
            && matches!(one.command, Command::Partition(_) | Command::Mute(_) | Command::CrashReplica(_))
    });
    cause.map_or(left, |one| one.at)
}

/// The time without commits from `since` until now, or until the election that ended it.
fn outage(world: &World, since: SimTime, end: Option<(SimTime, ReplicaId)>) -> Cost {
    let (value, unit) = match end.map_or(world.now(), |(at, _)| at).since(since).as_secs_f64() {
        secs if secs < 100.0 => (format!("{secs:.1}"), "seconds"),
        secs => (grouped((secs / 60.0).round() as u64), "minutes"),
    };
    let before = world.landmarks().iter().rev().find_map(|record| match record.event {
        Event::LeaderElected { replica, .. } if record.at <= since => Some(replica.letter()),
        _ => None,
    });
    Cost {
        label: "Time unable to commit",
        value,
        unit: unit.to_owned(),
        detail: if end.is_some() { "Until a new leader was elected" } else { "So far" }.to_owned(),
        about: "How long the cluster went without a working leader. No job can start without one.",
        tone: if end.is_some() { Tone::Plain } else { Tone::Bad },
        chart: Some(CostChart::Outage { before, after: end.map(|(_, leader)| leader.letter()) }),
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
    let cost = Cost {
        detail: "The leader kept its quorum".to_owned(),
        chart: None,
        tone: Tone::Plain,
        ..outage(world, world.now(), None)
    };
    Some(Caption::new(Topic::Change, title, body).pointing(result(world, Vec::new())).costing(Some(cost)))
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
    let focus = Focus { secs: Some(RESULT_SECS), ..control_plane(world, Vec::new()) };
    let title = if crate::status::have_all_jobs_stopped(world) {
        match world.services() {
            Some(_) => "There is no quorum, so all training has stopped.",
            None => "There is no quorum, so all jobs have stopped.",
        }
    } else {
        "There is no quorum, so no new job can start."
    };
    let cost = Some(outage(world, outage_began(world), None));
    Some(Caption::new(Topic::NoQuorum, title, body.trim_end()).pointing(focus).costing(cost))
}
