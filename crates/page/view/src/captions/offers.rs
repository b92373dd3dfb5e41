//! The button that repairs what is broken.

use switchyard_actions::commands::describe_command;
use switchyard_actions::quorum::Quorum;
use switchyard_actions::resolve::{has_power, is_partitioned, nodes_of, repairs};
use switchyard_actions::selection::nodes_down;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::node_name;
use switchyard_controls::intent::Intent;
use switchyard_sim::faults::Phase;
use switchyard_sim::{Command, Intervention, World};

use super::caption::Offer;

/// Repairs what the last action broke, unless the quorum has to come back first. If that is fine again, it repairs whatever broke most recently before.
pub(super) fn repair(world: &World, action: &[Intervention]) -> Option<Offer> {
    if let Some(offer) = restore_quorum(world) {
        return Some(offer);
    }
    let rack = world.fleet().racks().iter().find(|rack| {
        let crashes = |node| action.iter().any(|one| one.command == Command::CrashNode(node));
        action.len() > 1 && rack.nodes.iter().copied().all(crashes) && !has_power(world, Thing::Rack(rack.id))
    });
    let ends_with_crash = action.last().is_some_and(|last| matches!(last.command, Command::CrashNode(_)));
    if let Some(rack) = rack.filter(|_| ends_with_crash) {
        return Some(Offer::main("Repair rack", Intent::Restart(Thing::Rack(rack.id))));
    }
    world.interventions().iter().rev().enumerate().find_map(|(age, one)| {
        let is_last_action = age < action.len();
        let (label, intent) = repair_of(world, &one.command, is_last_action)?;
        Some(Offer { label, intent, is_main: is_last_action })
    })
}

/// Whether something would still be broken after the last of these buttons, which is a repair.
pub(super) fn is_more_broken(world: &World, offers: &[Offer]) -> bool {
    let repaired = match offers.last().map(|offer| &offer.intent) {
        Some(Intent::Restart(Thing::Rack(rack))) => nodes_of(world, *rack).len(),
        _ => 1,
    };
    repairs(world).len() > repaired
}

/// The button that restores the quorum. Without a quorum, no other repair lets a job start.
fn restore_quorum(world: &World) -> Option<Offer> {
    let helps: fn(&Command) -> bool = match Quorum::of(world) {
        Quorum::Led(_) | Quorum::Electing => return None,
        Quorum::Split => Command::cuts_network,
        Quorum::TooFew { .. } => |command| matches!(command, Command::CrashReplica(_)),
    };
    let mut causes = world.interventions().iter().rev().filter(|one| helps(&one.command));
    let (label, intent) = causes.find_map(|one| repair_of(world, &one.command, false))?;
    Some(Offer { label, intent, is_main: true })
}

fn repair_of(world: &World, command: &Command, is_last_action: bool) -> Option<(String, Intent)> {
    let restart = |thing, name: &str| {
        (!has_power(world, thing)).then(|| (format!("Repair {name}"), Intent::Restart(thing)))
    };
    match command {
        Command::CrashNode(node) if is_last_action && nodes_down(world).count() == 1 => {
            restart(Thing::Node(*node), "node")
        }
        Command::CrashNode(node) => restart(Thing::Node(*node), &node_name(world.fleet(), *node)),
        Command::CrashReplica(id) => restart(Thing::Replica(*id), &format!("replica {}", id.letter())),
        Command::FailLeaf(rack) => restart(Thing::Leaf(*rack), "switch"),
        Command::CrashAccounting => restart(Thing::Accounting, "accounting"),
        _ if command.cuts_network() => {
            is_partitioned(world).then(|| ("Repair network".to_owned(), Intent::Heal))
        }
        _ => {
            let (fault, _) = command
                .fault()
                .filter(|(fault, phase)| *phase == Phase::Begin && world.visible_faults().has(fault))?;
            let repair = fault.command(Phase::End)?;
            Some((describe_command(world.fleet(), world.names(), &repair).label, Intent::Do(repair)))
        }
    }
}
