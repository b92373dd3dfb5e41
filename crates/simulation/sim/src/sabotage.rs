//! Deliberate bugs: the rules that can be broken, each with the invariant that must detect it.
//!
//! They prove that the checker can fail. `switchyard check --sabotage all` breaks each rule in turn, and must find a
//! violation of the invariant that is named here. If another rule [backs it up](Sabotage::backed_by), both are broken
//! together.

use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use switchyard_raft::{Index, Rule, Rules};

use crate::check::Invariant;
use crate::disk::DiskRule;
use crate::scenario_syntax::{SpellingError, Word};

/// The layer that a rule belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// The Raft core.
    Consensus(Rule),
    /// A replica's disk.
    Disk(DiskRule),
    /// The rest of the cluster.
    Cluster,
}

macro_rules! sabotages {
    ($($variant:ident $word:literal $layer:expr, $catcher:ident $rule:literal)+) => {
        /// A rule that can be broken.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Sabotage {
            $(#[doc = $rule] $variant,)+
        }

        impl Sabotage {
            /// Every rule, from the log layer upward.
            pub const ALL: [Sabotage; [$($word),+].len()] = [$(Sabotage::$variant),+];

            /// The word for it in scenario files and on the command line.
            pub const fn word(self) -> &'static str {
                match self { $(Sabotage::$variant => $word),+ }
            }

            /// The rule that is broken.
            pub const fn rule(self) -> &'static str {
                match self { $(Sabotage::$variant => $rule),+ }
            }

            /// The layer that a rule belongs to.
            pub const fn layer(self) -> Layer {
                match self { $(Sabotage::$variant => $layer),+ }
            }

            /// The invariant that must detect the broken rule.
            pub const fn caught_by(self) -> Invariant {
                match self { $(Sabotage::$variant => Invariant::$catcher),+ }
            }
        }
    };
}

