//! The three partitions that the page offers by name. Each demonstrates one concept.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use switchyard_model::{CollectTree, NodeId, ReplicaId, SimDuration, SimTime};
use switchyard_sim::{Endpoint, Replica, World};

use super::cut::usual_minority;
use super::has_power;
use super::power::{is_busy, leader};
use crate::intent_error::IntentError;
use crate::thing::Thing;

/// How far to look ahead for the leader's next entry, in time and in events.
const LONGEST_WAIT: SimDuration = SimDuration::from_secs(300);
const MOST_EVENTS: u64 = 30_000;

/// What a partition cuts off. Earlier partitions stay in place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Cut {
    /// A minority of the replicas that includes the leader.
    Leader,
    /// The first rack on which a job runs.
    Rack,
    AllNodes,
}

impl Cut {
    /// The hosts on one side of it.
    pub(super) fn side(self, world: &World) -> Result<BTreeSet<Endpoint>, IntentError> {
        Ok(match self {
            Cut::Leader => {
                minority_with(world, leader(world)?).into_iter().map(Endpoint::Replica).collect_tree()
            }
            Cut::Rack => busy_rack(world),
            // This is the short side, which keeps links short.
            Cut::AllNodes => {
                let replicas = world.replicas().iter().map(|replica| Endpoint::Replica(replica.id()));
                replicas.chain([Endpoint::Login]).collect_tree()
            }
        })
    }
}

/// Whether any part of the network is cut.
pub fn is_partitioned(world: &World) -> bool {
    let network = world.network();
    !(network.partitions().is_empty() && network.muted().is_empty() && network.cut_links().is_empty())
}

/// The leader and as many neighbors as the others can spare. One end of the row is best, because that takes only one curtain.
fn minority_with(world: &World, leader: ReplicaId) -> Vec<ReplicaId> {
    let voters: Vec<ReplicaId> = world.voters().map(Replica::id).collect();
    if voters.iter().any(|id| world.network().separates(Endpoint::Replica(leader), Endpoint::Replica(*id))) {
        return vec![leader];
    }
    let sizes = 1..=voters.len().saturating_sub(1) / 2;
    let ends = sizes.flat_map(|size| [&voters[voters.len() - size..], &voters[..size]]);
    let keeps_quorum = |end: &[ReplicaId]| {
        let is_left = |id: &&ReplicaId| !end.contains(id) && has_power(world, Thing::Replica(**id));
        voters.iter().filter(is_left).count() > voters.len() / 2
    };
    match ends.filter(|end| end.contains(&leader) && keeps_quorum(end)).max_by_key(|end| end.len()) {
        Some(end) => end.to_vec(),
        None => Some(Vec::from_iter(usual_minority(world).map(|index| ReplicaId(index as u32))))
            .filter(|middle| middle.contains(&leader))
            .unwrap_or_else(|| vec![leader]),
    }
}

fn busy_rack(world: &World) -> BTreeSet<Endpoint> {
    let is_connected = |node: &NodeId| !world.network().separates(Endpoint::Node(*node), Endpoint::Login);
    let racks = world.fleet().racks().iter().map(|rack| &rack.nodes);
    let best = racks
        .rev()
        .max_by_key(|nodes| (nodes.iter().any(is_connected), nodes.iter().any(|node| is_busy(world, *node))));
    best.into_iter().flatten().copied().map(Endpoint::Node).collect_tree()
}

/// When the leader next appends an entry, if that is soon. A partition at that moment strands the entry, while at almost any other
/// the leader steps down before it has anything to write.
pub(super) fn next_write(world: &World) -> Option<SimTime> {
    let leader = world.leader()?.0.id();
    let last_index = |world: &World| Some(world.replicas().get(leader.index())?.raft()?.log().last_index());
    let mut ahead = world.clone();
    while last_index(&ahead) == last_index(world) {
        let is_soon = |next: &SimTime| {
            next.since(world.now()) <= LONGEST_WAIT && ahead.steps() - world.steps() < MOST_EVENTS
        };
        let next = ahead.next_at().filter(is_soon)?;
        ahead.run_until(next, u64::MAX);
    }
    Some(ahead.now())
}
