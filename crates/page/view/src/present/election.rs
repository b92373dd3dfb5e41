//! The slides of an election, told from the side of the replica that is going to win it.

use switchyard_actions::quorum::Quorum;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, listed};
use switchyard_model::{ReplicaId, SimDuration};
use switchyard_raft::{DecisionKind, DecisionReason, Role};
use switchyard_sim::{Replica, World, replica_of};

use super::{Ahead, Phase, Slide, heal};
use crate::captions::{Focus, Note, Tone, control_plane, tally};
use crate::situation::{ControlPlane, majority, status_of};

/// Long enough for a cut-off leader to notice that it has lost its quorum.
const AFTERMATH: SimDuration = SimDuration::from_secs(10);
/// Long enough for a heartbeat that is still on its way to arrive and reset a timer.
const LAST_HEARTBEAT: SimDuration = SimDuration::from_micros(20_000);

const NO_LEADER: &str = "No new job can start until a majority has elected a leader.";
const TIMERS: Phase = Phase("Timers", "A follower whose timer runs out tries to become the leader.");
const PRE_VOTE: Phase =
    Phase("Pre-vote", "Asking first keeps a replica that can't win from disturbing the others.");
const VOTE: Phase = Phase("Vote", "Each replica has one vote per term, and it takes a majority to win.");
const NEW_LEADER: Phase = Phase("New leader", "Its log already has every committed entry.");
const MINORITY: Phase =
    Phase("Minority", "Every decision needs a majority, so only one side can start jobs.");

/// `deposed` is the replica that led until the last action.
pub(super) fn slides(world: &World, deposed: ReplicaId, heals: bool) -> Option<Vec<Slide>> {
    if Quorum::of(world) != Quorum::Electing {
        return None;
    }
    let winner = winner(world)?;
    let (letter, (needed, voters)) = (winner.letter(), majority(world));
    let ControlPlane { deciders: side, cut_off, .. } = ControlPlane::of(world);
    let apart: Vec<String> = cut_off.iter().map(|id| id.letter().to_string()).collect();
    let slide = Slide::of_phase;
    let note = |id, text: &str| Note::at(Thing::Replica(id), Tone::Good, text);

    let old = deposed.letter();
    let (name, sentence) = if status_of(world, deposed).is_none() {
        ("Leader fails", format!("Replica {old} is down, so the leader's heartbeats stop."))
    } else if cut_off.contains(&deposed) {
        ("Partition", format!("Leader {old} is cut off from the majority."))
    } else {
        ("No leader", "No leader can reach a majority of the replicas.".to_owned())
    };
    let mut phase = Phase(name, NO_LEADER);
    let mut slides = vec![slide(world, phase, sentence, control_plane(world, Vec::new()))];

    let (mut ahead, mut last) = (Ahead::of(world), None);
    // A partition is about the logs, so its election is told briefly.
    if apart.is_empty() {
        let world = ahead.run_until(world.now() + LAST_HEARTBEAT)?;
        let timer = |id: &ReplicaId| {
            Some(Note::at(Thing::Replica(*id), Tone::Plain, format!("{:.2} s left", secs_left(world, *id)?)))
        };
        let sentence = "Each timer is random, so replicas rarely tie and split the vote.".to_owned();
        if let Some(notes) = side.iter().map(timer).collect() {
            slides.push(slide(world, TIMERS, sentence, control_plane(world, notes)));
        }
    }
    let mut is_loss_told = !apart.is_empty();
    while Quorum::of(ahead.next_instant()?) == Quorum::Electing {
        let world = &ahead.world;
        slides.extend(surprise(world, winner, &mut is_loss_told).map(|(sentence, notes)| {
            slide(
                world,
                if apart.is_empty() { PRE_VOTE } else { phase },
                sentence,
                control_plane(world, notes),
            )
        }));
        let status = status_of(world, winner)?;
        let votes = 1 + status.granted.iter().filter(|peer| replica_of(**peer) != winner).count();
        if last.replace((status.role, status.term, votes)) == Some((status.role, status.term, votes)) {
            continue;
        }
        let missing = needed.saturating_sub(votes) as u64;
        let sentence = match (status.role, votes) {
            (Role::PreCandidate, 1) if apart.is_empty() => {
                let sentence =
                    format!("Replica {letter} times out, and asks the others whether it could win.");
                slides.push(slide(world, PRE_VOTE, sentence, pre_vote_focus(world, winner)));
                continue;
            }
            (Role::Candidate, 1) => {
                format!(
                    "Replica {letter} starts term {}, votes for itself, and needs {missing} more.",
                    status.term
                )
            }
            (Role::Candidate, _) => {
                format!(
                    "Candidate {letter} now has {} and needs {missing} more.",
                    counted(votes as u64, "vote")
                )
            }
            _ => continue,
        };
        let rival = side.iter().find(|id| {
            **id != winner && status_of(world, **id).is_some_and(|other| other.role == Role::Candidate)
        });
        let notes = rival.map(|id| note(*id, "Also timed out")).into_iter().collect();
        phase = VOTE;
        slides.push(slide(world, phase, sentence, tally(world, &status, notes)));
    }
    let sentence = format!("With {needed} of {voters} votes, {letter} is the new leader.");
    let focus = control_plane(&ahead.world, vec![note(winner, "New leader")]);
    slides.push(slide(&ahead.world, NEW_LEADER, sentence, focus));
    if !apart.is_empty() {
        let sentence = format!("Without a quorum, {} can't commit anything.", listed(&apart));
        let world = ahead.run_until(ahead.world.now() + AFTERMATH)?;
        slides.push(slide(world, MINORITY, sentence, control_plane(world, Vec::new())));
        if heals {
            slides.extend(heal::slides(ahead, &apart).into_iter().flatten());
        }
    }
    Some(slides)
}

