//! The legend of the scene's colors and icons.

use std::sync::Arc;

use switchyard_actions::accounts::INFERENCE;
use switchyard_actions::coloring::Coloring;
use switchyard_actions::mark::Mark;
use switchyard_actions::thing::Thing;
use switchyard_model::GpuFault;
use switchyard_sim::World;

use crate::job_colors::JobColors;
use crate::scene_state::{Health, Kind, Phase, Run, SceneState};

/// The legend of job colors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LegendView {
    /// What the colors represent.
    pub by: Coloring,
    /// Color indexes and their labels.
    pub colors: Vec<(u8, Arc<str>)>,
    /// Number of unlisted names that reuse these colors.
    pub more: usize,
    /// The icons currently in the scene.
    pub marks: Vec<(Mark, &'static str)>,
}

/// The icons currently in the scene, with their labels.
pub fn marks_of(scene: &SceneState) -> Vec<(Mark, &'static str)> {
    let nodes = || scene.racks.iter().flat_map(|rack| &rack.nodes);
    let is = |health| nodes().any(|node| node.health == health);
    let has = |fault| nodes().flat_map(|node| &node.slots).any(|slot| slot.fault == Some(fault));
    let runs =
        |is: fn(Run) -> bool| nodes().flat_map(|node| &node.slots).any(|slot| slot.run.is_some_and(is));
    let all = [
        (
            runs(|run| run.color == INFERENCE && run.phase == Phase::Working),
            Mark::Serving,
            "model replica, serving",
        ),
        (runs(|run| matches!(run.phase, Phase::Loading(_))), Mark::Loading, "model replica, loading"),
        (runs(|run| run.phase == Phase::Evicting), Mark::Evicting, "evicted, in its grace period"),
        (
            nodes().flat_map(|node| &node.slots).any(|slot| slot.held.is_some()) || runs(|run| !run.is_lit()),
            Mark::HalfStarted,
            "stuck",
        ),
        (is(Health::Suspect), Mark::Suspect, "not responding"),
        (is(Health::Fenced), Mark::Fence, "fenced"),
        (is(Health::Draining), Mark::Draining, "draining"),
        (is(Health::Drained), Mark::Drained, "drained"),
        (is(Health::Down), Mark::Cross, "down"),
        (has(GpuFault::MemoryError), Mark::MemoryError, "GPU error"),
        (has(GpuFault::OffBus), Mark::OffBus, "GPU lost"),
        (scene.is_cut() || !scene.dead_leaves.is_empty(), Mark::Cut, "partition"),
    ];
    all.into_iter().filter(|(worn, ..)| *worn).map(|(_, mark, name)| (mark, name)).collect()
}

/// The team whose job colors a thing, and its color index if colors stand for teams.
pub fn team_of(
    world: &World,
    scene: &SceneState,
    colors: &JobColors,
    thing: Thing,
) -> Option<(String, Option<u8>)> {
    let job = match thing {
        Thing::Job(job) => job,
        Thing::Slot(node, slot) => {
            let slot = scene.node(node)?.slots.get(usize::from(slot))?;
            slot.run.or(slot.held)?.job
        }
        Thing::Mig(node, unit) => {
            scene.hardware.instances_on(node).iter().find(|instance| instance.unit == unit)?.run?.job
        }
        Thing::Node(node) => {
            let mut runs = scene.node(node)?.runs();
            runs.next().filter(|first| runs.all(|run| run.job == first.job))?.job
        }
        _ => return None,
    };
    let record = world.cluster_state().job(job).filter(|record| !record.spec.account.is_empty())?;
    Some((
        record.spec.account.to_string(),
        (colors.by == Coloring::Account).then(|| colors.in_world(world, record)),
    ))
}

/// The messages, each kind in its own shape, for the help page.
pub const MESSAGES: [(Kind, &str); 7] = [
    (Kind::Append(3), "Log entries (one block per entry)"),
    (Kind::Heartbeat, "Heartbeat"),
    (Kind::Answer, "Response"),
    (Kind::Vote, "Vote request or vote"),
    (Kind::Snapshot, "Snapshot of the cluster state"),
    (Kind::Lease, "Lease grant or renewal"),
    (Kind::Start, "Job launch"),
];

/// The marks, for the help page.
pub const MARKS: [(Mark, &str); 16] = [
    (Mark::Crown, "Leader"),
    (Mark::Suspect, "Not responding (suspect): its jobs may still be running"),
    (Mark::Fence, "Fenced: it lost its lease and stopped its jobs"),
    (Mark::Draining, "Draining: it finishes its jobs but accepts no new ones"),
    (Mark::Drained, "Drained: out of service"),
    (Mark::Cross, "Down"),
    (Mark::MemoryError, "GPU memory error: it needs a reset"),
    (Mark::OffBus, "GPU fell off the bus: unavailable until its node restarts"),
    (Mark::HalfStarted, "GPU held idle: its job is stuck, restarting, or waiting for its other pods"),
    (Mark::Serving, "Model replica that is serving requests"),
    (Mark::Loading, "Model replica that is still loading"),
    (Mark::Evicting, "Evicted job in its grace period"),
    (Mark::Cut, "Network partition"),
    (Mark::Election, "Election"),
    (Mark::Backfilled, "Backfilled: started ahead of an earlier job"),
    (Mark::Switch, "Setting changed (on the timeline)"),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene_builder::SceneBuilder;
    use switchyard_actions::testing::{pass, world};
    use switchyard_model::NodeId;
    use switchyard_sim::{Command, Order};

    #[test]
    #[allow(clippy::unwrap_used)]
    fn only_marks_in_use_are_explained() {
        let mut world = world(4, Vec::new(), 20);
        let mut scene_builder = SceneBuilder::new(&[]);
        assert_eq!(marks_of(&scene_builder.scene(&world, false)), []);
        world.apply(Command::Order(Order::Drain(NodeId(0)))).unwrap();
        let fault = GpuFault::OffBus;
        world.apply(Command::BreakGpu { node: NodeId(1), gpu: 3, fault }).unwrap();
        pass(&mut world, 5);
        let marks = marks_of(&scene_builder.scene(&world, false));
        assert_eq!(marks, [(Mark::Drained, "drained"), (Mark::OffBus, "GPU lost")]);
    }
}
