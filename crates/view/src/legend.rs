//! What the colours and marks of the picture mean.

use std::sync::Arc;

use switchyard_model::GpuFault;

use crate::colouring::Colouring;
use crate::mark::Mark;
use crate::scene_state::{Health, Kind, SceneState};

/// The legend of the jobs' colours.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LegendView {
    /// What colours stand for.
    pub by: Colouring,
    /// Colours by their numbers, with what each stands for.
    pub colours: Vec<(u8, Arc<str>)>,
    /// How many more names there are, which share those colours.
    pub more: usize,
    /// The marks that the picture wears now.
    pub marks: Vec<(Mark, &'static str)>,
}

/// The marks that the picture wears now, each with its name.
pub fn marks_of(scene: &SceneState) -> Vec<(Mark, &'static str)> {
    let nodes = || scene.racks.iter().flat_map(|rack| &rack.nodes);
    let is = |health| nodes().any(|node| node.health == health);
    let has = |fault| nodes().flat_map(|node| &node.slots).any(|slot| slot.fault == Some(fault));
    let all = [
        (
            nodes().flat_map(|node| &node.slots).any(|slot| slot.held.is_some()),
            Mark::HalfStarted,
            "held idle",
        ),
        (is(Health::Suspect), Mark::Suspect, "silent"),
        (is(Health::Fenced), Mark::Fence, "stopped"),
        (is(Health::Draining), Mark::Draining, "draining"),
        (is(Health::Drained), Mark::Drained, "drained"),
        (is(Health::Down), Mark::Cross, "down"),
        (has(GpuFault::MemoryError), Mark::MemoryError, "GPU error"),
        (has(GpuFault::OffBus), Mark::OffBus, "GPU gone"),
        (scene.is_cut() || !scene.dead_leaves.is_empty(), Mark::Cut, "cut"),
    ];
    all.into_iter().filter(|(worn, ..)| *worn).map(|(_, mark, name)| (mark, name)).collect()
}

/// The messages, each kind in its own shape, for the help page.
pub const MESSAGES: [(Kind, &str); 7] = [
    (Kind::Append(3), "log entries, a slab for each"),
    (Kind::Heartbeat, "a sign of life"),
    (Kind::Answer, "an answer"),
    (Kind::Vote, "asks for a vote, or gives one"),
    (Kind::Snapshot, "a snapshot of the cluster state"),
    (Kind::Lease, "a lease, or more of it"),
    (Kind::Start, "the order to start a job"),
];

/// The marks, for the help page.
pub const MARKS: [(Mark, &str); 13] = [
    (Mark::Crown, "leader"),
    (Mark::Suspect, "silent: its jobs may still run (suspect)"),
    (Mark::Fence, "stopped its own jobs (fenced)"),
    (Mark::Draining, "draining: takes no new job, and still runs old ones"),
    (Mark::Drained, "drained: out of service"),
    (Mark::Cross, "down: nothing runs there"),
    (Mark::MemoryError, "GPU with a memory error: to be reset"),
    (Mark::OffBus, "GPU disconnected: gone until its node restarts"),
    (Mark::HalfStarted, "GPU held idle: its pod waits for the rest of the job"),
    (Mark::Cut, "cut in the network"),
    (Mark::Election, "election"),
    (Mark::Backfilled, "started past a job that waits before it"),
    (Mark::Switch, "a switch was thrown"),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene_builder::SceneBuilder;
    use crate::testing::{pass, world};
    use switchyard_model::NodeId;
    use switchyard_sim::{Command, Order};

    #[test]
    #[allow(clippy::unwrap_used)]
    fn only_marks_that_are_worn_are_explained() {
        let mut world = world(4, Vec::new(), 20);
        let mut scene_builder = SceneBuilder::new(&[]);
        assert_eq!(marks_of(&scene_builder.scene(&world, false)), []);
        world.apply(Command::Order(Order::Drain(NodeId(0)))).unwrap();
        let fault = GpuFault::OffBus;
        world.apply(Command::BreakGpu { node: NodeId(1), gpu: 3, fault }).unwrap();
        pass(&mut world, 5);
        let marks = marks_of(&scene_builder.scene(&world, false));
        assert_eq!(marks, [(Mark::Drained, "drained"), (Mark::OffBus, "GPU gone")]);
    }
}
