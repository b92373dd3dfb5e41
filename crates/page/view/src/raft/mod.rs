//! The logs of all replicas side by side, aligned by index.

mod caption;
mod table;

use switchyard_actions::entry::word;
use switchyard_actions::mark::Mark;
use switchyard_drawing::raft::{self, Safety};
use switchyard_model::ReplicaId;
use switchyard_raft::{Entry, Role, Status};
use switchyard_sim::{Replica, World};

pub use self::caption::bring_replicas_forward;
pub use self::table::{EntryRow, Fate, Holding, LogTable};

/// Maximum number of columns, which show the last entries of the longest log.
const COLUMNS: u64 = 40;

/// The replicas' Raft logs.
#[derive(Clone, Debug, PartialEq)]
pub struct RaftView {
    /// Index of the first column.
    pub first: u64,
    /// Number of columns.
    pub columns: usize,
    /// The highest index that is known to be committed.
    pub committed: u64,
    /// One row for each replica.
    pub rows: Vec<RaftRow>,
}

/// A replica's log.
#[derive(Clone, Debug, PartialEq)]
pub struct RaftRow {
    /// The replica's ID.
    pub id: ReplicaId,
    pub letter: char,
    /// The name of the replica's role.
    pub role: &'static str,
    /// The role's icon, if any.
    pub mark: Option<Mark>,
    pub term: u64,
    /// The remaining fraction of the election timeout. `None` for leaders and replicas that are down.
    pub timer: Option<f32>,
    /// The remaining election timeout, formatted.
    pub timer_words: String,
    /// Its cells, one for each column.
    pub cells: Vec<Cell>,
    /// The replica's commit index.
    pub commit: u64,
    /// The last applied index.
    pub applied: u64,
    /// The last index that would survive a crash.
    pub durable: u64,
    /// The leader's match index for this replica. `None` for the leader itself.
    pub matched: Option<u64>,
}

/// The contents of one log index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    /// The log has no entry at this index.
    Empty,
    Entry {
        /// The term in which the entry was created.
        term: u64,
        word: &'static str,
        /// Whether the entry is only in memory, on disk or committed.
        safety: Safety,
    },
    /// The entry was compacted into a snapshot.
    InSnapshot,
}

/// How the diagram draws a replica with this mark.
pub(crate) const fn drawn_role(mark: Option<Mark>) -> raft::Role {
    match mark {
        Some(Mark::Crown) => raft::Role::Leader,
        Some(Mark::Election) => raft::Role::Candidate,
        Some(Mark::Cross) => raft::Role::Down,
        _ => raft::Role::Follower,
    }
}

impl RaftView {
    pub fn of(world: &World) -> Self {
        let last = world.replicas().iter().map(last_index).max().unwrap_or(0);
        let first = last.saturating_sub(COLUMNS - 1).max(1);
        let columns = usize::try_from(last + 1 - first.min(last + 1)).unwrap_or(0);
        let leader = world.leader().and_then(|(leader, _)| Some(leader.raft()?.status()));
        let rows: Vec<RaftRow> = world
            .replicas()
            .iter()
            .map(|replica| {
                let row = row(world, replica, leader.as_ref());
                RaftRow { cells: (first..=last).map(|index| cell(replica, &row, index)).collect(), ..row }
            })
            .collect();
        RaftView { first, columns, committed: rows.iter().map(|row| row.commit).max().unwrap_or(0), rows }
    }
}

fn last_index(replica: &Replica) -> u64 {
    replica.raft().map_or_else(|| replica.disk().durable_index(), |raft| raft.log().last_index())
}

/// An entry of a replica's log, which is read from its disk if it is down.
fn entry_at(replica: &Replica, index: u64) -> Option<&Entry> {
    if let Some(raft) = replica.raft() {
        return raft.log().entry(index);
    }
    let entries = replica.disk().entries();
    entries.get(usize::try_from(index.checked_sub(entries.first()?.index)?).ok()?)
}

fn cell(replica: &Replica, row: &RaftRow, index: u64) -> Cell {
    let Some(entry) = entry_at(replica, index) else {
        return if index <= last_index(replica) { Cell::InSnapshot } else { Cell::Empty };
    };
    let safety = match index {
        // With a rule turned off, even a committed entry may be on no disk.
        _ if replica.is_up() && index > row.durable => Safety::Volatile,
        _ if index <= row.commit => Safety::Committed,
        _ => Safety::Durable,
    };
    Cell::Entry { term: entry.term, word: word(entry), safety }
}

/// A replica's state, without its cells.
fn row(world: &World, replica: &Replica, leader: Option<&Status>) -> RaftRow {
    let id = replica.id();
    let Some(raft) = replica.raft() else {
        let disk = replica.disk();
        return RaftRow {
            id,
            letter: id.letter(),
            role: if replica.is_spare() { "spare" } else { "down" },
            mark: (!replica.is_spare()).then_some(Mark::Cross),
            term: 0,
            timer: None,
            timer_words: String::new(),
            cells: Vec::new(),
            commit: 0,
            applied: 0,
            durable: disk.durable_index(),
            matched: None,
        };
    };
    let status = raft.status();
    let (role, mark) = role(status.role);
    let timer = timer(&status);
    let peer = leader.filter(|leader| leader.id != status.id);
    let matched = peer.and_then(|leader| leader.peers.iter().find(|peer| peer.id == status.id));
    RaftRow {
        id,
        letter: id.letter(),
        role,
        mark,
        term: status.term,
        timer,
        timer_words: timer_words(world, &status),
        cells: Vec::new(),
        commit: status.commit,
        applied: replica.applied(),
        durable: status.durable_index,
        matched: matched.map(|peer| peer.match_index),
    }
}

