//! Chooses the hosts that a network partition isolates.

use std::collections::BTreeSet;
use std::ops::Range;

use switchyard_model::{CollectTree, RackId};
use switchyard_sim::{Command, Endpoint, JobState, World};

use super::{known, nodes_of};
use crate::intent_error::IntentError;
use crate::thing::Thing;
use crate::wires::Network;
use crate::words::thing_name;

pub(super) fn partition(world: &World, side: BTreeSet<Endpoint>) -> Result<Command, IntentError> {
    let other: BTreeSet<Endpoint> =
        everyone(world).filter(|endpoint| !side.contains(endpoint)).collect_tree();
    let stands = world.network().partitions().iter().any(|cut| *cut == side || *cut == other);
    if stands {
        return Err(IntentError::CutStands);
    }
    Ok(Command::Partition(side))
}

/// The hosts to isolate when `thing` is partitioned from the network.
pub fn side_of(world: &World, thing: Thing) -> Result<BTreeSet<Endpoint>, IntentError> {
    let side: BTreeSet<Endpoint> = match known(world, thing)? {
        Thing::Replica(id) => BTreeSet::from([Endpoint::Replica(id)]),
        Thing::Node(id) | Thing::Slot(id, _) | Thing::Mig(id, _) => BTreeSet::from([Endpoint::Node(id)]),
        Thing::Rack(rack) | Thing::Leaf(rack) => {
            nodes_of(world, rack).iter().copied().map(Endpoint::Node).collect_tree()
        }
        Thing::Job(job) => {
            let record = world.cluster_state().job(job).filter(|record| record.state == JobState::Running);
            let nodes = record.into_iter().flat_map(|record| record.placement.nodes());
            nodes.map(Endpoint::Node).collect_tree()
        }
        Thing::Wire(wire) => Network::of(world).cut_off_by(wire).hosts(world),
        Thing::Part(_) | Thing::Spine(_) | Thing::Signal | Thing::Storage | Thing::Accounting => {
            BTreeSet::new()
        }
    };
    if side.is_empty() {
        return Err(IntentError::NotCuttable { thing: thing_name(world, thing) });
    }
    Ok(side)
}

/// The isolated side of the default partition: the first rack and a minority that includes the leader. This
/// demonstrates both an election and nodes fencing themselves.
pub fn usual_side(world: &World) -> BTreeSet<Endpoint> {
    let cut = usual_minority(world);
    let replicas = world.replicas().iter().skip(cut.start).take(cut.len());
    let replicas = replicas.map(|replica| Endpoint::Replica(replica.id()));
    let rack = nodes_of(world, RackId(0)).iter().copied().map(Endpoint::Node);
    replicas.chain(rack).collect_tree()
}

/// The largest range of replicas that includes the leader and leaves the rest able to elect a new one. They
/// are adjacent so that the scene can draw the partition as one curtain.
pub(super) fn usual_minority(world: &World) -> Range<usize> {
    let replicas = world.replicas();
    let (count, quorum) = (replicas.len(), replicas.len() / 2 + 1);
    let leader = world.leader().map(|(leader, _)| leader.id().index());
    let running = |cut: &Range<usize>| {
        replicas.iter().enumerate().filter(|(place, replica)| replica.is_up() && !cut.contains(place)).count()
    };
    let largest = (count - quorum).max(1);
    let cuts = (1..=largest).rev().flat_map(|size| (0..=count - size).map(move |begin| begin..begin + size));
    let mut with_leader = cuts.filter(|cut| leader.is_none_or(|leader| cut.contains(&leader)));
    with_leader.find(|cut| running(cut) >= quorum).unwrap_or(0..largest)
}

pub fn everyone(world: &World) -> impl Iterator<Item = Endpoint> + '_ {
    world.hosts().chain([Endpoint::Login])
}
