//! The moves that can be made on a Raft group, and their syntax in links.

use std::fmt;

use switchyard_raft::{PeerId, Rule};

use switchyard_actions::events::decisions::letter;

/// A rule that can be turned on and off.
#[derive(Debug, PartialEq, Eq)]
pub struct RuleSwitch {
    pub rule: Rule,
    key: &'static str,
    pub name: &'static str,
    /// Descriptions of the behavior with the rule off and on.
    pub meanings: [&'static str; 2],
}

pub static RULES: [RuleSwitch; 6] = [
    RuleSwitch {
        rule: Rule::PreVote,
        key: "pre_vote",
        name: "Pre-vote",
        meanings: [
            "A replica that times out starts a new term at once, as in the paper.",
            "A replica first asks whether it could win. Those that have just heard from a leader say no.",
        ],
    },
    RuleSwitch {
        rule: Rule::CheckQuorum,
        key: "check_quorum",
        name: "Check-quorum",
        meanings: [
            "A leader stays until it sees a later term, as in the paper.",
            "A leader steps down after an election timeout without replies from a majority.",
        ],
    },
    RuleSwitch {
        rule: Rule::UpToDateVotes,
        key: "up_to_date_votes",
        name: "Election restriction",
        meanings: [
            "Voters ignore the candidate's log. Can you make the cluster lose a committed entry?",
            "A voter refuses a candidate whose log is behind its own.",
        ],
    },
    RuleSwitch {
        rule: Rule::OwnTermCommits,
        key: "own_term_commits",
        name: "Current-term commit rule",
        meanings: [
            "A leader commits any entry that is on a majority. Can you make the cluster lose one?",
            "A leader counts copies only for entries of its own term.",
        ],
    },
    RuleSwitch {
        rule: Rule::ElectionMajority,
        key: "election_majority",
        name: "Majority to elect",
        meanings: [
            "A candidate wins with its own vote. Can you get two leaders in one term?",
            "A candidate needs votes from more than half of the replicas.",
        ],
    },
    RuleSwitch {
        rule: Rule::CommitMajority,
        key: "commit_majority",
        name: "Majority to commit",
        meanings: [
            "A leader commits an entry as soon as it has stored it. Can you make the cluster lose one?",
            "A leader commits an entry once more than half of the replicas have it.",
        ],
    },
];

/// A message in flight. `AB` is the oldest one from A to B, and `AB2` is the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Slot {
    pub from: PeerId,
    pub to: PeerId,
    /// How many older messages are on the same route.
    pub older: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// Fires a replica's timer. A leader's timer is the one for heartbeats.
    TimeOut(PeerId),
    Kill(PeerId),
    Restart(PeerId),
    Request(PeerId),
    Deliver(Slot),
    Drop(Slot),
    Duplicate(Slot),
    /// Delivers messages, oldest first, until there are none.
    DeliverAll,
    /// Delivers the messages that are in flight now, but not those that they cause.
    Wave,
    DropAll,
    /// Lets time pass until a timer fires.
    Wait,
    Cut(PeerId, PeerId),
    Join(PeerId, PeerId),
    /// Cuts the replicas in this bit set off from the others.
    Partition(u8),
    Heal,
    Set(&'static RuleSwitch, bool),
}

impl Move {
    /// Reads a move in a group of this size.
    pub fn read(text: &str, replicas: usize) -> Option<Move> {
        let (verb, object) = text.split_once(':').unwrap_or((text, ""));
        if let "on" | "off" = verb {
            return Some(Move::Set(RULES.iter().find(|rule| rule.key == object)?, verb == "on"));
        }
        let (letters, number) = object.split_at(object.bytes().take_while(u8::is_ascii_alphabetic).count());
        let peers: Vec<PeerId> =
            letters.bytes().map(|letter| (letter.to_ascii_uppercase() - b'A').into()).collect();
        if peers.iter().any(|peer| *peer >= replicas as PeerId) {
            return None;
        }
        let older = if number.is_empty() { 0 } else { number.parse::<usize>().ok()?.checked_sub(1)? };
        Some(match (verb, &peers[..]) {
            ("deliver", &[from, to]) => Move::Deliver(Slot { from, to, older }),
            ("drop", &[from, to]) => Move::Drop(Slot { from, to, older }),
            ("duplicate", &[from, to]) => Move::Duplicate(Slot { from, to, older }),
            _ if !number.is_empty() => return None,
            ("timeout", &[peer]) => Move::TimeOut(peer),
            ("kill", &[peer]) => Move::Kill(peer),
            ("restart", &[peer]) => Move::Restart(peer),
            ("request", &[peer]) => Move::Request(peer),
            ("deliver", []) => Move::DeliverAll,
            ("wave", []) => Move::Wave,
            ("drop", []) => Move::DropAll,
            ("wait", []) => Move::Wait,
            ("cut", &[one, other]) if one != other => Move::Cut(one, other),
            ("join", &[one, other]) if one != other => Move::Join(one, other),
            ("partition", [_, ..]) if peers.len() < replicas => {
                Move::Partition(peers.iter().fold(0, |set, peer| set | 1 << peer))
            }
            ("heal", []) => Move::Heal,
            _ => return None,
        })
    }
}

/// The letters of the replicas in a bit set.
fn letters(set: u8) -> Vec<String> {
    (0..8).filter(|peer| set >> peer & 1 == 1).map(|peer| letter(peer).into()).collect()
}

impl fmt::Display for Move {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let named = |peers: &[PeerId]| peers.iter().copied().map(letter).collect::<String>();
        let message = |Slot { from, to, older }| {
            named(&[from, to]) + &if older > 0 { (older + 1).to_string() } else { String::new() }
        };
        let (verb, object) = match *self {
            Move::TimeOut(peer) => ("timeout", named(&[peer])),
            Move::Kill(peer) => ("kill", named(&[peer])),
            Move::Restart(peer) => ("restart", named(&[peer])),
            Move::Request(peer) => ("request", named(&[peer])),
            Move::Deliver(slot) => ("deliver", message(slot)),
            Move::Drop(slot) => ("drop", message(slot)),
            Move::Duplicate(slot) => ("duplicate", message(slot)),
            Move::Cut(one, other) => ("cut", named(&[one, other])),
            Move::Join(one, other) => ("join", named(&[one, other])),
            Move::Partition(side) => ("partition", letters(side).concat()),
            Move::Set(switch, is_on) => (if is_on { "on" } else { "off" }, switch.key.to_owned()),
            Move::DeliverAll => return f.write_str("deliver"),
            Move::Wave => return f.write_str("wave"),
            Move::DropAll => return f.write_str("drop"),
            Move::Wait => return f.write_str("wait"),
            Move::Heal => return f.write_str("heal"),
        };
        write!(f, "{verb}:{object}")
    }
}
