//! The other run that this one is compared with. A worker simulates it, so it may be a moment behind.

use switchyard_actions::baseline::BaselineView;
pub(crate) use switchyard_actions::baseline::SETTLING;
use switchyard_model::SimTime;
use switchyard_sim::{Intervention, World};

use super::Context;

/// A smaller difference in total wait time is the jitter of messages, not another schedule.
pub(crate) const LEAST_HOURS: f64 = 0.05;

#[derive(Clone, Debug)]
pub(crate) struct Comparison {
    pub baseline: BaselineView,
    /// When the visitor last acted.
    acted_at: SimTime,
    /// Whether the worker is so far behind that its numbers have to name their time.
    pub is_behind: bool,
}

impl Comparison {
    pub(super) fn of(world: &World, context: Context<'_>, actions: &[Intervention]) -> Option<Self> {
        // After a seek into the past, the last reply is about the future.
        let view = context.baseline.filter(|view| view.swapped || view.difference.at <= world.now())?;
        let omitted = &actions[actions.partition_point(|one| one.at < view.since)..];
        Some(Comparison {
            baseline: view.clone(),
            acted_at: omitted.last().map_or(view.since, |last| last.at),
            is_behind: world.now().since(view.difference.at).as_secs_f64() > context.speed.max(60.0),
        })
    }

    /// Whether the runs differ by more than the last action.
    fn spans_several_actions(&self) -> bool {
        self.baseline.since < self.acted_at
    }

    pub(crate) fn shows_a_difference(&self) -> bool {
        let [shown, other] = self.baseline.courses();
        let has_settled = self.baseline.difference.at.since(self.acted_at) >= SETTLING;
        // Right after another action, the worker's last reply is still about the one before.
        shown.failed != other.failed && (has_settled || !self.spans_several_actions())
            || self.baseline.difference.differed_at > Some(self.acted_at)
    }
}
