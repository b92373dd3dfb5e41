//! What the world keeps about its inference services.

use std::sync::Arc;

use imbl::Vector;
use switchyard_model::{Autoscaler, JobId, Names, ServicePlan, SimTime};
use switchyard_scheduler::metrics::{AttemptUsage, GpuHold, ServiceEviction, Window};

use crate::context::SimContext;
use crate::wire::AttemptId;

/// The services of a world.
#[derive(Clone, Debug)]
pub(crate) struct Services {
    pub(crate) autoscaler: Autoscaler,
    pub(crate) names: Names,
    pub(crate) evictions: Vector<ServiceEviction>,
}

impl Services {
    pub(crate) fn new(plan: Arc<ServicePlan>) -> Services {
        Services { names: plan.names(), autoscaler: Autoscaler::new(plan), evictions: Vector::new() }
    }
}

impl SimContext {
    pub(crate) fn is_model_replica(&self, job: JobId) -> bool {
        self.services.as_ref().is_some_and(|services| services.autoscaler.plan().replica(job).is_some())
    }

    /// Records an attempt of a training job that has ended at `end`, if it was evicted for a model replica.
    pub(crate) fn note_service_eviction(&mut self, part: AttemptId, usage: &AttemptUsage, end: SimTime) {
        let terms = self.recorder.cluster_state().preemption(part.job, part.attempt).copied();
        let terms = terms.filter(|terms| terms.by.is_some_and(|by| self.is_model_replica(by)));
        if let (Some(terms), Some(services)) = (terms, &mut self.services) {
            let during = Window { from: terms.at, to: end };
            let grace = GpuHold { job: part.job, gpus: usage.units as u32, during };
            services.evictions.push_back(ServiceEviction { grace, lost: usage.time.lost });
        }
    }
}
