//! Who is cut off from whom, and which way messages still pass.

use std::collections::BTreeSet;

use switchyard_sim::{Endpoint, World};

use crate::scene_state::Passes;

/// The host from which the network is looked at: a replica of the larger side, the leader if it is there. So the sides don't
/// swap when the majority elects a leader of its own.
pub(super) fn reference(world: &World) -> Option<Endpoint> {
    if world.network().partitions().is_empty() && world.network().muted().is_empty() {
        return None;
    }
    let leader = world.leader().map(|(leader, _)| Endpoint::Replica(leader.id()));
    let replicas = || world.replicas().iter().map(|replica| Endpoint::Replica(replica.id()));
    replicas().max_by_key(|from| {
        (replicas().filter(|to| !are_parted(world, *from, *to)).count(), Some(*from) == leader)
    })
}

/// Whether a cut that was drawn around some stands between the two, in either direction.
pub(super) fn are_parted(world: &World, one: Endpoint, other: Endpoint) -> bool {
    let net = world.network();
    net.separates(one, other) || net.muted().iter().any(|side| side.contains(&one) != side.contains(&other))
}

/// Which way messages still pass, if all cuts are one-way and alike.
pub(super) fn passes(world: &World, reference: Endpoint) -> Option<Passes> {
    let net = world.network();
    let (first, others) = net.muted().split_first()?;
    let heard = |side: &BTreeSet<Endpoint>| side.contains(&reference);
    let alike = net.partitions().is_empty() && others.iter().all(|side| heard(side) == heard(first));
    // Those who are muted still hear the others.
    alike.then(|| if heard(first) { Passes::Out } else { Passes::In })
}
