//! What a leader knows about one follower's log, and what it may send next.

use crate::config::Config;
use crate::inflight::Inflight;
use crate::message::Index;

/// How a leader replicates its log to one follower.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum ProgressState {
    /// The leader doesn't know where the logs match, so it sends one append at a time until one is accepted.
    Probe,
    /// The logs match, so the leader pipelines appends without waiting for replies.
    Replicate,
    /// A snapshot is in flight. The leader sends no entries until it is accepted or presumed lost.
    Snapshot,
}

/// One follower as its leader sees it.
#[derive(Debug, Clone)]
pub(crate) struct Progress {
    /// The logs agree up to here, on the follower's disk. Raised by accepting answers; never falls within a term.
    pub(crate) matched: Index,
    /// The next entry to send; `matched < next`. In `Replicate` it runs ahead of the answers.
    pub(crate) next: Index,
    pub(crate) pace: ProgressState,
    /// In `Snapshot`: the tick at which it was sent.
    pub(crate) snapshot_sent: u64,
    /// In `Probe`: one append is on its way. A sign of life lifts it, in case that append was lost.
    pub(crate) waiting: bool,
    pub(crate) inflight: Inflight,
    /// An append is due even if it has no entries, to find out where the follower stands.
    pub(crate) nudge: bool,
    /// The highest commit index that an append told the follower.
    pub(crate) commit_sent: Index,
    /// The newest round that the follower answered.
    pub(crate) answered: Option<u64>,
}

impl Progress {
    /// A follower about which nothing is known, for a leader whose log ends at `last`.
    pub(crate) fn new(last: Index) -> Self {
        Self {
            matched: 0,
            next: last + 1,
            pace: ProgressState::Probe,
            snapshot_sent: 0,
            waiting: false,
            inflight: Inflight::default(),
            nudge: true,
            commit_sent: 0,
            answered: None,
        }
    }

    /// Whether entries must wait for an answer to earlier ones.
    pub(crate) fn is_paused(&self, config: &Config) -> bool {
        match self.pace {
            ProgressState::Probe => self.waiting,
            ProgressState::Replicate => {
                self.inflight.len() >= config.max_inflight
                    || self.inflight.bytes() >= config.max_inflight_bytes
            }
            ProgressState::Snapshot => true,
        }
    }

    /// An append with entries up to `last` (if it had any), of so many bytes, goes out.
    pub(crate) fn on_sent(&mut self, last: Option<Index>, bytes: usize, commit: Index) {
        self.nudge = false;
        self.commit_sent = self.commit_sent.max(commit);
        match self.pace {
            ProgressState::Probe => self.waiting = true,
            ProgressState::Replicate => {
                if let Some(last) = last {
                    self.next = last + 1;
                    self.inflight.add(last, bytes);
                }
            }
            ProgressState::Snapshot => {}
        }
    }

    /// A snapshot of everything up to `index` goes out at tick `now`.
    pub(crate) fn on_snapshot_sent(&mut self, index: Index, now: u64) {
        self.pace = ProgressState::Snapshot;
        self.snapshot_sent = now;
        self.next = index + 1;
        self.nudge = false;
        self.inflight.clear();
        self.commit_sent = self.commit_sent.max(index);
    }

    /// The follower accepted everything up to `index`. The leader's log reaches back to `first`: while a snapshot is on its way,
    /// an older acceptance ends the wait only if the log can go on from there (etcd raft #110).
    pub(crate) fn on_accepted(&mut self, index: Index, first: Index) {
        if index < self.matched {
            return;
        }
        self.matched = index;
        self.next = self.next.max(index + 1);
        self.inflight.free_to(index);
        if self.pace == ProgressState::Probe || (self.pace == ProgressState::Snapshot && index + 1 >= first) {
            self.pace = ProgressState::Replicate;
            self.waiting = false;
            self.next = index + 1;
            self.inflight.clear();
        }
    }

    /// The follower rejected an append that followed `prev_index`; at best the logs agree at `hint`. Returns false for
    /// an answer from the past: one that contradicts what is known since, or that doesn't answer the current probe.
    pub(crate) fn on_rejected(&mut self, prev_index: Index, hint: Index) -> bool {
        if prev_index <= self.matched {
            return false;
        }
        match self.pace {
            ProgressState::Snapshot => return false,
            ProgressState::Replicate => {
                self.pace = ProgressState::Probe;
                self.next = self.matched + 1;
                self.inflight.clear();
            }
            ProgressState::Probe => {
                if prev_index != self.next - 1 {
                    return false;
                }
                self.next = prev_index.min(hint.saturating_add(1)).max(self.matched + 1);
            }
        }
        self.waiting = false;
        self.nudge = true;
        true
    }

