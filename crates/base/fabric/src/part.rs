//! The parts that can fail, their health, and what each fault does to jobs.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use switchyard_model::NodeId;
use thiserror::Error;

/// A piece of hardware. GPUs are numbered physically, so all MIG instances of a GPU share its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "lowercase")]
pub enum Part {
    /// A GPU of a node.
    Gpu(NodeId, u32),
    /// An NVSwitch chip of the NVLink domain that the node is in.
    NvSwitch(NodeId, u32),
    /// The NVLinks of one GPU of a node.
    NvLink(NodeId, u32),
    /// A NIC of a node.
    Nic(NodeId, u32),
    /// A leaf switch. Leaf `group × rails + rail` serves one rail of one group of nodes.
    Leaf(u32),
    /// A spine switch.
    Spine(u32),
}

/// The condition of a part.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Health {
    /// It runs at full speed.
    #[default]
    Healthy,
    /// It runs at this percentage of its full speed, from 1 to 99.
    Degraded(u8),
    /// It doesn't work.
    Failed,
}

impl Health {
    /// The fraction of its full speed that the part delivers.
    pub fn speed(self) -> f64 {
        match self {
            Health::Healthy => 1.0,
            Health::Degraded(percent) => f64::from(percent) / 100.0,
            Health::Failed => 0.0,
        }
    }
}

/// Why the health of a part can't be set.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "the messages say it")]
pub enum PartError {
    #[error("{0} doesn't exist on this hardware")]
    Absent(String),
    #[error("{name} doesn't exist; valid numbers are 0 to {last}")]
    OutOfRange { name: String, last: u32 },
    #[error("a degraded part runs at 1% to 99% of full speed, not {0}%")]
    Percent(u8),
}

/// What the model does with a part in some condition, for a tooltip.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rule {
    /// One or two sentences.
    pub text: &'static str,
    /// Whether the rule is an assumption, without a measurement or vendor document behind it.
    pub assumed: bool,
}

impl Part {
    /// The node that it is in. For an NVSwitch in a multi-node domain, this is any node of the domain.
    pub const fn node(self) -> Option<NodeId> {
        match self {
            Part::Gpu(node, _) | Part::NvSwitch(node, _) | Part::NvLink(node, _) | Part::Nic(node, _) => {
                Some(node)
            }
            Part::Leaf(_) | Part::Spine(_) => None,
        }
    }

    /// What the part does when it is healthy, or what its fault does to jobs if NIC failover is on.
    pub const fn rule(self, health: Health) -> Rule {
        use Health::{Degraded, Failed, Healthy};
        let (text, assumed) = match (self, health) {
            (Part::Gpu(..), Healthy) => ("Runs a job's computation.", false),
            (Part::Gpu(..), Degraded(_)) => {
                ("All of the job's GPUs wait for the slowest one at every step.", true)
            }
            (Part::Gpu(..), Failed) => ("The job on it aborts, and no job can start on it.", false),
            (Part::NvSwitch(..), Healthy) => {
                ("Lets every GPU in the NVLink domain reach every other at full NVLink speed.", false)
            }
            (Part::NvSwitch(..), Degraded(_)) => {
                ("Every GPU in the domain gets less bandwidth on its links to this chip.", true)
            }
            (Part::NvSwitch(..), Failed) => {
                ("Jobs that use NVLink in this domain abort, and no GPU job can start there.", false)
            }
            (Part::NvLink(..), Healthy) => ("Connects the GPU to every NVSwitch in its domain.", false),
            (Part::NvLink(..), Degraded(_)) => {
                ("The job keeps running, but its collectives wait for the slowest link.", true)
            }
            (Part::NvLink(..), Failed) => (
                "A job that uses these links aborts, and the GPU is out of service. The other GPUs still run at full speed.",
                false,
            ),
            (Part::Nic(..), Healthy) => ("Carries traffic between its GPUs and other NVLink domains.", false),
            (Part::Nic(..), Degraded(_)) => ("Collectives between domains wait for the slowest NIC.", true),
            (Part::Nic(..), Failed) => (
                "With NIC failover, the job's other NICs carry its traffic. If no NIC works, the job hangs.",
                true,
            ),
            (Part::Leaf(_), Healthy) => {
                ("Connects the NICs of one rail to each other and to the spines.", false)
            }
            (Part::Leaf(_), Degraded(_)) => ("Every NIC on this leaf slows down by the same factor.", true),
            (Part::Leaf(_), Failed) => (
                "Every node on this leaf loses its NICs on this rail. With failover, the others take over.",
                true,
            ),
            (Part::Spine(_), Healthy) => (
                "Connects the leaves. Traffic crosses it at full speed unless the uplinks are saturated.",
                true,
            ),
            (Part::Spine(_), Degraded(_) | Failed) => (
                "Every leaf loses uplink capacity. Jobs slow down only if their traffic no longer fits.",
                true,
            ),
        };
        Rule { text, assumed }
    }
}

/// The parts that are not healthy.
#[derive(Clone, Debug, Default)]
pub(crate) struct Faults(pub(crate) BTreeMap<Part, Health>);

impl Faults {
    pub(crate) fn health(&self, part: Part) -> Health {
        self.0.get(&part).copied().unwrap_or_default()
    }

    pub(crate) fn speed(&self, part: Part) -> f64 {
        self.health(part).speed()
    }

    /// The faults from one part to another, in the order of [`Part`].
    pub(crate) fn between(&self, first: Part, last: Part) -> impl Iterator<Item = (Part, Health)> {
        self.0.range(first..=last).map(|(&part, &health)| (part, health))
    }

    pub(crate) fn spines(&self) -> impl Iterator<Item = (Part, Health)> {
        self.between(Part::Spine(0), Part::Spine(u32::MAX))
    }

    /// Whether any NIC or leaf has a fault.
    pub(crate) fn affect_nics(&self) -> bool {
        self.between(Part::Nic(NodeId(0), 0), Part::Leaf(u32::MAX)).next().is_some()
    }
}
