//! Which hosts are partitioned from each other, and in which direction.

use std::collections::BTreeSet;

use switchyard_sim::{Endpoint, World};

use crate::scene_state::Passes;

/// The host that defines the main side of a partition: a replica on the larger side, preferably the leader.
/// This keeps the sides from swapping when the majority elects a new leader.
pub(super) fn reference(world: &World) -> Option<Endpoint> {
    if world.network().partitions().is_empty() && world.network().muted().is_empty() {
        return None;
    }
    let leader = world.leader().map(|(leader, _)| Endpoint::Replica(leader.id()));
    let replicas = || world.replicas().iter().map(|replica| Endpoint::Replica(replica.id()));
    replicas().max_by_key(|from| {
        let reaches = |to: &Endpoint| !are_partitioned(world, *from, *to);
        (replicas().filter(reaches).count(), Some(*from) == leader, reaches(&Endpoint::Login))
    })
}

/// Whether a partition separates the two endpoints in either direction.
pub(super) fn are_partitioned(world: &World, one: Endpoint, other: Endpoint) -> bool {
    let net = world.network();
    net.separates(one, other) || net.muted().iter().any(|side| side.contains(&one) != side.contains(&other))
}

/// The direction in which messages still pass, if all partitions are one-way in the same direction.
pub(super) fn passes(world: &World, reference: Endpoint) -> Option<Passes> {
    let net = world.network();
    let (first, others) = net.muted().split_first()?;
    let heard = |side: &BTreeSet<Endpoint>| side.contains(&reference);
    let alike = net.partitions().is_empty() && others.iter().all(|side| heard(side) == heard(first));
    // Muted hosts still receive messages.
    alike.then(|| if heard(first) { Passes::Out } else { Passes::In })
}
