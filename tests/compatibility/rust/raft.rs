//! Every public name of `switchyard-raft` in release 0.1.0.

use switchyard_model::Stream;
use switchyard_raft::*;

use switchyard_raft::{Index as _, PeerId as _, Term as _};

types! {
    AppendOutcome: variants(Accepted { index }, Rejected { prev_index, hint_index, hint_term }) traits(Copy
        Debug DeserializeOwned Eq Serialize);
    Body: variants(PreVote { last_index, last_term }, PreVoteReply { granted, campaign_term }, Vote {
        last_index, last_term, transfer }, VoteReply { granted, campaign_term }, Append { prev_index,
        prev_term, entries, commit, round }, AppendReply { outcome, round }, Snapshot { snapshot, round },
        Heartbeat { commit, round }, HeartbeatReply { round }, Read { attempt, mode }, ReadReply { attempt,
        index }, Confirm { round }, ConfirmReply { round }, TimeoutNow { last_index }) items(kind)
        traits(Clone Debug DeserializeOwned Eq Serialize);
    ChangeError: variants(NotLeader { leader }, UnderWay { index }, TooEarly { term }, UnknownMember { id },
        NoVoters, NothingToChange) traits(Clone Eq Error);
    CompactError: variants(NotApplied { index, applied }, NotNewer { index, newest }) traits(Clone Eq Error);
    Config: fields(id voters election_ticks heartbeat_ticks max_entries_per_message max_bytes_per_message
        max_inflight max_inflight_bytes keep_entries max_write_ticks max_drift broken) items(new validate)
        traits(Clone Debug DeserializeOwned Eq Serialize);
    ConfigError: variants(NotAVoter { id }, DuplicateVoter { id }, NoHeartbeat, ElectionNotAboveHeartbeat {
        election_ticks, heartbeat_ticks }, ElectionTooLong { election_ticks }, ZeroLimit { option })
        traits(Clone Eq Error);
    Entry: fields(term index payload) items(command) traits(Clone Debug DeserializeOwned Eq Serialize);
    HardState: fields(term vote commit) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    Log: items(last_index last_term first_index snapshot term_at entry entries commit applied durable)
        traits(Clone Debug);
    MemberChange: variants(Voter(_), Learner(_), Remove(_)) traits(Copy Debug DeserializeOwned Eq Serialize);
    Membership: fields(voters outgoing learners) items(is_voter everyone is_joint) traits(Clone Debug Default
        DeserializeOwned Eq Serialize);
    Message: fields(from to term body) traits(Clone Debug DeserializeOwned Eq Serialize);
    NewError: variants(Config(_), Gap { expected, found }, SnapshotOffLog { index, term }, FallingTerm {
        index, term, previous }, TermBehindLog { term, last_term }, CommitBeyondLog { commit, last_index })
        traits(Clone Eq Error);
    Pace: variants(Probe, Replicate, Snapshot) traits(Copy Debug DeserializeOwned Eq Serialize);
    Payload: variants(Nothing, Command(_), Membership(_)) traits(Clone Debug DeserializeOwned Eq Serialize);
    PeerStatus: fields(id match_index next_index pace inflight contact) traits(Clone Debug DeserializeOwned Eq
        Serialize);
    Persist: fields(hard_state snapshot entries mark messages) traits(Clone Debug DeserializeOwned Eq
        Serialize);
    PersistMark: traits(Copy Debug DeserializeOwned Ord Serialize);
    ProposeError: variants(NotLeader { leader }, HandingOver { target }, Empty) traits(Clone Eq Error);
    RawNode<Stream>: items(new tick campaign step propose read transfer change_members compact has_ready ready
        on_persisted set_broken log membership config id role term leader quorum_contact holds_lease status)
        traits(Clone Debug);
    Read: fields(context index) traits(Copy Debug DeserializeOwned Eq Serialize);
    ReadError: variants(NoLeader) traits(Clone Eq Error);
    ReadMode: variants(Quorum, Lease) traits(Copy Debug DeserializeOwned Eq Serialize);
    Ready: fields(messages persist snapshot committed reads) traits(Clone Debug Default DeserializeOwned Eq
        Serialize);
    Restored: fields(hard_state snapshot entries) traits(Clone Debug Default DeserializeOwned Eq Serialize);
    Role: variants(Follower, PreCandidate, Candidate, Leader) traits(Copy Debug DeserializeOwned Ord
        Serialize);
    Rule: variants(DurableVotes, OneVotePerTerm, UpToDateVotes, ElectionMajority, CurrentVotes,
        CommitMajority, OwnTermCommits, VerifiedCommits, ExactAcks, DurableAcks, CutOnlyConflicts,
        IgnoreOldRejections, PreVote, LeaderStickiness, CheckQuorum, LeaseFromSending, WatchDisk,
        ReadsAwaitTerm, ReadsAskQuorum, FreshReadRounds, TransferEndsLease, TimelyTransfers, JointChanges,
        OneChangeAtATime) items(ALL) traits(Copy Debug DeserializeOwned Ord Serialize);
    Rules: items(NONE contains with iter) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    Snapshot: fields(index term membership data) traits(Clone Debug DeserializeOwned Eq Serialize);
    Status: fields(id role term vote leader membership commit applied first_index last_index durable_index
        election_elapsed election_timeout heartbeat_elapsed granted rejected peers quorum_contact)
        traits(Clone Debug DeserializeOwned Eq Serialize);
    StepError: variants(WrongRecipient { to, id }, OwnMessage { id }, NoTerm { from, kind }, MalformedEntries
        { from, place }, MalformedSnapshot { from, index }, SecondLeader { from, leader, term },
        CommittedConflict { from, term, index }, UnaskedAnswer { from, kind }) traits(Clone Eq Error);
    TransferError: variants(NotLeader { leader }, NotAnotherVoter { target }) traits(Clone Eq Error);
}

const _: fn(&Membership) -> bool = |members| members.has_quorum(|_: PeerId| true);
