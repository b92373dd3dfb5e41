//! Bugs on purpose: a closed list of rules, each of which can be broken, and the invariant that must notice.
//!
//! A check that can't fail is worthless. `switchyard check --sabotage all` breaks one rule after the other, and has to
//! find the invariant that is named here. A rule that another one [backs](Sabotage::backed_by) is broken together with it.

use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use switchyard_raft::{Index, Rule, Rules};

use crate::check::Invariant;
use crate::disk::DiskRule;
use crate::scenario_syntax::{SpellingError, Word};

/// Whose rule it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// The consensus core's.
    Consensus(Rule),
    /// That of a replica's disk.
    Disk(DiskRule),
    /// That of the cluster around them.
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
            /// All of them, from the log upwards.
            pub const ALL: [Sabotage; [$($word),+].len()] = [$(Sabotage::$variant),+];

            /// The word for it in scenario files and on the command line.
            pub const fn word(self) -> &'static str {
                match self { $(Sabotage::$variant => $word),+ }
            }

            /// The rule that is broken.
            pub const fn rule(self) -> &'static str {
                match self { $(Sabotage::$variant => $rule),+ }
            }

            /// Whose rule it is.
            pub const fn layer(self) -> Layer {
                match self { $(Sabotage::$variant => $layer),+ }
            }

            /// The invariant that must notice.
            pub const fn caught_by(self) -> Invariant {
                match self { $(Sabotage::$variant => Invariant::$catcher),+ }
            }
        }
    };
}

