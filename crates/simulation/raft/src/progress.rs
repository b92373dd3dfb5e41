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
    /// The follower's durable log is known to match the leader's up to this index. It never decreases within
    /// a term.
    pub(crate) matched: Index,
    /// The next entry to send; `matched < next`. In `Replicate` it runs ahead of the answers.
    pub(crate) next: Index,
    pub(crate) state: ProgressState,
    /// In the `Snapshot` state, the tick at which the snapshot was sent.
    pub(crate) snapshot_sent: u64,
    /// In `Probe`, whether an append is in flight. A heartbeat reply clears it, in case the append was lost.
    pub(crate) waiting: bool,
    /// In `Probe`, the last entry of the latest append, or 0 if it had none.
    pub(crate) last_probed: Index,
    pub(crate) inflight: Inflight,
    /// Whether to send an append even without entries, to learn the follower's position.
    pub(crate) needs_probe: bool,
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
            state: ProgressState::Probe,
            snapshot_sent: 0,
            waiting: false,
            last_probed: 0,
            inflight: Inflight::default(),
            needs_probe: true,
            commit_sent: 0,
            answered: None,
        }
    }

    /// Whether entries must wait for an answer to earlier ones.
    pub(crate) fn is_paused(&self, config: &Config) -> bool {
        match self.state {
            ProgressState::Probe => self.waiting,
            ProgressState::Replicate => {
                self.inflight.len() >= config.max_inflight
                    || self.inflight.bytes() >= config.max_inflight_bytes
            }
            ProgressState::Snapshot => true,
        }
    }

    /// Records a sent append. `last` is the index of its last entry, if it has any.
    pub(crate) fn on_sent(&mut self, last: Option<Index>, bytes: usize, commit: Index) {
        self.needs_probe = false;
        self.commit_sent = self.commit_sent.max(commit);
        match self.state {
            ProgressState::Probe => (self.waiting, self.last_probed) = (true, last.unwrap_or(0)),
            ProgressState::Replicate => {
                if let Some(last) = last {
                    self.next = last + 1;
                    self.inflight.add(last, bytes);
                }
            }
            ProgressState::Snapshot => {}
        }
    }

    /// Records that a snapshot up to `index` was sent at tick `now`.
    pub(crate) fn on_snapshot_sent(&mut self, index: Index, now: u64) {
        self.state = ProgressState::Snapshot;
        self.snapshot_sent = now;
        self.next = index + 1;
        self.needs_probe = false;
        self.inflight.clear();
        self.commit_sent = self.commit_sent.max(index);
    }

    /// Records that the follower accepted entries up to `index`. While a snapshot is in flight, replication
    /// resumes only if the leader's log, which starts at `first`, can continue from there (etcd raft #110).
    pub(crate) fn on_accepted(&mut self, index: Index, first: Index) {
        if index < self.matched {
            return;
        }
        self.matched = index;
        self.next = self.next.max(index + 1);
        self.inflight.free_to(index);
        if self.state == ProgressState::Probe || (self.state == ProgressState::Snapshot && index + 1 >= first)
        {
            self.state = ProgressState::Replicate;
            self.waiting = false;
            self.next = index + 1;
            self.inflight.clear();
        }
    }

    /// Records that the follower rejected the append after `prev_index`. The logs match at most up to `hint`.
    /// Returns false if the rejection is stale: it contradicts newer replies, or isn't for the current probe.
    pub(crate) fn on_rejected(&mut self, prev_index: Index, hint: Index) -> bool {
        if prev_index <= self.matched {
            return false;
        }
        match self.state {
            ProgressState::Snapshot => return false,
            ProgressState::Replicate => {
                self.state = ProgressState::Probe;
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
        self.needs_probe = true;
        true
    }

    /// Probes again if the follower may lack entries, since an append may have been lost. Snapshots are large
    /// and slow, so after sending one it first waits `timeout_ticks` ticks.
    pub(crate) fn on_heartbeat_reply(&mut self, last: Index, now: u64, timeout_ticks: u32) {
        if self.state == ProgressState::Snapshot {
            if now - self.snapshot_sent < u64::from(timeout_ticks) {
                return;
            }
            self.state = ProgressState::Probe;
        }
        if self.matched < last || self.state == ProgressState::Probe {
            self.waiting = false;
            self.needs_probe = true;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// etcd #1207, CCF #5991: an old rejection must not move anything.
    #[test]
    fn stale_rejections_are_ignored() {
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
        assert_eq!((replicating.state, replicating.next), (ProgressState::Replicate, 10));
        assert!(replicating.on_rejected(9, 0));
        assert_eq!((replicating.state, replicating.next), (ProgressState::Probe, 9));
    }

    #[test]
    fn a_hint_always_backs_off_but_never_below_the_match_index() {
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

    /// etcd raft #84, #110: any acceptance that the log can continue from ends the wait for a snapshot.
    #[test]
    fn replication_pauses_while_a_snapshot_is_pending() {
        let mut progress = Progress::new(20);
        progress.on_snapshot_sent(20, 100);
        assert!(progress.is_paused(&Config::new(1, vec![1, 2])) && !progress.on_rejected(20, 3));
        progress.on_accepted(5, 12);
        assert_eq!((progress.state, progress.matched, progress.next), (ProgressState::Snapshot, 5, 21));
        progress.on_accepted(11, 12);
        assert_eq!((progress.state, progress.next), (ProgressState::Replicate, 12));

        progress.on_snapshot_sent(20, 100);
        progress.on_heartbeat_reply(30, 109, 10);
        assert_eq!(progress.state, ProgressState::Snapshot);
        progress.on_heartbeat_reply(30, 110, 10);
        assert_eq!((progress.state, progress.next, progress.needs_probe), (ProgressState::Probe, 21, true));
    }
}
