//! The physical location of endpoints: each host's rack, leaf switch and power feed.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Fleet, RackId, SimDuration, SimTime};

use crate::endpoint::Endpoint;

const RACKS_PER_FEED: u32 = 2;
const MILLION: u64 = 1_000_000;

/// The rack and power feed of every host.
#[derive(Clone, Debug)]
pub struct Hosts {
    fleet: Arc<Fleet>,
    replicas: u32,
}

impl Hosts {
    pub(crate) const fn new(fleet: Arc<Fleet>, replicas: u32) -> Self {
        Hosts { fleet, replicas }
    }

    /// The number of racks, each of which has one leaf switch.
    pub fn racks(&self) -> u32 {
        self.fleet.racks().len() as u32
    }

    /// How many power feeds there are.
    pub fn feeds(&self) -> u32 {
        self.racks().div_ceil(RACKS_PER_FEED)
    }

    /// The rack of the endpoint's host. Replicas are spread over the racks. The login host connects to the spine and
    /// has no rack.
    pub fn rack(&self, endpoint: Endpoint) -> Option<RackId> {
        match endpoint {
            Endpoint::Node(id) => self.fleet.node(id).map(|node| node.rack),
            Endpoint::Replica(id) => {
                let (racks, replicas) = (self.racks().max(1), self.replicas.max(1));
                Some(RackId(if racks < replicas { id.0 % racks } else { id.0 * racks / replicas }))
            }
            Endpoint::Login => None,
        }
    }

    /// The power feed of a rack.
    pub const fn feed_of(&self, rack: RackId) -> u32 {
        rack.0 / RACKS_PER_FEED
    }

    /// The power feed of its rack.
    pub fn feed(&self, endpoint: Endpoint) -> Option<u32> {
        self.rack(endpoint).map(|rack| self.feed_of(rack))
    }
}

/// The clock by which a host measures how long things take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Clock {
    /// When the clock was last set.
    set: SimTime,
    /// The clock's reading when it was last set.
    showed: SimTime,
    /// How many microseconds it gains per real second.
    drift_ppm: i32,
}

impl Clock {
    /// How many microseconds it counts per real second.
    fn pace(self) -> u64 {
        MILLION.saturating_add_signed(self.drift_ppm.into()).max(1)
    }

    fn reading(self, now: SimTime) -> SimTime {
        self.showed + scaled(now.since(self.set), self.pace(), MILLION)
    }
}

fn scaled(span: SimDuration, times: u64, over: u64) -> SimDuration {
    let micros = u128::from(span.as_micros()) * u128::from(times) / u128::from(over);
    SimDuration::from_micros(u64::try_from(micros).unwrap_or(u64::MAX))
}

/// The clocks of all hosts. Those that aren't listed are perfect.
#[derive(Clone, Debug, Default)]
pub(crate) struct Clocks(BTreeMap<Endpoint, Clock>);

impl Clocks {
    fn of(&self, host: Endpoint) -> Option<Clock> {
        // This is a hot path, and usually no clock is skewed.
        if self.0.is_empty() { None } else { self.0.get(&host).copied() }
    }

    /// Whether the host's clock was never set.
    pub(crate) fn is_exact(&self, host: Endpoint) -> bool {
        self.of(host).is_none()
    }

    /// What the host's clock shows.
    pub(crate) fn reading(&self, host: Endpoint, now: SimTime) -> SimTime {
        self.of(host).map_or(now, |clock| clock.reading(now))
    }

    /// The real time that the host's clock needs to count `span`, rounded up.
    pub(crate) fn until(&self, host: Endpoint, span: SimDuration) -> SimDuration {
        self.of(host).map_or(span, |clock| scaled(span, MILLION, clock.pace()) + SimDuration::from_micros(1))
    }

    /// Sets the drift of the host's clock, and moves it forward by `ahead`.
    pub(crate) fn set(&mut self, host: Endpoint, drift_ppm: i32, ahead: SimDuration, now: SimTime) {
        let showed = self.reading(host, now) + ahead;
        self.0.insert(host, Clock { set: now, showed, drift_ppm });
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::{FleetSpec, ReplicaId};

    use super::*;

    #[test]
    fn replicas_have_separate_racks_and_no_feed_powers_a_majority() {
        let hosts = Hosts::new(Arc::new(FleetSpec::yard().build().unwrap()), 5);
        let racks: Vec<_> = (0..5).filter_map(|id| hosts.rack(Endpoint::Replica(ReplicaId(id)))).collect();
        assert!(racks.windows(2).all(|pair| pair[0] < pair[1]), "{racks:?}");
        for feed in 0..hosts.feeds() {
            let on = (0..5).filter(|id| hosts.feed(Endpoint::Replica(ReplicaId(*id))) == Some(feed)).count();
            assert!(on <= 2, "{on} replicas on feed {feed}");
        }
    }

    #[test]
    fn a_clock_runs_at_its_own_rate_and_is_monotonic() {
        let secs = SimTime::from_secs;
        let mut clocks = Clocks::default();
        assert_eq!(clocks.reading(Endpoint::Login, secs(7)), secs(7));
        clocks.set(Endpoint::Login, -500_000, SimDuration::from_secs(3), secs(10));
        assert_eq!(clocks.reading(Endpoint::Login, secs(10)), secs(13));
        assert_eq!(clocks.reading(Endpoint::Login, secs(20)), secs(18), "half as fast");
        let wait = clocks.until(Endpoint::Login, SimDuration::from_secs(2));
        assert!(clocks.reading(Endpoint::Login, secs(20) + wait) >= secs(20), "{wait}");
        clocks.set(Endpoint::Login, 0, SimDuration::ZERO, secs(20));
        assert_eq!(clocks.reading(Endpoint::Login, secs(21)), secs(19));
    }
}
