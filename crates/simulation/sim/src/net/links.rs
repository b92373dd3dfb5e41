//! All directed links that messages take, in one dense table: those from and to a replica.

use std::sync::Arc;

use rand::rngs::Xoshiro128PlusPlus;
use rand::{Rng as _, SeedableRng as _};
use switchyard_model::{NodeId, ReplicaId, SimTime, stream};

use crate::endpoint::Endpoint;

/// One direction between two endpoints.
#[derive(Clone, Debug, Default)]
pub(super) struct LinkState {
    /// A random stream per link, so that links don't affect each other. It is small because there are many.
    chance: Option<Xoshiro128PlusPlus>,
    /// An index into the network's list of link conditions.
    pub conditions: u16,
    /// Kinds of messages that are held back, one bit each.
    pub held: u16,
    /// Whether a partition or cut blocks it.
    pub cut: bool,
    /// The number of messages in flight.
    pub flying: u32,
    pub clogged_until: SimTime,
    /// The latest arrival time of any message sent so far.
    pub last_arrival: SimTime,
}

impl LinkState {
    /// Its random stream. Seeding all links of a large cluster would stall a frame, so each is seeded on first use.
    pub(super) fn chance(&mut self, seed: u64, from: Endpoint, to: Endpoint) -> &mut Xoshiro128PlusPlus {
        self.chance.get_or_insert_with(|| link_stream(seed, from, to))
    }
}

#[cold]
fn link_stream(seed: u64, from: Endpoint, to: Endpoint) -> Xoshiro128PlusPlus {
    Xoshiro128PlusPlus::seed_from_u64(stream(seed, &format!("link {from} > {to}")).next_u64())
}

/// The state of every link.
#[derive(Clone, Debug)]
pub(super) struct Links {
    replicas: usize,
    ends: usize,
    /// Two rows per replica: its outgoing links, and its incoming links from non-replicas. Clones of the
    /// world share unchanged rows, which is common because nodes only talk to the leader.
    rows: Vec<Arc<Vec<LinkState>>>,
}

impl Links {
    pub(super) fn new(replicas: u32, nodes: u32) -> Self {
        let (replicas, others) = (replicas as usize, nodes as usize + 1);
        let pair = [replicas + others, others].map(|len| Arc::new(vec![LinkState::default(); len]));
        Links { replicas, ends: replicas + others, rows: (0..replicas).flat_map(|_| pair.clone()).collect() }
    }

    /// All endpoints: the replicas, the nodes and the login host.
    pub(super) fn endpoints(&self) -> impl Iterator<Item = Endpoint> + use<> {
        let (replicas, ends) = (self.replicas, self.ends);
        (0..ends).map(move |place| match place {
            place if place < replicas => Endpoint::Replica(ReplicaId(place as u32)),
            place if place < ends - 1 => Endpoint::Node(NodeId((place - replicas) as u32)),
            _ => Endpoint::Login,
        })
    }

    /// Calls `call` with the endpoints of each link.
    fn each(&self, mut call: impl FnMut(Endpoint, Endpoint)) {
        for replica in self.endpoints().take(self.replicas) {
            self.endpoints().for_each(|to| call(replica, to));
        }
        for from in self.endpoints().skip(self.replicas) {
            self.endpoints().take(self.replicas).for_each(|replica| call(from, replica));
        }
    }

    /// Calls `call` with the endpoints and state of each link.
    pub(super) fn each_mut(&mut self, mut call: impl FnMut(Endpoint, Endpoint, &mut LinkState)) {
        let mut pairs = Vec::new();
        self.each(|from, to| pairs.push((from, to)));
        for (from, to) in pairs {
            self.get_mut(from, to).into_iter().for_each(|state| call(from, to, state));
        }
    }

    fn place(&self, endpoint: Endpoint) -> Option<usize> {
        match endpoint {
            Endpoint::Replica(id) => Some(id.index()).filter(|place| *place < self.replicas),
            Endpoint::Node(id) => Some(self.replicas + id.index()).filter(|place| *place < self.ends - 1),
            Endpoint::Login => Some(self.ends - 1),
        }
    }

    /// The link between the two; `None` where no messages go, as between two nodes.
    pub(super) fn get_mut(&mut self, from: Endpoint, to: Endpoint) -> Option<&mut LinkState> {
        let (row, place) = self.link(from, to)?;
        Arc::make_mut(self.rows.get_mut(row)?).get_mut(place)
    }

    pub(super) fn get(&self, from: Endpoint, to: Endpoint) -> Option<&LinkState> {
        let (row, place) = self.link(from, to)?;
        self.rows.get(row)?.get(place)
    }

    /// The link's row and column.
    fn link(&self, from: Endpoint, to: Endpoint) -> Option<(usize, usize)> {
        match (self.place(from)?, self.place(to)?) {
            (from, to) if from < self.replicas => Some((2 * from, to)),
            (from, to) if to < self.replicas => Some((2 * to + 1, from - self.replicas)),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn each_link_has_a_unique_index() {
        let mut links = Links::new(3, 4);
        let mut seen = 0;
        links.each_mut(|_, _, state| {
            seen += 1;
            state.flying = seen;
        });
        assert_eq!(seen, 3 * 8 + 5 * 3);
        let mut pairs = Vec::new();
        links.each(|from, to| pairs.push((from, to)));
        for (count, (from, to)) in (1..).zip(pairs) {
            assert_eq!(links.get_mut(from, to).unwrap().flying, count, "{from} > {to}");
        }
        assert!(links.get_mut(Endpoint::Login, Endpoint::Node(NodeId(1))).is_none());
        assert!(links.get_mut(Endpoint::Login, Endpoint::Replica(ReplicaId(3))).is_none());
    }
}
