//! Messages in flight, and the summaries of them that views can read.

use switchyard_model::{JobId, SimTime};
use switchyard_raft::Term;

use crate::endpoint::Endpoint;
use crate::wire::{MessageKind, Wire};

/// A message on the network.
#[derive(Clone, Debug)]
pub(crate) struct InFlightMessage {
    /// Counts messages in the order of sending.
    pub number: u64,
    pub from: Endpoint,
    pub to: Endpoint,
    pub sent: SimTime,
    pub arrives: SimTime,
    pub wire: Wire,
    /// Whether the message was held and released, in which case it isn't held again.
    pub freed: bool,
    /// Whether this is a duplicate. Duplicates use no link capacity, or a few late ones would block the link.
    pub double: bool,
}

/// A summary of a message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The message's sequence number, in order of sending. A duplicate has the same number.
    pub number: u64,
    /// Sender.
    pub from: Endpoint,
    /// Receiver.
    pub to: Endpoint,
    /// What kind of message.
    pub kind: MessageKind,
    /// The Raft term in the message, if any.
    pub term: Option<Term>,
    /// The job that the message is about, if any.
    pub job: Option<JobId>,
    /// When it was sent.
    pub sent: SimTime,
    /// When it will arrive.
    pub arrives: SimTime,
}

impl InFlightMessage {
    /// The public view of this message.
    pub(crate) fn look(&self) -> Flight {
        let InFlightMessage { number, from, to, sent, arrives, .. } = *self;
        let (term, job) = match &self.wire {
            Wire::Raft(message) => (Some(message.term), None),
            Wire::Launch(order) => (None, Some(order.part.job)),
            Wire::Ended { part, .. } => (None, Some(part.job)),
            _ => (None, None),
        };
        Flight { number, from, to, kind: self.wire.kind(), term, job, sent, arrives }
    }
}
