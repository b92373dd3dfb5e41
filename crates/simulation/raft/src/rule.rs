//! The rules that keep Raft safe and available. Each one can be deliberately broken.
//!
//! A check that has never failed proves little. Breaking a rule on purpose must cause the harm that the rule prevents, and
//! the invariant checker must notice. Outside such experiments, leave [`Config::broken`](crate::Config::broken) empty.

/// A rule of the protocol. Each variant describes what goes wrong without it, and cites real bugs or the Raft literature.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Rule {
    /// The term and vote are durable before a vote is requested, granted or counted. Otherwise a restarted replica can vote
    /// twice in a term, which elects two leaders (PySyncObj #202, NodeDB #161).
    DurableVotes,
    /// A replica that steps down within a term keeps its vote. Otherwise a delayed request can get a second vote (CCF
    /// #5891).
    OneVotePerTerm,
    /// A replica votes only for a candidate whose log is at least as up to date as its own. Otherwise a leader can lack
    /// committed entries (Raft paper, 5.4.1).
    UpToDateVotes,
    /// It takes more than half of the voters to elect a leader. Otherwise both sides of a partition elect one.
    ElectionMajority,
    /// A vote counts only in the term for which it was granted. Otherwise one voter can help elect two candidates (akka-raft
    /// #45).
    CurrentVotes,
    /// It takes more than half of the voters to commit an entry. Otherwise the next leader may never have heard of it
    /// (openraft #1802).
    CommitMajority,
    /// A leader commits by counting replicas only for entries of its own term. Otherwise committed entries can be
    /// overwritten (Raft paper, figure 8; logcabin #44).
    OwnTermCommits,
    /// A follower commits only entries that are known to match the current leader's log. Otherwise it can commit entries
    /// that are about to be overwritten (copycat #265, CCF #8172).
    VerifiedCommits,
    /// A follower acknowledges only the entries that were compared, not its whole log. Otherwise the leader counts entries
    /// that the follower doesn't have (CCF #6001).
    ExactAcks,
    /// Entries count toward a commit only once they are durable, on followers and on the leader. Otherwise a power failure
    /// can lose committed entries (NATS #7564, etcd #14370).
    DurableAcks,
    /// A log is truncated only at a real conflict. Otherwise a delayed append can remove acknowledged entries (akka-raft
    /// #66, old-raft-rs #113).
    CutOnlyConflicts,
    /// The leader ignores rejections that contradict a later acknowledgment. Otherwise it loses track of what its followers
    /// have (etcd #1207, CCF #5991).
    IgnoreOldRejections,
    /// A replica holds a pre-vote before it raises its term. Otherwise a replica that was partitioned deposes a healthy
    /// leader when it reconnects (Raft thesis, 9.6).
    PreVote,
    /// A replica that hears from its leader votes for no other candidate. Otherwise two replicas can depose each other
    /// forever (Cloudflare, November 2020), and leases are unsafe (Raft thesis, 4.2.3).
    LeaderStickiness,
    /// A leader that can't reach a quorum steps down and stops sending heartbeats. Otherwise it keeps some replicas from
    /// voting for a new leader, although it can't commit (openraft #2080, cockroach #79699).
    CheckQuorum,
    /// A lease starts when the leader sends a message, not when the reply arrives. Otherwise it outlasts the leader
    /// stickiness that it depends on (sofa-jraft #34).
    LeaseFromSending,
    /// A leader whose disk stalls steps down. Otherwise it remains the leader although it can't make progress
    /// (hashicorp/raft #503, tikv #19626).
    WatchDisk,
    /// A new leader serves reads only once its own first entry is applied. Otherwise it can miss the last entries that its
    /// predecessor committed (etcd #7331).
    ReadsAwaitTerm,
    /// A leader confirms its leadership with a quorum before it serves a read. Otherwise a partitioned leader returns stale
    /// data (etcd #741).
    ReadsAskQuorum,
    /// Only replies to a round that began after a read request can confirm that read. Otherwise delayed replies allow stale
    /// reads (etcd #20418).
    FreshReadRounds,
    /// A leader gives up its lease when it tells another replica to take over. Otherwise two leaders can serve reads
    /// (raft-rs #234, etcd #12704).
    TransferEndsLease,
    /// A replica ignores a request to take over if the leader has since appended entries, or if the request is from another
    /// term. Otherwise a delayed request deposes a leader that abandoned the transfer long ago (raft #99).
    TimelyTransfers,
    /// A change of voters goes through a joint configuration, in which both sets of voters must agree. Otherwise the old
    /// voters can elect their own leader (Raft thesis, 4.3).
    JointChanges,
    /// A membership change waits for the previous one to finish. Otherwise it can skip a configuration that other replicas
    /// still use (openraft #1808, copycat #23).
    OneChangeAtATime,
}

impl Rule {
    /// All rules, in the order in which they are declared.
    pub const ALL: [Self; 24] = [
        Self::DurableVotes,
        Self::OneVotePerTerm,
        Self::UpToDateVotes,
        Self::ElectionMajority,
        Self::CurrentVotes,
        Self::CommitMajority,
        Self::OwnTermCommits,
        Self::VerifiedCommits,
        Self::ExactAcks,
        Self::DurableAcks,
        Self::CutOnlyConflicts,
        Self::IgnoreOldRejections,
        Self::PreVote,
        Self::LeaderStickiness,
        Self::CheckQuorum,
        Self::LeaseFromSending,
        Self::WatchDisk,
        Self::ReadsAwaitTerm,
        Self::ReadsAskQuorum,
        Self::FreshReadRounds,
        Self::TransferEndsLease,
        Self::TimelyTransfers,
        Self::JointChanges,
        Self::OneChangeAtATime,
    ];

    const fn bit(self) -> u64 {
        1 << self as u8
    }
}

/// A set of rules. It is serialized as a list of their names.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(into = "Vec<Rule>", from = "Vec<Rule>")]
pub struct Rules(u64);

impl Rules {
    /// The empty set.
    pub const NONE: Self = Self(0);

    /// Whether `rule` is in the set.
    #[must_use]
    pub const fn contains(self, rule: Rule) -> bool {
        self.0 & rule.bit() != 0
    }

    /// Returns the set with `rule` added.
    #[must_use]
    pub const fn with(self, rule: Rule) -> Self {
        Self(self.0 | rule.bit())
    }

    /// The rules in it, in the order in which they are declared.
    pub fn iter(self) -> impl Iterator<Item = Rule> {
        Rule::ALL.into_iter().filter(move |&rule| self.contains(rule))
    }
}

impl FromIterator<Rule> for Rules {
    fn from_iter<T: IntoIterator<Item = Rule>>(rules: T) -> Self {
        rules.into_iter().fold(Self::NONE, Self::with)
    }
}

impl From<Vec<Rule>> for Rules {
    fn from(rules: Vec<Rule>) -> Self {
        rules.into_iter().collect()
    }
}

impl From<Rules> for Vec<Rule> {
    fn from(rules: Rules) -> Self {
        rules.iter().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_lists_each_rule_in_its_place() {
        for (place, rule) in Rule::ALL.into_iter().enumerate() {
            assert_eq!(rule as usize, place);
        }
        let all: Rules = Rule::ALL.into_iter().collect();
        assert_eq!(Vec::from(all), Rule::ALL);
        assert_eq!(Rules::NONE.iter().count(), 0);
    }
}
