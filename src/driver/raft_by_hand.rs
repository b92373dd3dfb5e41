//! Carries out intents and playback in Raft by hand, where they apply to its replicas instead of the cluster.

use bevy::prelude::*;
use switchyard_actions::intent::{Intent, RaftIntent};
use switchyard_actions::raft_by_hand::{Move, Selection, Session};
use switchyard_actions::thing::Thing;
use switchyard_sim::Endpoint;

use super::{Notice, Simulation};

/// At a speed of 1×, a step stays for this many seconds.
const STEP_SECS: f64 = 1.5;

pub(super) fn is_open(simulation: Res<Simulation>) -> bool {
    simulation.raft.is_some()
}

/// Returns `None` for an intent that means the same as in any other scene.
pub(super) fn carry_out(intent: &Intent, simulation: &mut Simulation) -> Option<Result<(), String>> {
    let result = apply(intent, simulation.raft.as_mut()?)?;
    // Otherwise the next step would replace the visitor's result before it has been read.
    simulation.playback.playing = false;
    Some(result)
}

pub(crate) fn apply(intent: &Intent, session: &mut Session) -> Option<Result<(), String>> {
    let selected = if let Some(Selection::Replica(peer)) = session.selection { Some(peer) } else { None };
    Some(match intent {
        Intent::Raft(intent) => session.apply(intent),
        Intent::RunTo(_) => session.apply(&RaftIntent::Next),
        Intent::Undo => session.undo(),
        Intent::SameStartAgain => session.restart(),
        Intent::Heal | Intent::RepairAll => session.make(Move::Heal),
        Intent::PartitionNetwork | Intent::PartitionDuringWrite | Intent::CutSelected => {
            session.make(Move::Partition(selected.map_or_else(|| minority(session), |peer| 1 << peer)))
        }
        Intent::Kill(Thing::Replica(id)) => session.apply(&RaftIntent::Do(format!("kill:{}", id.letter()))),
        Intent::Restart(Thing::Replica(id)) => {
            session.apply(&RaftIntent::Do(format!("restart:{}", id.letter())))
        }
        Intent::Partition(hosts) if let Some(side) = letters(hosts) => {
            session.apply(&RaftIntent::Do(format!("partition:{side}")))
        }
        Intent::KillLeader => match session.group().leader() {
            Some(leader) => session.make(Move::Kill(leader)),
            None => Err("There is no leader to kill.".to_owned()),
        },
        Intent::KillOrRestartSelected => match selected {
            Some(peer) if session.group().member(peer).node.is_some() => session.make(Move::Kill(peer)),
            Some(peer) => session.make(Move::Restart(peer)),
            None => Err("Select a replica first.".to_owned()),
        },
        Intent::Seek { secs } | Intent::GoTo { secs } => {
            session.seek(secs.round() as usize);
            Ok(())
        }
        Intent::GoLive => {
            session.seek(usize::MAX);
            Ok(())
        }
        Intent::Select(_) | Intent::OpenNode(_) | Intent::Home => {
            session.select(None);
            Ok(())
        }
        Intent::KillNode
        | Intent::Kill(_)
        | Intent::Restart(_)
        | Intent::Partition(_)
        | Intent::ToggleBackfill
        | Intent::SetPolicy(_)
        | Intent::Order(_)
        | Intent::Do(_)
        | Intent::YourJob(_)
        | Intent::SwapBaseline
        | Intent::Frame => Err("That needs a cluster. Choose one in Scenes.".to_owned()),
        _ => return None,
    })
}

/// `None` unless all the hosts are replicas.
fn letters(hosts: &[Endpoint]) -> Option<String> {
    hosts.iter().map(|host| if let Endpoint::Replica(id) = host { Some(id.letter()) } else { None }).collect()
}

/// The largest minority of neighbors that includes the leader, as a bit set.
fn minority(session: &Session) -> u8 {
    let group = session.group();
    let (count, leader) = (group.peers().end, group.leader().unwrap_or(0));
    let size = (count - 1) / 2;
    ((1 << size) - 1) << if leader < size { 0 } else { leader.min(count - size) }
}

pub(super) fn play(
    mut simulation: ResMut<Simulation>,
    time: Res<Time<Real>>,
    mut notices: MessageWriter<Notice>,
    mut wait: Local<f64>,
) {
    let Simulation { raft: Some(session), playback, .. } = &mut *simulation else { return };
    // A host page seeks in seconds, which stand for steps here.
    if let Some(goal) = playback.goal.take() {
        session.seek(goal.as_secs_f64() as usize);
    }
    (playback.pace, playback.reached) = (playback.speed, playback.speed);
    *wait = if playback.playing { *wait - time.delta_secs_f64() * playback.speed } else { 0.0 };
    if *wait < 0.0 {
        let was_scripted = session.is_scripted();
        let result = session.apply(&RaftIntent::Next);
        *wait = if session.chapter().is_some() { 4.0 * STEP_SECS } else { STEP_SECS };
        playback.playing = result.is_ok() && was_scripted == session.is_scripted();
        notices.write_batch(result.err().map(Notice));
    }
}
