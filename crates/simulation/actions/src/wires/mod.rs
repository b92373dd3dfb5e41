//! The wires of the management network, as the page draws and cuts them.
//!
//! One main line joins the login host, the replicas and the racks, each through a drop of its own. The world only knows which
//! hosts can reach each other, so cutting a wire is a partition between the hosts at its two ends.

mod sides;
#[cfg(test)]
mod tests;
mod words;

use std::collections::BTreeSet;
use std::ops::{BitAnd, Sub};

use serde::{Deserialize, Serialize};
use switchyard_model::{CollectTree, Rack, ReplicaId};
use switchyard_sim::{Command, End, Endpoint, Link, World};

pub use self::sides::{Network, Side};
pub use self::words::{cut_choices, taps_name, wire_name};
use crate::thing::{RACKS_IN_FIRST_ROW, RACKS_PER_POD, racks_per_row};

/// The hosts that share one drop.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Tap {
    Login,
    Replica(ReplicaId),
    /// A rack, or in a data hall a row or a pod, numbered from 0.
    Racks(u8),
}

/// A set of taps, with one bit for each: the login host, then the replicas, and from bit 20 on the racks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
pub struct Taps(u64);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Wire {
    /// The wire from some hosts to the main line.
    Drop(Tap),
    /// A stretch of the main line, named by the taps at one of its ends.
    Main(Taps),
    /// The path between two replicas.
    Link(ReplicaId, ReplicaId),
}

/// How many racks share a drop: one each in an arc, a row in a small hall, and a pod in a large one.
pub const fn racks_per_tap(racks: usize) -> usize {
    match racks {
        ..=RACKS_IN_FIRST_ROW => 1,
        _ if racks <= RACKS_PER_POD => racks_per_row(racks),
        _ => RACKS_PER_POD,
    }
}

impl Tap {
    /// The bits of a [`Taps`] that come before those of the racks.
    const FIRST_RACK: u32 = 20;

    pub fn all(world: &World) -> impl Iterator<Item = Tap> {
        let racks = world.fleet().racks().len();
        let replicas = world.replicas().iter().map(|replica| Tap::Replica(replica.id()));
        let groups = (0..racks.div_ceil(racks_per_tap(racks))).map(|group| Tap::Racks(group as u8));
        [Tap::Login].into_iter().chain(replicas).chain(groups)
    }

    pub fn racks(self, world: &World) -> &[Rack] {
        let (Tap::Racks(group), all) = (self, world.fleet().racks()) else { return &[] };
        all.chunks(racks_per_tap(all.len())).nth(group.into()).unwrap_or_default()
    }

    pub fn hosts(self, world: &World) -> Vec<Endpoint> {
        match self {
            Tap::Login => vec![Endpoint::Login],
            Tap::Replica(id) => vec![Endpoint::Replica(id)],
            Tap::Racks(_) => {
                self.racks(world).iter().flat_map(|rack| &rack.nodes).copied().map(Endpoint::Node).collect()
            }
        }
    }
}

impl From<Tap> for Taps {
    fn from(tap: Tap) -> Self {
        Taps(1_u64.unbounded_shl(match tap {
            Tap::Login => 0,
            Tap::Replica(id) => id.0.saturating_add(1),
            Tap::Racks(group) => Tap::FIRST_RACK + u32::from(group),
        }))
    }
}

impl FromIterator<Tap> for Taps {
    fn from_iter<I: IntoIterator<Item = Tap>>(taps: I) -> Self {
        Taps(taps.into_iter().fold(0, |all, tap| all | Taps::from(tap).0))
    }
}

impl BitAnd for Taps {
    type Output = Taps;

    fn bitand(self, other: Taps) -> Taps {
        Taps(self.0 & other.0)
    }
}

impl Sub for Taps {
    type Output = Taps;

    fn sub(self, other: Taps) -> Taps {
        Taps(self.0 & !other.0)
    }
}

