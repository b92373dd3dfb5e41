//! Resolves intents into simulation commands and playback actions.
//!
//! Commands use explicit IDs, so a replay doesn't depend on the current leader or selection.

mod cut;
mod example_partitions;
mod power;
mod repairs;
mod victim;

use std::collections::BTreeSet;
use std::sync::Arc;

use cut::partition;
pub use cut::{side_of, usual_side};
pub use example_partitions::is_partitioned;
pub use power::{has_power, is_busy, power};
use power::{kill_leader, power_of_all};
pub use repairs::repairs;
use switchyard_model::{CollectTree, NodeId, RackId, SimTime};
use switchyard_sim::{Command, Endpoint, World};
pub use victim::node_to_kill;

use crate::intent::Intent;
use crate::intent_error::IntentError;
use crate::policy::{policy_asked, policy_wanted};
use crate::slots::Slots;
use crate::switch::backfill_wanted;
use crate::thing::Thing;
use crate::timeline::{BOUNDS, StopCondition};
use crate::{pace, selection};

/// A change of the world or of playback.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Apply these commands in order. They become part of the recorded run.
    Apply(Vec<Command>),
    /// Run until this time in the near future, then apply the commands.
    ApplyAt(SimTime, Vec<Command>),
    /// Resume or pause.
    SetPlaying(bool),
    /// Run until the condition is met, then pause.
    RunTo(StopCondition),
    /// Show the run at this time.
    Seek(SimTime),
    /// Jump to the end of the timeline.
    GoLive,
    /// Switch to another timeline branch.
    SwitchBranch(usize),
    /// Set the history's memory limit in MB, already clamped to the valid range.
    BoundHistory(u32),
    /// Set the simulated seconds per second, already clamped to the valid range.
    SetSpeed(f64),
}

/// The state needed to resolve an intent.
#[derive(Clone, Copy, Debug)]
pub struct IntentContext<'a> {
    pub world: &'a World,
    /// The selected objects. The inspector shows the last one.
    pub selection: &'a [Thing],
    pub playing: bool,
    pub speed: f64,
}

/// Resolves an intent into an action, or `None` if it affects neither the simulation nor playback.
///
/// # Errors
/// Returns an error that says why the intent is invalid in the current state.
pub fn resolve(intent: &Intent, now: &IntentContext<'_>) -> Result<Option<Action>, IntentError> {
    match action_of(intent, now) {
        // Even an error message could reveal the hidden fault.
        Ok(Some(Action::Apply(_) | Action::ApplyAt(..))) | Err(_)
            if now.world.has_hidden_faults() && !only_looks(intent) =>
        {
            Err(IntentError::OnlyLooking)
        }
        action => action,
    }
}

/// Whether an intent is allowed while faults are hidden, such as submitting a test job.
pub const fn only_looks(intent: &Intent) -> bool {
    matches!(intent, Intent::Do(Command::Submit { .. } | Command::SubmitJob(_)) | Intent::SetSpeed(_))
}

