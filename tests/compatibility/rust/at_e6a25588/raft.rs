//! The public names of `switchyard-raft` at commit e6a25588 that the earlier lists don't have.

use switchyard_model::Stream;
use switchyard_raft::*;

types! {
    Decision: fields(by kind reason) traits(Copy Debug Eq);
    DecisionKind: variants(RefusedVote { candidate, term, is_pre_vote }, RejectedAppend { leader },
        SteppedDown { role, term }) traits(Copy Debug Eq);
    DecisionReason: variants(StaleTerm { ours, theirs }, AlreadyVoted(_), TermHasLeader(_), LeaderIsRecent(_),
        LogIsNewer { ours, theirs }, MissingEntry(_), ConflictingEntry { index, ours, theirs }, HigherTerm(_),
        LostElection, LostQuorum, DiskStalled, Removed) traits(Copy Debug Eq);
    RawNode<Stream>: items(use_basic_protocol record_decisions take_decisions);
}
