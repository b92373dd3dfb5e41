//! Resolves actions on the cluster into commands for the world.
//!
//! Commands use explicit IDs, so a replay doesn't depend on the current leader or selection.

mod cut;
mod example_partitions;
mod pacing;
mod power;
mod repairs;
mod victim;

use std::collections::BTreeSet;
use std::sync::Arc;

use cut::partition;
pub use cut::{everyone, side_of, usual_side};
pub use example_partitions::{Cut, is_partitioned};
pub use pacing::Pacing;
pub use power::{has_power, is_busy, power};
use power::{leader, power_of_all};
pub use repairs::repairs;
use switchyard_model::{CollectTree, NodeId, RackId, SimTime};
use switchyard_sim::faults::{FaultKind, Phase};
use switchyard_sim::{Command, Endpoint, World};
pub use victim::node_to_kill;

use crate::intent_error::IntentError;
use crate::operations::Failure;
use crate::policy::{policy_asked, policy_wanted};
use crate::selection;
use crate::slots::Slots;
use crate::switch::backfill_wanted;
use crate::thing::Thing;
use crate::your_job::JobIntent;

/// An action on the cluster, which [`resolve`](Act::resolve) turns into commands for the world.
#[derive(Clone, Debug, PartialEq)]
pub enum Act {
    /// Starts a fault in the selected node, or in a victim that shows it well.
    Inject {
        kind: FaultKind,
        prefers_serving: bool,
    },
    KillLeader,
    Kill(Thing),
    Restart(Thing),
    KillOrRestartSelected,
    /// Cuts off the selection, or else the leader.
    PartitionNetwork {
        awaits_write: bool,
    },
    /// With `awaits_write`, the leader is cut off just as it sends its next log entry.
    CutOff {
        cut: Cut,
        awaits_write: bool,
    },
    Partition(Vec<Endpoint>),
    CutSelected,
    Heal,
    RepairAll,
    ToggleFailure(Failure),
    YourJob(JobIntent),
    ToggleBackfill,
    SetPolicy(Arc<str>),
    Do(Command),
}

/// A change to the world.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Apply these commands in order. They become part of the recorded run.
    Apply(Vec<Command>),
    /// Run until this time in the near future, then apply the commands.
    ApplyAt(SimTime, Vec<Command>),
}

/// The state needed to resolve an intent.
#[derive(Clone, Copy, Debug)]
pub struct IntentContext<'a> {
    pub world: &'a World,
    /// The selected objects. The inspector shows the last one.
    pub selection: &'a [Thing],
}

impl Act {
    /// # Errors
    /// Returns an error that says why the action is invalid in the current state.
    pub fn resolve(&self, now: &IntentContext<'_>) -> Result<Action, IntentError> {
        // Even an error message could reveal the hidden fault.
        if now.world.has_hidden_faults() && !self.only_looks() {
            return Err(IntentError::OnlyLooking);
        }
        action_of(self, now)
    }

    /// Whether it kills, repairs or cuts off something that is selected.
    pub fn is_on_selection(&self, now: &IntentContext<'_>) -> bool {
        let target = match self {
            Act::Kill(thing) | Act::Restart(thing) => Some(*thing),
            Act::KillLeader => now.world.leader().map(|(leader, _)| Thing::Replica(leader.id())),
            _ => None,
        };
        now.selection.iter().any(|thing| match self {
            Act::KillOrRestartSelected | Act::CutSelected => true,
            Act::Inject { .. } => thing.node().is_some(),
            Act::PartitionNetwork { .. } => {
                matches!(thing, Thing::Wire(_)) || side_of(now.world, *thing).is_ok()
            }
            Act::Partition(side) => side_of(now.world, *thing).is_ok_and(|own| own.iter().eq(side)),
            _ => target == Some(*thing),
        })
    }

    /// Whether it is allowed while faults are hidden.
    pub const fn only_looks(&self) -> bool {
        matches!(self, Act::Do(Command::Submit { .. } | Command::SubmitJob(_)))
    }
}

#[deny(clippy::wildcard_enum_match_arm)]
fn action_of(act: &Act, now: &IntentContext<'_>) -> Result<Action, IntentError> {
    Ok(match act {
        &Act::Inject { kind, prefers_serving } => {
            Action::Apply(Vec::from_iter(victim::fault(now, kind, prefers_serving)?.command(Phase::Begin)))
        }
        Act::PartitionNetwork { .. } if act.is_on_selection(now) => return action_of(&Act::CutSelected, now),
        &Act::PartitionNetwork { awaits_write } => {
            return action_of(&Act::CutOff { cut: Cut::Leader, awaits_write }, now);
        }
        &Act::CutOff { cut, awaits_write } => {
            let commands = vec![partition(now.world, cut.side(now.world)?)?];
            match (awaits_write && cut == Cut::Leader).then(|| example_partitions::next_write(now.world)) {
                Some(Some(at)) => Action::ApplyAt(at, commands),
                _ => Action::Apply(commands),
            }
        }
        Act::ToggleFailure(failure) => Action::Apply(failure.toggle(now.world)),
        Act::KillLeader => Action::Apply(vec![Command::CrashReplica(leader(now.world)?)]),
        Act::Kill(thing) => Action::Apply(power(now.world, *thing, false)?),
        Act::Restart(thing) => Action::Apply(power(now.world, *thing, true)?),
        Act::KillOrRestartSelected => {
            let on = !has_power(now.world, selection::last(now.selection)?);
            Action::Apply(power_of_all(now.world, now.selection, on)?)
        }
        Act::Partition(side) => {
            Action::Apply(vec![partition(now.world, side.iter().copied().collect_tree())?])
        }
        Act::CutSelected if let [wire @ Thing::Wire(_)] = *now.selection => {
            return action_of(&Act::Kill(wire), now);
        }
        Act::CutSelected => {
            let sides: Result<Vec<_>, _> =
                now.selection.iter().map(|thing| side_of(now.world, *thing)).collect();
            let side: BTreeSet<Endpoint> = sides?.into_iter().flatten().collect_tree();
            let side = if side.is_empty() { usual_side(now.world) } else { side };
            Action::Apply(vec![partition(now.world, side)?])
        }
        Act::RepairAll => Action::Apply(repairs::repair_all(now.world)?),
        Act::YourJob(change) => Action::Apply(change.commands(now.world)?),
        Act::Heal => Action::Apply(vec![Command::Heal]),
        Act::ToggleBackfill if crate::kubernetes::is_wanted(now.world) => {
            return Err(IntentError::NoBackfill);
        }
        Act::ToggleBackfill if policy_asked(now.world).hooks().schedule => {
            return Err(IntentError::ScriptBackfills);
        }
        Act::ToggleBackfill => Action::Apply(vec![Command::SetBackfill(!backfill_wanted(now.world))]),
        Act::SetPolicy(name) if *name == policy_wanted(now.world) => {
            return Err(IntentError::PolicyStands { name: Arc::clone(name) });
        }
        Act::SetPolicy(name) => Action::Apply(vec![Command::SetPolicy(Arc::clone(name))]),
        Act::Do(command) => Action::Apply(vec![command.clone()]),
    })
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
        Thing::Wire(wire) => (wire.exists(world), "wire"),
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
