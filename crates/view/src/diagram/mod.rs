//! The large drawings with which a lab's step replaces the scene.

pub mod gap;
pub mod gpus;
pub mod log;
#[cfg(test)]
mod tests;

use switchyard_actions::accounts::Accounts;
use switchyard_lessons::lab::Diagram;
use switchyard_sim::{JobRecord, JobState, World};

use crate::queues::QueuesView;

#[derive(Clone, Debug)]
pub enum DiagramView {
    Gap(gap::GapView),
    Gpus(gpus::GpusView),
    Log(log::LogView),
    /// `None` while no leader is running Kueue, Volcano or KAI.
    Queues(Option<QueuesView>),
}

impl DiagramView {
    pub fn of(diagram: &Diagram, world: &World, accounts: &Accounts) -> Self {
        match diagram {
            Diagram::Gap(gap) => Self::Gap(gap::GapView::of(gap, world, accounts)),
            Diagram::Gpus(definitions) => Self::Gpus(gpus::GpusView::of(definitions, world, accounts)),
            Diagram::Log => Self::Log(log::LogView::of(world)),
            Diagram::Queues => Self::Queues(QueuesView::of(world, accounts)),
        }
    }
}

/// The pending jobs in the order of their IDs, so that they keep their places in a drawing.
fn pending(world: &World) -> Vec<&JobRecord> {
    world.cluster_state().jobs().values().filter(|job| job.state == JobState::Pending).collect()
}
