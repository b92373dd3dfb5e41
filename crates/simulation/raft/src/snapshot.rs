//! Snapshots, which replace the beginning of the log. A replica takes one to compact its log, or receives one from a leader
//! that has compacted the entries that it needs.

use std::sync::Arc;

use rand::Rng;

use crate::entries::Entries;
use crate::error::{CompactError, StepError};
use crate::log::{Log, Place};
use crate::membership::Membership;
use crate::membership_log::MembershipLog;
use crate::message::{AppendOutcome, Body, Index, PeerId, Term};
use crate::raw_node::{RawNode, RoleState};

/// The state that results from applying the log up to `index`.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Snapshot {
    /// The index of the last entry that the snapshot includes.
    pub index: Index,
    /// The term of the snapshot's last entry.
    pub term: Term,
    /// The configuration as of the snapshot's last entry.
    pub membership: Membership,
    /// The serialized state machine, as the driver provided it.
    pub data: Arc<[u8]>,
}

/// Snapshots beyond this index are rejected, so that index arithmetic can't overflow.
const HIGHEST_INDEX: Index = Index::MAX / 2;

impl Log {
    /// Replaces the log up to `index` with a snapshot, but retains the last `keep` entries that it covers.
    pub(crate) fn compact(&mut self, index: Index, data: Arc<[u8]>, keep: Index) -> Result<(), CompactError> {
        if index > self.applied {
            return Err(CompactError::NotApplied { index, applied: self.applied });
        }
        let newest = self.snapshot.as_ref().map_or(0, |snapshot| snapshot.index);
        let Some(term) = self.term_at(index).filter(|_| index > newest) else {
            return Err(CompactError::NotNewer { index, newest });
        };
        let membership = Membership::clone(self.members.at(index));
        self.snapshot = Some(Snapshot { index, term, membership, data });
        self.unstable.snapshot_is_new = true;
        self.members.forget(index);
        self.forget(index.saturating_sub(keep));
        Ok(())
    }

    /// Installs a leader's snapshot that is ahead of this log or conflicts with it. The whole log is
    /// discarded, including its configurations (openraft #1808).
    fn install(&mut self, snapshot: Snapshot) {
        // Committed entries match the snapshot, but later ones may not.
        self.unstable.overwrite(self.commit + 1);
        self.unstable.snapshot_is_new = true;
        self.entries = Entries::default();
        self.start = Place { index: snapshot.index, term: snapshot.term };
        self.commit = snapshot.index;
        self.members = MembershipLog::new(snapshot.index, Arc::new(snapshot.membership.clone()));
        self.snapshot = Some(snapshot);
    }

    /// The snapshot that the state machine needs before it can apply anything, once it is on disk.
    pub(crate) fn take_snapshot(&mut self) -> Option<Snapshot> {
        let due = self
            .snapshot
            .as_ref()
            .filter(|snapshot| snapshot.index > self.applied && snapshot.index <= self.unstable.durable())?;
        self.applied = due.index;
        Some(due.clone())
    }
}

impl<R: Rng> RawNode<R> {
    /// Installs the leader's snapshot unless the log already covers it, and replies as it would to an append.
    pub(crate) fn on_snapshot(
        &mut self,
        from: PeerId,
        snapshot: Snapshot,
        round: u64,
    ) -> Result<(), StepError> {
        let Snapshot { index, term, .. } = snapshot;
        if self.log.agrees_at(index, term) {
            self.log.commit_to(index);
        } else if index <= self.log.commit() {
            return Err(StepError::CommittedConflict { from, term: self.term_and_vote.term, index });
        } else {
            self.log.install(snapshot);
        }
        // A leader has everything that is committed.
        let commit = self.log.commit();
        if let RoleState::Follower { verified } = &mut self.role {
            *verified = commit.max(*verified);
        }
        self.send(from, Body::AppendReply { outcome: AppendOutcome::Accepted { index: commit }, round });
        Ok(())
    }
}

/// Checks that a snapshot has voters, and a position that a leader of `term` could have committed.
pub(crate) fn check_snapshot(from: PeerId, term: Term, snapshot: &Snapshot) -> Result<(), StepError> {
    let is_placed = (1..=HIGHEST_INDEX).contains(&snapshot.index) && (1..=term).contains(&snapshot.term);
    if is_placed && !snapshot.membership.voters.is_empty() {
        Ok(())
    } else {
        Err(StepError::MalformedSnapshot { from, index: snapshot.index })
    }
}