sabotages! {
    DurableVotes "durable_votes" Layer::Consensus(Rule::DurableVotes), PersistBeforeSend
        "A vote is written to disk before it is granted or requested."
    OneVotePerTerm "one_vote_per_term" Layer::Consensus(Rule::OneVotePerTerm), SingleVote
        "A replica that steps down within a term keeps its vote."
    UpToDateVotes "up_to_date_votes" Layer::Consensus(Rule::UpToDateVotes), LeaderCompleteness
        "A replica only votes for a candidate whose log is at least as up to date as its own."
    ElectionMajority "election_majority" Layer::Consensus(Rule::ElectionMajority), QuorumElects
        "Electing a leader takes a majority of the voters."
    CurrentVotes "current_votes" Layer::Consensus(Rule::CurrentVotes), QuorumElects
        "A vote only counts in the term it was granted for."
    CommitMajority "commit_majority" Layer::Consensus(Rule::CommitMajority), CommitRule
        "Committing an entry takes a majority of the voters."
    OwnTermCommits "own_term_commits" Layer::Consensus(Rule::OwnTermCommits), CommitRule
        "A leader never commits entries from previous terms by counting replicas."
    DurableAcks "durable_acks" Layer::Consensus(Rule::DurableAcks), PersistBeforeSend
        "An entry only counts toward a quorum once it is on disk."
    CutOnlyConflicts "cut_only_conflicts" Layer::Consensus(Rule::CutOnlyConflicts), CommittedStays
        "A log is only truncated where it conflicts with the leader's."
    PreVote "pre_vote" Layer::Consensus(Rule::PreVote), NoDisruption
        "A replica holds a pre-vote before it increments its term."
    LeaderStickiness "leader_stickiness" Layer::Consensus(Rule::LeaderStickiness), NoDisruption
        "A replica that still hears from its leader does not vote for another candidate."
    CheckQuorum "check_quorum" Layer::Consensus(Rule::CheckQuorum), LeaderStepsDown
        "A leader steps down when it cannot reach a quorum."
    ReadsAwaitTerm "reads_await_term" Layer::Consensus(Rule::ReadsAwaitTerm), FreshReads
        "A new leader only serves reads once its own first entry is committed."
    ReadsAskQuorum "reads_ask_quorum" Layer::Consensus(Rule::ReadsAskQuorum), FreshReads
        "A leader confirms its leadership with a quorum before it serves a read."
    FreshReadRounds "fresh_read_rounds" Layer::Consensus(Rule::FreshReadRounds), FreshReads
        "A read is only confirmed by a round that started after the read arrived."
    LeaseFromSending "lease_from_sending" Layer::Consensus(Rule::LeaseFromSending), LeaseDisjoint
        "A leader's lease starts when it sends a message, not when the reply arrives."
    TransferEndsLease "transfer_ends_lease" Layer::Consensus(Rule::TransferEndsLease), LeaseDisjoint
        "A leader gives up its lease when it transfers leadership."
    TimelyTransfers "timely_transfers" Layer::Consensus(Rule::TimelyTransfers), NoDisruption
        "A replica ignores a stale request to take over leadership."
    IgnoreOldRejections "ignore_old_rejections" Layer::Consensus(Rule::IgnoreOldRejections), CommittedStays
        "A leader ignores a rejection that a later acknowledgment has superseded."
    WatchDisk "watch_disk" Layer::Consensus(Rule::WatchDisk), LeaderStepsDown
        "A leader steps down when its disk hangs."
    JointChanges "joint_changes" Layer::Consensus(Rule::JointChanges), LeaderCompleteness
        "During a membership change, decisions need a majority of both the old and the new voters."
    OneChangeAtATime "one_change_at_a_time" Layer::Consensus(Rule::OneChangeAtATime), LeaderCompleteness
        "A membership change waits until the previous one has finished."
    AcknowledgeAfterFsync "acknowledge_after_fsync" Layer::Disk(DiskRule::AcknowledgeAfterFsync), PersistBeforeSend
        "Nothing is acknowledged before its fsync has succeeded."
    StopAfterFailedFsync "stop_after_failed_fsync" Layer::Disk(DiskRule::StopAfterFailedFsync), PromisesKept
        "The process stops after a failed fsync, because a retry would report success for lost data."
    VerifyChecksums "verify_checksums" Layer::Disk(DiskRule::VerifyChecksums), PromisesKept
        "A record is only accepted if its checksum is valid."
    KeepAcknowledged "keep_acknowledged" Layer::Disk(DiskRule::KeepAcknowledged), PromisesKept
        "Recovery only truncates data that was never acknowledged."
    NewFileDurableFirst "new_file_durable_first" Layer::Disk(DiskRule::NewFileDurableFirst), PromisesKept
        "A new file is synced to disk before it replaces the old one."
    RequeueWaitsForTheLease "requeue_waits_for_the_lease" Layer::Cluster, RunsOnce
        "A job on an unresponsive node is only requeued once the node's lease has expired."
    NewLeadersWait "new_leaders_wait" Layer::Cluster, RunsOnce
        "A new leader waits out any leases that its predecessor may have granted."
    AgentsFenceThemselves "agents_fence_themselves" Layer::Cluster, RunsOnce
        "A node stops its jobs when its lease expires."
    LeasesCountFromSending "leases_count_from_sending" Layer::Cluster, RunsOnce
        "A node's lease starts when it sends a heartbeat, not when the reply arrives."
    StoppedStaysStopped "stopped_stays_stopped" Layer::Cluster, RunsOnce
        "An attempt that has stopped on a node never restarts there, however late a launch request arrives."
    LeadersNeedALease "leaders_need_a_lease" Layer::Cluster, LeaseDisjoint
        "A leader only acts while it holds a lease from a quorum."
    LeadersCatchUp "leaders_catch_up" Layer::Cluster, AcceptedSurvives
        "A new leader only acts once it has applied everything committed before its term."
    AnswersWaitForCommit "answers_wait_for_commit" Layer::Cluster, AcceptedSurvives
        "A client gets its reply when the request is committed, not when it is appended."
    RequestsCountOnce "requests_count_once" Layer::Cluster, ExactlyOnce
        "A retried request is recognized by its sequence number and has no further effect."
    JobsEndWithAllParts "jobs_end_with_all_parts" Layer::Cluster, EndsOnce
        "A job only ends when it has ended on all its nodes."
    RequeuedJobsHoldNothing "requeued_jobs_hold_nothing" Layer::Cluster, Conserved
        "A requeued job releases all its resources."
    GangsStartWhole "gangs_start_whole" Layer::Cluster, GangWhole
        "A job starts on all its nodes or not at all."
    ReservationsHold "reservations_hold" Layer::Cluster, ReservationKept
        "A job is only backfilled if it does not delay the reservation of the first job in the queue."
    LimitsNotRuntimes "limits_not_runtimes" Layer::Cluster, ReservationKept
        "The scheduler plans with requested time limits and never sees true runtimes."
    BorrowingLimitsHold "borrowing_limits_hold" Layer::Cluster, QuotaLimits
        "Under Kueue, Volcano and KAI, a team never borrows more GPUs than its borrowing limit."
}

