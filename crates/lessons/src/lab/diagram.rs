//! The large drawings that a step can show in place of the scene. `switchyard-view` fills them in from the world.

use serde::Deserialize;
use switchyard_model::{JobId, SimDuration};
use switchyard_sim::{World, scenario_syntax};

use super::fragmentation::Fragmentation;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Diagram {
    /// Nodes against time, with the gap before a large job.
    Gap(Gap),
    /// Every GPU of every node, once for each of these definitions, or once without any.
    Gpus(Vec<Fragmentation>),
    /// The few entries of the replicas' logs around the latest job.
    Log,
    /// The queues of Kueue, Volcano or KAI, with the scheduler's reasoning.
    Queues,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Gap {
    /// The job whose start closes the gap.
    pub before: JobId,
    /// The length of the time axis, which starts at 0.
    #[serde(with = "scenario_syntax::duration")]
    pub span: SimDuration,
    /// A pending job whose time limit the visitor can drag.
    pub resize: Option<JobId>,
}

impl Diagram {
    /// Whether the cluster is small enough for the drawing to be legible.
    pub(super) fn check(&self, world: &World) -> Result<(), &'static str> {
        let nodes = world.fleet().nodes();
        match self {
            Diagram::Gap(gap) if gap.span.is_zero() || nodes.len() > 64 => {
                Err("a \"gap\" diagram needs a \"span\" above zero and at most 64 nodes")
            }
            Diagram::Gpus(definitions)
                if definitions.len() > 3
                    || nodes.len() > 16
                    || nodes.iter().any(|node| !(1..=8).contains(&node.capacity.gpus)) =>
            {
                Err(
                    "a \"gpus\" diagram can show up to 3 definitions, and up to 16 nodes with 1 to 8 GPUs each",
                )
            }
            _ => Ok(()),
        }
    }
}
