//! Descriptions of in-flight Raft messages: a summary of each, and the details of the selected one.

use switchyard_model::{ReplicaId, SimTime};
use switchyard_raft::{AppendOutcome, Body, Index, Message, RawNode, Term};
use switchyard_sim::{Flight, Replica, World, replica_of};

use crate::entry::EntryLabel;
use crate::words::{clock_millis, span};

/// Maximum number of a message's entries to list individually.
const NAMED: usize = 4;

/// A one-line summary of an in-flight message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageRow {
    /// The number used to select the message.
    pub number: u64,
    pub shape: Shape,
    /// The letters of sender and receiver.
    pub ends: (char, char),
    pub term: Term,
    /// A short summary of the contents.
    pub brief: String,
}

/// How a message is drawn, here and in the scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// Slabs: entries.
    Slabs,
    /// A drum: a snapshot.
    Drum,
    /// A bead: a heartbeat or a request.
    Bead,
    /// A wedge: a response.
    Wedge,
    /// A square ring: a vote request or a vote.
    Ballot,
}

/// The details of one message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageView {
    pub number: u64,
    /// The standard name of the message type.
    pub title: &'static str,
    /// Field names and values.
    pub fields: Vec<(&'static str, String)>,
    /// The expected effect of the message.
    pub outlook: String,
    /// The log range that the message will fill.
    pub fills: Option<Fill>,
}

/// The range of a replica's log that a message will fill.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fill {
    /// The replica that owns the log.
    pub replica: ReplicaId,
    pub first: Index,
    /// The last index.
    pub last: Index,
}

/// All in-flight Raft messages in the order sent, and the details of message `reading` if it is still in flight.
pub fn messages(world: &World, reading: Option<u64>) -> (Vec<MessageRow>, Option<MessageView>) {
    let flights = world.raft_flights();
    let read = flights.iter().find(|(flight, _)| Some(flight.number) == reading);
    let read = read.map(|(flight, message)| closely(world, flight, message));
    (flights.iter().map(|(flight, message)| row(flight, message)).collect(), read)
}

/// The number of the latest in-flight message that isn't a heartbeat or a heartbeat response.
pub(crate) fn last_word(world: &World) -> Option<u64> {
    let says = |message: &Message| {
        matches!(
            message.body,
            Body::Append { .. }
                | Body::AppendReply { .. }
                | Body::Snapshot { .. }
                | Body::TimeoutNow { .. }
                | Body::PreVote { .. }
                | Body::PreVoteReply { .. }
                | Body::Vote { .. }
                | Body::VoteReply { .. }
        )
    };
    let flights = world.raft_flights();
    flights.iter().rev().find(|(_, message)| says(message)).map(|(flight, _)| flight.number)
}

fn letter(peer: switchyard_raft::PeerId) -> char {
    replica_of(peer).letter()
}

fn row(flight: &Flight, message: &Message) -> MessageRow {
    let (shape, brief) = match &message.body {
        Body::Append { prev_index, entries, .. } => (Shape::Slabs, indexes(*prev_index, entries.len())),
        Body::Snapshot { snapshot, .. } => (Shape::Drum, format!("snapshot to {}", snapshot.index)),
        Body::Heartbeat { commit, .. } => (Shape::Bead, format!("heartbeat, commit {commit}")),
        Body::AppendReply { outcome: AppendOutcome::Accepted { index }, .. } => {
            (Shape::Wedge, format!("match {index}"))
        }
        Body::AppendReply { outcome: AppendOutcome::Rejected { prev_index, .. }, .. } => {
            (Shape::Wedge, format!("reject {prev_index}"))
        }
        Body::HeartbeatReply { .. } | Body::ConfirmReply { .. } => (Shape::Wedge, "ack".to_owned()),
        Body::PreVote { .. } => (Shape::Ballot, "pre-vote request".to_owned()),
        Body::Vote { .. } => (Shape::Ballot, "vote request".to_owned()),
        Body::PreVoteReply { granted, .. } | Body::VoteReply { granted, .. } => {
            (Shape::Ballot, if *granted { "granted" } else { "denied" }.to_owned())
        }
        Body::Read { .. } | Body::Confirm { .. } => (Shape::Bead, "read request".to_owned()),
        Body::ReadReply { index, .. } => (Shape::Wedge, format!("read {index}")),
        Body::TimeoutNow { .. } => (Shape::Bead, "leadership transfer".to_owned()),
    };
    MessageRow {
        number: flight.number,
        shape,
        ends: (letter(message.from), letter(message.to)),
        term: message.term,
        brief,
    }
}

