//! Less common multifactor settings: billing, signed weights, flags and month-based usage resets.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{Multifactor, Order};

/// Weights by the names of resources in lower case: `cpu`, `mem` (per MiB), `node`, `gres/gpu:a100`, `license/ansys`.
pub(crate) type ByResource = BTreeMap<String, f64>;

/// Less common priority settings of `slurm.conf`; see reference/slurm.md. Weights are by resource, as in cpu, mem or gres/gpu.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(default, deny_unknown_fields)]
pub struct PriorityOptions {
    /// `TRESBillingWeights` by partition name. The empty name holds the default for partitions without their own weights.
    pub(crate) billing: BTreeMap<String, ByResource>,
    /// The other items of `PriorityWeightTRES`, such as licenses.
    pub(crate) tres: ByResource,
    pub(crate) flags: Vec<Flag>,
    /// The months between usage resets, counted from January, or 0 for no resets.
    pub(crate) reset_months: u32,
    /// `FairShareDampeningFactor`, unless it is 1.
    #[cfg_attr(feature = "schemars", schemars(range(min = 1)))]
    pub(crate) dampening: Option<u32>,
}

// Neither `set` nor JSON lets a weight be NaN.
impl Eq for PriorityOptions {}

/// A value of Slurm's `PriorityFlags`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub(crate) enum Flag {
    AccrueAlways,
    DepthOblivious,
    MaxTres,
    MaxTresGres,
    NoNormalPart,
    NoNormalQos,
    NoNormalTres,
}

impl PriorityOptions {
    pub(crate) fn is_default(&self) -> bool {
        *self == PriorityOptions::default()
    }

    pub(crate) fn has(&self, flag: Flag) -> bool {
        self.flags.contains(&flag)
    }
}

impl Order {
    /// The multifactor settings, if this is a multifactor order.
    pub const fn multifactor(&self) -> Option<&Multifactor> {
        match self.built_in() {
            Order::Multifactor(rules) => Some(rules),
            _ => None,
        }
    }

    /// Mutable access to the multifactor settings, if this is a multifactor order.
    pub const fn multifactor_mut(&mut self) -> Option<&mut Multifactor> {
        match self.built_in_mut() {
            Order::Multifactor(rules) => Some(rules),
            _ => None,
        }
    }

    pub(crate) fn options(&self) -> Arc<PriorityOptions> {
        self.multifactor().map(|rules| Arc::clone(&rules.options)).unwrap_or_default()
    }
}
