//! The large drawings with which a lab's step replaces the scene.

pub mod all_reduce;
pub mod boxes;
pub mod demand;
pub mod gap;
pub mod gpus;
pub mod lease;
pub mod log;
pub mod mig;
pub mod placements;
#[cfg(test)]
mod pointer_tests;
pub mod replicas;
pub mod shares;
pub mod sweep;
#[cfg(test)]
mod tests;
pub mod timelines;

use switchyard_actions::accounts::Accounts;
use switchyard_lessons::lab::{Diagram, LabView};
use switchyard_sim::{JobRecord, JobState, World};

use crate::queues::QueuesView;

#[derive(Clone, Debug)]
pub enum DiagramView {
    Gap(gap::GapView),
    Gpus(gpus::GpusView),
    /// `None` while no leader is running Kueue, Volcano or KAI.
    Queues(Option<QueuesView>),
    Replicas(replicas::ReplicasView),
    Shares(shares::SharesView),
    Timelines(timelines::TimelinesView),
    Progress(timelines::TimelinesView),
    Placements(placements::PlacementsView),
    AllReduce(all_reduce::AllReduceView),
    Mig(mig::MigView),
    Lease(lease::LeaseView),
    Boxes(boxes::BoxesView),
    Demand(demand::DemandView),
    Slider(sweep::SweepChart),
    Bars(sweep::SweepChart),
}

impl DiagramView {
    /// The diagram of a lab's current step, if it has one.
    pub fn of(lab: &LabView, world: &World, accounts: &Accounts) -> Option<Self> {
        let chart = || lab.sweep.as_ref().map(|sweep| sweep::SweepChart::of(sweep, accounts));
        match lab.diagram.as_ref()? {
            Diagram::Slider | Diagram::Curve => chart().map(Self::Slider),
            Diagram::Bars(_) => chart().map(Self::Bars),
            diagram => Self::of_world(diagram, world, accounts),
        }
    }

    fn of_world(diagram: &Diagram, world: &World, accounts: &Accounts) -> Option<Self> {
        Some(match diagram {
            Diagram::Gap(gap) => Self::Gap(gap::GapView::of(gap, world, accounts)),
            Diagram::Gpus(definitions) => Self::Gpus(gpus::GpusView::of(definitions, world, accounts)),
            Diagram::Log => Self::Replicas(replicas::ReplicasView::of(world, true)),
            Diagram::Queues => Self::Queues(QueuesView::of(world, accounts)),
            Diagram::Replicas { log } => Self::Replicas(replicas::ReplicasView::of(world, *log)),
            Diagram::Shares => Self::Shares(shares::SharesView::of(world, accounts)),
            Diagram::Timelines(chart) => {
                Self::Timelines(timelines::TimelinesView::of(chart, world, accounts))
            }
            Diagram::Progress(chart) => Self::Progress(timelines::TimelinesView::of(chart, world, accounts)),
            Diagram::Placements(jobs) => Self::Placements(placements::PlacementsView::of(jobs, world)),
            Diagram::AllReduce { job, versus } => {
                Self::AllReduce(all_reduce::AllReduceView::of(*job, versus.as_deref(), world))
            }
            Diagram::Mig(mig) => Self::Mig(mig::MigView::of(mig, world)),
            Diagram::Lease { node, job, clocks } => {
                Self::Lease(lease::LeaseView::of(*node, *job, clocks, world, accounts))
            }
            Diagram::Boxes(boxes) => Self::Boxes(boxes::BoxesView::of(boxes, world)),
            Diagram::Demand(period) => Self::Demand(demand::DemandView::of(*period, world)?),
            Diagram::Scene | Diagram::Services(_) | Diagram::Slider | Diagram::Curve | Diagram::Bars(_) => {
                return None;
            }
        })
    }

    /// Whether it takes the whole width of the page, without a small scene and the metrics beside it.
    pub const fn is_wide(&self) -> bool {
        !matches!(self, Self::Gap(_) | Self::Gpus(_))
    }

    /// Whether it is about jobs that the visitor has just seen, so that their racks stay in view above it.
    pub const fn keeps_racks(&self) -> bool {
        match self {
            Self::Lease(_) => true,
            Self::Replicas(view) => view.log.is_none(),
            _ => false,
        }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        match self {
            Self::Gap(view) => view.description(),
            Self::Gpus(view) => view.description(),
            Self::Queues(_) => "Queues and quotas".to_owned(),
            Self::Replicas(view) => view.description(),
            Self::Shares(view) => view.description(),
            Self::Timelines(view) | Self::Progress(view) => view.description(),
            Self::Placements(view) => view.description(),
            Self::AllReduce(view) => view.description(),
            Self::Mig(view) => view.description(),
            Self::Lease(view) => view.description(),
            Self::Boxes(view) => view.description(),
            Self::Demand(view) => view.description(),
            Self::Slider(view) | Self::Bars(view) => view.description(),
        }
    }
}

/// The pending jobs in the order of their IDs, so that they keep their places in a drawing.
fn pending(world: &World) -> Vec<&JobRecord> {
    world.cluster_state().jobs().values().filter(|job| job.state == JobState::Pending).collect()
}