/// `entries 480-481`, `entry 480`, or the index that an empty append probes.
fn indexes(before: Index, count: usize) -> String {
    match count {
        0 => format!("probe after {before}"),
        1 => format!("entry {}", before + 1),
        _ => format!("entries {}\u{2013}{}", before + 1, before + count as u64),
    }
}

fn closely(world: &World, flight: &Flight, message: &Message) -> MessageView {
    let (from, to) = (letter(message.from), letter(message.to));
    let mut fields = vec![("Route", format!("{from} to {to}")), ("Term", message.term.to_string())];
    let mut fills = None;
    let receiver = world.replicas().get(replica_of(message.to).index()).and_then(Replica::raft);
    let (title, outlook) = match &message.body {
        Body::Append { prev_index, prev_term, entries, commit, .. } => {
            fields.push(("Previous entry", place(*prev_index, *prev_term)));
            fields.push(("Entries", named(world, entries)));
            fields.push(("Leader's commit index", commit.to_string()));
            let agrees = receiver.is_some_and(|node| node.log().term_at(*prev_index) == Some(*prev_term));
            if agrees && !entries.is_empty() {
                let last = prev_index + entries.len() as u64;
                fills = Some(Fill { replica: replica_of(message.to), first: prev_index + 1, last });
            }
            let before = place(*prev_index, *prev_term);
            let said = match (agrees, entries.len()) {
                (true, 0) => {
                    format!("{to} has {before}, so it will confirm that the logs match up to that point.")
                }
                (true, 1) => format!("{to} has {before}, so it will append the new entry."),
                (true, count) => format!("{to} has {before}, so it will append all {count} entries."),
                (false, _) => {
                    format!(
                        "{to} does not have {before}, so it will reject this and {from} will retry from an earlier entry."
                    )
                }
            };
            ("AppendEntries", said)
        }
        Body::Snapshot { snapshot, .. } => {
            fields.push(("Last included", place(snapshot.index, snapshot.term)));
            ("InstallSnapshot", format!("The snapshot replaces log entries that {from} no longer has."))
        }
        Body::Heartbeat { commit, .. } => {
            fields.push(("Commit index", commit.to_string()));
            let said = format!("{from} is still the leader, so {to} will reset its election timer.");
            ("Heartbeat", said)
        }
        Body::AppendReply { outcome: AppendOutcome::Accepted { index }, .. } => {
            fields.push(("Match index", index.to_string()));
            let said = format!("{from}'s log matches {to}'s up to entry {index} and is saved to disk.");
            ("AppendEntries response", said)
        }
        Body::AppendReply { outcome: AppendOutcome::Rejected { prev_index, hint_index, .. }, .. } => {
            fields.push(("Rejected", format!("entries after {prev_index}")));
            fields.push(("May match up to", hint_index.to_string()));
            ("AppendEntries response", format!("{to} will send earlier entries."))
        }
        Body::HeartbeatReply { .. } | Body::ConfirmReply { .. } => (
            "Heartbeat response",
            format!("{from} acknowledges {to} as leader, which extends the leader's lease."),
        ),
        Body::PreVote { last_index, last_term } => {
            fields.push(("Last entry", place(*last_index, *last_term)));
            let said = format!(
                "{from} is asking whether it could win an election. This does not change any replica's term."
            );
            ("Pre-vote", said)
        }
        Body::Vote { last_index, last_term, .. } => {
            fields.push(("Last entry", place(*last_index, *last_term)));
            let said = format!(
                "{to} votes at most once per term, and only for a candidate whose log is at least as up to date as its own."
            );
            ("RequestVote", said)
        }
        Body::PreVoteReply { granted, campaign_term } | Body::VoteReply { granted, campaign_term } => {
            fields.push(("For term", campaign_term.to_string()));
            fields.push(("Vote", if *granted { "granted" } else { "denied" }.to_owned()));
            let title = if matches!(message.body, Body::VoteReply { .. }) {
                "RequestVote response"
            } else {
                "Pre-vote response"
            };
            (title, format!("{to} needs votes from a majority of the replicas to become leader."))
        }
        Body::Read { .. } | Body::Confirm { .. } => (
            "ReadIndex request",
            format!("{from} is confirming that its data is current before it serves a read."),
        ),
        Body::ReadReply { index, .. } => {
            fields.push(("Read index", index.to_string()));
            ("ReadIndex response", format!("{to} can serve the read once it has applied entry {index}."))
        }
        Body::TimeoutNow { last_index } => {
            fields.push(("Last entry", last_index.to_string()));
            (
                "TimeoutNow",
                format!("{from} is transferring leadership, so {to} will start an election immediately."),
            )
        }
    };
    fields.push(("Sent", clock_millis(flight.sent)));
    fields.push(("Arrives", arrives(world.now(), flight.arrives)));
    let late = late(receiver.map(RawNode::term), message.term, to);
    let fills = fills.filter(|_| late.is_none());
    MessageView { number: flight.number, title, fields, outlook: late.unwrap_or(outlook), fills }
}

