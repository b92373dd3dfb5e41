//! Which taps can still talk to each other.

use std::cmp::Reverse;

use switchyard_model::{ReplicaId, SharedSort};
use switchyard_sim::{Endpoint, World};

use super::{Tap, Taps, Wire};
use crate::quorum::electable;

/// The state of the wires.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Network {
    /// The side with the most replicas comes first. A network without a partition has one side.
    pub sides: Vec<Side>,
    /// Pairs of replicas on the same side whose own link is cut in at least one direction.
    pub cut_links: Vec<(ReplicaId, ReplicaId)>,
}

/// Taps that are connected to each other, and to no others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Side {
    pub taps: Taps,
    /// Whether enough of its replicas work to elect a leader.
    pub has_majority: bool,
    /// Whether it still receives the first side's messages.
    pub can_receive: bool,
}

/// A host whose connections are those of most of the tap's hosts. A single isolated node leaves its rack's drop intact.
pub(super) fn typical_host(world: &World, tap: Tap) -> Endpoint {
    let (net, mut hosts) = (world.network(), tap.hosts(world));
    let key = |host: Endpoint| {
        let is_unplugged = net.hosts().rack(host).is_some_and(|rack| net.dead_leaves().contains(&rack));
        let walls = net.partitions().iter().chain(net.muted());
        walls.fold(u64::from(is_unplugged), |key, side| key.rotate_left(1) ^ u64::from(side.contains(&host)))
    };
    hosts.shared_sort_by_key(|host| key(*host));
    hosts.get(hosts.len().saturating_sub(1) / 2).copied().unwrap_or(Endpoint::Login)
}

impl Network {
    /// It has no sides while an incident hides its faults.
    pub fn of(world: &World) -> Self {
        if world.has_hidden_faults() {
            return Network::default();
        }
        let (net, deciders) = (world.network(), electable(world));
        let has_majority = |taps: Taps| taps.replicas().any(|id| deciders.contains(&id));
        if !net.is_cut_anywhere() {
            let taps = Tap::all(world).collect();
            return Network {
                sides: vec![Side { taps, has_majority: has_majority(taps), can_receive: true }],
                cut_links: Vec::new(),
            };
        }
        let is_cut = |one, other| net.is_cut(one, other) || net.is_cut(other, one);
        let mut groups: Vec<Vec<(Tap, Endpoint)>> = Vec::new();
        for tap in Tap::all(world) {
            let host = typical_host(world, tap);
            let reached = groups.extract_if(.., |group| group.iter().any(|(_, other)| !is_cut(host, *other)));
            let joined = reached.flatten().chain([(tap, host)]).collect();
            groups.push(joined);
        }
        let taps = |group: &[(Tap, Endpoint)]| Taps::from_iter(group.iter().map(|(tap, _)| *tap));
        groups.shared_sort_by_key(|group| Reverse((weight(taps(group)), taps(group))));
        let side = |group: &Vec<(Tap, Endpoint)>| Side {
            taps: taps(group),
            has_majority: has_majority(taps(group)),
            can_receive: !net.is_cut(groups[0][0].1, group[0].1),
        };
        let sides: Vec<Side> = groups.iter().map(side).collect();
        let pairs = sides.iter().flat_map(|side| {
            side.taps.replicas().flat_map(|one| {
                side.taps.replicas().filter(move |other| one < *other).map(move |other| (one, other))
            })
        });
        let cut_links =
            pairs.filter(|&(one, other)| is_cut(Endpoint::Replica(one), Endpoint::Replica(other))).collect();
        Network { sides, cut_links }
    }

    pub const fn is_split(&self) -> bool {
        self.sides.len() > 1
    }

    /// The index of the tap's side.
    pub fn side_of(&self, tap: Tap) -> usize {
        self.sides.iter().position(|side| side.taps.contains(tap)).unwrap_or(0)
    }

    /// The side that has taps at both ends of a wire.
    fn side_across(&self, end: Taps) -> Option<Taps> {
        self.sides
            .iter()
            .map(|side| side.taps)
            .find(|taps| !(*taps & end).is_empty() && !(*taps - end).is_empty())
    }

    pub fn is_cut(&self, wire: Wire) -> bool {
        match wire {
            Wire::Link(one, other) => {
                self.side_of(Tap::Replica(one)) != self.side_of(Tap::Replica(other))
                    || self.cut_links.contains(&(one.min(other), one.max(other)))
            }
            _ => self.is_split() && self.side_across(wire.end()).is_none(),
        }
    }

    /// The taps that a cut of this wire isolates. On the main line, those are at the end with fewer replicas.
    pub fn cut_off_by(&self, wire: Wire) -> Taps {
        match (wire, self.side_across(wire.end())) {
            (Wire::Link(..), _) => Taps::default(),
            (Wire::Main(end), Some(side)) => {
                std::cmp::min_by_key(side & end, side - end, |taps| weight(*taps))
            }
            _ => wire.end(),
        }
    }
}

/// Replicas count the most, because they decide which side can go on.
fn weight(taps: Taps) -> (usize, u32) {
    (taps.replicas().count(), taps.count())
}
