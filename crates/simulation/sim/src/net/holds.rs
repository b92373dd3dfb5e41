//! Message filters, with which a scenario holds, releases, duplicates or drops individual messages.
//!
//! A hold applies when a message *arrives*, so it also catches messages that are already in flight. `hold` and `pass`
//! control whether a link holds messages. `release`, `replay` and `drop` control what happens to the held ones.

use serde::{Deserialize, Serialize};
use switchyard_model::SimTime;

use super::{InFlightMessage, Network};
use crate::scenario_syntax::Link;
use crate::wire::MessageKind;

/// A kind of message that can be held back by itself. In a scenario file: `"vote"`, `"append"` …
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum MessageClass {
    /// A vote or pre-vote request.
    VoteRequest,
    /// A response that grants or denies a vote.
    Vote,
    /// Log entries, or a probe for where two logs match.
    Append,
    /// A snapshot of the cluster state.
    Snapshot,
    /// A leader's heartbeat.
    Heartbeat,
    /// A follower's response to the leader.
    Answer,
    /// A client's request.
    Request,
    /// An answer to a client.
    Reply,
    /// A node's report.
    Report,
    /// The reply to a node's report, which grants a lease.
    Lease,
    /// A start order.
    Launch,
    /// A stop order, or its confirmation.
    Stop,
    /// The end of a job's part.
    Ended,
    /// Any other control message.
    Notice,
}

/// Messages of one kind, or of all kinds, on some links.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "messages"))]
#[serde(deny_unknown_fields)]
pub struct MessageFilter {
    /// The links.
    pub on: Link,
    /// The class of messages to match. `None` matches all of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub only: Option<MessageClass>,
}

impl MessageFilter {
    fn bits(self) -> u16 {
        self.only.map_or(u16::MAX, |class| 1 << class as u16)
    }

    fn include(self, in_flight: &InFlightMessage) -> bool {
        self.on.covers(in_flight.from, in_flight.to) && self.bits() & in_flight.wire.kind().bit() != 0
    }
}

impl MessageKind {
    /// The class by which filters match this kind of message.
    pub const fn class(self) -> MessageClass {
        match self {
            MessageKind::VoteRequest => MessageClass::VoteRequest,
            MessageKind::Vote => MessageClass::Vote,
            MessageKind::Append(_) => MessageClass::Append,
            MessageKind::Snapshot => MessageClass::Snapshot,
            MessageKind::Heartbeat => MessageClass::Heartbeat,
            MessageKind::Answer => MessageClass::Answer,
            MessageKind::Request => MessageClass::Request,
            MessageKind::Reply => MessageClass::Reply,
            MessageKind::Report => MessageClass::Report,
            MessageKind::Lease => MessageClass::Lease,
            MessageKind::Launch => MessageClass::Launch,
            MessageKind::Stop => MessageClass::Stop,
            MessageKind::Ended => MessageClass::Ended,
            MessageKind::Notice => MessageClass::Notice,
        }
    }

    pub(super) const fn bit(self) -> u16 {
        1 << self.class() as u16
    }
}

impl Network {
    /// How many messages are held back.
    pub const fn held(&self) -> usize {
        self.held.len()
    }

    /// The number of messages in flight.
    pub fn under_way(&self) -> usize {
        self.flights.len()
    }

    /// Starts or stops holding back the matching messages.
    pub(crate) fn hold(&mut self, filter: MessageFilter, hold: bool) {
        self.links.each_mut(|from, to, link| {
            if filter.on.covers(from, to) {
                link.held = if hold { link.held | filter.bits() } else { link.held & !filter.bits() };
            }
        });
    }

    /// Delivers the matching held messages now, in order. With `keep`, they also stay held for a later
    /// replay.
    pub(crate) fn release(&mut self, filter: MessageFilter, keep: bool, now: SimTime) -> Vec<(u32, SimTime)> {
        let freed: Vec<InFlightMessage> = if keep {
            self.held.iter().filter(|in_flight| filter.include(in_flight)).cloned().collect()
        } else {
            self.held.extract_if(.., |in_flight| filter.include(in_flight)).collect()
        };
        freed
            .into_iter()
            .map(|in_flight| self.launch(InFlightMessage { arrives: now, freed: true, ..in_flight }))
            .collect()
    }

    /// Drops the matching held messages and returns them.
    pub(crate) fn drop_held(&mut self, filter: MessageFilter) -> Vec<InFlightMessage> {
        self.held.extract_if(.., |in_flight| filter.include(in_flight)).collect()
    }
}