/// Describes what happens to a message whose receiver is down or in a later term.
fn late(receiver: Option<Term>, term: Term, to: char) -> Option<String> {
    match receiver {
        None => Some(format!("{to} is down, so this message will be lost.")),
        Some(own) if own > term => {
            Some(format!("{to} is already in term {own}, so it will reject this message."))
        }
        Some(_) => None,
    }
}

fn arrives(now: SimTime, at: SimTime) -> String {
    match at > now {
        true => format!("{}, in {}", clock_millis(at), span(at.since(now))),
        false => "when it is released".to_owned(),
    }
}

fn place(index: Index, term: Term) -> String {
    if index == 0 { "the start of the log".to_owned() } else { format!("entry {index} from term {term}") }
}

fn named(world: &World, entries: &[switchyard_raft::Entry]) -> String {
    let names: Vec<String> = entries
        .iter()
        .take(NAMED)
        .map(|entry| format!("{} ({})", entry.index, EntryLabel::of(world, entry)))
        .collect();
    match entries.len() {
        0 => "none".to_owned(),
        count if count > NAMED => format!("{} and {} more", names.join(", "), count - NAMED),
        _ => names.join(", "),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::testing::{job, pass, world};
    use crate::timeline::{StopCondition, Timeline};
    use switchyard_sim::Command;

    /// A leader has just sent the first job to its followers.
    fn entries_on_their_way() -> (World, u64) {
        let mut world = world(2, vec![job(7, "a", 35, 10, 1)], 30);
        loop {
            world.step();
            let flights = world.raft_flights();
            let entries = |message: &Message| matches!(&message.body, Body::Append { entries, .. } if !entries.is_empty());
            if let Some((flight, _)) = flights.iter().find(|(_, message)| entries(message)) {
                return (world.clone(), flight.number);
            }
        }
    }

    #[test]
    fn entries_say_where_they_belong_and_which_cells_they_fill() {
        let (mut world, number) = entries_on_their_way();
        let leader = world.leader().unwrap().0;
        let (last, letter) = (leader.raft().unwrap().log().last_index(), leader.id().letter());
        let (rows, read) = messages(&world, Some(number));
        let row = rows.iter().find(|row| row.number == number).unwrap();
        assert_eq!(
            (row.ends.0, row.shape, row.brief.as_str()),
            (letter, Shape::Slabs, format!("entry {last}").as_str())
        );
        let read = read.unwrap();
        assert_eq!(read.title, "AppendEntries");
        assert!(read.fields.contains(&("Entries", format!("{last} (Submit job 7)"))), "{:?}", read.fields);
        assert!(read.outlook.ends_with("so it will append the new entry."), "{}", read.outlook);
        let fill = read.fills.unwrap();
        assert_eq!((fill.replica.letter(), fill.first, fill.last), (row.ends.1, last, last));
        pass(&mut world, 1);
        assert_eq!(messages(&world, Some(number)).1, None, "it has arrived");
    }

    #[test]
    fn a_message_to_a_dead_replica_fills_no_cells() {
        let (mut world, number) = entries_on_their_way();
        let to = messages(&world, Some(number)).1.unwrap().fills.unwrap().replica;
        world.apply(Command::CrashReplica(to)).unwrap();
        let read = messages(&world, Some(number)).1.unwrap();
        assert_eq!(
            (read.fills, read.outlook),
            (None, format!("{} is down, so this message will be lost.", to.letter()))
        );
    }

    #[test]
    fn stepping_to_the_next_message_skips_heartbeats() {
        let mut time = Timeline::new(world(2, vec![job(7, "a", 35, 10, 1)], 31));
        assert_eq!(last_word(time.world()), None);
        assert!(time.run_to(StopCondition::Word));
        assert_eq!(time.world().now().as_micros() / 1_000_000, 35, "when the job comes");
        let first = last_word(time.world());
        assert!(first.is_some() && time.run_to(StopCondition::Word) && last_word(time.world()) > first);
    }
}
