//! Sums up a move that delivered several messages. Elections come first, with the name of every voter.

use switchyard_raft::{Body, Decision, DecisionKind, DecisionReason, Message, PeerId, Role};

use super::group::{Election, Member};
use super::words::{Change, Words};
use switchyard_actions::events::decisions::sentence;

/// The candidate that a request for a vote or its reply is about.
const fn candidate_of(message: &Message) -> Option<PeerId> {
    match message.body {
        Body::Vote { .. } | Body::PreVote { .. } => Some(message.from),
        Body::VoteReply { .. } | Body::PreVoteReply { .. } => Some(message.to),
        _ => None,
    }
}

impl Change<'_> {
    pub(super) fn summary(&self) -> Words {
        if let Some(words) = self.after.peers().find_map(|peer| Some((self.win(peer)?, self.votes(peer)))) {
            return words;
        }
        let result = (self.after.leader().and_then(|leader| self.commit(leader)))
            .or_else(|| self.after.peers().find_map(|peer| self.erasure(peer)));
        match result {
            Some(title) => (title, self.first_reason()),
            None => self.election().unwrap_or_else(|| (self.replication(), self.first_reason())),
        }
    }

    /// The lines of the move in Details.
    pub(super) fn details(&self) -> Vec<String> {
        let was_answered =
            |peer: &PeerId| self.before.member(*peer).election != self.after.member(*peer).election;
        let votes = self.after.peers().filter(was_answered).map(|peer| self.votes(peer));
        votes.chain(self.after.report.decisions.iter().map(|decision| self.sentence(decision))).collect()
    }

    fn sentence(&self, decision: &Decision) -> String {
        self.after.names.substitute(&sentence(decision))
    }

    /// `B votes`, `B and C vote`, or `No other replica votes`.
    fn all_do(&self, set: u8, verb: &str) -> String {
        format!("{} {verb}{}", self.subject(set), if set.count_ones() > 1 { "" } else { "s" })
    }

    fn subject(&self, set: u8) -> String {
        if set == 0 { "No other replica".to_owned() } else { self.after.listed(set, "and") }
    }

    /// The senders of such messages that are now in flight.
    fn senders(&self, is_wanted: &dyn Fn(&Message) -> bool) -> u8 {
        self.after.those(&|peer| {
            self.after.in_flight.iter().any(|message| message.from == peer && is_wanted(message))
        })
    }

    /// The answers to a candidate, unless they are from one of its earlier elections.
    fn answers(&self, peer: PeerId) -> Election {
        let (before, election) = (self.before.member(peer), self.after.member(peer).election);
        let term = before.term() + u64::from(before.role() == Some(Role::PreCandidate));
        if election.term >= term || election != before.election {
            election
        } else {
            Election { term, ..Election::default() }
        }
    }

    fn votes(&self, peer: PeerId) -> String {
        let Election { granted, refused, .. } = self.answers(peer);
        let voters = if granted == 0 {
            "only its own".to_owned()
        } else {
            format!("from {} and itself", self.voters(granted))
        };
        let refusers =
            if refused == 0 { String::new() } else { format!(" {} refused.", self.subject(refused)) };
        format!(
            "{} got {} of {} votes, {voters}.{refusers}",
            self.after.name(peer),
            granted.count_ones() + 1,
            self.after.members.len()
        )
    }

    fn voters(&self, set: u8) -> String {
        let names = self.after.peers().filter(|peer| set >> peer & 1 == 1).map(|peer| self.after.name(peer));
        names.collect::<Vec<_>>().join(", ")
    }

    /// Describes an election that the move took part in, and that has no winner so far.
    fn election(&self) -> Option<Words> {
        let Change { before, after, .. } = self;
        let is_running = |peer: &PeerId| {
            matches!(before.member(*peer).role(), Some(Role::Candidate | Role::PreCandidate))
                && before.in_flight.iter().any(|message| candidate_of(message) == Some(*peer))
        };
        let rank = |peer: &PeerId| (self.answers(*peer).term, self.answers(*peer).granted.count_ones());
        let best = before.peers().filter(is_running).max_by_key(rank)?;
        let (name, Election { term, granted, refused }) = (after.name(best), self.answers(best));
        let is_open = after.in_flight.iter().any(|message| candidate_of(message) == Some(best));
        if before.member(best).role() == Some(Role::PreCandidate) && granted | refused == 0 {
            return Some((self.pre_vote(best, is_open), self.first_reason()));
        }
        let rivals: Vec<PeerId> =
            after.peers().filter(|peer| *peer == best || after.member(*peer).election.term == term).collect();
        let tallies = rivals.iter().map(|peer| self.votes(*peer)).collect::<Vec<_>>().join(" ");
        let lacks_votes =
            |peer: &PeerId| self.answers(*peer).granted.count_ones() as usize + 1 < after.majority();
        let has_leader =
            after.members.iter().any(|member| (member.role(), member.term()) == (Some(Role::Leader), term));
        let title = if rivals.len() > 1 && rivals.iter().all(lacks_votes) && !has_leader {
            format!("The vote splits, and term {term} has no leader")
        } else if is_open {
            format!("{} for {name}", self.all_do(granted, "vote"))
        } else {
            format!("{name} didn't win the election")
        };
        let refusal = after.report.decisions.iter().find(
            |decision| matches!(decision.kind, DecisionKind::RefusedVote { candidate, .. } if candidate == best),
        );
        let body = match refusal {
            _ if rivals.len() > 1 => tallies,
            Some(decision) if is_open => {
                format!("{}. {}", self.all_do(refused, "refuse"), self.reason(decision))
            }
            _ if is_open => format!("The votes only count once they reach {name}."),
            _ if lacks_votes(&best) => format!("{tallies} It needed {}.", after.majority()),
            _ => format!("{tallies} Too few of the votes reached it in time."),
        };
        Some((title, body))
    }

    fn pre_vote(&self, peer: PeerId, is_open: bool) -> String {
        let (name, member) = (self.after.name(peer), self.after.member(peer));
        if member.role() == Some(Role::Candidate) {
            format!("{name} wins its pre-vote and starts term {}", member.term())
        } else if is_open {
            let willing = self.senders(&|message| {
                message.to == peer && matches!(message.body, Body::PreVoteReply { granted: true, .. })
            });
            format!("{} would vote for {name}", self.subject(willing))
        } else {
            format!("{name} didn't win its pre-vote")
        }
    }

    fn replication(&self) -> String {
        let Change { before, after, .. } = self;
        let changed = |value: fn(&Member) -> u64| {
            after.those(&|peer| value(before.member(peer)) != value(after.member(peer)))
        };
        let (longer, committing) =
            (changed(|member| member.disk.entries.len() as u64), changed(Member::commit));
        let deposed = changed(|member| (member.role() == Some(Role::Leader)).into());
        let replying = self.senders(&|message| matches!(message.body, Body::AppendReply { .. }));
        let rejecting = replying
            & after.those(&|peer| {
                after
                    .report
                    .decisions
                    .iter()
                    .any(|one| one.by == peer && matches!(one.kind, DecisionKind::RejectedAppend { .. }))
            });
        let retrying = self.senders(&|message| matches!(message.body, Body::Append { .. }));
        if longer != 0 {
            format!("New entries reach {}", self.subject(longer))
        } else if committing != 0 {
            format!("The commit index advances on {}", self.subject(committing))
        } else if deposed != 0 {
            format!("{} down", self.all_do(deposed, "step"))
        } else if rejecting != 0 {
            format!("{} the AppendEntries", self.all_do(rejecting, "reject"))
        } else if replying != 0 {
            format!("{} the AppendEntries", self.all_do(replying, "accept"))
        } else if retrying != 0 {
            format!(
                "{} nextIndex and {} again",
                self.all_do(retrying, "update"),
                if retrying.count_ones() > 1 { "send" } else { "sends" }
            )
        } else if after.in_flight.is_empty() {
            "No more messages are in flight".to_owned()
        } else {
            "The replies are on their way".to_owned()
        }
    }

    fn first_reason(&self) -> String {
        match &self.after.report.decisions[..] {
            [] => String::new(),
            // By now the picture shows the repaired log, so the reason alone would contradict it.
            [
                Decision {
                    by,
                    reason: DecisionReason::MissingEntry(_) | DecisionReason::ConflictingEntry { .. },
                    ..
                },
                ..,
            ] if self.before.member(*by).terms() != self.after.member(*by).terms() => {
                format!("{}'s log didn't match at first, so it rejected an append.", self.after.name(*by))
            }
            [first, ..] => self.sentence(first),
        }
    }
}
