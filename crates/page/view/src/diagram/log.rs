//! The few log entries that a lab is about: the latest job's, the one before it, and those after it.

use switchyard_actions::entry::{NO_OP, START, SUBMISSION};
use switchyard_actions::mark::Mark;
use switchyard_drawing::Color;
use switchyard_drawing::raft::{Diagram, Entry, Replica, Safety};
use switchyard_model::SimTime;
use switchyard_sim::World;

use crate::log_conflict::LogConflict;
use crate::raft::{Cell, RaftView, drawn_role};

pub const ENTRIES: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogEntry {
    pub term: u64,
    pub label: &'static str,
    pub is_job: bool,
    pub safety: Safety,
}

impl LogEntry {
    const fn safety_name(&self) -> &'static str {
        match self.safety {
            Safety::Volatile => "in memory",
            Safety::Durable => "on disk",
            Safety::Committed => "committed",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogRow {
    pub letter: char,
    pub role: &'static str,
    pub mark: Option<Mark>,
    pub entries: [Option<LogEntry>; ENTRIES],
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogView {
    /// The log index of the first column.
    pub first: u64,
    pub rows: Vec<LogRow>,
    /// The entry that was overwritten, while no log has a job.
    replaced: Option<LogConflict>,
}

impl LogView {
    pub(super) fn of(world: &World) -> Self {
        let raft = RaftView::of(world);
        let is_job = |cell: &Cell| matches!(cell, Cell::Entry { word: SUBMISSION, .. });
        let job = raft.rows.iter().filter_map(|row| row.cells.iter().rposition(is_job)).max();
        // The rows hold still when the job is overwritten. Without a job, the second column is where the next entry will go.
        let replaced = LogConflict::replaced(world, SimTime::ZERO).filter(|_| job.is_none());
        let index = replaced.as_ref().map(|old| old.index);
        let column = index.and_then(|index| index.checked_sub(raft.first)).map(|column| column as usize);
        let first = job.or(column).unwrap_or(raft.columns).saturating_sub(1);
        let entry = |cell: Option<&Cell>| {
            let Cell::Entry { term, word, safety } = *cell? else { return None };
            let label = match word {
                SUBMISSION => "Your job",
                NO_OP => "Empty entry",
                START => "Job starts",
                _ => "Other entry",
            };
            Some(LogEntry { term, label, is_job: word == SUBMISSION, safety })
        };
        let rows = raft.rows.iter().map(|row| LogRow {
            letter: row.letter,
            role: row.role,
            mark: row.mark,
            entries: std::array::from_fn(|column| entry(row.cells.get(first + column))),
        });
        LogView { first: raft.first + first as u64, rows: rows.collect(), replaced }
    }

    /// The logs as a diagram, colored by term.
    pub fn diagram(&self) -> Diagram {
        let entry = |entry: LogEntry| {
            let short = if entry.is_job { "Job" } else { entry.label.split(' ').next().unwrap_or_default() };
            Entry {
                color: Color::Term(entry.term),
                term: Some(entry.term),
                is_yours: entry.is_job,
                replaces: None,
                safety: Some(entry.safety),
                texts: vec![entry.label.to_owned(), short.to_owned()],
                details: vec![entry.safety_name().to_owned()],
            }
        };
        let replica = |row: &LogRow| Replica {
            log: row.entries.map(|cell| cell.map(entry)).into(),
            ..Replica::new(row.letter, drawn_role(row.mark), row.role)
        };
        let mut replicas: Vec<Replica> = self.rows.iter().map(replica).collect();
        for (old, holder) in
            self.replaced.iter().flat_map(|old| old.holders.iter().map(move |holder| (old, holder)))
        {
            let cell = old
                .index
                .checked_sub(self.first)
                .and_then(|column| replicas.get_mut(holder.index())?.log.get_mut(column as usize)?.as_mut());
            if let Some(entry) = cell {
                entry.replaces = Some(format!("term {}", old.term));
            }
        }
        Diagram { replicas, first_index: self.first, ..Diagram::default() }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let mut text = format!("Each replica's log from index {}.", self.first);
        for row in &self.rows {
            text += &format!(" {} ({}):", row.letter, row.role);
            for entry in row.entries.iter().flatten() {
                text += &format!(" {}, term {}, {}.", entry.label, entry.term, entry.safety_name());
            }
        }
        text
    }
}