/// A role's label and icon.
pub const fn role(role: Role) -> (&'static str, Option<Mark>) {
    match role {
        Role::Follower => ("follower", None),
        Role::PreCandidate => ("pre-vote", Some(Mark::Election)),
        Role::Candidate => ("candidate", Some(Mark::Election)),
        Role::Leader => ("leader", Some(Mark::Crown)),
    }
}

/// What is left of an election timeout, 0 to 1.
pub fn timer(status: &Status) -> Option<f32> {
    if status.role == Role::Leader || status.election_timeout == 0 {
        return None;
    }
    let left = status.election_timeout.saturating_sub(status.election_elapsed);
    Some(left as f32 / status.election_timeout as f32)
}

/// What is left of an election timeout, in words.
pub fn timer_words(world: &World, status: &Status) -> String {
    if status.role == Role::Leader {
        return String::new();
    }
    let left = status.election_timeout.saturating_sub(status.election_elapsed);
    format!("{:.1} s", f64::from(left) * world.timing().tick_micros as f64 / 1e6)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::assert_matches;

    use super::*;
    use switchyard_actions::testing::{job, pass, world};
    use switchyard_sim::Command;

    #[test]
    fn logs_agree_and_are_committed_when_nothing_is_wrong() {
        let world = world(2, vec![job(7, "a", 1, 10, 1)], 60);
        let view = RaftView::of(&world);
        assert_eq!(view.rows.len(), 5);
        assert_eq!(view.first, 1);
        let leader = view.rows.iter().find(|row| row.mark == Some(Mark::Crown)).unwrap();
        assert_eq!((leader.matched, leader.timer), (None, None));
        for row in &view.rows {
            assert_eq!(row.cells.len(), view.columns);
            assert_eq!(row.cells, leader.cells);
            assert!(row.timer.is_none_or(|left| (0.0..=1.0).contains(&left)));
        }
        let words: Vec<_> = leader
            .cells
            .iter()
            .filter_map(|cell| match cell {
                Cell::Entry { word, safety: Safety::Committed, .. } => Some(*word),
                _ => None,
            })
            .collect();
        assert_eq!(words.first(), Some(&"no-op"));
        let table = LogTable::of(&world, None, None);
        assert_eq!(table.entries.len(), view.columns);
        let labels = Vec::from_iter(table.entries.iter().map(|row| row.label.to_string()));
        assert_eq!(labels[..2], ["End job 7", "Start job 7 on n1"]);
        assert_eq!(labels.last(), Some(&format!("{} becomes the leader", leader.letter)));
        let said = Vec::from_iter(table.entries.iter().map(|row| row.sentence.as_str()));
        for sentence in ["Job 7 is accepted.", "Job 7 starts on n1 (attempt 1).", "Job 7 completed."] {
            assert!(said.contains(&sentence), "{sentence} in {said:?}");
        }
        for word in ["job", "start", "end", "up"] {
            assert!(words.contains(&word), "{word} in {words:?}");
        }
    }

    #[test]
    fn a_dead_replica_shows_what_its_disk_holds() {
        let mut world = world(2, vec![job(7, "a", 1, 10, 1)], 60);
        let old = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(old)).unwrap();
        pass(&mut world, 30);
        let view = RaftView::of(&world);
        let dead = &view.rows[old.index()];
        assert_eq!(dead.role, "down");
        let kept = dead.cells.first();
        assert_matches!(kept, Some(Cell::Entry { safety: Safety::Durable, .. }));
        assert_eq!(dead.cells.last(), Some(&Cell::Empty), "the no-op of the new term is not on its disk");
        let entries = LogTable::of(&world, None, None).entries;
        let held = [&entries[0], entries.last().unwrap()].map(|row| row.holdings[old.index()]);
        assert_eq!(held, [Holding::Missing, Holding::Committed]);
        assert!(view.rows.iter().filter(|row| row.matched.is_some()).count() == 3);
    }

    #[test]
    fn an_entry_that_a_partition_strands_gets_its_own_row() {
        let mut world = world(2, vec![job(7, "a", 35, 10, 1)], 30);
        let (old, last) = (world.leader().unwrap().0.id(), world.highest_applied());
        while last_index(&world.replicas()[old.index()]) == last {
            world.step();
        }
        let mut table = LogTable::of(&world, None, None);
        table.follow_messages(&world);
        let caption = table.caption(&world).unwrap();
        insta::assert_snapshot!(caption.title, @"Job 7 joins the queue once 3 replicas store it.");
        assert_eq!(caption.focus.arrows.len(), 4);

        world.apply(Command::Partition([switchyard_sim::Endpoint::Replica(old)].into())).unwrap();
        pass(&mut world, 10);
        let table = LogTable::of(&world, Some(table.entries[0].id), None);
        let versions = table.entries.iter().filter(|row| row.id.index == last + 1);
        assert_eq!(
            Vec::from_iter(versions.map(|row| (row.fate, row.copies))),
            [(Fate::Committed, 4), (Fate::Superseded, 1)]
        );
        assert_eq!(table.entries[table.subject.unwrap()].fate, Fate::Superseded);
    }

    #[test]
    fn only_the_last_columns_of_a_long_log_are_shown() {
        let jobs = (1..=30).map(|id| job(id, "a", id, 5, 1)).collect();
        let view = RaftView::of(&world(4, jobs, 200));
        assert_eq!(view.columns, 40);
        assert!(view.first > 40);
    }
}
