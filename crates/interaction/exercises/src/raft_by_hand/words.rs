//! Says what a move does, from the group before it and after it. A preview uses the same words in the future tense.

use switchyard_raft::{
    AppendOutcome, Body, Decision, DecisionKind, Message, PeerId, Role, Status, StepError,
};
use switchyard_sim::{Invariant, Violation};

use super::group::Group;
use super::moves::Move;
use switchyard_actions::events::decisions::reason;
use switchyard_actions::words::capitalised;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    pub title: String,
    pub body: String,
    /// Every vote, refusal and step-down, if the move delivered several messages.
    pub decisions: Vec<String>,
    pub is_violation: bool,
}

/// The paper's name for a request, or the answer that a reply carries.
pub const fn message_name(message: &Message) -> &'static str {
    match message.body {
        Body::PreVote { .. } => "PreVote",
        Body::Vote { .. } => "RequestVote",
        Body::PreVoteReply { granted: true, .. } => "Would vote",
        Body::PreVoteReply { .. } => "Wouldn't vote",
        Body::VoteReply { granted: true, .. } => "Vote granted",
        Body::VoteReply { .. } => "Vote refused",
        Body::AppendReply { outcome: AppendOutcome::Accepted { .. }, .. } => "Success",
        Body::AppendReply { .. } => "Rejected",
        _ => "AppendEntries",
    }
}

impl Outcome {
    pub(super) fn of(before: &Group, step: Move, after: &Group, is_preview: bool) -> Self {
        let change = Change { before, after, is_preview };
        let (mut title, mut body) = change.describe(step);
        let is_bulk = matches!(step, Move::DeliverAll | Move::Wave);
        if after.report.unreached != 0 && !is_bulk {
            body += &format!(" Its messages can't reach {}.", after.listed(after.report.unreached, "or"));
        }
        let violation = &after.report.violation;
        if let Some(Violation { invariant, seen, .. }) = violation {
            body = format!("{}.", capitalised(seen));
            title = if is_preview {
                "This message will break one of Raft's guarantees".to_owned()
            } else {
                violation_title(*invariant)
            };
        }
        let decisions = if is_bulk { change.details() } else { Vec::new() };
        Outcome {
            title: title + ".",
            body: body.trim().to_owned(),
            decisions,
            is_violation: violation.is_some(),
        }
    }
}

/// The heading for a violated invariant. It avoids starting with "A leader", which would read as replica A.
pub fn violation_title(invariant: Invariant) -> String {
    let (first, rest) = invariant.violation().split_at(1);
    format!("Unsafe: {}{rest}", first.to_ascii_lowercase())
}

/// The entries after the first `skipped`, up to `last`.
fn entries(skipped: u64, last: u64) -> String {
    match (skipped + 1, last - skipped) {
        (_, 1) => format!("entry {last}"),
        (first, 2) => format!("entries {first} and {last}"),
        (first, _) => format!("entries {first} to {last}"),
    }
}

fn status(group: &Group, peer: PeerId) -> Option<Status> {
    Some(group.member(peer).node.as_ref()?.status())
}

/// A title without its period, and a supporting line.
pub(super) type Words = (String, String);

pub(super) struct Change<'a> {
    pub(super) before: &'a Group,
    pub(super) after: &'a Group,
    is_preview: bool,
}

