//! The logs of all replicas side by side, aligned by index.

use switchyard_actions::entry::{told, word};
use switchyard_actions::mark::Mark;
use switchyard_actions::message::{MessageRow, MessageView, messages};
use switchyard_drawing::Color;
use switchyard_drawing::raft::{self, Diagram, Entry, Safety};
use switchyard_model::{ReplicaId, SharedSort};
use switchyard_raft::{Role, Status};
use switchyard_sim::{Replica, World};

/// Maximum number of columns, which show the last entries of the longest log.
const COLUMNS: u64 = 40;

/// The replicas' Raft logs, and the messages between them.
#[derive(Clone, Debug, PartialEq)]
pub struct RaftView {
    /// Index of the first column.
    pub first: u64,
    /// Number of columns.
    pub columns: usize,
    /// The columns grouped by term.
    pub bands: Vec<TermBand>,
    /// The term and description of each column's entry, from the most advanced log.
    pub entries: Vec<Option<(u64, String)>>,
    /// The highest index that is known to be committed.
    pub committed: u64,
    /// One row for each replica.
    pub rows: Vec<RaftRow>,
    /// In-flight Raft messages, in the order sent.
    pub messages: Vec<MessageRow>,
    /// The message being inspected.
    pub message: Option<MessageView>,
    /// A summary of recently lost and in-flight messages.
    pub traffic: String,
    /// The time of this view, in simulated seconds.
    pub secs: f64,
}

/// Adjacent columns with the same terms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TermBand {
    /// The terms in ascending order. There are several where logs disagree, and none where only snapshots remain.
    pub terms: Vec<u64>,
    /// Its first column, from 0.
    pub from: usize,
    /// One past its last column.
    pub to: usize,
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
    /// The diagram of the logs, without their first `skip` columns.
    pub fn diagram(&self, skip: usize) -> Diagram {
        let entry = |cell: &Cell| match *cell {
            Cell::Empty => None,
            Cell::InSnapshot => Some(Entry::new(Color::Muted, None, vec!["snap".to_owned()])),
            Cell::Entry { term, word, safety } => {
                Some(Entry::new(Color::Term(term), Some(safety), vec![word.to_owned()]))
            }
        };
        let replica = |row: &RaftRow| raft::Replica {
            note: row.timer_words.clone(),
            timer: row.timer.map(f64::from),
            log: row.cells.iter().skip(skip).map(entry).collect(),
            ..raft::Replica::new(row.letter, drawn_role(row.mark), row.role)
        };
        Diagram {
            replicas: self.rows.iter().map(replica).collect(),
            first_index: self.first + skip as u64,
            ..Diagram::default()
        }
    }

    /// Builds the view, including the details of message `reading` if it is in flight.
    pub fn of(world: &World, reading: Option<u64>) -> Self {
        let (messages, message) = messages(world, reading);
        let last = world.replicas().iter().map(last_index).max().unwrap_or(0);
        let first = last.saturating_sub(COLUMNS - 1).max(1);
        let columns = usize::try_from(last + 1 - first.min(last + 1)).unwrap_or(0);
        let leader = world.leader().and_then(|(leader, _)| Some(leader.raft()?.status()));
        let rows: Vec<RaftRow> = world
            .replicas()
            .iter()
            .map(|replica| row(world, replica, leader.as_ref(), first, last))
            .collect();
        let logs = world.replicas().iter().filter_map(|replica| Some(replica.raft()?.log()));
        let furthest = logs.max_by_key(|log| (log.term_at(log.last_index()), log.last_index()));
        let entry = |index| {
            let entry = furthest?.entry(index)?;
            Some((entry.term, told(world, entry)))
        };
        RaftView {
            first,
            columns,
            bands: bands(&rows, columns),
            entries: (first..=last).map(entry).collect(),
            committed: rows.iter().map(|row| row.commit).max().unwrap_or(0),
            rows,
            messages,
            message,
            traffic: traffic(world),
            secs: world.now().as_secs_f64(),
        }
    }
}

fn traffic(world: &World) -> String {
    let flying = switchyard_actions::words::counted(world.flights().len() as u64, "message");
    match world.losses().len() {
        0 => format!("{flying} in flight"),
        lost => format!("{flying} in flight, {lost} recently lost"),
    }
}

fn last_index(replica: &Replica) -> u64 {
    replica.raft().map_or_else(|| replica.disk().durable_index(), |raft| raft.log().last_index())
}