impl Sabotage {
    /// Another rule that prevents the same harm. Only with both broken does anything go wrong.
    pub const fn backed_by(self) -> Option<Sabotage> {
        match self {
            Sabotage::IgnoreOldRejections => Some(Sabotage::CutOnlyConflicts),
            Sabotage::JointChanges => Some(Sabotage::OneChangeAtATime),
            Sabotage::OneChangeAtATime => Some(Sabotage::JointChanges),
            _ => None,
        }
    }
}

/// A set of broken rules.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Broken(u64);

impl Broken {
    pub(crate) const fn has(self, sabotage: Sabotage) -> bool {
        self.0 & 1 << sabotage as u8 != 0
    }

    /// Returns the set with `sabotage` added or removed.
    pub(crate) const fn set(self, sabotage: Sabotage, broken: bool) -> Self {
        let bit = 1 << sabotage as u8;
        Broken(if broken { self.0 | bit } else { self.0 & !bit })
    }

    /// The broken rules that belong to the Raft core.
    pub(crate) fn of_consensus(self) -> Rules {
        let rule = |sabotage: Sabotage| match sabotage.layer() {
            Layer::Consensus(rule) if self.has(sabotage) => Some(rule),
            _ => None,
        };
        Sabotage::ALL.into_iter().filter_map(rule).collect()
    }

    /// The broken rules that belong to the disks.
    pub(crate) fn of_disks(self) -> impl Iterator<Item = DiskRule> {
        Sabotage::ALL.into_iter().filter_map(move |sabotage| match sabotage.layer() {
            Layer::Disk(rule) if self.has(sabotage) => Some(rule),
            _ => None,
        })
    }
}

/// The broken rules by log index. Replicas apply an entry at different times, or again after a restart, and
/// must all reach the same cluster state.
#[derive(Clone, Debug, Default)]
pub(crate) struct BrokenSince(Vec<(Index, Broken)>);

impl BrokenSince {
    /// Entries after this one are applied with these rules broken.
    pub(crate) fn turn(&mut self, after: Index, broken: Broken) {
        self.0.push((after, broken));
    }

    /// The rules that are broken for an entry.
    pub(crate) fn at(&self, index: Index) -> Broken {
        self.0.iter().rev().find(|(after, _)| index > *after).map(|(_, broken)| *broken).unwrap_or_default()
    }
}

impl<'a> FromIterator<&'a Sabotage> for Broken {
    fn from_iter<T: IntoIterator<Item = &'a Sabotage>>(all: T) -> Self {
        Broken(all.into_iter().fold(0, |set, sabotage| set | 1 << *sabotage as u8))
    }
}

impl FromStr for Sabotage {
    type Err = SpellingError;

    fn from_str(word: &str) -> Result<Self, SpellingError> {
        SpellingError::choose("rule", word, &Sabotage::ALL, Sabotage::word)
    }
}

impl Serialize for Sabotage {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.word())
    }
}

impl<'de> Deserialize<'de> for Sabotage {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_str(Word::new("the name of a rule"))
    }
}
