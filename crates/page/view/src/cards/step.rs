//! A job's time per step, next to what it would be without faults and in its best placement.

use switchyard_actions::words::counted;
use switchyard_fabric::{Cause, Step};
use switchyard_model::JobId;
use switchyard_sim::World;

use crate::hardware_words::{assumed, bottleneck_sentence, longer, step_time};

#[derive(Clone, Debug, PartialEq)]
pub struct StepCard {
    pub title: String,
    pub color: u8,
    /// How the job's GPUs work together.
    pub profile: String,
    pub rows: Vec<StepRow>,
    /// What the job waits for, in a sentence or two.
    pub bottleneck: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StepRow {
    pub label: &'static str,
    pub placement: String,
    /// The two parts of the bar, as shares of the longest step.
    pub compute: f32,
    pub waiting: f32,
    pub time: String,
}

impl StepCard {
    pub(super) fn of(world: &World, job: JobId, color: u8) -> Option<Self> {
        let traffic = world.fabric()?.traffic(job)?;
        let placement = |nodes: u32| match traffic.gpus.checked_rem(nodes) {
            Some(0) => format!(
                "{} × {}",
                counted(nodes.into(), "node"),
                counted((traffic.gpus / nodes).into(), "GPU")
            ),
            _ => format!("{} on {}", counted(traffic.gpus.into(), "GPU"), counted(nodes.into(), "node")),
        };
        let is_stalled = !traffic.now.total().is_finite();
        let longest = if is_stalled {
            2.0 * traffic.repaired.total()
        } else {
            traffic.now.total().max(traffic.best.total())
        };
        let row = |label, nodes, step: &Step| StepRow {
            label,
            placement: placement(nodes),
            compute: (step.compute / longest) as f32,
            waiting: (step.waiting.min(longest - step.compute) / longest) as f32,
            time: step_time(step),
        };
        let mut rows = vec![row("Now", traffic.nodes, &traffic.now)];
        if is_stalled || longer(&traffic.now, &traffic.repaired).is_some() {
            let has_fault = traffic.bottleneck.as_ref().is_some_and(|found| found.cause != Cause::Shared);
            rows.push(row(
                if has_fault { "Repaired" } else { "No contention" },
                traffic.nodes,
                &traffic.repaired,
            ));
        }
        rows.push(row("Best placement", traffic.best_nodes, &traffic.best));
        let bottleneck =
            traffic.bottleneck.as_ref().map(|found| bottleneck_sentence(found) + assumed(found.assumed));
        let profile = traffic.profile.parallelism().title().to_owned();
        Some(StepCard {
            title: format!("{}: time per step", world.names().job_title(job)),
            color,
            profile,
            rows,
            bottleneck,
        })
    }
}
