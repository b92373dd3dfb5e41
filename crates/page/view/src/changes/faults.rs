//! The name and the repair of a fault that the visitor caused.

use std::collections::BTreeSet;

use switchyard_actions::fault_display;
use switchyard_actions::resolve::{has_power, nodes_of};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, listed, node_name, rack_name};
use switchyard_controls::intent::Intent;
use switchyard_model::{NodeId, RackId, ReplicaId};
use switchyard_sim::faults::Phase;
use switchyard_sim::{Command, Endpoint, Intervention, Replica, World};

use super::Costs;
use crate::captions::letters;
use crate::situation::cut_off;

pub(super) struct Fault {
    pub label: String,
    pub is_active: bool,
    repair: Option<Intent>,
    /// The indexes of its commands. Killing a rack takes one for each node.
    pub indexes: Vec<usize>,
}

impl Fault {
    /// The fault of the visitor's command with this index, if it is one.
    pub(super) fn of(costs: Costs<'_>, actions: &[Intervention], index: usize) -> Option<Self> {
        let (world, action) = (costs.world, &actions[index]);
        let (fleet, network, mut indexes) = (world.fleet(), world.network(), vec![index]);
        let leader = costs.control.outage_after(world, action).and_then(|outage| outage.before);
        let killed = |name: String, thing| {
            (format!("{name} killed"), !has_power(world, thing), Some(Intent::Restart(thing)))
        };
        let (label, is_active, repair) = match &action.command {
            Command::CrashNode(node) => {
                let rack = fleet.node(*node)?.rack;
                match rack_kills(world, actions, index, rack) {
                    Some(all) => {
                        indexes = all;
                        killed(format!("Rack {}", rack_name(rack)), Thing::Rack(rack))
                    }
                    None => killed(format!("Node {}", node_name(fleet, *node)), Thing::Node(*node)),
                }
            }
            Command::CrashReplica(id) => killed(replicas_name(&[*id], leader), Thing::Replica(*id)),
            Command::Partition(side) | Command::Mute(side) => {
                let cuts = network.partitions().len() + network.muted().len() + network.cut_links().len();
                let heal = if cuts == 1 { Intent::Heal } else { Intent::Do(Command::HealSide(side.clone())) };
                let label = side_name(world, side, leader)
                    .map_or("Network partitioned".to_owned(), |name| name + " cut off");
                (label, network.partitions().contains(side) || network.muted().contains(side), Some(heal))
            }
            Command::CutLink(_) | Command::Topology(_) => {
                ("Links cut".to_owned(), !network.cut_links().is_empty(), Some(Intent::Heal))
            }
            command @ Command::BreakDisk { replica, .. } => (
                format!("Disk fault on {}", replica.letter()),
                !world.replicas().get(replica.index())?.disk().faults().is_empty(),
                command.repair().map(Intent::Do),
            ),
            command => {
                let (fault, _) = command.fault().filter(|(_, phase)| *phase == Phase::Begin)?;
                let place = fault.target.node().map(|node| format!(" on {}", node_name(fleet, node)));
                let template = place.map_or("{fault}".to_owned(), |place| format!("{{name}}{place}"));
                let label = fault_display::text(fleet, world.names(), &fault, &template);
                (label, world.visible_faults().has(&fault), command.repair().map(Intent::Do))
            }
        };
        Some(Fault { label, is_active, repair, indexes })
    }

    pub(super) fn remedy(&self) -> Option<(&'static str, Intent)> {
        self.repair.clone().map(|intent| ("Repair", intent))
    }
}

/// The indexes of the kills that took down the rest of a rack together with this one, unless only some of its nodes are back.
fn rack_kills(world: &World, actions: &[Intervention], index: usize, rack: RackId) -> Option<Vec<usize>> {
    let (nodes, at) = (nodes_of(world, rack), actions[index].at);
    let so_far = &actions[..actions.partition_point(|one| one.at <= at)];
    let last_kill = |node: &NodeId| {
        let (kill, restart) = (Command::CrashNode(*node), Command::RestartNode(*node));
        let last = so_far.iter().rposition(|one| one.command == kill || one.command == restart)?;
        (so_far[last].command == kill).then_some(last)
    };
    let mut kills: Vec<usize> = nodes.iter().map(last_kill).collect::<Option<_>>()?;
    kills.retain(|kill| actions[*kill].at == at);
    let up = nodes.iter().filter(|node| has_power(world, Thing::Node(**node))).count();
    (kills.len() > 1 && (up == 0 || up == nodes.len())).then_some(kills)
}

/// `leader` is the replica that the fault has deposed.
fn replicas_name(replicas: &[ReplicaId], leader: Option<ReplicaId>) -> String {
    let Some(leader) = leader.filter(|leader| replicas.contains(leader)) else { return letters(replicas) };
    let all = [&leader].into_iter().chain(replicas.iter().filter(|id| **id != leader));
    format!("Leader {}", listed(&Vec::from_iter(all.map(|id| id.letter().to_string()))))
}

/// What a partition cuts off, if that is only replicas or only nodes.
fn side_name(world: &World, side: &BTreeSet<Endpoint>, leader: Option<ReplicaId>) -> Option<String> {
    let replicas =
        Vec::from_iter(world.voters().map(Replica::id).filter(|id| side.contains(&Endpoint::Replica(*id))));
    let (fleet, nodes) = (world.fleet(), cut_off(world, side));
    let is_split = (1..world.voters().count()).contains(&replicas.len());
    let rack = fleet.racks().iter().find(|rack| rack.nodes.iter().eq(&nodes));
    Some(match (is_split, nodes.len(), rack) {
        (true, 0, _) => replicas_name(&replicas, leader),
        (true, ..) | (_, 0, _) => return None,
        (_, 1, _) => format!("Node {}", node_name(fleet, *nodes.first()?)),
        (_, count, _) if count == fleet.nodes().len() => "Every node".to_owned(),
        (.., Some(rack)) => format!("Rack {}", rack_name(rack.id)),
        (_, count, None) => counted(count as u64, "node"),
    })
}
