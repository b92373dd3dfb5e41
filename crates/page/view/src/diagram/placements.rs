//! The GPUs that a few training jobs have on each of their nodes, and how long a step takes there.

use switchyard_actions::words::{counted, node_name};
use switchyard_fabric::Step;
use switchyard_model::JobId;
use switchyard_sim::World;

use crate::hardware_words::step_time;

/// A training step, in seconds.
#[derive(Clone, Debug, PartialEq)]
pub struct StepBar {
    pub compute: f64,
    pub waiting: f64,
    pub text: String,
}

impl StepBar {
    /// A job that hangs gets a bar of twice its computing time.
    pub(super) fn of(step: &Step) -> Self {
        let waiting = if step.waiting.is_finite() { step.waiting } else { step.compute };
        StepBar { compute: step.compute, waiting, text: step_time(step) }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeUse {
    pub name: String,
    /// For each GPU, whether the job has it.
    pub gpus: Vec<bool>,
    pub is_faulty: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PlacedJob {
    /// `Job 1: 32 GPUs on 4 nodes`.
    pub title: String,
    pub nodes: Vec<NodeUse>,
    pub step: StepBar,
    /// The faulty part that slows it down.
    pub fault: Option<String>,
}

/// The placements of the lab's jobs that are currently running.
#[derive(Clone, Debug, PartialEq)]
pub struct PlacementsView {
    pub jobs: Vec<PlacedJob>,
    /// How many jobs the lab lists, so that rows stay in place when more of them start.
    pub rows: usize,
}

impl PlacementsView {
    pub(super) fn of(jobs: &[JobId], world: &World) -> Self {
        let place = |job: &JobId| {
            let (fabric, record) = (world.fabric()?, world.cluster_state().job(*job)?);
            let traffic = fabric.traffic(*job)?;
            let is_on_job = |node| record.placement.share_of(node).is_some();
            let fault = fabric.faults().map(|(part, _)| part).find(|part| part.node().is_some_and(is_on_job));
            let nodes = record.placement.0.iter().map(|share| NodeUse {
                name: node_name(world.fleet(), share.node),
                gpus: (0..fabric.hardware().node.gpus).map(|gpu| share.gpus.contains(gpu)).collect(),
                is_faulty: fault.is_some_and(|part| part.node() == Some(share.node)),
            });
            let (gpus, count) = (counted(traffic.gpus.into(), "GPU"), counted(traffic.nodes.into(), "node"));
            Some(PlacedJob {
                title: format!("Job {job}: {gpus} on {count}"),
                nodes: nodes.collect(),
                step: StepBar::of(&traffic.now),
                fault: fault.map(|part| {
                    format!("Faulty: {}", switchyard_actions::fault_display::part_name(world.fleet(), part))
                }),
            })
        };
        PlacementsView { jobs: jobs.iter().filter_map(place).collect(), rows: jobs.len() }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let jobs = self.jobs.iter().map(|job| {
            format!(
                " {}. A step takes {}. {}",
                job.title,
                job.step.text,
                job.fault.as_deref().unwrap_or_default()
            )
        });
        "Each job's placement and step time.".to_owned() + &jobs.collect::<String>()
    }
}
