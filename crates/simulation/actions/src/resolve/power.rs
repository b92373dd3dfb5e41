//! Resolves kill and restart intents.

use switchyard_model::{NodeId, ReplicaId};
use switchyard_sim::faults::{Fault, FaultKind, Phase};
use switchyard_sim::{Command, World};

use super::{known, nodes_of};
use crate::intent_error::IntentError;
use crate::quorum::Quorum;
use crate::thing::Thing;
use crate::wires::Network;
use crate::words::{rack_name, thing_name};

pub(super) fn leader(world: &World) -> Result<ReplicaId, IntentError> {
    if let Some((leader, _)) = world.leader() {
        return Ok(leader.id());
    }
    Err(Quorum::of(world).obstacle().map_or(IntentError::NoLeader, IntentError::NoQuorum))
}

/// Whether an object is up. A rack is up if any of its nodes is, and a wire unless it is cut.
pub fn has_power(world: &World, thing: Thing) -> bool {
    match thing {
        Thing::Replica(id) => world.replicas().get(id.index()).is_some_and(switchyard_sim::Replica::is_up),
        Thing::Node(node) | Thing::Slot(node, _) | Thing::Mig(node, _) => node_is_up(world, node),
        Thing::Part(part) => world.visible_faults().of_part(part).is_none(),
        Thing::Rack(rack) => nodes_of(world, rack).iter().any(|node| node_is_up(world, *node)),
        Thing::Accounting => !world.accounting().is_down(),
        Thing::Leaf(rack) => !world.network().dead_leaves().contains(&rack),
        Thing::Wire(wire) => !Network::of(world).is_cut(wire),
        Thing::Job(_) | Thing::Spine(_) | Thing::Signal | Thing::Storage => true,
    }
}

pub fn power(world: &World, thing: Thing, on: bool) -> Result<Vec<Command>, IntentError> {
    let node = |id| if on { Command::RestartNode(id) } else { Command::CrashNode(id) };
    match known(world, thing)? {
        Thing::Replica(id) if on => Ok(vec![Command::RestartReplica(id)]),
        Thing::Replica(id) => Ok(vec![Command::CrashReplica(id)]),
        Thing::Leaf(rack) if on => Ok(vec![Command::RestoreLeaf(rack)]),
        Thing::Leaf(rack) => Ok(vec![Command::FailLeaf(rack)]),
        Thing::Accounting if on => Ok(vec![Command::RestartAccounting]),
        Thing::Accounting => Ok(vec![Command::CrashAccounting]),
        Thing::Node(id) | Thing::Slot(id, _) | Thing::Mig(id, _) => Ok(vec![node(id)]),
        thing @ Thing::Wire(_) if has_power(world, thing) == on => {
            Err(if on { IntentError::NothingToRepair } else { IntentError::CutStands })
        }
        Thing::Wire(wire) if on => Ok(wire.repairs(world)),
        Thing::Wire(wire) => Ok(vec![wire.cut(world)]),
        Thing::Part(part) if on => Ok(world
            .visible_faults()
            .of_part(part)
            .and_then(|outage| outage.fault.command(Phase::End))
            .into_iter()
            .collect()),
        Thing::Part(part) => {
            let fault = FaultKind::for_part(part).first().map(|kind| Fault::on_part(*kind, part));
            Ok(fault.and_then(|fault| fault.command(Phase::Begin)).into_iter().collect())
        }
        Thing::Rack(rack) => {
            let nodes = nodes_of(world, rack).iter().filter(|node| node_is_up(world, **node) != on);
            let commands: Vec<Command> = nodes.map(|id| node(*id)).collect();
            match (commands.is_empty(), on) {
                (false, _) => Ok(commands),
                (true, true) => Err(IntentError::RackIsUp { rack: rack_name(rack) }),
                (true, false) => Err(IntentError::RackIsDown { rack: rack_name(rack) }),
            }
        }
        other => Err(IntentError::NoPowerSwitch { thing: thing_name(world, other) }),
    }
}

/// Commands to kill or restart several objects, which may overlap. Skips objects that can't be killed or restarted.
pub(super) fn power_of_all(world: &World, things: &[Thing], on: bool) -> Result<Vec<Command>, IntentError> {
    let mut commands = Vec::new();
    let mut refused = None;
    for thing in things.iter().filter(|thing| has_power(world, **thing) != on) {
        match power(world, *thing, on) {
            Ok(more) => {
                let new: Vec<_> = more.into_iter().filter(|command| !commands.contains(command)).collect();
                commands.extend(new);
            }
            Err(why) => refused = Some(why),
        }
    }
    refused.filter(|_| commands.is_empty()).map_or(Ok(commands), Err)
}

fn node_is_up(world: &World, node: NodeId) -> bool {
    world.agents().get(node.index()).is_some_and(switchyard_sim::Agent::is_up)
}

/// Whether a job runs on a node.
pub fn is_busy(world: &World, node: NodeId) -> bool {
    world.agents().get(node.index()).is_some_and(|agent| agent.running().next().is_some())
}