fn action_of(intent: &Intent, now: &IntentContext<'_>) -> Result<Option<Action>, IntentError> {
    Ok(Some(match intent {
        Intent::PlayPause => Action::SetPlaying(!now.playing),
        Intent::Play => Action::SetPlaying(true),
        Intent::Pause => Action::SetPlaying(false),
        Intent::RunTo(moment) => Action::RunTo(*moment),
        // Round so that a time survives a round trip through seconds.
        Intent::Seek { secs } => Action::Seek(SimTime::from_micros((secs.max(0.0) * 1e6).round() as u64)),
        Intent::GoLive => Action::GoLive,
        Intent::SwitchBranch(branch) => Action::SwitchBranch(*branch),
        Intent::BoundHistory { mb } => Action::BoundHistory((*mb).clamp(BOUNDS[0], BOUNDS[1])),
        Intent::SetSpeed(speed) if *speed > 0.0 => Action::SetSpeed(pace::clamp(*speed)),
        Intent::SetSpeed(speed) => return Err(IntentError::Speed { found: *speed }),
        Intent::Faster => Action::SetSpeed(pace::faster(now.speed)),
        Intent::Slower => Action::SetSpeed(pace::slower(now.speed)),
        Intent::KillNode | Intent::KillServingNode => {
            let selected = now.selection.last().and_then(|thing| thing.node());
            let selected = selected.filter(|node| has_power(now.world, Thing::Node(*node)));
            let node = selected
                .or_else(|| victim::victim(now.world, *intent == Intent::KillServingNode))
                .ok_or(IntentError::NoNodeIsUp)?;
            Action::Apply(vec![Command::CrashNode(node)])
        }
        Intent::PartitionNetwork | Intent::PartitionDuringWrite
            if now.selection.iter().any(|thing| side_of(now.world, *thing).is_ok()) =>
        {
            return action_of(&Intent::CutSelected, now);
        }
        Intent::PartitionDuringWrite
            if let Some((at, side)) = example_partitions::during_next_write(now.world) =>
        {
            Action::ApplyAt(at, vec![Command::Partition(side)])
        }
        Intent::PartitionNetwork | Intent::PartitionDuringWrite => {
            let heal = is_partitioned(now.world).then_some(Command::Heal);
            Action::Apply(
                heal.into_iter()
                    .chain([Command::Partition(example_partitions::next_side(now.world))])
                    .collect(),
            )
        }
        Intent::ToggleFailure(failure) => Action::Apply(failure.toggle(now.world)),
        Intent::KillLeader => Action::Apply(vec![kill_leader(now.world)?]),
        Intent::Kill(thing) => Action::Apply(power(now.world, *thing, false)?),
        Intent::Restart(thing) => Action::Apply(power(now.world, *thing, true)?),
        Intent::KillOrRestartSelected => {
            let on = !has_power(now.world, selection::last(now.selection)?);
            Action::Apply(power_of_all(now.world, now.selection, on)?)
        }
        Intent::Partition(side) => {
            Action::Apply(vec![partition(now.world, side.iter().copied().collect_tree())?])
        }
        Intent::CutSelected => {
            let sides: Result<Vec<_>, _> =
                now.selection.iter().map(|thing| side_of(now.world, *thing)).collect();
            let side: BTreeSet<Endpoint> = sides?.into_iter().flatten().collect_tree();
            let side = if side.is_empty() { usual_side(now.world) } else { side };
            Action::Apply(vec![partition(now.world, side)?])
        }
        Intent::RepairAll => Action::Apply(repairs::repair_all(now.world)?),
        Intent::YourJob(intent) => Action::Apply(intent.commands(now.world)?),
        Intent::Heal => Action::Apply(vec![Command::Heal]),
        Intent::ToggleBackfill if crate::kubernetes::is_wanted(now.world) => {
            return Err(IntentError::NoBackfill);
        }
        Intent::ToggleBackfill if policy_asked(now.world).hooks().schedule => {
            return Err(IntentError::ScriptBackfills);
        }
        Intent::ToggleBackfill => Action::Apply(vec![Command::SetBackfill(!backfill_wanted(now.world))]),
        Intent::SetPolicy(name) if *name == policy_wanted(now.world) => {
            return Err(IntentError::PolicyStands { name: Arc::clone(name) });
        }
        Intent::SetPolicy(name) => Action::Apply(vec![Command::SetPolicy(Arc::clone(name))]),
        Intent::Order(order) => Action::Apply(vec![Command::Order(*order)]),
        Intent::BreakRule(rule) => Action::Apply(vec![Command::BreakRule(*rule)]),
        Intent::MendRule(rule) => Action::Apply(vec![Command::MendRule(*rule)]),
        Intent::Do(command) => Action::Apply(vec![command.clone()]),
        _ => return Ok(None),
    }))
}

pub fn nodes_of(world: &World, rack: RackId) -> &[NodeId] {
    let rack = world.fleet().racks().get(rack.0 as usize);
    rack.map_or(&[], |rack| rack.nodes.as_slice())
}

/// Checks that `thing` exists in this run, since intents can come from outside the app.
pub fn known(world: &World, thing: Thing) -> Result<Thing, IntentError> {
    let fleet = world.fleet();
    let (there, kind) = match thing {
        Thing::Node(id) | Thing::Slot(id, _) => (fleet.node(id).is_some(), "node"),
        Thing::Replica(id) => (id.index() < world.replicas().len(), "replica"),
        Thing::Job(id) => (world.cluster_state().job(id).is_some() || world.job(id).is_some(), "job"),
        Thing::Rack(id) | Thing::Leaf(id) => ((id.0 as usize) < fleet.racks().len(), "rack"),
        Thing::Spine(_) | Thing::Signal => (true, "switch"),
        Thing::Storage | Thing::Accounting => (true, "service"),
        Thing::Mig(node, unit) => (Slots::of(world, node).is_instance(unit.into()), "MIG instance"),
        // All nodes of an NVL72 share its NVSwitches, which have one name each.
        Thing::Part(part) => {
            let part = world.fabric().and_then(|fabric| fabric.check(part).ok());
            return part.map(Thing::of_part).ok_or(IntentError::NoSuchThing { kind: "part" });
        }
    };
    if there { Ok(thing) } else { Err(IntentError::NoSuchThing { kind }) }
}

#[cfg(test)]
mod tests;
