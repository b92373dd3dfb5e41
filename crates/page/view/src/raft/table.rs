//! The Raft tab: the log as a table with a row for each entry, and the messages in flight.

use std::cmp::Reverse;

use switchyard_actions::entry::{EntryId, EntryLabel, told};
use switchyard_actions::message::{MessageRow, MessageView, messages};
use switchyard_drawing::raft::Safety;
use switchyard_model::{ReplicaId, SharedSort};
use switchyard_raft::{AppendOutcome, Body, Entry, Message};
use switchyard_sim::{World, replica_of};

use super::{Cell, RaftRow, RaftView, cell, entry_at};
use crate::situation::majority;

/// What one replica has of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Holding {
    Committed,
    Stored,
    InMemory,
    Missing,
}

impl Holding {
    pub const fn name(self) -> &'static str {
        match self {
            Holding::Committed => "Committed",
            Holding::Stored => "Only stored",
            Holding::InMemory => "In memory",
            Holding::Missing => "Missing",
        }
    }

    pub const fn is_on_disk(self) -> bool {
        matches!(self, Holding::Committed | Holding::Stored)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Committed,
    Undecided,
    /// Another entry was committed at its index.
    Superseded,
}

#[derive(Clone, Debug, PartialEq)]
pub struct EntryRow {
    pub id: EntryId,
    pub label: EntryLabel,
    pub sentence: String,
    pub fate: Fate,
    /// One for each replica.
    pub holdings: Vec<Holding>,
    /// How many voters have it on disk.
    pub copies: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LogTable {
    pub replicas: Vec<RaftRow>,
    /// Newest first. Where the logs disagree, an index has a row for each term.
    pub entries: Vec<EntryRow>,
    /// The row of the selected entry. During a pause, that defaults to the entry that is being replicated.
    pub subject: Option<usize>,
    pub quorum: usize,
    /// In the order sent.
    pub messages: Vec<MessageRow>,
    /// The message being inspected.
    pub message: Option<MessageView>,
    pub recently_lost: usize,
    /// The time of this view, in simulated seconds.
    pub secs: f64,
}

impl LogTable {
    pub fn of(world: &World, selected: Option<EntryId>, reading: Option<u64>) -> Self {
        let (logs, (messages, message)) = (RaftView::of(world), messages(world, reading));
        // The selected entry stays at the bottom once newer ones have pushed it out.
        let older = selected.map(|id| id.index).filter(|index| *index < logs.first);
        let indexes = (logs.first..logs.first + logs.columns as u64).rev().chain(older);
        let entries = Vec::from_iter(indexes.flat_map(|index| rows_at(world, &logs.rows, index)));
        LogTable {
            subject: entries.iter().position(|row| Some(row.id) == selected),
            entries,
            replicas: logs.rows,
            quorum: majority(world).0,
            messages,
            message,
            recently_lost: world.losses().len(),
            secs: world.now().as_secs_f64(),
        }
    }

    /// Without a selection, turns to the newest entry that a message in flight is about.
    pub fn follow_messages(&mut self, world: &World) {
        let flights = world.raft_flights();
        let is_in_flight =
            |row: &EntryRow| flights.iter().any(|(_, message)| row.transfer(message).is_some());
        self.subject = self.subject.or_else(|| self.entries.iter().position(is_in_flight));
    }
}

/// A message that carries an entry, or that confirms it.
pub(super) struct Transfer {
    pub from: ReplicaId,
    pub to: ReplicaId,
    pub is_reply: bool,
}

impl EntryRow {
    pub(super) fn transfer(&self, message: &Message) -> Option<Transfer> {
        let (from, to) = (replica_of(message.from), replica_of(message.to));
        let is_reply = match &message.body {
            Body::Append { entries, .. } if entries.iter().any(|entry| EntryId::of(entry) == self.id) => {
                false
            }
            Body::AppendReply { outcome: AppendOutcome::Accepted { index }, .. }
                if *index == self.id.index && self.holdings.get(from.index())?.is_on_disk() =>
            {
                true
            }
            _ => return None,
        };
        Some(Transfer { from, to, is_reply })
    }
}

fn rows_at(world: &World, replicas: &[RaftRow], index: u64) -> Vec<EntryRow> {
    let cells =
        Vec::from_iter(world.replicas().iter().zip(replicas).map(|(replica, row)| cell(replica, row, index)));
    let mut versions = Vec::from_iter(world.replicas().iter().filter_map(|replica| entry_at(replica, index)));
    versions.shared_sort_by_key(|entry| Reverse(entry.term));
    versions.dedup_by_key(|entry| entry.term);
    let known = replicas.iter().zip(&cells).find_map(|(replica, cell)| match cell {
        Cell::Entry { term, .. } if index <= replica.commit => Some(*term),
        _ => None,
    });
    // A replica forgets its commit index when it crashes, but what was committed stays so.
    let committed =
        known.or(versions.first().filter(|_| index <= world.highest_applied()).map(|entry| entry.term));
    let row = |entry: &Entry| {
        let fate = match committed {
            Some(term) if term == entry.term => Fate::Committed,
            Some(_) => Fate::Superseded,
            None => Fate::Undecided,
        };
        let holdings = Vec::from_iter(cells.iter().map(|cell| match *cell {
            Cell::Entry { term, .. } if term != entry.term => Holding::Missing,
            Cell::Entry { safety: Safety::Volatile, .. } => Holding::InMemory,
            Cell::Entry { .. } | Cell::InSnapshot if fate == Fate::Committed => Holding::Committed,
            Cell::Entry { .. } => Holding::Stored,
            Cell::InSnapshot | Cell::Empty => Holding::Missing,
        }));
        EntryRow {
            id: EntryId::of(entry),
            label: EntryLabel::of(world, entry),
            sentence: told(world, entry),
            fate,
            copies: world.voters().filter(|voter| holdings[voter.id().index()].is_on_disk()).count(),
            holdings,
        }
    };
    versions.into_iter().map(row).collect()
}