fn row(world: &World, replica: &Replica, leader: Option<&Status>, first: u64, last: u64) -> RaftRow {
    let id = replica.id();
    let Some(raft) = replica.raft() else {
        let disk = replica.disk();
        let first_there = disk.entries().first().map_or(0, |entry| entry.index);
        let there = |index: u64| disk.entries().get(usize::try_from(index.checked_sub(first_there)?).ok()?);
        let cell = |index| match there(index) {
            Some(entry) => Cell::Entry { term: entry.term, word: word(entry), safety: Safety::Durable },
            None if index < first_there => Cell::InSnapshot,
            None => Cell::Empty,
        };
        return RaftRow {
            id,
            letter: id.letter(),
            role: if replica.is_spare() { "spare" } else { "down" },
            mark: (!replica.is_spare()).then_some(Mark::Cross),
            term: 0,
            timer: None,
            timer_words: String::new(),
            cells: (first..=last).map(cell).collect(),
            commit: 0,
            applied: 0,
            durable: disk.durable_index(),
            matched: None,
        };
    };
    let status = raft.status();
    let cell = |index| match raft.log().entry(index) {
        None if index < status.first_index => Cell::InSnapshot,
        None => Cell::Empty,
        Some(entry) => Cell::Entry {
            term: entry.term,
            word: word(entry),
            safety: match () {
                // With a rule turned off, even a committed entry may be on no disk.
                () if index > status.durable_index => Safety::Volatile,
                () if index <= status.commit => Safety::Committed,
                () => Safety::Durable,
            },
        },
    };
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
        cells: (first..=last).map(cell).collect(),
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

/// Groups adjacent columns that contain the same set of terms.
fn bands(rows: &[RaftRow], columns: usize) -> Vec<TermBand> {
    let terms_at = |column: usize| {
        let terms = rows.iter().filter_map(|row| match row.cells.get(column)? {
            Cell::Entry { term, .. } => Some(*term),
            Cell::Empty | Cell::InSnapshot => None,
        });
        let mut terms: Vec<u64> = terms.collect();
        terms.shared_sort();
        terms.dedup();
        terms
    };
    let mut bands: Vec<TermBand> = Vec::new();
    for column in 0..columns {
        let terms = terms_at(column);
        match bands.last_mut() {
            Some(band) if band.terms == terms => band.to = column + 1,
            _ => bands.push(TermBand { terms, from: column, to: column + 1 }),
        }
    }
    bands
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use switchyard_actions::testing::{job, pass, world};
    use switchyard_sim::Command;

    #[test]
    fn logs_agree_and_are_committed_when_nothing_is_wrong() {
        let world = world(2, vec![job(7, "a", 1, 10, 1)], 60);
        let view = RaftView::of(&world, None);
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
        assert_eq!(view.entries.len(), view.columns);
        let said: Vec<&str> = view.entries.iter().flatten().map(|(_, said)| said.as_str()).collect();
        for sentence in ["Job 7 is accepted.", "Job 7 starts on n1 (attempt 1).", "Job 7 completed."] {
            assert!(said.contains(&sentence), "{sentence} in {said:?}");
        }
        for word in ["job", "start", "end", "up"] {
            assert!(words.contains(&word), "{word} in {words:?}");
        }
    }

    #[test]
    fn a_dead_replica_shows_what_its_disk_holds_and_a_new_term_begins_a_band() {
        let mut world = world(2, vec![job(7, "a", 1, 10, 1)], 60);
        let old = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(old)).unwrap();
        pass(&mut world, 30);
        let view = RaftView::of(&world, None);
        let dead = &view.rows[old.index()];
        assert_eq!(dead.role, "down");
        let kept = dead.cells.first();
        assert!(matches!(kept, Some(Cell::Entry { safety: Safety::Durable, .. })), "{kept:?}");
        assert_eq!(dead.cells.last(), Some(&Cell::Empty), "the no-op of the new term is not on its disk");
        assert_eq!(view.bands.len(), 2);
        assert_eq!(view.bands.last().unwrap().to, view.columns);
        assert!(view.rows.iter().filter(|row| row.matched.is_some()).count() == 3);
    }

    #[test]
    fn where_logs_disagree_the_band_has_both_terms() {
        let mut view = RaftView::of(&world(2, vec![], 30), None);
        view.rows[4].cells[1] = Cell::Entry { term: 2, word: "no-op", safety: Safety::Durable };
        let terms: Vec<_> = bands(&view.rows, 2).into_iter().map(|band| band.terms).collect();
        assert_eq!(terms, [vec![1], vec![1, 2]]);
    }

    #[test]
    fn only_the_last_columns_of_a_long_log_are_shown() {
        let jobs = (1..=30).map(|id| job(id, "a", id, 5, 1)).collect();
        let view = RaftView::of(&world(4, jobs, 200), None);
        assert_eq!(view.columns, 40);
        assert!(view.first > 40);
    }
}
