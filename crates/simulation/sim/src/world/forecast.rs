//! Forecasts start times by running the leader's policy forward, with time limits as runtimes and no new arrivals.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobId, SimTime};

use super::World;
use crate::control::LeaderController;

/// The effort budget of a forecast. It covers a few thousand pending jobs under EASY, or a few hundred with reservations.
const EFFORT: usize = 1 << 23;
/// The forecast effort that fits in one frame.
const QUICK_EFFORT: usize = 1 << 15;

impl World {
    /// The start time of each pending job if all jobs run to their time limits and no new ones arrive. It is empty
    /// while there is no active leader.
    ///
    /// For a very long queue, it only has the earliest starts, and [`continue_forecast`](Self::continue_forecast) finds
    /// the rest. Message latency can reorder two jobs that end together, so the actual starts may differ.
    pub fn forecast(&self) -> Arc<BTreeMap<JobId, SimTime>> {
        self.forecast_within(EFFORT)
    }

    /// The part of [`forecast`](Self::forecast) that is known already or costs little.
    pub fn quick_forecast(&self) -> Arc<BTreeMap<JobId, SimTime>> {
        self.forecast_within(QUICK_EFFORT)
    }

    /// Advances the forecast by one instant, if one was requested since the last pass. Returns `false` if there is
    /// nothing to do.
    pub fn continue_forecast(&self) -> bool {
        self.acting_leader().is_some_and(LeaderController::continue_forecast)
    }

    fn forecast_within(&self, effort: usize) -> Arc<BTreeMap<JobId, SimTime>> {
        self.acting_leader()
            .and_then(|leader| leader.starts_within(effort, &self.context))
            .unwrap_or_default()
    }
}
