//! Preemption rules: which jobs may preempt which, and what happens to the victims.

mod config;
mod mode;
mod rights;
mod select;

use serde::{Deserialize, Serialize};
use switchyard_model::{PerMille, PreemptMode, SimDuration};

pub use config::PreemptError;
pub use mode::{PreemptSetting, PreemptSettingError};
pub(crate) use rights::{Claim, Rights};
pub(crate) use select::{Candidate, Need, select};

/// What allows one job to preempt another (Slurm: `PreemptType`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum PreemptBy {
    /// The job's QOS lists the victim's QOS as preemptable (`preempt/qos`).
    #[default]
    Qos,
    /// The job's partition has a higher priority tier (`preempt/partition_prio`).
    PartitionPriority,
}

/// How preemption works on a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(default, deny_unknown_fields)]
pub struct Preempt {
    /// What allows one job to preempt another.
    pub by: PreemptBy,
    /// What happens to victims, unless their QOS or partition overrides it (`PreemptMode`).
    pub mode: PreemptMode,
    /// Whether a job may also preempt jobs of strictly lower priority in its own QOS (`PreemptMode=…,WITHIN`).
    pub within: bool,
    /// Whether a job must also have a higher priority than its victim (`PreemptMode=…,PRIORITY`).
    pub priority: bool,
    /// A job can't be preempted before it has run this long (`PreemptExemptTime`).
    pub exempt: SimDuration,
    /// How long a victim may keep running, unless its QOS or partition overrides it.
    pub grace: SimDuration,
    /// Whether the most recently started jobs are preempted first (`preempt_youngest_first`).
    pub youngest_first: bool,
    /// Whether a repeated victim search moves only the candidate that made the job fit to the front
    /// (`preempt_strict_order`).
    pub strict_order: bool,
    /// How many times the victim search is repeated with reordered candidates (`preempt_reorder_count`).
    pub reorder_count: u32,
    /// A requeued job is ineligible for this long plus one second. Slurm uses 2 minutes.
    pub requeue_delay: SimDuration,
    /// The minimum time between two preemption requests for the same job (`KillWait` + `MessageTimeout`).
    pub repeat_after: SimDuration,
    /// The fraction of a victim's work that is kept.
    #[cfg_attr(feature = "schemars", schemars(description = "Thousandths of its work that a victim keeps."))]
    pub checkpoint: PerMille,
}

impl Default for Preempt {
    fn default() -> Self {
        Preempt {
            by: PreemptBy::Qos,
            mode: PreemptMode::Requeue,
            within: false,
            priority: false,
            exempt: SimDuration::ZERO,
            grace: SimDuration::ZERO,
            youngest_first: false,
            strict_order: false,
            reorder_count: 1,
            requeue_delay: SimDuration::from_secs(120),
            repeat_after: SimDuration::from_secs(40),
            checkpoint: PerMille(0),
        }
    }
}
