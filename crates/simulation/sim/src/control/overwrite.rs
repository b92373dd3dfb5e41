//! Notices when a leader replaces an uncommitted entry in a follower's log.

use switchyard_model::SimTime;
use switchyard_raft::{Body, Index, Message, Term};

/// The first of the entries that a replica dropped because they conflicted with the leader's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Overwrite {
    /// When the entry was replaced.
    pub at: SimTime,
    /// Its index in the log.
    pub index: Index,
    /// The term of the dropped entry.
    pub term: Term,
}

impl Overwrite {
    /// What `message` overwrites if it is accepted, in a log whose entries have the terms that `term_at` gives.
    pub(super) fn by(
        message: &Message,
        at: SimTime,
        term_at: impl Fn(Index) -> Option<Term>,
    ) -> Option<Self> {
        let Body::Append { entries, .. } = &message.body else { return None };
        entries.iter().find_map(|entry| {
            let term = term_at(entry.index).filter(|term| *term != entry.term)?;
            Some(Overwrite { at, index: entry.index, term })
        })
    }
}
