//! What a leader sends to each follower: as many entries as its window allows, an empty append when needed,
//! or a snapshot if the entries were compacted.
//!
//! Sending is deferred until the driver asks for its [`Ready`](crate::Ready), so that proposals are batched.

use rand::Rng;

use crate::config::Config;
use crate::log::Log;
use crate::message::{Body, Entry, Index, PeerId};
use crate::progress::{Progress, ProgressState};
use crate::raw_node::{RawNode, RoleState};

/// Whether there is a message to send to this follower.
fn should_send(progress: &Progress, log: &Log, config: &Config) -> bool {
    let paused = progress.is_paused(config);
    let entries = progress.next <= log.last_index() && !paused;
    match progress.state {
        ProgressState::Probe => !paused && (entries || progress.needs_probe),
        ProgressState::Replicate if progress.next < log.first_index() => entries || progress.needs_probe,
        ProgressState::Replicate => entries || progress.needs_probe || progress.commit_sent < log.commit(),
        ProgressState::Snapshot => false,
    }
}

/// The next append for this follower, or the snapshot if the log no longer has what the append would begin with.
fn next_message(progress: &mut Progress, log: &Log, config: &Config, round: u64) -> Body {
    if let Some(snapshot) = log.snapshot().filter(|_| progress.next < log.first_index()) {
        progress.on_snapshot_sent(snapshot.index, round);
        return Body::Snapshot { snapshot: snapshot.clone(), round };
    }
    let prev_index = progress.next - 1;
    let (entries, bytes) = if progress.is_paused(config) {
        (Vec::new(), 0)
    } else {
        let limit = config.max_entries_per_message as Index;
        let entries = log.entries(progress.next, prev_index.saturating_add(limit));
        let (count, bytes) = fitting(entries.clone(), config.max_bytes_per_message);
        (entries.take(count).cloned().collect(), bytes)
    };
    progress.on_sent(entries.last().map(|entry| entry.index), bytes, log.commit());
    let prev_term = log.term_at(prev_index);
    debug_assert!(prev_term.is_some(), "a follower's next index is at most one past the leader's log");
    Body::Append { prev_index, prev_term: prev_term.unwrap_or(0), entries, commit: log.commit(), round }
}

/// The count and total size of the leading entries that fit in `limit` bytes. The first always fits.
fn fitting<'a>(entries: impl ExactSizeIterator<Item = &'a Entry>, limit: usize) -> (usize, usize) {
    let (all, mut sum) = (entries.len(), 0);
    for (count, entry) in entries.enumerate() {
        let bytes = entry.command().len();
        if count > 0 && bytes > limit.saturating_sub(sum) {
            return (count, sum);
        }
        sum += bytes;
    }
    (all, sum)
}

impl<R: Rng> RawNode<R> {
    /// Whether an append is due to anyone.
    pub(crate) fn should_send_append(&self) -> bool {
        match &self.role {
            RoleState::Leader(leader_state) => {
                leader_state.progress.values().any(|progress| should_send(progress, &self.log, &self.config))
            }
            _ => false,
        }
    }

    /// Queues all appends that are due.
    pub(crate) fn send_appends(&mut self) {
        let RoleState::Leader(leader_state) = &mut self.role else {
            return;
        };
        let mut appends: Vec<(PeerId, Body)> = Vec::new();
        for (&peer, progress) in &mut leader_state.progress {
            while should_send(progress, &self.log, &self.config) {
                appends.push((peer, next_message(progress, &self.log, &self.config, self.clock)));
            }
        }
        for (peer, body) in appends {
            self.send(peer, body);
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::sync::Arc;

    use super::*;
    use crate::{HardState, Membership, Restored, Snapshot, restore};

    #[test]
    fn a_new_commit_index_alone_sends_no_snapshot_while_the_window_is_full() {
        let membership = Membership::of_voters(vec![1, 2]);
        let snapshot = Snapshot { index: 10, term: 1, membership: membership.clone(), data: Arc::default() };
        let hard_state = HardState { term: 1, vote: None, commit: 10 };
        let log =
            restore::log(Restored { hard_state, snapshot: Some(snapshot), entries: Vec::new() }, membership)
                .unwrap();
        let config = Config { max_inflight: 1, ..Config::new(1, vec![1, 2]) };
        let mut progress = Progress::new(3);
        progress.on_accepted(3, 1);
        progress.on_sent(Some(4), 1, 3);
        assert!(!should_send(&progress, &log, &config));
        progress.on_accepted(4, log.first_index());
        assert!(should_send(&progress, &log, &config));
    }
}