    /// The follower answered a message of `round`. If it lacks entries, or isn't known to have them, look again: the append
    /// that should have brought them may be lost. So may a snapshot, but that takes long and is big: only after `patience` ticks
    /// the follower is asked where it stands.
    pub(crate) fn on_heartbeat_reply(&mut self, last: Index, now: u64, patience: u32) {
        if self.pace == ProgressState::Snapshot {
            if now - self.snapshot_sent < u64::from(patience) {
                return;
            }
            self.pace = ProgressState::Probe;
        }
        if self.matched < last || self.pace == ProgressState::Probe {
            self.waiting = false;
            self.nudge = true;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// etcd #1207, CCF #5991: an old rejection must not move anything.
    #[test]
    fn rejections_from_the_past_are_ignored() {
        let mut probing = Progress::new(10);
        probing.on_sent(None, 0, 0);
        assert!(!probing.on_rejected(7, 3));
        assert_eq!((probing.next, probing.waiting), (11, true));
        assert!(probing.on_rejected(10, 3));
        assert_eq!((probing.next, probing.waiting), (4, false));

        let mut replicating = Progress::new(10);
        replicating.on_accepted(8, 1);
        replicating.on_sent(Some(9), 1, 0);
        assert!(!replicating.on_rejected(8, 0));
        assert_eq!((replicating.pace, replicating.next), (ProgressState::Replicate, 10));
        assert!(replicating.on_rejected(9, 0));
        assert_eq!((replicating.pace, replicating.next), (ProgressState::Probe, 9));
    }

    #[test]
    fn a_hint_never_reaches_below_what_matched_nor_stands_still() {
        let mut progress = Progress::new(10);
        progress.matched = 4;
        assert!(progress.on_rejected(10, 1));
        assert_eq!(progress.next, 5);
        let mut stubborn = Progress::new(10);
        assert!(stubborn.on_rejected(10, Index::MAX));
        assert_eq!(stubborn.next, 10);
    }

    #[test]
    fn the_window_fills_and_frees() {
        let mut progress = Progress::new(0);
        progress.on_accepted(0, 1);
        let config = Config { max_inflight: 3, max_inflight_bytes: 50, ..Config::new(1, vec![1, 2]) };
        for last in [2, 4, 6] {
            assert!(!progress.is_paused(&config));
            progress.on_sent(Some(last), 10, 0);
        }
        assert!(progress.is_paused(&config));
        assert!(progress.is_paused(&Config { max_inflight: 9, max_inflight_bytes: 30, ..config.clone() }));
        assert!(!progress.is_paused(&Config { max_inflight: 9, ..config }));
        progress.on_accepted(4, 1);
        assert_eq!(progress.inflight.bytes(), 10);
        assert_eq!((progress.inflight.len(), progress.next), (1, 7));
        progress.on_accepted(2, 1);
        assert_eq!(progress.matched, 4);
    }

    /// etcd raft #84, #110: a follower leaves the wait for a snapshot by whatever connects it with the log again.
    #[test]
    fn a_snapshot_is_awaited_until_the_log_can_go_on() {
        let mut progress = Progress::new(20);
        progress.on_snapshot_sent(20, 100);
        assert!(progress.is_paused(&Config::new(1, vec![1, 2])) && !progress.on_rejected(20, 3));
        progress.on_accepted(5, 12);
        assert_eq!((progress.pace, progress.matched, progress.next), (ProgressState::Snapshot, 5, 21));
        progress.on_accepted(11, 12);
        assert_eq!((progress.pace, progress.next), (ProgressState::Replicate, 12));

        progress.on_snapshot_sent(20, 100);
        progress.on_heartbeat_reply(30, 109, 10);
        assert_eq!(progress.pace, ProgressState::Snapshot);
        progress.on_heartbeat_reply(30, 110, 10);
        assert_eq!((progress.pace, progress.next, progress.nudge), (ProgressState::Probe, 21, true));
    }
}
