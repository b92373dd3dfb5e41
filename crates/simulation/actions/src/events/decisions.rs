//! Refused votes, rejected appends and step-downs, as sentences.

use switchyard_raft::{Decision, DecisionKind, DecisionReason, PeerId, Role};
use switchyard_sim::{DecisionRecord, World, replica_of};

pub fn letter(peer: PeerId) -> char {
    replica_of(peer).letter()
}

/// The decisions that have a line of their own. A leader's step-down is an event, whose sentence has the reason.
pub fn listed(world: &World) -> impl DoubleEndedIterator<Item = &DecisionRecord> {
    world.decisions().filter(|record| {
        !matches!(record.decision.kind, DecisionKind::SteppedDown { role: Role::Leader, .. })
    })
}

/// Why the leader of this term stepped down.
pub fn step_down(world: &World, term: u64) -> Option<&Decision> {
    let kind = DecisionKind::SteppedDown { role: Role::Leader, term };
    world.decisions().map(|record| &record.decision).rfind(|decision| decision.kind == kind)
}

/// The decision's `kind` in the output of `run --events --json`.
pub const fn kind(decision: &Decision) -> &'static str {
    match decision.kind {
        DecisionKind::RefusedVote { .. } => "vote_refused",
        DecisionKind::RejectedAppend { .. } => "append_rejected",
        _ => "candidate_stepped_down",
    }
}

/// What the replica did and why, starting with its letter.
pub fn sentence(decision: &Decision) -> String {
    let what = match decision.kind {
        DecisionKind::RefusedVote { candidate, term, is_pre_vote: true } => {
            format!("rejected {}'s pre-vote request for term {term}", letter(candidate))
        }
        DecisionKind::RefusedVote { candidate, term, .. } => {
            format!("refused to vote for {} in term {term}", letter(candidate))
        }
        DecisionKind::RejectedAppend { leader } => format!("rejected an append from {}", letter(leader)),
        DecisionKind::SteppedDown { role: Role::Leader, term } => {
            format!("stepped down as leader of term {term}")
        }
        _ => "stepped down as a candidate".to_owned(),
    };
    format!("{} {what}. {}", letter(decision.by), reason(decision))
}

pub fn reason(decision: &Decision) -> String {
    let by = letter(decision.by);
    let other = match decision.kind {
        DecisionKind::RefusedVote { candidate: peer, .. } | DecisionKind::RejectedAppend { leader: peer } => {
            letter(peer)
        }
        _ => by,
    };
    match decision.reason {
        DecisionReason::StaleTerm { ours, theirs } => {
            format!("The message is from term {theirs}, and {by} is already in term {ours}.")
        }
        DecisionReason::AlreadyVoted(peer) if peer == decision.by => {
            format!("{by} has already voted for itself in this term.")
        }
        DecisionReason::AlreadyVoted(peer) => {
            format!("{by} has already voted for {} in this term.", letter(peer))
        }
        DecisionReason::TermHasLeader(peer) => format!("{} has already won this term.", letter(peer)),
        DecisionReason::LeaderIsRecent(Some(peer)) if peer == decision.by => {
            format!("{by} is the leader, and has recently heard from a majority.")
        }
        DecisionReason::LeaderIsRecent(Some(peer)) => {
            format!("{by} heard from leader {} less than an election timeout ago.", letter(peer))
        }
        DecisionReason::LeaderIsRecent(None) => {
            format!("{by} has just started, and waits one election timeout in case there is a leader.")
        }
        DecisionReason::LogIsNewer { theirs: (0, _), .. } => {
            format!("{other}'s log is behind: it is empty, and {by}'s is not.")
        }
        DecisionReason::LogIsNewer { ours, theirs } if ours.0 == theirs.0 => {
            format!(
                "{other}'s log is behind: both end in term {}, but {other}'s at index {} and {by}'s at index {}.",
                ours.0, theirs.1, ours.1
            )
        }
        DecisionReason::LogIsNewer { ours, theirs } => {
            format!(
                "{other}'s log is behind: it ends in term {}, and {by}'s ends in term {}.",
                theirs.0, ours.0
            )
        }
        DecisionReason::MissingEntry(index) => {
            format!("{by} doesn't have entry {index}, which comes just before the new entries.")
        }
        DecisionReason::ConflictingEntry { index, ours, theirs } => {
            format!("Entry {index} has term {theirs} on {other}, but term {ours} on {by}.")
        }
        DecisionReason::HigherTerm(term) => format!("{by} sees that term {term} has begun."),
        DecisionReason::LostElection => format!("Too many replicas refused to vote for {by}."),
        DecisionReason::LostQuorum => format!("{by} hasn't heard from a majority for an election timeout."),
        DecisionReason::DiskStalled => format!("{by}'s disk has stalled."),
        DecisionReason::Removed => format!("{by} is no longer a voter."),
    }
}
