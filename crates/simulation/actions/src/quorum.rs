//! Whether the control plane has a quorum, based on which replicas are working and connected.

use switchyard_model::ReplicaId;
use switchyard_sim::{DiskFault, Endpoint, Replica, World};

/// The actual state of the control plane. The replicas only discover it through timeouts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quorum {
    /// This replica leads and reaches a majority.
    Led(ReplicaId),
    /// A majority is connected and has no leader.
    Electing,
    /// Enough replicas work, but none of them reaches a majority.
    Split,
    /// Too many are down, paused, or can't write to their disks.
    TooFew { working: usize, voters: usize },
}

impl Quorum {
    pub fn of(world: &World) -> Self {
        let working = &working_replicas(world);
        let connected = with_majority(world, working);
        let leader = world.leader().map(|(leader, _)| leader.id());
        match leader.filter(|leader| connected.contains(leader)) {
            Some(leader) => Quorum::Led(leader),
            None if !connected.is_empty() => Quorum::Electing,
            None if is_majority(world, working, |_| true) => Quorum::Split,
            None => Quorum::TooFew { working: working.len(), voters: world.voters().count() },
        }
    }

    /// A clause that explains why no leader can be elected, or `None` if one can.
    pub fn obstacle(self) -> Option<String> {
        match self {
            Quorum::Led(_) | Quorum::Electing => None,
            Quorum::Split => Some("no side of the partition has a majority of the replicas".to_owned()),
            Quorum::TooFew { working, voters } => {
                let are = if working == 1 { "is" } else { "are" };
                Some(format!(
                    "{working} of {voters} replicas {are} working, but a quorum needs {}",
                    voters / 2 + 1
                ))
            }
        }
    }
}

/// The replicas that lead or could be elected.
pub fn electable(world: &World) -> Vec<ReplicaId> {
    with_majority(world, &working_replicas(world))
}

/// Whether messages pass both ways.
pub fn are_connected(world: &World, one: Endpoint, other: Endpoint) -> bool {
    let blocked = |from, to| world.network().is_blocked(from, to, world.now());
    one == other || !(blocked(one, other) || blocked(other, one))
}

/// Whether `host` is connected to any of these replicas.
pub fn reaches(world: &World, host: Endpoint, replicas: &[ReplicaId]) -> bool {
    replicas.iter().any(|replica| are_connected(world, host, Endpoint::Replica(*replica)))
}

fn working_replicas(world: &World) -> Vec<&Replica> {
    let stops_writes =
        |fault: &DiskFault| matches!(fault, DiskFault::Hung | DiskFault::Full | DiskFault::ReadOnly);
    let works = |replica: &&Replica| {
        replica.is_up()
            && !world.is_paused(Endpoint::Replica(replica.id()))
            && !replica.disk().faults().iter().any(stops_writes)
    };
    world.voters().filter(works).collect()
}

fn with_majority(world: &World, working: &[&Replica]) -> Vec<ReplicaId> {
    let connected = |one, other| are_connected(world, Endpoint::Replica(one), Endpoint::Replica(other));
    let ids = working.iter().map(|replica| replica.id());
    ids.filter(|one| is_majority(world, working, |other| connected(*one, other))).collect()
}

fn is_majority(world: &World, working: &[&Replica], counts: impl Fn(ReplicaId) -> bool) -> bool {
    let group = world.cluster_state().roster().group();
    group.has_quorum(|peer| working.iter().any(|replica| replica.peer() == peer && counts(replica.id())))
}
