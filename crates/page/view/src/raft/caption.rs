//! The caption and the scene while the Raft tab is open.

use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, listed};
use switchyard_sim::World;

use super::table::{EntryRow, Fate, Holding, LogTable, Transfer};
use crate::captions::{Caption, Focus, Note, Shot, Tone, Topic, control_plane};

/// Turns the scene to the replicas. A caption that is about them already keeps its labels.
pub fn bring_replicas_forward(world: &World, focus: &mut Focus) {
    if focus.shot != Shot::ControlPlane {
        *focus = control_plane(world, Vec::new());
    }
    focus.secs = None;
}

impl LogTable {
    /// Describes the selected entry, and points at the messages that carry it.
    pub fn caption(&self, world: &World) -> Option<Caption> {
        let (row, flights) = (self.entries.get(self.subject?)?, world.raft_flights());
        let arriving = flights.iter().filter(|(flight, _)| !world.network().is_cut(flight.from, flight.to));
        let transfers = Vec::from_iter(arriving.filter_map(|(_, message)| row.transfer(message)));
        let mut focus = control_plane(world, Vec::new());
        for &Transfer { from, to, is_reply } in &transfers {
            let tone = if is_reply { Tone::Good } else { Tone::Plain };
            focus.arrows.push((Thing::Replica(from), Thing::Replica(to), tone));
        }
        // The color of the other arrows says which of the two kinds they are.
        if let Some(copy) = transfers.iter().find(|transfer| !transfer.is_reply) {
            let text = format!("{}: {}", row.id.index, row.label);
            focus.notes.push(Note::at(Thing::Replica(copy.to), Tone::Plain, text));
        }
        if let Some(reply) = transfers.iter().rfind(|transfer| transfer.is_reply) {
            focus.notes.push(Note::at(
                Thing::Replica(reply.from),
                Tone::Good,
                format!("{}: Stored", row.id.index),
            ));
        }
        Some(Caption {
            focus,
            ..Caption::of_parts(Topic::Selection, &self.title(row), &self.body(row, &transfers))
        })
    }

    fn title(&self, row: &EntryRow) -> String {
        let index = row.id.index;
        let effect = row.label.effect.clone().unwrap_or_else(|| format!("Entry {index} takes effect"));
        match row.fate {
            Fate::Committed => format!("Entry {index} is committed: {}.", row.label),
            Fate::Superseded => format!("This version of entry {index} will be overwritten."),
            Fate::Undecided if row.copies >= self.quorum => format!("{effect} once a leader commits it."),
            Fate::Undecided if self.quorum == 1 => format!("{effect} once the leader stores it."),
            Fate::Undecided => format!("{effect} once {} store it.", counted(self.quorum as u64, "replica")),
        }
    }

    fn body(&self, row: &EntryRow, transfers: &[Transfer]) -> String {
        let letters = |has: fn(Holding) -> bool| {
            let holders = self.replicas.iter().zip(&row.holdings).filter(|(_, holding)| has(**holding));
            Vec::from_iter(holders.map(|(replica, _)| replica.letter.to_string()))
        };
        let (stored, writing) =
            (letters(Holding::is_on_disk), letters(|holding| holding == Holding::InMemory));
        let mut body = match &stored[..] {
            [] => format!("Entry {} is only in memory on {}.", row.id.index, listed(&writing)),
            _ => format!("Entry {} is stored on {}.", row.id.index, listed(&stored)),
        };
        let copies = transfers.iter().filter(|transfer| !transfer.is_reply);
        body += &match (&Vec::from_iter(copies.map(|copy| copy.to.letter().to_string()))[..], row.fate) {
            (_, Fate::Superseded) => " Another leader committed a different one.".to_owned(),
            ([], Fate::Undecided) if !transfers.is_empty() => {
                " The leader is waiting for replies.".to_owned()
            }
            ([], _) => String::new(),
            ([one], _) => format!(" A copy is on its way to {one}."),
            (several, _) => format!(" Copies are on their way to {}.", listed(several)),
        };
        body
    }
}