impl Change<'_> {
    /// `B votes`, or `B will vote`.
    fn does(&self, peer: PeerId, verb: &str) -> String {
        if self.is_preview {
            format!("{} will {verb}", self.after.name(peer))
        } else {
            format!("{} {verb}s", self.after.name(peer))
        }
    }

    pub(super) fn reason(&self, decision: &Decision) -> String {
        self.after.names.substitute(&reason(decision))
    }

    fn describe(&self, step: Move) -> Words {
        let route = |from, to| format!("from {} to {}", self.after.name(from), self.after.name(to));
        let (title, body) = match step {
            Move::TimeOut(_) | Move::Wait => return self.timer(self.after.report.fired),
            Move::Request(peer) => return self.request(peer),
            Move::Deliver(slot) => {
                return self
                    .before
                    .position(slot)
                    .map(|position| self.delivery(&self.before.in_flight[position]))
                    .unwrap_or_default();
            }
            Move::DeliverAll | Move::Wave => return self.summary(),
            Move::Kill(peer) => (
                format!("{} is down", self.after.name(peer)),
                "Its term, its vote and its log are safe on disk.",
            ),
            Move::Restart(peer) => (
                format!("{} restarts as a follower", self.after.name(peer)),
                "It kept its term, its vote and its log, but has to learn again what is committed.",
            ),
            Move::Drop(slot) => {
                (format!("The message {} is lost", route(slot.from, slot.to)), "Neither replica knows that.")
            }
            Move::Duplicate(slot) => (
                format!("The message {} is duplicated", route(slot.from, slot.to)),
                "Deliver one copy now, and keep the other for later.",
            ),
            Move::DropAll => (
                "Every message in flight is lost".to_owned(),
                "Nothing is sent again until a timer fires or a job arrives.",
            ),
            Move::Cut(one, other) => (
                format!("{} and {} can't reach each other", self.after.name(one), self.after.name(other)),
                "Messages are lost in both directions.",
            ),
            Move::Join(one, other) => {
                (format!("{} and {} are connected again", self.after.name(one), self.after.name(other)), "")
            }
            Move::Partition(side) => (
                format!("The partition cuts off {}", self.after.listed(side, "and")),
                "To choose the links yourself, select a replica.",
            ),
            Move::Heal => {
                ("The network is healed".to_owned(), "The replicas will notice with their next messages.")
            }
            Move::Set(switch, is_on) => (
                format!("{} is {}", switch.name, if is_on { "on" } else { "off" }),
                switch.meanings[usize::from(is_on)],
            ),
        };
        (title, body.to_owned())
    }

    fn timer(&self, peer: PeerId) -> Words {
        let (name, member) = (self.after.name(peer), self.after.member(peer));
        match (self.after.report.decisions.first(), member.role()) {
            (Some(decision), _) => (format!("{name} steps down"), self.reason(decision)),
            (_, Some(Role::Leader)) if self.before.member(peer).role() == Some(Role::Leader) => (
                format!("{name} sends heartbeats"),
                "Each is an AppendEntries with everything from that follower's nextIndex on.".to_owned(),
            ),
            (_, Some(Role::PreCandidate)) => (
                format!("{name} times out, and asks whether it could win"),
                "A pre-vote changes no replica's term.".to_owned(),
            ),
            _ => (
                format!("{name} times out and starts term {}", member.term()),
                format!("It votes for itself, and needs {} more.", self.after.majority() - 1),
            ),
        }
    }

    fn tally(&self, peer: PeerId) -> String {
        match status(self.after, peer) {
            Some(Status { role: role @ (Role::Candidate | Role::PreCandidate), granted, .. }) => {
                let noun = if role == Role::Candidate { "votes" } else { "pre-votes" };
                let own = if granted.contains(&peer) { ", counting its own" } else { "" };
                format!(
                    "That is {} of the {} {noun} that {} needs{own}.",
                    granted.len(),
                    self.after.majority(),
                    self.after.name(peer)
                )
            }
            _ => String::new(),
        }
    }

    fn request(&self, peer: PeerId) -> Words {
        let (name, length) = (self.after.name(peer), self.after.member(peer).disk.entries.len());
        match status(self.after, peer).and_then(|status| status.leader) {
            Some(leader) if leader == peer => (
                format!("{name} appends your job as entry {length}"),
                format!("It has to be on {} replicas before it is committed.", self.after.majority()),
            ),
            Some(leader) => (
                format!("{name} redirects you to {}", self.after.name(leader)),
                "Only a leader can append jobs.".to_owned(),
            ),
            None => (
                format!("{name} turns your job away"),
                format!("Only a leader can append jobs, and {name} doesn't know of one."),
            ),
        }
    }

    pub(super) fn win(&self, peer: PeerId) -> Option<String> {
        let (before, after) = (self.before.member(peer), self.after.member(peer));
        (before.role() != after.role() && after.role() == Some(Role::Leader))
            .then(|| format!("{} the election for term {}", self.does(peer, "win"), after.term()))
    }

    pub(super) fn commit(&self, peer: PeerId) -> Option<String> {
        let (before, after) = (self.before.member(peer).commit(), self.after.member(peer).commit());
        (after > before).then(|| format!("{} {}", self.does(peer, "commit"), entries(before, after)))
    }

    pub(super) fn erasure(&self, peer: PeerId) -> Option<String> {
        let before = self.before.member(peer);
        let (kept, length) = (before.shared_with(self.after.member(peer)), before.disk.entries.len());
        (kept < length).then(|| {
            format!("{} {} from its log", self.does(peer, "erase"), entries(kept as u64, length as u64))
        })
    }

    fn delivery(&self, message: &Message) -> Words {
        let (peer, from, to) = (message.to, self.after.name(message.from), self.after.name(message.to));
        let Some((before, after)) = status(self.before, peer)
            .zip(status(self.after, peer))
            .filter(|_| self.before.can_deliver(message))
        else {
            let why = if self.before.is_cut(message.from, peer) {
                "The link between them is cut.".to_owned()
            } else {
                format!("{to} is down.")
            };
            return (format!("The message from {from} can't reach {to}"), why);
        };
        let find =
            |is_step_down| {
                self.after.report.decisions.iter().find(|decision| {
                    matches!(decision.kind, DecisionKind::SteppedDown { .. }) == is_step_down
                })
            };
        let (refusal, step_down) = (find(false), find(true));
        let (title, body) = match (&message.body, refusal) {
            _ if let Some(error) = &self.after.report.error => {
                let why = match error {
                    StepError::CommittedConflict { index, .. } => {
                        format!("It would overwrite entry {index}, which {to} knows to be committed.")
                    }
                    _ => format!("Term {} has two leaders.", message.term),
                };
                (format!("{} this message", self.does(peer, "ignore")), why)
            }
            (Body::Append { .. }, Some(decision)) => {
                (format!("{} {from}'s AppendEntries", self.does(peer, "reject")), self.reason(decision))
            }
            (_, Some(decision)) => {
                (format!("{} to vote for {from}", self.does(peer, "refuse")), self.reason(decision))
            }
            (Body::PreVote { .. }, _) => (
                format!("{} that it would vote for {from}", self.does(peer, "say")),
                "A pre-vote isn't binding, and doesn't change any replica's term.".to_owned(),
            ),
            (Body::Vote { .. }, _) => (
                format!("{} for {from}", self.does(peer, "vote")),
                format!("That is its only vote in term {}.", message.term),
            ),
            (Body::Append { prev_index, entries, .. }, _) => {
                self.append(message, *prev_index, entries.is_empty())
            }
            _ if let Some(decision) = step_down => {
                return (format!("{} down", self.does(peer, "step")), self.reason(decision));
            }
            _ => self.reply(message, &before, &after),
        };
        let first =
            step_down.map(|decision| format!("{} {} down. ", self.reason(decision), self.does(peer, "step")));
        (title, first.unwrap_or_default() + &body)
    }

    fn append(&self, message: &Message, previous: u64, is_empty: bool) -> Words {
        let (peer, from) = (message.to, self.after.name(message.from));
        let (before, after) = (self.before.member(peer), self.after.member(peer));
        let (kept, length) = (before.shared_with(after) as u64, after.disk.entries.len() as u64);
        let commit = self.commit(peer).map(|commit| format!("Based on leaderCommit, {commit}."));
        if let Some(title) = self.erasure(peer) {
            (
                title,
                format!("The logs differ at index {}, and the leader's entries replace the rest.", kept + 1),
            )
        } else if length > kept {
            let matching =
                || (previous > 0).then(|| format!("Its log matches {from}'s at prevLogIndex {previous}."));
            (
                format!("{} {}", self.does(peer, "append"), entries(kept, length)),
                commit.or_else(matching).unwrap_or_default(),
            )
        } else if is_empty {
            (
                format!("{} {from}'s heartbeat", self.does(peer, "accept")),
                commit.unwrap_or_else(|| "That resets its election timer.".to_owned()),
            )
        } else {
            (
                format!("{} its log as it is", self.does(peer, "keep")),
                format!("It already has these entries. {}", commit.unwrap_or_default()),
            )
        }
    }

    fn reply(&self, message: &Message, before: &Status, after: &Status) -> Words {
        let (peer, from, to) = (message.to, self.after.name(message.from), self.after.name(message.to));
        let indexes = |status: &Status| {
            status
                .peers
                .iter()
                .find(|other| other.id == message.from)
                .map_or((0, 0), |other| (other.next_index, other.match_index))
        };
        let ((next_before, match_before), (next, matched)) = (indexes(before), indexes(after));
        if let Some(title) = self.win(peer) {
            (
                title,
                format!("{from}'s vote makes {} of {}.", before.granted.len() + 1, self.after.members.len()),
            )
        } else if let Some(title) = self.commit(peer) {
            (
                title,
                format!(
                    "{from} has confirmed entry {matched}. Followers learn of a commit from the next AppendEntries."
                ),
            )
        } else if after.term > before.term {
            let why = if after.role == Role::Candidate {
                "A majority would vote for it."
            } else {
                "The reply is from that term."
            };
            (format!("{} to term {}", self.does(peer, "move"), after.term), why.to_owned())
        } else if after.role != before.role {
            (
                format!("{} up its pre-vote", self.does(peer, "give")),
                "Too many replicas have said no.".to_owned(),
            )
        } else if (&after.granted, &after.rejected) != (&before.granted, &before.rejected) {
            let answer = if after.granted.contains(&message.from) { "yes" } else { "no" };
            (format!("{} a {answer} from {from}", self.does(peer, "get")), self.tally(peer))
        } else if next < next_before {
            (
                format!("{} nextIndex for {from} to {next}", self.does(peer, "lower")),
                "It keeps going back by one entry until the logs match.".to_owned(),
            )
        } else if matched > match_before {
            let why = match self.after.member(peer).terms().get(matched as usize - 1) {
                _ if matched <= after.commit => "That entry is already committed.",
                Some(term)
                    if *term < after.term && self.after.enforces(switchyard_raft::Rule::OwnTermCommits) =>
                {
                    "That entry is from an earlier term, so the leader can't commit it by counting replicas."
                }
                _ => "Too few replicas have confirmed that entry to commit it.",
            };
            (format!("{} matchIndex for {from} to {matched}", self.does(peer, "raise")), why.to_owned())
        } else {
            let why = match message.body {
                _ if message.term < after.term => {
                    format!("It is from term {}, and {to} is in term {}.", message.term, after.term)
                }
                Body::VoteReply { .. } if after.role == Role::Leader => format!("{to} has already won."),
                _ => String::new(),
            };
            (format!("{} nothing new from this reply", self.does(peer, "learn")), why)
        }
    }
}
