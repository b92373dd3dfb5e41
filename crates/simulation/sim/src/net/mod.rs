//! The simulated network: connectivity, latency, message loss and held messages.
//!
//! Each directed link has its own random stream, so a change to one link doesn't affect the others. A message is
//! delivered only if no cut separates its endpoints, both when it is sent and when it arrives.

mod conditions;
mod cuts;
mod flights;
mod holds;
mod links;
mod topology;

use std::sync::Arc;

use slab::Slab;
use switchyard_model::{Fleet, SimTime};

pub use self::conditions::{LinkConditions, LinkParameter};
use self::cuts::Cuts;
pub use self::flights::Flight;
pub(crate) use self::flights::InFlightMessage;
pub use self::holds::{MessageClass, MessageFilter};
use self::links::Links;
pub use self::topology::Topology;
use crate::endpoint::Endpoint;
use crate::hosts::Hosts;
use crate::timing::Timing;
use crate::wire::Wire;

/// The most messages that the network keeps room for while none is in flight.
const MAX_IDLE_CAPACITY: usize = 256;

/// The network's links, messages in flight and faults.
#[derive(Clone, Debug)]
pub struct Network {
    links: Links,
    seed: u64,
    /// Each set of conditions that some link has; the first is the usual one.
    all_conditions: Vec<LinkConditions>,
    cuts: Cuts,
    hosts: Hosts,
    flights: Slab<InFlightMessage>,
    sent: u64,
    /// Messages that were held back, in the order in which they came.
    held: Vec<InFlightMessage>,
    /// No link is clogged after this.
    pub(crate) clogs_end: SimTime,
}

/// What became of a message that was given to the network.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sent {
    /// The ID and arrival time of the message, and of its duplicate if there is one.
    pub flying: [Option<(u32, SimTime)>; 2],
    /// The message, if it was dropped immediately. Boxed because that is rare and messages are large.
    pub lost: Option<Box<InFlightMessage>>,
}

/// What becomes of a message when it arrives.
#[derive(Clone, Debug)]
pub(crate) enum Landed {
    /// It is delivered.
    Here(InFlightMessage),
    /// The link was cut before it arrived.
    Lost(InFlightMessage),
    /// The link is clogged until then.
    Later(SimTime),
    /// It is held back, or doesn't exist.
    Held,
}

impl Network {
    pub(crate) fn new(seed: u64, replicas: u32, fleet: Arc<Fleet>, timing: &Timing) -> Self {
        Network {
            seed,
            clogs_end: SimTime::ZERO,
            links: Links::new(replicas, fleet.nodes().len() as u32),
            all_conditions: vec![timing.conditions()],
            cuts: Cuts::default(),
            hosts: Hosts::new(fleet, replicas),
            flights: Slab::new(),
            sent: 0,
            held: Vec::new(),
        }
    }

    /// The racks and power feeds of the endpoints.
    pub const fn hosts(&self) -> &Hosts {
        &self.hosts
    }

    /// Sends a message. It may be dropped immediately, or later if its link is cut before it arrives. With
    /// `at_once`, a link with the default conditions has no latency.
    pub(crate) fn send(
        &mut self,
        from: Endpoint,
        to: Endpoint,
        wire: Wire,
        now: SimTime,
        at_once: bool,
    ) -> Sent {
        let in_flight = InFlightMessage {
            number: self.sent,
            from,
            to,
            sent: now,
            arrives: now,
            wire,
            freed: false,
            double: false,
        };
        self.sent += 1;
        let lost = |in_flight| Sent { lost: Some(Box::new(in_flight)), ..Sent::default() };
        let Some(link) = self.links.get_mut(from, to) else { return lost(in_flight) };
        let Some(conditions) = self.all_conditions.get(usize::from(link.conditions)) else {
            return lost(in_flight);
        };
        let delivery = conditions.roll(link.chance(self.seed, from, to));
        if let Some(length) = delivery.clogs_for {
            link.clogged_until = link.clogged_until.max(now + length);
            self.clogs_end = self.clogs_end.max(link.clogged_until);
        }
        let capacity = conditions.get(LinkParameter::Capacity);
        if delivery.lost || link.cut || (capacity > 0 && u64::from(link.flying) >= capacity) {
            return lost(in_flight);
        }
        let mut arrives = if at_once && link.conditions == 0 { now } else { now + delivery.takes };
        if !delivery.may_overtake {
            arrives = arrives.max(link.last_arrival);
        }
        link.last_arrival = link.last_arrival.max(arrives);
        let double = delivery.again.map(|later| InFlightMessage {
            arrives: arrives + later,
            double: true,
            ..in_flight.clone()
        });
        let in_flight = InFlightMessage { arrives, ..in_flight };
        Sent { flying: [Some(self.launch(in_flight)), double.map(|double| self.launch(double))], lost: None }
    }

    /// Puts a message in flight, and returns its ID and arrival time.
    fn launch(&mut self, in_flight: InFlightMessage) -> (u32, SimTime) {
        if let Some(link) = self.links.get_mut(in_flight.from, in_flight.to) {
            link.flying += u32::from(!in_flight.double);
        }
        let arrives = in_flight.arrives;
        (self.flights.insert(in_flight) as u32, arrives)
    }

    pub(crate) fn flight(&self, flight: u32) -> Option<&InFlightMessage> {
        self.flights.get(flight as usize)
    }

    pub(crate) fn flights(&self) -> impl Iterator<Item = &InFlightMessage> {
        self.flights.iter().map(|(_, in_flight)| in_flight)
    }

    /// Decides what happens to a message at its arrival time.
    pub(crate) fn land(&mut self, flight: u32, now: SimTime) -> Landed {
        let Some(in_flight) = self.flights.get_mut(flight as usize) else { return Landed::Held };
        let Some(link) = self.links.get_mut(in_flight.from, in_flight.to) else { return Landed::Held };
        if now < link.clogged_until && !link.cut {
            in_flight.arrives = link.clogged_until;
            return Landed::Later(link.clogged_until);
        }
        link.flying -= u32::from(!in_flight.double);
        let (cut, held) =
            (link.cut, link.held != 0 && !in_flight.freed && link.held & in_flight.wire.kind().bit() != 0);
        let in_flight = self.flights.remove(flight as usize);
        // Free the memory, or every later copy of the world would keep room for the largest burst.
        if self.flights.is_empty() && self.flights.capacity() > MAX_IDLE_CAPACITY {
            self.flights = Slab::new();
        }
        if cut {
            Landed::Lost(in_flight)
        } else if held {
            self.held.push(in_flight);
            Landed::Held
        } else {
            Landed::Here(in_flight)
        }
    }
}
