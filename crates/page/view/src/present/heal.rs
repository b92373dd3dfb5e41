//! The last slides of the partition demonstration: the network is repaired, and the leader's log replaces the minority's.

use switchyard_actions::quorum::Quorum;
use switchyard_actions::words::listed;
use switchyard_model::SimDuration;
use switchyard_sim::{Command, World};

use super::{Ahead, Phase, Slide};
use crate::captions::{Focus, control_plane, replaced};
use crate::log_conflict::LogConflict;
use crate::situation::status_of;

const REPAIR: Phase = Phase("Repair", "The new leader's log wins, and no committed entry is lost.");
/// Separates the repair from the slide before it, so that going back shows the partition again.
const PAUSE: SimDuration = SimDuration::from_micros(1_000);

/// `minority` has the letters of the replicas that are cut off.
pub(super) fn slides(mut ahead: Ahead, minority: &[String]) -> Option<[Slide; 2]> {
    let at = ahead.world.now() + PAUSE;
    let Quorum::Led(leader) = Quorum::of(ahead.run_until(at)?) else { return None };
    ahead.world.apply(Command::Heal).ok()?;
    let logs = |world: &World| control_plane(world, Vec::new());
    let (problem, repair) = match LogConflict::stranded(&ahead.world) {
        Some(LogConflict { index, .. }) => {
            (format!("the logs differ at entry {index}"), format!("replaces their uncommitted entry {index}"))
        }
        None => ("the minority's logs are behind".to_owned(), "fills in the missing entries".to_owned()),
    };
    let sentence = format!("The network is repaired, but {problem}.");
    let heal = Slide {
        command: Some(Command::Heal),
        ..Slide::of_phase(&ahead.world, REPAIR, sentence, logs(&ahead.world))
    };

    let commit = status_of(&ahead.world, leader)?.commit;
    let is_behind = |world: &World| {
        world
            .voters()
            .filter_map(|replica| status_of(world, replica.id()))
            .any(|status| status.commit < commit)
    };
    while is_behind(ahead.next_instant()?) {}
    let world = &ahead.world;
    let notes =
        LogConflict::replaced(world, at).map(|entry| replaced(world, &entry).focus.notes).unwrap_or_default();
    let verb = if minority.len() == 1 { "follows" } else { "follow" };
    let sentence = format!("{} {verb} {}, whose log {repair}.", listed(minority), leader.letter());
    Some([heal, Slide::of_phase(world, REPAIR, sentence, Focus { notes, ..logs(world) })])
}