sabotages! {
    DurableVotes "durable_votes" Layer::Consensus(Rule::DurableVotes), PersistBeforeSend
        "A vote is on disk before it is given or asked for."
    OneVotePerTerm "one_vote_per_term" Layer::Consensus(Rule::OneVotePerTerm), SingleVote
        "A replica that steps down within a term keeps its vote."
    UpToDateVotes "up_to_date_votes" Layer::Consensus(Rule::UpToDateVotes), LeaderCompleteness
        "Votes go only to logs that hold at least as much."
    ElectionMajority "election_majority" Layer::Consensus(Rule::ElectionMajority), QuorumElects
        "It takes more than half of the voters to elect a leader."
    CurrentVotes "current_votes" Layer::Consensus(Rule::CurrentVotes), QuorumElects
        "A grant counts only in the term for which it was given."
    CommitMajority "commit_majority" Layer::Consensus(Rule::CommitMajority), CommitRule
        "It takes more than half of the voters to commit an entry."
    OwnTermCommits "own_term_commits" Layer::Consensus(Rule::OwnTermCommits), CommitRule
        "Only entries of the leader's own term are committed by counting."
    DurableAcks "durable_acks" Layer::Consensus(Rule::DurableAcks), PersistBeforeSend
        "Entries count only once they are on disk."
    CutOnlyConflicts "cut_only_conflicts" Layer::Consensus(Rule::CutOnlyConflicts), CommittedStays
        "A log is cut only where it really differs."
    PreVote "pre_vote" Layer::Consensus(Rule::PreVote), NoDisruption
        "A replica asks whether it could win before it raises the term."
    LeaderStickiness "leader_stickiness" Layer::Consensus(Rule::LeaderStickiness), NoDisruption
        "A replica that hears its leader helps nobody else to power."
    CheckQuorum "check_quorum" Layer::Consensus(Rule::CheckQuorum), LeaderStepsDown
        "A leader that hears no quorum steps down."
    ReadsAwaitTerm "reads_await_term" Layer::Consensus(Rule::ReadsAwaitTerm), FreshReads
        "A new leader answers questions as of its own first entry."
    ReadsAskQuorum "reads_ask_quorum" Layer::Consensus(Rule::ReadsAskQuorum), FreshReads
        "A leader asks a quorum whether it still leads before it answers a question."
    FreshReadRounds "fresh_read_rounds" Layer::Consensus(Rule::FreshReadRounds), FreshReads
        "Only answers to a round that began after the question vouch for a read."
    LeaseFromSending "lease_from_sending" Layer::Consensus(Rule::LeaseFromSending), LeaseDisjoint
        "A leader's lease counts from the sending of what was answered, not from the answer."
    TransferEndsLease "transfer_ends_lease" Layer::Consensus(Rule::TransferEndsLease), LeaseDisjoint
        "A leader that tells another replica to take over has no lease any more."
    TimelyTransfers "timely_transfers" Layer::Consensus(Rule::TimelyTransfers), NoDisruption
        "Nobody takes over by the word of a leader that has gone on since."
    IgnoreOldRejections "ignore_old_rejections" Layer::Consensus(Rule::IgnoreOldRejections), CommittedStays
        "A rejection that contradicts what was acknowledged since is ignored."
    WatchDisk "watch_disk" Layer::Consensus(Rule::WatchDisk), LeaderStepsDown
        "A leader whose disk doesn't finish a write steps down."
    JointChanges "joint_changes" Layer::Consensus(Rule::JointChanges), LeaderCompleteness
        "While the group changes, both the old and the new voters must agree."
    OneChangeAtATime "one_change_at_a_time" Layer::Consensus(Rule::OneChangeAtATime), LeaderCompleteness
        "The next change of the group waits for the end of the one before."
    AcknowledgeAfterFsync "acknowledge_after_fsync" Layer::Disk(DiskRule::AcknowledgeAfterFsync), PersistBeforeSend
        "Nothing is acknowledged before its fsync has succeeded."
    StopAfterFailedFsync "stop_after_failed_fsync" Layer::Disk(DiskRule::StopAfterFailedFsync), PromisesKept
        "After a failed fsync the process stops; a second one would report success for bytes that are gone."
    VerifyChecksums "verify_checksums" Layer::Disk(DiskRule::VerifyChecksums), PromisesKept
        "A record counts only if its checksum is right."
    KeepAcknowledged "keep_acknowledged" Layer::Disk(DiskRule::KeepAcknowledged), PromisesKept
        "Recovery cuts off only what was never acknowledged."
    NewFileDurableFirst "new_file_durable_first" Layer::Disk(DiskRule::NewFileDurableFirst), PromisesKept
        "A new file is on disk before it takes the old one's place."
    RequeueWaitsForTheLease "requeue_waits_for_the_lease" Layer::Cluster, RunsOnce
        "A job of a silent node is requeued only when the node's lease must have ended."
    NewLeadersWait "new_leaders_wait" Layer::Cluster, RunsOnce
        "A new leader waits for the end of leases that its predecessor may have granted."
    AgentsFenceThemselves "agents_fence_themselves" Layer::Cluster, RunsOnce
        "An agent stops its jobs when its lease ends."
    LeasesCountFromSending "leases_count_from_sending" Layer::Cluster, RunsOnce
        "An agent counts its lease from the sending of the report, not from the answer."
    StoppedStaysStopped "stopped_stays_stopped" Layer::Cluster, RunsOnce
        "What was stopped or has ended on a node never starts there again, however late an order arrives."
    LeadersNeedALease "leaders_need_a_lease" Layer::Cluster, LeaseDisjoint
        "A leader acts only while a quorum has answered it so recently that nobody else can lead."
    LeadersCatchUp "leaders_catch_up" Layer::Cluster, AcceptedSurvives
        "A new leader acts only when it has applied all that was committed before its term."
    AnswersWaitForCommit "answers_wait_for_commit" Layer::Cluster, AcceptedSurvives
        "A client is answered when its request is committed, not when it is written down."
    RequestsCountOnce "requests_count_once" Layer::Cluster, ExactlyOnce
        "A request that is repeated is known by its number, and changes nothing."
    JobsEndWithAllParts "jobs_end_with_all_parts" Layer::Cluster, EndsOnce
        "A job has ended when all its parts have, not with the first."
    RequeuedJobsHoldNothing "requeued_jobs_hold_nothing" Layer::Cluster, Conserved
        "A job that goes back to the queue gives back all that it held."
    GangsStartWhole "gangs_start_whole" Layer::Cluster, GangWhole
        "A job starts on all its nodes or not at all."
    ReservationsHold "reservations_hold" Layer::Cluster, ReservationKept
        "A job passes others only if it leaves what is kept for the first of them."
    LimitsNotRuntimes "limits_not_runtimes" Layer::Cluster, ReservationKept
        "The scheduler plans with the limits that users asked for, and never sees how long a job will run."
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

    /// The same with one more, or with one less.
    pub(crate) const fn set(self, sabotage: Sabotage, broken: bool) -> Self {
        let bit = 1 << sabotage as u8;
        Broken(if broken { self.0 | bit } else { self.0 & !bit })
    }

    /// Those of the consensus core.
    pub(crate) fn of_consensus(self) -> Rules {
        let rule = |sabotage: Sabotage| match sabotage.layer() {
            Layer::Consensus(rule) if self.has(sabotage) => Some(rule),
            _ => None,
        };
        Sabotage::ALL.into_iter().filter_map(rule).collect()
    }

    /// Those of the disks.
    pub(crate) fn of_disks(self) -> impl Iterator<Item = DiskRule> {
        Sabotage::ALL.into_iter().filter_map(move |sabotage| match sabotage.layer() {
            Layer::Disk(rule) if self.has(sabotage) => Some(rule),
            _ => None,
        })
    }
}

/// Which rules were broken from which entry of the log on. Replicas apply an entry at different moments, some again after a
/// restart, and must all come to the same cluster state.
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
