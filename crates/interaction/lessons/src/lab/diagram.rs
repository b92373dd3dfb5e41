//! The large drawings that a step can show in place of the scene. `switchyard-view` fills them in from the world.

use serde::Deserialize;
use switchyard_actions::operations::Failure;
use switchyard_fabric::Hardware;
use switchyard_model::{JobId, NodeId, SimDuration, SimTime};
use switchyard_sim::{World, scenario_syntax};

use super::expression::{Condition, Text};
use super::fragmentation::Fragmentation;

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "diagram"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Diagram {
    /// Shows the scene although the lab has a default diagram. Reading the file replaces it with `None`.
    Scene,
    /// Nodes against time, with the gap before a large job.
    Gap(Gap),
    /// Every GPU of every node, once for each of these definitions, or once without any.
    Gpus(#[cfg_attr(feature = "schemars", schemars(length(max = 3)))] Vec<Fragmentation>),
    /// The few entries of the replicas' logs around the latest job.
    Log,
    /// The queues of Kueue, Volcano or KAI, with the scheduler's reasoning.
    Queues,
    /// The replicas with their roles, timers and votes, and optionally their logs.
    Replicas {
        /// Also shows their logs.
        #[serde(default)]
        log: bool,
    },
    /// Each team's usage so far, the running jobs, and the queue in order.
    Shares,
    /// How each job has spent its time.
    Timelines(JobChart),
    /// How much of each job's work is done, against time.
    Progress(JobChart),
    /// Which GPUs each job has, and how long its training step takes.
    Placements(#[cfg_attr(feature = "schemars", schemars(length(max = 3)))] Vec<JobId>),
    /// An all-reduce inside a job's node, and optionally the same on another hardware preset.
    AllReduce {
        job: JobId,
        /// A hardware preset to compare with.
        versus: Option<String>,
    },
    /// The slots of GPUs that are divided with MIG.
    Mig(Mig),
    /// The clocks with which a node and the leader count down the node's lease.
    Lease {
        node: NodeId,
        job: JobId,
        /// The sides that have a deadline.
        clocks: Vec<LeaseSide>,
    },
    /// Labeled boxes on a grid, such as services that depend on each other.
    Boxes(Boxes),
    /// The scene, with the chain of services that this failure involves in front of the racks.
    Services(Failure),
    /// The demand of the first service, and its ready model replicas.
    Demand(Period),
    /// The lab's sweep as a slider, with curves through the values that the student has tried.
    Slider,
    /// Like `Slider`, but shows the curves through all values.
    Curve,
    /// This many values of the lab's sweep as groups of bars.
    Bars(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Gap {
    /// The job whose start closes the gap.
    pub before: JobId,
    /// The length of the time axis, which starts at 0.
    #[serde(with = "scenario_syntax::duration")]
    #[cfg_attr(feature = "schemars", schemars(with = "switchyard_sim::schema::Time"))]
    pub span: SimDuration,
    /// A pending job whose time limit the visitor can drag.
    pub resize: Option<JobId>,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "job_chart"))]
#[serde(deny_unknown_fields)]
pub struct JobChart {
    /// The length of the time axis, which starts at 0.
    #[serde(with = "scenario_syntax::duration")]
    #[cfg_attr(feature = "schemars", schemars(with = "switchyard_sim::schema::Time"))]
    pub span: SimDuration,
    /// Job IDs with their labels.
    pub jobs: Vec<(JobId, Text)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Mig {
    pub node: NodeId,
    #[cfg_attr(feature = "schemars", schemars(length(max = 4)))]
    pub gpus: Vec<u32>,
    /// The profile of an instance that the visitor can drag over the slots.
    pub drag: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum LeaseSide {
    Node,
    Leader,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Boxes {
    /// The column headings: one for each column, or none at all.
    #[serde(default)]
    pub headings: Vec<String>,
    #[cfg_attr(feature = "schemars", schemars(length(max = 24)))]
    pub items: Vec<BoxItem>,
}

#[derive(Clone, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "box"))]
#[serde(deny_unknown_fields)]
pub struct BoxItem {
    /// The item's column and row, from 0.
    pub at: (u8, u8),
    /// How many columns and rows it covers.
    pub size: Option<(u8, u8)>,
    /// Its title.
    pub name: String,
    /// Its text, which can include metrics.
    pub text: Text,
    /// `true` draws an arrow to the next column.
    #[serde(default)]
    pub arrow: bool,
    /// Lists of a condition, a state (`ok`, `waiting` or `failed`) and a text. The first whose condition holds marks
    /// the box and replaces its text.
    #[serde(default)]
    pub states: Vec<(Condition, BoxState, Text)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum BoxState {
    Ok,
    Waiting,
    Failed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Period {
    #[serde(with = "scenario_syntax::moment")]
    #[cfg_attr(feature = "schemars", schemars(with = "switchyard_sim::schema::Time"))]
    pub from: SimTime,
    #[serde(with = "scenario_syntax::moment")]
    #[cfg_attr(feature = "schemars", schemars(with = "switchyard_sim::schema::Time"))]
    pub to: SimTime,
}

impl Diagram {
    /// Whether the cluster has what the drawing shows, and is small enough for it to be legible.
    pub(super) fn check(&self, world: &World) -> Result<(), &'static str> {
        let (nodes, hardware) =
            (world.fleet().nodes(), world.fabric().map(switchyard_fabric::Fabric::hardware));
        Err(match self {
            Diagram::Gap(gap) if gap.span.is_zero() || nodes.len() > 64 => {
                "a \"gap\" diagram needs a \"span\" above zero and at most 64 nodes"
            }
            Diagram::Gpus(definitions)
                if definitions.len() > 3
                    || nodes.len() > 16
                    || nodes.iter().any(|node| !(1..=8).contains(&node.capacity.gpus)) =>
            {
                "a \"gpus\" diagram can show up to 3 definitions, and up to 16 nodes with 1 to 8 GPUs each"
            }
            Diagram::Timelines(chart) if chart.span.is_zero() || !(1..=16).contains(&chart.jobs.len()) => {
                "a \"timelines\" diagram needs a \"span\" above zero and 1 to 16 jobs"
            }
            Diagram::Progress(chart) if chart.span.is_zero() || !(1..=3).contains(&chart.jobs.len()) => {
                "a \"progress\" diagram needs a \"span\" above zero and 1 to 3 jobs"
            }
            Diagram::Placements(jobs)
                if hardware.is_none() || nodes.len() > 64 || !(1..=3).contains(&jobs.len()) =>
            {
                "a \"placements\" diagram needs \"hardware\", at most 64 nodes, and 1 to 3 jobs"
            }
            Diagram::AllReduce { versus, .. }
                if hardware.is_none()
                    || versus.as_ref().is_some_and(|name| Hardware::preset(name).is_none()) =>
            {
                "an \"all_reduce\" diagram needs \"hardware\", and \"versus\" must name a hardware preset"
            }
            Diagram::Mig(mig) if !hardware.is_some_and(|hardware| mig.fits(hardware, nodes.len())) => {
                "a \"mig\" diagram needs a node with 1 to 4 GPUs that support MIG, and \"drag\" must name one of their profiles"
            }
            Diagram::Lease { node, .. } if node.index() >= nodes.len() => {
                "the node of the \"lease\" diagram doesn't exist"
            }
            Diagram::Boxes(boxes)
                if !(1..=24).contains(&boxes.items.len()) || !boxes.items.iter().all(BoxItem::fits) =>
            {
                "a \"boxes\" diagram needs 1 to 24 items, within 4 columns and 6 rows"
            }
            Diagram::Demand(Period { from, to })
                if world.services().is_none()
                    || from >= to
                    || to.since(*from) > SimDuration::from_secs(86_400) =>
            {
                "a \"demand\" diagram needs a service, and a period of up to a day"
            }
            _ => return Ok(()),
        })
    }

    pub(super) const fn needs_sweep(&self) -> bool {
        matches!(self, Diagram::Slider | Diagram::Curve | Diagram::Bars(_))
    }
}

impl Mig {
    fn fits(&self, hardware: &Hardware, nodes: usize) -> bool {
        let is_wanted = |name: String| self.drag.as_ref().is_none_or(|drag| *drag == name);
        self.node.index() < nodes
            && (1..=4).contains(&self.gpus.len())
            && self.gpus.iter().all(|gpu| *gpu < hardware.node.gpus)
            && hardware.mig_profiles().iter().any(|profile| is_wanted(profile.to_string()))
    }
}

impl BoxItem {
    /// The column and the row just past the end of the box.
    pub fn end(&self) -> (u8, u8) {
        let (columns, rows) = self.size.unwrap_or((1, 1));
        (self.at.0.saturating_add(columns.max(1)), self.at.1.saturating_add(rows.max(1)))
    }

    fn fits(&self) -> bool {
        self.end().0 <= 4 && self.end().1 <= 6
    }
}
