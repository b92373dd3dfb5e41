//! The rules that make Raft safe and keep it available, each with a switch that breaks it.
//!
//! A check that never fired proves little. With a rule broken on purpose, the harm it prevents must show up, and whoever
//! watches the group must notice. Outside of such experiments [`Config::broken`](crate::Config::broken) stays empty.

/// One rule, named after what it demands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Rule {
    /// Term and vote are on disk before a vote is asked for, given or counted. Otherwise a restarted replica votes twice in a term,
    /// and two leaders rule it (PySyncObj #202, NodeDB #161).
    DurableVotes,
    /// A replica that steps down within a term keeps its vote. Otherwise a late request gets a second one (CCF #5891).
    OneVotePerTerm,
    /// Votes go only to logs that hold at least as much. Otherwise a leader lacks committed entries (Raft paper, 5.4.1).
    UpToDateVotes,
    /// It takes more than half of the voters to elect a leader. Otherwise both sides of a partition elect one.
    ElectionMajority,
    /// A grant counts only in the term for which it was given. Otherwise one voter elects two candidates (akka-raft #45).
    CurrentVotes,
    /// It takes more than half of the voters to commit an entry. Otherwise the next leader may never have heard of it
    /// (openraft #1802).
    CommitMajority,
    /// Only entries of the leader's own term are committed by counting. Otherwise they can be overwritten (Raft paper, figure 8;
    /// logcabin #44).
    OwnTermCommits,
    /// A follower commits only what this leader has compared with its own log. Otherwise it commits a tail that is
    /// about to be replaced (copycat #265, CCF #8172).
    VerifiedCommits,
    /// A follower acknowledges what was compared, not all it has. Otherwise the leader counts entries that aren't there
    /// (CCF #6001).
    ExactAcks,
    /// Entries count, for followers and leader, only once they are on disk. Otherwise a power cut takes back what was committed (NATS
    /// #7564, etcd #14370).
    DurableAcks,
    /// A log is cut only where it really differs. Otherwise a late append removes what was acknowledged (akka-raft #66,
    /// old-raft-rs #113).
    CutOnlyConflicts,
    /// Rejections that contradict what was acknowledged since are ignored. Otherwise the leader forgets what its followers hold
    /// (etcd #1207, CCF #5991).
    IgnoreOldRejections,
    /// A replica asks whether it could win before it raises the term. Otherwise one that was cut off deposes a healthy leader
    /// when it comes back (Raft thesis, 9.6).
    PreVote,
    /// A replica that hears its leader helps nobody else to power. Otherwise two replicas can take turns for ever (Cloudflare,
    /// November 2020), and no leader has a lease (Raft thesis, 4.2.3).
    LeaderStickiness,
    /// A leader that hears no quorum steps down and falls silent. Otherwise it keeps some from voting for others without being able to
    /// commit (openraft #2080, cockroach #79699).
    CheckQuorum,
    /// A lease counts from the sending of what was answered. Otherwise it outlasts the leader stickiness it rests on (sofa-jraft #34).
    LeaseFromSending,
    /// A leader whose disk doesn't finish a write steps down. Otherwise it leads a group that can't commit by it (hashicorp/raft #503,
    /// tikv #19626).
    WatchDisk,
    /// A new leader answers reads as of its own first entry. Otherwise it misses what its predecessor committed last (etcd #7331).
    ReadsAwaitTerm,
    /// A leader asks a quorum whether it still leads before it answers a read. Otherwise one that was cut off answers from the past
    /// (etcd #741).
    ReadsAskQuorum,
    /// Only answers to a round that began after the request vouch for a read. Otherwise old ones do (etcd #20418).
    FreshReadRounds,
    /// Telling another replica to take over ends the lease. Otherwise two leaders answer reads (raft-rs #234, etcd #12704).
    TransferEndsLease,
    /// A replica doesn't take over once the leader has gone on appending, or is of another term. Otherwise a late request deposes a leader that
    /// has long given up the transfer (raft #99).
    TimelyTransfers,
    /// A group changes by way of a joint configuration, in which both sets of voters must agree. Otherwise the earlier set elects a leader
    /// of its own (Raft thesis, 4.3).
    JointChanges,
    /// The next change of the group waits for the end of the one before. Otherwise a set of voters is passed over that still
    /// decides elsewhere (openraft #1808, copycat #23).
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

/// A set of rules; written as a list of their names.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(into = "Vec<Rule>", from = "Vec<Rule>")]
pub struct Rules(u64);

impl Rules {
    /// No rule.
    pub const NONE: Self = Self(0);

    /// Whether `rule` is in the set.
    #[must_use]
    pub const fn contains(self, rule: Rule) -> bool {
        self.0 & rule.bit() != 0
    }

    /// The set with `rule`.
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
