//! One memory budget for a run: its history on the page, and its baseline in a worker.
//!
//! The largest scene should fit in 256 MB on the page, and in 384 MB with its worker. A copy of that run takes up to 20 MB.

use switchyard_sim::World;

/// A cluster with more nodes than this is large.
pub(super) const USUAL_NODES: usize = 256;
/// The highest default limit for a run's history, in MB.
const MAX_HISTORY_MB: usize = 96;
/// A large cluster gets less, because its current state and its branches take most of the budget.
const LARGE_HISTORY_MB: usize = 48;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Budget {
    /// The default limit for the copies that rewinding starts from, in MB.
    pub(super) history_mb: usize,
    /// How many branches keep their worlds, including the first and the current one.
    pub(super) branches: usize,
    /// How many copies the baseline's worker keeps, besides the start of the run.
    pub(crate) baseline_copies: usize,
}

impl Budget {
    pub(crate) fn of(world: &World) -> Self {
        if is_large(world) {
            // Swapping a run with its baseline needs three branches. The worker needs a copy at the last action, and one
            // each of the run with all actions, without the last one, and without any.
            return Budget { history_mb: LARGE_HISTORY_MB, branches: 3, baseline_copies: 4 };
        }
        // A run that is slower to replay gets more, so that its seeks stay short.
        let mb = (28 + world.agents().len() / 2 + world.jobs().len() / 500).max(40);
        let factor = if world.policy().discipline.queue_kind().is_some() { 2 } else { 1 };
        let history_mb = (factor * mb).min(MAX_HISTORY_MB);
        Budget { history_mb, branches: 5, baseline_copies: 10 }
    }
}

pub(super) fn is_large(world: &World) -> bool {
    world.agents().len() > USUAL_NODES
}
