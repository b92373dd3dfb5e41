//! Forecasts start times on demand by running the leader's policy forward. This doesn't affect the run.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_scheduler::{Forecast, Reserves};

use super::LeaderController;
use crate::context::SimContext;

/// The cost of giving a pending job a reservation. One unit of effort is examining one pending job.
const RESERVATION_EFFORT: usize = 16;
/// Examining this many nodes costs one unit of effort.
const NODES_PER_EFFORT: usize = 4;

/// A clone starts empty, which keeps saved copies of the world small.
#[derive(Debug, Default)]
pub(super) struct ForecastCache(Mutex<Option<Box<Played>>>);

impl Clone for ForecastCache {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl ForecastCache {
    fn lock(&self) -> MutexGuard<'_, Option<Box<Played>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[derive(Debug)]
struct Played {
    forecast: Forecast,
    is_complete: bool,
    effort: usize,
    starts: Arc<BTreeMap<JobId, SimTime>>,
}

impl LeaderController {
    /// The starts that are known once `effort` has been spent since the last pass.
    pub(crate) fn starts_within(
        &self,
        effort: usize,
        context: &SimContext,
    ) -> Option<Arc<BTreeMap<JobId, SimTime>>> {
        let mut cache = self.played.lock();
        if cache.is_none() {
            let forecast = self.begin_forecast(context)?;
            *cache =
                Some(Box::new(Played { forecast, is_complete: false, effort: 0, starts: Arc::default() }));
        }
        let played = cache.as_mut()?;
        while played.effort < effort && self.play(played) {}
        if played.starts.len() != played.forecast.starts().len() {
            played.starts = Arc::new(played.forecast.starts().clone());
        }
        Some(Arc::clone(&played.starts))
    }

    pub(crate) fn continue_forecast(&self) -> bool {
        self.played.lock().as_mut().is_some_and(|played| self.play(played))
    }

    /// Advances the forecast by one instant, unless it is complete.
    fn play(&self, played: &mut Played) -> bool {
        if played.is_complete {
            return false;
        }
        let per_job = match self.policy().discipline.guarantees().reserves {
            Reserves::First => 1,
            Reserves::Nothing | Reserves::Some | Reserves::All => RESERVATION_EFFORT,
        };
        let effort = played.forecast.unknown() * per_job + self.parts.len() / NODES_PER_EFFORT;
        played.effort = played.effort.saturating_add(effort);
        played.is_complete = played.forecast.advance() != Ok(true);
        true
    }

    fn begin_forecast(&self, context: &SimContext) -> Option<Forecast> {
        let cluster = self.planner.cluster.as_ref()?;
        let lag = if context.is_instant() { SimDuration::ZERO } else { context.timing.turnaround() };
        let mut forecast = Forecast::new(&self.planner.scheduler, cluster, self.planned_at, lag);
        if let Some(at) = self.pass_timer.due().filter(|_| !self.plan_is_current) {
            forecast.next_pass_at(at);
        }
        for job in cluster.running() {
            if let Some(terms) = context.recorder.cluster_state().preemption(job.spec.id, job.attempt) {
                forecast.preempted(job.spec.id, terms.mode(), terms.at);
            }
        }
        Some(forecast)
    }
}
