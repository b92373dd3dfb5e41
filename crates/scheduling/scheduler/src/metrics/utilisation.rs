//! Utilization of one resource over the makespan, as the summary shows it.

use super::amounts::Resource;
use super::horizon::Horizon;
use super::usage_ledger::UsageLedger;
use crate::Run;

/// Which resource is counted.
///
/// Sum of (amount x (end - start)) over all attempts that were not preempted and lost no node, over capacity x makespan,
/// where the makespan is from the first submit to the last end. Percentages differ when another denominator is used.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum UtilisationOf {
    /// CPUs.
    #[default]
    Cpus,
    /// GPUs.
    Gpus,
}

impl UtilisationOf {
    /// The definition in words.
    pub const fn definition(self) -> &'static str {
        match self {
            UtilisationOf::Cpus => "CPU-seconds used / (CPUs x (last end - first submit))",
            UtilisationOf::Gpus => "GPU-seconds used / (GPUs x (last end - first submit))",
        }
    }

    pub(super) fn share(self, run: &Run) -> f64 {
        let resource = match self {
            UtilisationOf::Cpus => Resource::Cpus,
            UtilisationOf::Gpus => Resource::Gpus,
        };
        let (units, makespan) =
            (resource.amount(&run.capacity), Horizon::FirstSubmitToLastEnd.window(&run.spans));
        UsageLedger::of_spans(&run.spans, resource, units, makespan).utilization()
    }
}