/// A decision of this instant that would puzzle the audience: the old leader steps down, or the first to time out is refused.
fn surprise(world: &World, winner: ReplicaId, is_loss_told: &mut bool) -> Option<(String, Vec<Note>)> {
    let decision = world.decisions().next_back().filter(|record| record.at == world.now())?.decision;
    let by = replica_of(decision.by);
    let (sentence, note) = match (decision.kind, decision.reason) {
        (_, DecisionReason::LostQuorum) => {
            (format!("Without replies from a majority, leader {} steps down.", by.letter()), "Stepped down")
        }
        (DecisionKind::RefusedVote { candidate, .. }, reason)
            if !*is_loss_told && status_of(world, winner)?.role == Role::Follower =>
        {
            let (why, note) = match reason {
                DecisionReason::LeaderIsRecent(_) => ("too early", "Says no: heard the leader recently"),
                DecisionReason::LogIsNewer { .. } => ("its log is behind", "Says no: has a newer log"),
                _ => return None,
            };
            *is_loss_told = true;
            (
                format!(
                    "Replica {} times out first, but {why}, so {} refuses it.",
                    replica_of(candidate).letter(),
                    by.letter()
                ),
                note,
            )
        }
        _ => return None,
    };
    Some((sentence, vec![Note::at(Thing::Replica(by), Tone::Plain, note)]))
}

/// The first replica to time out doesn't always win, so those that tried before `winner` are labeled too.
fn pre_vote_focus(world: &World, winner: ReplicaId) -> Focus {
    let is_asking =
        |id: &ReplicaId| status_of(world, *id).is_some_and(|status| status.role == Role::PreCandidate);
    let notes = world.voters().map(Replica::id).filter(is_asking).map(|id| {
        let (tone, text) = if id == winner {
            (Tone::Good, "Timer ran out")
        } else {
            (Tone::Plain, "Asked, but got no majority")
        };
        Note::at(Thing::Replica(id), tone, text)
    });
    control_plane(world, notes.collect())
}

/// How long a follower's timer still runs. Whole ticks would show false ties, because each replica ticks at its own moments.
fn secs_left(world: &World, id: ReplicaId) -> Option<f64> {
    let before = status_of(world, id).filter(|status| status.role == Role::Follower)?;
    let mut ahead = Ahead::of(world);
    while status_of(ahead.next_instant()?, id)?.election_elapsed == before.election_elapsed {}
    let ticks = before.election_timeout.saturating_sub(before.election_elapsed + 1);
    let end = ahead.world.now() + SimDuration::from_micros(u64::from(ticks) * world.timing().tick_micros);
    Some(end.since(world.now()).as_secs_f64())
}

fn winner(world: &World) -> Option<ReplicaId> {
    let mut ahead = Ahead::of(world);
    loop {
        match Quorum::of(ahead.next_instant()?) {
            Quorum::Electing => {}
            Quorum::Led(leader) => return Some(leader),
            _ => return None,
        }
    }
}
