//! How the page shows the consequences of an action.

use switchyard_model::SimDuration;

use super::Act;
use crate::thing::Thing;
use crate::your_job::{JobIntent, REACTION};

/// How time should pass after an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pacing {
    Unchanged,
    /// The answer comes within this time, and shows at once, even while the run is paused.
    Skip(SimDuration),
    /// Slow motion, if the action has caused an election.
    Election,
    /// The wait for a silent node's lease takes long enough to read why.
    Lease,
    ElectionOrLease,
    /// The failure of a service plays out at its own speed.
    Failure,
}

impl Act {
    pub const fn pacing(&self) -> Pacing {
        match self {
            Act::Inject { .. } => Pacing::Lease,
            Act::PartitionNetwork { .. } | Act::CutOff { .. } | Act::Kill(Thing::Wire(_)) => {
                Pacing::ElectionOrLease
            }
            Act::KillLeader
            | Act::Kill(_)
            | Act::Restart(Thing::Replica(_) | Thing::Wire(_))
            | Act::KillOrRestartSelected
            | Act::Partition(_)
            | Act::CutSelected
            | Act::Heal
            | Act::RepairAll => Pacing::Election,
            Act::ToggleFailure(_) => Pacing::Failure,
            Act::YourJob(JobIntent::Follow)
            | Act::Restart(_)
            | Act::ToggleBackfill
            | Act::SetPolicy(_)
            | Act::Do(_) => Pacing::Unchanged,
            Act::YourJob(_) => Pacing::Skip(REACTION),
        }
    }

    /// Whether its subject may be out of view. A killed object is already visible, but an open node hides the rest of its job.
    pub const fn needs_overview(&self, is_in_node: bool) -> bool {
        match self {
            Act::Inject { .. }
            | Act::KillLeader
            | Act::PartitionNetwork { .. }
            | Act::CutOff { .. }
            | Act::Heal
            | Act::RepairAll
            | Act::ToggleFailure(_)
            | Act::YourJob(_)
            | Act::ToggleBackfill => true,
            Act::Kill(Thing::Node(_)) | Act::KillOrRestartSelected => is_in_node,
            Act::Kill(_)
            | Act::Restart(_)
            | Act::Partition(_)
            | Act::CutSelected
            | Act::SetPolicy(_)
            | Act::Do(_) => false,
        }
    }
}
