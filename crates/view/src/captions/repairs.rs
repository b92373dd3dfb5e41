//! What a repair could not bring back: the work that jobs had lost by then.

use std::collections::BTreeMap;

use switchyard_actions::words::counted;
use switchyard_model::{NodeId, SimDuration, SimTime};
use switchyard_sim::{Command, Intervention, World};

use super::caption::Cost;
use super::losses::{cost, lost_work, victims_of_each};

/// Once nodes can reach a leader again, the jobs that they had stopped are requeued within this time.
const REQUEUED_WITHIN: SimDuration = SimDuration::from_secs(60);

/// A sentence about the jobs that lost work to the fault that `action` repaired, and the amount.
pub(super) fn losses(world: &World, action: &[Intervention]) -> Option<(String, Cost)> {
    let last = action.last()?;
    let (faults, until) = match last.command {
        Command::RestartNode(_) => (crashes(world, action), SimTime::MAX),
        Command::Heal | Command::RestartReplica(_) if has_outlasted_leases(world, last.at) => {
            let all = world.fleet().nodes().iter().map(|node| (node.id, last.at));
            (all.collect(), last.at + REQUEUED_WITHIN)
        }
        _ => return None,
    };
    let (mut victims, _) = victims_of_each(world, &faults);
    victims.retain(|victim| victim.requeued.is_some_and(|at| at <= until));
    let (cost, lost) = (cost(world, &victims)?, lost_work(world, &victims));
    let sentence = match &victims[..] {
        [only] => format!("That doesn't bring back the {lost} that job {} lost.", only.job),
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
    action.iter().filter_map(crash).collect()
}

/// Whether anything had been done early enough for leases to expire before `repaired`.
fn has_outlasted_leases(world: &World, repaired: SimTime) -> bool {
    world.interventions().first().is_some_and(|first| repaired.since(first.at) >= world.timing().lease())
}