impl Taps {
    /// The taps whose hosts are all among these.
    pub fn within(world: &World, hosts: &BTreeSet<Endpoint>) -> Self {
        Tap::all(world).filter(|tap| tap.hosts(world).iter().all(|host| hosts.contains(host))).collect()
    }

    pub const fn count(self) -> u32 {
        self.0.count_ones()
    }

    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn contains(self, tap: Tap) -> bool {
        !(self & tap.into()).is_empty()
    }

    pub fn iter(self) -> impl Iterator<Item = Tap> {
        (0..u64::BITS).filter(move |bit| self.0 >> bit & 1 == 1).map(|bit| match bit {
            0 => Tap::Login,
            1..Tap::FIRST_RACK => Tap::Replica(ReplicaId(bit - 1)),
            _ => Tap::Racks((bit - Tap::FIRST_RACK) as u8),
        })
    }

    pub fn replicas(self) -> impl Iterator<Item = ReplicaId> {
        self.iter().filter_map(|tap| if let Tap::Replica(id) = tap { Some(id) } else { None })
    }

    pub const fn has_racks(self) -> bool {
        self.0 >> Tap::FIRST_RACK != 0
    }

    pub fn hosts(self, world: &World) -> BTreeSet<Endpoint> {
        self.iter().flat_map(|tap| tap.hosts(world)).collect_tree()
    }
}

impl Wire {
    /// The taps at one of its ends.
    pub fn end(self) -> Taps {
        match self {
            Wire::Drop(tap) => tap.into(),
            Wire::Main(taps) => taps,
            Wire::Link(one, _) => Tap::Replica(one).into(),
        }
    }

    /// Whether this cluster has it. A URL or an embedding page can name any wire.
    pub fn exists(self, world: &World) -> bool {
        let (all, end) = (Taps::from_iter(Tap::all(world)), self.end());
        match self {
            Wire::Link(one, other) => {
                one != other && [one, other].iter().all(|id| id.index() < world.replicas().len())
            }
            Wire::Drop(tap) => Tap::all(world).any(|other| other == tap),
            Wire::Main(_) => !end.is_empty() && end != all && end & all == end,
        }
    }

    /// The command that cuts it in both directions.
    pub fn cut(self, world: &World) -> Command {
        match self {
            Wire::Link(one, other) => {
                Command::CutLink(both_ways(Endpoint::Replica(one), End::One(Endpoint::Replica(other))))
            }
            _ => Command::Partition(Network::of(world).cut_off_by(self).hosts(world)),
        }
    }

    /// The commands that join its two ends again, and leave other cuts in place.
    pub fn repairs(self, world: &World) -> Vec<Command> {
        let (net, host) = (world.network(), |tap| sides::typical_host(world, tap));
        let Some(one) = self.end().iter().next().map(host) else { return Vec::new() };
        let between = |other: Endpoint| {
            net.partitions()
                .iter()
                .chain(net.muted())
                .filter(move |side| side.contains(&one) != side.contains(&other))
        };
        // The far end is where the fewest repairs lead.
        let beyond = match self {
            Wire::Link(_, other) => Tap::Replica(other).into(),
            _ => Taps::from_iter(Tap::all(world)) - self.end(),
        };
        let Some(other) = beyond.iter().map(host).min_by_key(|other| between(*other).count()) else {
            return Vec::new();
        };
        let mut commands: Vec<Command> = between(other).cloned().map(Command::HealSide).collect();
        let racks = [one, other].into_iter().filter_map(|host| net.hosts().rack(host));
        commands.extend(racks.filter(|rack| net.dead_leaves().contains(rack)).map(Command::RestoreLeaf));
        if net.cut_links().contains(&(one, other)) || net.cut_links().contains(&(other, one)) {
            let to = if matches!(self, Wire::Link(..)) { End::One(other) } else { End::Everyone };
            commands.push(Command::HealLink(both_ways(one, to)));
        }
        commands.dedup();
        commands
    }
}

const fn both_ways(from: Endpoint, to: End) -> Link {
    Link { from: End::One(from), to, both: true }
}
