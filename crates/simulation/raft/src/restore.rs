//! Validates the state restored from disk and rebuilds the log from it.

use std::sync::Arc;

use crate::error::NewError;
use crate::log::{Log, Place};
use crate::membership::Membership;
use crate::membership_log::MembershipLog;
use crate::message::{Entry, Term};
use crate::ready::Restored;
use crate::unstable::{TermAndVote, Unstable};

/// The log as it was when the disk was last written; `initial` is the group before any change.
pub(crate) fn log(restored: Restored, initial: Membership) -> Result<Log, NewError> {
    let Restored { hard_state, snapshot, mut entries } = restored;
    let origin = snapshot
        .as_ref()
        .map_or(Place::default(), |snapshot| Place { index: snapshot.index, term: snapshot.term });
    check_entries(&entries, origin)?;
    // If entries from before the snapshot were kept, the first of them says where the log begins.
    let start = match entries.first() {
        Some(first) if first.index <= origin.index => {
            let first = entries.remove(0);
            Place { index: first.index, term: first.term }
        }
        _ => origin,
    };
    let last = entries.last().map_or(start, |entry| Place { index: entry.index, term: entry.term });
    if last.term > hard_state.term {
        return Err(NewError::TermBehindLog { term: hard_state.term, last_term: last.term });
    }
    if hard_state.commit > last.index {
        return Err(NewError::CommitBeyondLog { commit: hard_state.commit, last_index: last.index });
    }
    let membership = snapshot.as_ref().map_or(initial, |snapshot| snapshot.membership.clone());
    let mut members = MembershipLog::new(origin.index, Arc::new(membership));
    for entry in entries.iter().filter(|entry| entry.index > origin.index) {
        members.note(entry);
    }
    let term_and_vote = TermAndVote { term: hard_state.term, vote: hard_state.vote };
    Ok(Log {
        start,
        entries: entries.into_iter().collect(),
        commit: hard_state.commit.max(origin.index),
        applied: 0,
        snapshot,
        members,
        unstable: Unstable::new(last.index, term_and_vote),
    })
}

/// Checks that the entries are consecutive, that their terms never decrease, and that they connect to
/// `origin`, the snapshot's position (zeros if there is none).
fn check_entries(entries: &[Entry], origin: Place) -> Result<(), NewError> {
    let Some(first) = entries.first() else {
        return Ok(());
    };
    let follows = first.index == origin.index + 1;
    if first.index == 0 || (first.index > origin.index && !follows) {
        return Err(NewError::Gap { expected: origin.index + 1, found: first.index });
    }
    let mut previous: Term = if follows { origin.term.max(1) } else { 1 };
    for (expected, entry) in (first.index..).zip(entries) {
        if entry.index != expected {
            return Err(NewError::Gap { expected, found: entry.index });
        }
        if entry.term < previous {
            return Err(NewError::FallingTerm { index: expected, term: entry.term, previous });
        }
        previous = entry.term;
    }
    let at_origin =
        usize::try_from(origin.index.saturating_sub(first.index)).ok().and_then(|at| entries.get(at));
    if !follows && at_origin.map(|entry| entry.term) != Some(origin.term) {
        return Err(NewError::SnapshotOffLog { index: origin.index, term: origin.term });
    }
    Ok(())
}
