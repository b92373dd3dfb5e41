//! The slides of an election, told from the side of the replica that is going to win it.

use switchyard_actions::quorum::{Quorum, electable};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, listed};
use switchyard_model::{ReplicaId, SimDuration};
use switchyard_raft::Role;
use switchyard_sim::{Command, Replica, World, replica_of};

use super::{Ahead, Slide};
use crate::captions::{Anchor, Note, Tone, control_plane, majority};

/// Long enough for a cut-off leader to notice that it has lost its quorum.
const AFTERMATH: SimDuration = SimDuration::from_secs(10);

pub(super) fn slides(world: &World) -> Option<Vec<Slide>> {
    if Quorum::of(world) != Quorum::Electing {
        return None;
    }
    let winner = winner(world)?;
    let (letter, (needed, voters)) = (winner.letter(), majority(world));
    let side = electable(world);
    let up = world.voters().filter(|replica| replica.is_up()).map(Replica::id);
    let apart: Vec<String> = up.filter(|id| !side.contains(id)).map(|id| id.letter().to_string()).collect();
    let slide = |world: &World, phase, sentence, notes| {
        let term =
            side.iter().filter_map(|id| Some(world.replicas().get(id.index())?.raft()?.status().term)).max();
        let subject = if apart.is_empty() { "Raft leader election" } else { "Network partition" };
        let subject = format!("{subject}, term {}", term.unwrap_or_default());
        Slide::new(world, phase, &subject, sentence, control_plane(world, notes))
    };
    let note = |text: String, votes| Note {
        anchor: Anchor::Thing(Thing::Replica(winner)),
        text,
        tone: Tone::Good,
        votes,
    };

    let (phase, sentence) = match (&world.interventions().last()?.command, world.leader()) {
        (_, Some((leader, _))) if !apart.is_empty() => {
            ("Partition", format!("Leader {} is cut off from the majority.", leader.id().letter()))
        }
        (Command::CrashReplica(id), _) => {
            ("Leader fails", format!("Replica {} is down, so the leader's heartbeats stop.", id.letter()))
        }
        _ => ("No leader", "No leader can reach a majority of the replicas.".to_owned()),
    };
    let mut slides = vec![slide(world, phase, sentence, Vec::new())];

    let (mut ahead, mut last) = (Ahead::of(world), None);
    while Quorum::of(ahead.next_instant()?) == Quorum::Electing {
        let world = &ahead.world;
        let status = world.replicas().get(winner.index())?.raft()?.status();
        let others: Vec<ReplicaId> =
            status.granted.iter().map(|peer| replica_of(*peer)).filter(|id| *id != winner).collect();
        let votes = others.len() + 1;
        if last.replace((status.role, status.term, votes)) == Some((status.role, status.term, votes)) {
            continue;
        }
        let missing = needed.saturating_sub(votes) as u64;
        let (phase, sentence) = match (status.role, votes) {
            (Role::PreCandidate, 1) => {
                ("Timeout", format!("Replica {letter} hears no heartbeat, and its timer runs out."))
            }
            (Role::PreCandidate, _) => {
                ("Pre-vote", format!("Before it starts a new term, {letter} asks whether it could win."))
            }
            (Role::Candidate, 1) => (
                "Vote",
                format!("Candidate {letter} has its own vote and needs {missing} more for a majority."),
            ),
            (Role::Candidate, _) => (
                "Vote",
                format!(
                    "Candidate {letter} now has {} and needs {missing} more.",
                    counted(votes as u64, "vote")
                ),
            ),
            _ => continue,
        };
        let kind = if status.role == Role::Candidate { "votes" } else { "pre-votes" };
        let tally = note(format!("{votes} of {needed} {kind}"), Some((votes, needed)));
        let is_rival = |id: &ReplicaId| {
            let role =
                world.replicas().get(id.index()).and_then(Replica::raft).map(|raft| raft.status().role);
            *id != winner && matches!(role, Some(Role::PreCandidate | Role::Candidate))
        };
        let rival = side.iter().copied().find(is_rival).map(|id| Note {
            anchor: Anchor::Thing(Thing::Replica(id)),
            ..note("Also timed out".to_owned(), None)
        });
        let mut next = slide(world, phase, sentence, [tally].into_iter().chain(rival).collect());
        let arrow = |id: &ReplicaId| (Thing::Replica(*id), Thing::Replica(winner), Tone::Good);
        next.caption.focus.arrows = others.iter().map(arrow).collect();
        slides.push(next);
    }
    let sentence = format!("With {needed} of {voters} votes, {letter} is the new leader.");
    slides.push(slide(&ahead.world, "New leader", sentence, vec![note("New leader".to_owned(), None)]));
    if !apart.is_empty() {
        let sentence = format!("Without a quorum, {} can't commit anything.", listed(&apart));
        slides.push(slide(ahead.run_until(ahead.world.now() + AFTERMATH)?, "Minority", sentence, Vec::new()));
    }
    Some(slides)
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
