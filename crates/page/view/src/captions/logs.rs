//! Captions about a log entry that a partition stranded, and about its replacement.

use switchyard_actions::entry::EntryLabel;
use switchyard_model::ReplicaId;
use switchyard_sim::World;

use super::caption::{Anchor, Caption, Note, Tone, Topic};
use super::election::{control_plane, letters};
use crate::log_conflict::LogConflict;
use crate::situation::majority;

/// A note on the lowest copy of the entry in its column, where the leader is on top.
fn note(world: &World, conflict: &LogConflict, tone: Tone, text: String) -> Option<Note> {
    let follows = |id: &&ReplicaId| {
        world.replicas().get(id.index()).is_some_and(|replica| replica.controller().is_none())
    };
    let holder = conflict.holders.iter().max_by_key(follows)?;
    Some(Note::new(Anchor::Entry(*holder, conflict.index), tone, text))
}

pub(super) fn stranded_note(world: &World) -> Option<Note> {
    let conflict = LogConflict::stranded(world)?;
    let holder = world.replicas().get(conflict.holders.first()?.index())?;
    let decision = EntryLabel::of(world, holder.raft()?.log().entry(conflict.index)?);
    let (needed, reached) = (majority(world).0, conflict.holders.len());
    let text =
        format!("“{}{}” needs {needed} replicas, but reached only {reached}.", decision.action, decision.job);
    note(world, &conflict, Tone::Bad, text)
}

pub(super) fn differ(world: &World) -> Caption {
    Caption::new(
        Topic::Healing,
        "The network is repaired, but the logs disagree.",
        "The new leader's log wins.",
    )
    .pointing(control_plane(world, Vec::new()))
}

pub(crate) fn replaced(world: &World, conflict: &LogConflict) -> Caption {
    let their = if conflict.holders.len() == 1 { "its" } else { "their" };
    let title = format!("{} dropped {their} conflicting entry.", letters(&conflict.holders));
    let caption = Caption::new(Topic::Replaced, title, "It had never taken effect.");
    if LogConflict::just_replaced(world).is_none() {
        return caption;
    }
    let note = note(world, conflict, Tone::Good, "The leader's entry took its place.".to_owned());
    caption.pointing(control_plane(world, Vec::from_iter(note)))
}
