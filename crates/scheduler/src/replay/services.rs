//! The part of the replay loop that runs inference services.

use std::sync::Arc;

use switchyard_model::{Autoscaler, JobId, Outcome, Scaling, ServicePlan, SimTime};

use super::driver::{Driver, Live};
use super::{ReplayError, Span, StepwiseReplay};
use crate::metrics::{GpuHold, ServiceEviction, Serving, Window};

/// The services of a replay.
#[derive(Debug)]
pub(super) struct Services {
    autoscaler: Autoscaler,
    evictions: Vec<ServiceEviction>,
}

impl Services {
    pub(super) fn new(plan: Arc<ServicePlan>) -> Services {
        Services { autoscaler: Autoscaler::new(plan), evictions: Vec::new() }
    }
}

impl Driver {
    pub(super) fn is_model_replica(&self, job: JobId) -> bool {
        self.services.as_ref().is_some_and(|services| services.autoscaler.plan().replica(job).is_some())
    }

    /// When the autoscaler next acts.
    pub(super) fn next_scaling(&self) -> Option<SimTime> {
        self.services.as_ref()?.autoscaler.next_at()
    }

    /// Removes the model replicas that are no longer wanted.
    pub(super) fn scale_down(&mut self) -> Result<(), ReplayError> {
        let now = self.now;
        while let Some(services) = &mut self.services
            && let Some(scaling) =
                services.autoscaler.pop(now, &|job| Some(self.cluster.running_job(job)?.start))
        {
            // New replicas are submitted along with all other jobs.
            let Scaling::Down(job) = scaling else { continue };
            self.stirred = now;
            if let Some(&live) = self.live.get(&job) {
                if let Some(span) = self.spans.get_mut(live.span) {
                    (span.end, span.outcome) = (now, Outcome::Completed);
                }
                self.release(job, Live { preempted: None, ..live })?;
            } else if self.cluster.pending_job(job).is_some() {
                self.cluster.cancel(job).map_err(|source| self.impossible(source))?;
            }
        }
        Ok(())
    }

    /// Records an attempt that ends now, if it is a training job that was evicted for a model replica.
    pub(super) fn note_service_eviction(&mut self, job: JobId, live: Live) {
        if !live.evicted_for.is_some_and(|by| self.is_model_replica(by)) {
            return;
        }
        let usage = self.usage(job, live, Some(Outcome::Preempted));
        let evicted_at = self.spans.get(live.span).and_then(|span| span.preempted_at);
        if let (Some((usage, _)), Some(from), Some(services)) = (usage, evicted_at, &mut self.services) {
            let grace = GpuHold { job, gpus: usage.units as u32, during: Window { from, to: self.now } };
            services.evictions.push(ServiceEviction { grace, lost: usage.time.lost });
        }
    }
}

impl StepwiseReplay<'_> {
    /// The services and their model replicas, if the replay runs [`under`](Self::under) conditions that have any.
    pub fn services(&self) -> Option<&Arc<ServicePlan>> {
        Some(self.driver.services.as_ref()?.autoscaler.plan())
    }

    /// How well the services were served, from time zero until they ended or until now.
    pub fn serving(&self) -> Option<Serving> {
        self.serving_in(Window { from: SimTime::ZERO, to: self.services()?.end().min(self.now()) })
    }

    /// The same within a period that the replay has [advanced](Self::advance) past.
    pub fn serving_in(&self, period: Window) -> Option<Serving> {
        let (driver, services) = (&self.driver, self.driver.services.as_ref()?);
        let hold = |span: &Span| GpuHold {
            job: span.job,
            gpus: span.placement.total().gpus,
            during: Window { from: span.start, to: span.end },
        };
        let attempts: Vec<GpuHold> = driver.spans.iter().map(hold).collect();
        let gpus = driver.cluster.capacity().gpus;
        Some(Serving::of(services.autoscaler.plan(), &attempts, &services.evictions, gpus, period))
    }
}
