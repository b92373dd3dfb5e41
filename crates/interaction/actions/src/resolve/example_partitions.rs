//! What each press of "Partition the network" does. Each press creates one partition that demonstrates one concept.

use std::collections::BTreeSet;

use switchyard_model::{CollectTree, ReplicaId, SimDuration, SimTime};
use switchyard_sim::{Command, Endpoint, World};

use super::cut::usual_minority;
use super::has_power;
use super::power::is_busy;
use crate::thing::Thing;

/// How far to look ahead for the leader's next entry, in time and in events.
const LONGEST_WAIT: SimDuration = SimDuration::from_secs(300);
const MOST_EVENTS: u64 = 30_000;

/// Whether any part of the network is cut.
pub fn is_partitioned(world: &World) -> bool {
    let network = world.network();
    !(network.partitions().is_empty() && network.muted().is_empty() && network.cut_links().is_empty())
}

/// The hosts to isolate next. First a minority of the replicas (quorum), then one rack (leases), then all nodes
/// (what the control plane is for), and then again from the start.
pub(super) fn next_side(world: &World) -> BTreeSet<Endpoint> {
    let last = world.interventions().iter().rev().find_map(|one| match &one.command {
        Command::Partition(side) => Some(side),
        _ => None,
    });
    let all_are = |is: fn(&Endpoint) -> bool| last.is_some_and(|side| side.iter().all(is));
    if all_are(|host| matches!(host, Endpoint::Node(_))) && world.fleet().racks().len() > 1 {
        let replicas = world.replicas().iter().map(|replica| Endpoint::Replica(replica.id()));
        return replicas.chain([Endpoint::Login]).collect_tree();
    }
    if all_are(|host| matches!(host, Endpoint::Replica(_))) || world.voters().count() < 3 {
        return busy_rack(world);
    }
    minority(world)
}

/// A minority of adjacent replicas from one end of their row. It is the leader's end if the rest can elect a new leader.
fn minority(world: &World) -> BTreeSet<Endpoint> {
    let voters: Vec<ReplicaId> = world.voters().map(switchyard_sim::Replica::id).collect();
    let (size, leader) = (voters.len().saturating_sub(1) / 2, world.leader().map(|(leader, _)| leader.id()));
    let ends = (1..=size).flat_map(|size| [&voters[voters.len() - size..], &voters[..size]]);
    let best = ends.max_by_key(|end| {
        let is_left = |id: &&ReplicaId| !end.contains(id) && has_power(world, Thing::Replica(**id));
        let keeps_quorum = voters.iter().filter(is_left).count() > voters.len() / 2;
        let is_up = end.iter().any(|id| has_power(world, Thing::Replica(*id)));
        (is_up, keeps_quorum, leader.is_some_and(|leader| end.contains(&leader)), end.len())
    });
    best.into_iter().flatten().copied().map(Endpoint::Replica).collect_tree()
}

/// The first rack on which a job runs.
fn busy_rack(world: &World) -> BTreeSet<Endpoint> {
    let racks = world.fleet().racks();
    let rack =
        racks.iter().find(|rack| rack.nodes.iter().any(|node| is_busy(world, *node))).or(racks.first());
    rack.into_iter().flat_map(|rack| &rack.nodes).copied().map(Endpoint::Node).collect_tree()
}

/// When the leader next appends an entry, and a minority that includes it. A partition at that moment strands the entry, while
/// at almost any other the leader steps down before it has anything to write.
pub(super) fn during_next_write(world: &World) -> Option<(SimTime, BTreeSet<Endpoint>)> {
    let mut side = next_side(world);
    if is_partitioned(world) || side.iter().any(|host| !matches!(host, Endpoint::Replica(_))) {
        return None;
    }
    let leader = world.leader()?.0.id();
    if !side.contains(&Endpoint::Replica(leader)) {
        side = usual_minority(world).map(|index| Endpoint::Replica(ReplicaId(index as u32))).collect_tree();
    }
    let last_index = |world: &World| Some(world.replicas().get(leader.index())?.raft()?.log().last_index());
    let mut ahead = world.clone();
    while last_index(&ahead) == last_index(world) {
        match ahead.next_at() {
            Some(next)
                if next.since(world.now()) <= LONGEST_WAIT && ahead.steps() - world.steps() < MOST_EVENTS =>
            {
                ahead.run_until(next, u64::MAX)
            }
            _ => return Some((world.now(), side)),
        };
    }
    Some((ahead.now(), side))
}
