//! The part of the replay loop that runs inference services.

use std::sync::Arc;

use switchyard_model::{Autoscaler, JobId, Outcome, Scaling, ServicePlan, SimTime};

use super::driver::{Driver, Live};
use super::{ReplayError, Span, StepwiseReplay};
use crate::Pending;
use crate::metrics::{GpuHold, ServiceEviction, Serving, Window};

/// The services of a replay.
#[derive(Debug)]
pub(super) struct Services {
    autoscaler: Autoscaler,
    evictions: Vec<ServiceEviction>,
    /// When to check again whether the services can end, even if nothing happens.
    next_check: Option<SimTime>,
    /// Since when no training job has been running. It is only tracked once the services are allowed to end.
    idle_since: Option<SimTime>,
}

impl Services {
    pub(super) fn new(plan: Arc<ServicePlan>) -> Services {
        let next_check = plan.earliest_end();
        Services { autoscaler: Autoscaler::new(plan), evictions: Vec::new(), next_check, idle_since: None }
    }
}

impl Driver {
    pub(super) fn is_model_replica(&self, job: JobId) -> bool {
        self.services.as_ref().is_some_and(|services| services.autoscaler.plan().replica(job).is_some())
    }

    /// When the autoscaler next acts.
    pub(super) fn next_scaling(&self) -> Option<SimTime> {
        let services = self.services.as_ref()?;
        services.autoscaler.next_at().into_iter().chain(services.next_check).min()
    }

    /// Ends the services that have no `until` once the last training job has ended.
    ///
    /// Services also end if pending training jobs haven't started for a whole demand cycle, because those jobs may need
    /// the services' GPUs.
    fn end_services_after_training(&mut self) {
        let (now, capacity) = (self.now, self.cluster.capacity());
        let Some(services) = &mut self.services else { return };
        let plan = services.autoscaler.plan();
        if plan.earliest_end().is_none_or(|end| now < end) {
            return;
        }
        services.next_check = None;
        let is_training = |job: JobId| plan.replica(job).is_none();
        let arriving = self.jobs.iter().skip(self.submitted).take_while(|job| job.spec.submit <= now);
        if self.live.keys().copied().chain(arriving.map(|job| job.spec.id)).any(is_training) {
            services.idle_since = None;
            return;
        }
        let could_start = |job: &Pending| {
            is_training(job.spec.id)
                && capacity.covers(&job.spec.shape.total())
                && job.rules.as_ref().is_none_or(|rules| rules.never.is_none())
        };
        let period = plan.services().iter().map(|planned| planned.service.period()).max().unwrap_or_default();
        let give_up_at = *services.idle_since.get_or_insert(now) + period;
        if now < give_up_at && self.cluster.pending().any(could_start) {
            services.next_check = Some(give_up_at);
            return;
        }
        services.autoscaler.end_at(now);
        for replica in self.jobs.drain(self.submitted..) {
            self.index.remove(&replica.spec.id);
        }
    }

    /// Removes the model replicas that are no longer wanted.
    pub(super) fn scale_down(&mut self) -> Result<(), ReplayError> {
        let now = self.now;
        self.end_services_after_training();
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

    /// The inference services' metrics, from time zero until they ended or until now.
    pub fn serving(&self) -> Option<Serving> {
        self.serving_in(Window { from: SimTime::ZERO, to: self.services()?.end().min(self.now()) })
    }

    /// The inference services' metrics within a period that the replay has [advanced](Self::advance) past.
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
