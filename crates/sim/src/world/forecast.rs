//! When waiting jobs start: the leader's policy played forward, with all jobs running to their time limits and nobody arriving.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobId, SimTime};

use super::World;
use crate::control::LeaderController;

/// Enough for a few thousand waiting jobs under EASY, and a few hundred where each has a reservation.
const EFFORT: usize = 1 << 23;
/// What a frame can afford.
const QUICK_EFFORT: usize = 1 << 15;

impl World {
    /// When those who wait start if all jobs run to their time limits and nobody else arrives; empty while nobody leads and acts.
    ///
    /// Of a very long queue it has the jobs that start first; [`continue_forecast`](Self::continue_forecast) finds the others.
    /// Where messages take time, chance decides which of two jobs that end together is seen first, and what follows may differ.
    pub fn forecast(&self) -> Arc<BTreeMap<JobId, SimTime>> {
        self.forecast_within(EFFORT)
    }

    /// The part of [`forecast`](Self::forecast) that is known already or costs little.
    pub fn quick_forecast(&self) -> Arc<BTreeMap<JobId, SimTime>> {
        self.forecast_within(QUICK_EFFORT)
    }

    /// Plays one more instant of a forecast that was asked for since the last pass; `false` when there is nothing to do.
    pub fn continue_forecast(&self) -> bool {
        self.acting_leader().is_some_and(LeaderController::continue_forecast)
    }

    fn forecast_within(&self, effort: usize) -> Arc<BTreeMap<JobId, SimTime>> {
        self.acting_leader()
            .and_then(|leader| leader.starts_within(effort, &self.context))
            .unwrap_or_default()
    }
}
