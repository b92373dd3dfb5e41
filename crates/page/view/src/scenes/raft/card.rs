//! The selected message or replica: its fields under the paper's names, and what can be done to it.

use switchyard_drawing::Color;
use switchyard_exercises::raft_by_hand::{Move, Selection, message_name};
use switchyard_raft::{AppendOutcome, Body, PeerId, Role};

use super::RaftStage;

#[derive(Debug, Default)]
pub struct Card {
    pub title: String,
    pub subtitle: String,
    /// Each name and value, and whether the diagram points at it.
    pub fields: Vec<(&'static str, String, bool)>,
    /// The term and color of each entry, if the message is an append.
    pub entries: Option<Vec<(u64, Color)>>,
    /// A replica's link to each other one: its short name, whether it is cut, and the move that changes that.
    pub links: Vec<(String, bool, Move)>,
    /// Each button's label and move. A button without a move keeps its place, so that the others don't shift.
    pub buttons: Vec<(&'static str, Option<Move>)>,
}

fn field(name: &'static str, value: &dyn ToString) -> (&'static str, String, bool) {
    (name, value.to_string(), false)
}

impl RaftStage {
    pub fn card(&self) -> Option<Card> {
        match self.selection? {
            Selection::Replica(peer) => Some(self.replica_card(peer)),
            Selection::Message(position) => self.message_card(position),
        }
    }

    fn replica_card(&self, peer: PeerId) -> Card {
        let (group, member) = (&self.group, self.group.member(peer));
        let is_up = member.node.is_some();
        let link = |other| {
            let is_cut = group.is_cut(peer, other);
            (
                group.names.short(other as usize),
                is_cut,
                if is_cut { Move::Join(peer, other) } else { Move::Cut(peer, other) },
            )
        };
        Card {
            title: format!("Replica {}", self.group.name(peer)),
            subtitle: self.role(peer).1.to_owned(),
            fields: vec![
                field("currentTerm", &member.term()),
                field(
                    "votedFor",
                    &member.disk.hard_state.vote.map_or("null".to_owned(), |vote| self.group.name(vote)),
                ),
                field("commitIndex", &member.commit()),
            ],
            entries: None,
            links: group.peers().filter(|other| *other != peer).map(link).collect(),
            buttons: vec![
                (
                    if member.role() == Some(Role::Leader) { "Heartbeat" } else { "Time out" },
                    is_up.then_some(Move::TimeOut(peer)),
                ),
                if is_up { ("Kill", Some(Move::Kill(peer))) } else { ("Restart", Some(Move::Restart(peer))) },
                ("Send a job", is_up.then_some(Move::Request(peer))),
            ],
        }
    }

    fn message_card(&self, position: usize) -> Option<Card> {
        let (message, slot) = (self.group.in_flight.get(position)?, self.group.slot(position));
        let from = self.group.name(message.from);
        let mut card = Card {
            title: message_name(message).to_owned(),
            subtitle: format!("from {from} to {}", self.group.name(message.to)),
            fields: vec![field("term", &message.term)],
            buttons: vec![
                ("Deliver", slot.map(Move::Deliver)),
                ("Drop", slot.map(Move::Drop)),
                ("Duplicate", slot.map(Move::Duplicate)),
            ],
            ..Card::default()
        };
        card.fields.extend(match &message.body {
            Body::Vote { last_index, last_term, .. } | Body::PreVote { last_index, last_term } => {
                vec![
                    field("candidateId", &from),
                    ("lastLogIndex", last_index.to_string(), true),
                    ("lastLogTerm", last_term.to_string(), true),
                ]
            }
            Body::VoteReply { granted, .. } | Body::PreVoteReply { granted, .. } => {
                vec![field("voteGranted", granted)]
            }
            Body::Append { prev_index, prev_term, entries, commit, .. } => {
                let colors = self.term_colors();
                card.entries =
                    Some(entries.iter().map(|entry| (entry.term, colors.of(entry.term))).collect());
                vec![
                    field("leaderId", &from),
                    ("prevLogIndex", prev_index.to_string(), true),
                    ("prevLogTerm", prev_term.to_string(), true),
                    field("leaderCommit", commit),
                ]
            }
            Body::AppendReply { outcome, .. } => {
                vec![field("success", &matches!(outcome, AppendOutcome::Accepted { .. }))]
            }
            _ => Vec::new(),
        });
        Some(card)
    }
}
