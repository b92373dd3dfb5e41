//! What a repair could not bring back: the work that jobs had lost by then.

use std::collections::BTreeMap;

use switchyard_actions::words::counted;
use switchyard_model::{CollectTree, NodeId, SimTime};
use switchyard_sim::{Command, Endpoint, Intervention, World};

use super::losses::{cost, lost_work, victims_of_each};
use crate::cost::Cost;
use crate::tape::leader_changes;

/// A sentence about the jobs that lost work to the fault that `action` repaired, and the amount.
pub(super) fn losses(world: &World, action: &[Intervention]) -> Option<(String, Cost)> {
    let last = action.last()?;
    let faults = match last.command {
        Command::RestartNode(_) => crashes(world, action),
        Command::RestartReplica(_) => outage(world, last.at)?,
        Command::Heal => outage(world, last.at).or_else(|| isolation(world, last.at))?,
        _ => return None,
    };
    let (mut victims, _) = victims_of_each(world, &faults);
    victims.retain(|victim| victim.requeued.is_some());
    let (cost, lost) = (cost(world, &victims)?, lost_work(world, &victims));
    let sentence = match &victims[..] {
        [only] => {
            format!("That doesn't bring back the {lost} that {} lost.", world.names().job_phrase(only.job))
        }
        all => format!("That doesn't bring back the {lost} that {} lost.", counted(all.len() as u64, "job")),
    };
    Some((sentence, cost))
}

/// When each node that `action` restarted had been killed.
fn crashes(world: &World, action: &[Intervention]) -> BTreeMap<NodeId, SimTime> {
    let crash = |restart: &Intervention| {
        let Command::RestartNode(node) = restart.command else { return None };
        let crash = world.interventions().iter().rfind(|one| one.command == Command::CrashNode(node))?;
        Some((node, crash.at))
    };
    action.iter().filter_map(crash).collect_tree()
}

/// All nodes, if the cluster had been without a leader for so long that their leases had expired by `repaired`.
fn outage(world: &World, repaired: SimTime) -> Option<BTreeMap<NodeId, SimTime>> {
    let (since, term) = leader_changes(world).take_while(|(at, _)| *at <= repaired).last()?;
    let has_expired = term.is_none() && repaired.since(since) >= world.timing().lease();
    has_expired.then(|| world.fleet().nodes().iter().map(|node| (node.id, since)).collect_tree())
}

/// The nodes that the last partition cut off, if it had lasted until their leases expired.
fn isolation(world: &World, healed: SimTime) -> Option<BTreeMap<NodeId, SimTime>> {
    let mut earlier = world.interventions().iter().rev().filter(|one| one.at < healed);
    let last = earlier.find(|one| matches!(one.command, Command::Partition(_) | Command::Heal))?;
    let Command::Partition(side) = &last.command else { return None };
    if healed.since(last.at) < world.timing().lease() {
        return None;
    }
    // A side with replicas may have kept the leader.
    let node = |host: &Endpoint| match host {
        Endpoint::Node(node) => Some((*node, last.at)),
        _ => None,
    };
    side.iter().map(node).collect()
}
