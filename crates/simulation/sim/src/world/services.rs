//! Inference services in a running world. The autoscaler is a client like any other, so its requests wait for a leader.
//!
//! # Without a leader
//!
//! In the simulated cluster, the service submits and cancels replicas through the leader. Without a leader, running
//! replicas keep serving and no new ones start. Unlike other jobs, a replica keeps running when its node loses
//! contact with the leader, so two copies may run at once. It stops counting as ready when the leader requeues it.

use std::sync::Arc;

use switchyard_model::{JobId, Scaling, ServicePlan, SimTime};
use switchyard_scheduler::metrics::{GpuHold, Serving, Window};

use super::World;
use crate::attempts::Attempt;
use crate::cluster_state::{JobState, Op, Order};
use crate::context::ScheduledEvent;
use crate::wire::AttemptId;

impl World {
    /// The services and their model replicas, if the scenario has any. [`jobs`](Self::jobs) doesn't list the replicas.
    pub fn services(&self) -> Option<&Arc<ServicePlan>> {
        Some(self.context.services.as_ref()?.autoscaler.plan())
    }

    /// How well the services have been served, from time zero until they ended or until now. The cost is one pass over all
    /// attempts.
    pub fn serving(&self) -> Option<Serving> {
        self.serving_in(Window { from: SimTime::ZERO, to: self.services()?.end().min(self.now()) })
    }

    /// How well the services' demand was met within a past period.
    pub fn serving_in(&self, period: Window) -> Option<Serving> {
        let (plan, now) = (self.services()?, self.now());
        let hold = |attempt: &Attempt| {
            let record = self.cluster_state().job(attempt.job)?;
            let gpus = attempt.lost.as_deref().unwrap_or(&record.placement).total().gpus;
            let stopped =
                plan.replica(attempt.job).and_then(|_| self.stopped_at(attempt.job, attempt.number));
            let to = attempt.until.unwrap_or(now).min(stopped.unwrap_or(now));
            Some(GpuHold { job: attempt.job, gpus, during: Window { from: attempt.from, to } })
        };
        let attempts = self.attempts();
        let holds: Vec<GpuHold> =
            attempts.since(period.from).into_iter().filter_map(|index| hold(attempts.get(index)?)).collect();
        let evictions: Vec<_> = self.context.services.as_ref()?.evictions.iter().copied().collect();
        Some(Serving::of(plan, &holds, &evictions, self.fleet().capacity().gpus, period))
    }

    /// Whether a job is a model replica of a service.
    pub fn is_model_replica(&self, job: JobId) -> bool {
        self.context.is_model_replica(job)
    }

    /// When a running model replica has loaded its model, or will have. `None` for any other job, and for a replica that has
    /// died, even if the control plane doesn't know yet.
    pub fn replica_ready_at(&self, job: JobId) -> Option<SimTime> {
        let record = self.cluster_state().job(job).filter(|record| record.state == JobState::Running)?;
        let ready_at = self.services()?.ready_at(job, record.started_at);
        ready_at.filter(|_| self.stopped_at(job, record.attempt).is_none())
    }

    fn stopped_at(&self, job: JobId, attempt: u32) -> Option<SimTime> {
        self.context.progress.stopped_at(AttemptId { job, attempt })
    }

    /// When the autoscaler next acts.
    pub(super) fn next_scaling(&self) -> Option<SimTime> {
        self.context.services.as_ref()?.autoscaler.next_at()
    }

    pub(super) fn schedule_scaling(&mut self) {
        if let Some(at) = self.next_scaling() {
            self.context.queue.push(at, ScheduledEvent::Scale);
        }
    }

    pub(super) fn scale(&mut self) {
        while let (Some(services), state) =
            (&mut self.context.services, self.context.recorder.cluster_state())
            && let Some(scaling) = services.autoscaler.pop(self.context.now, &|job| {
                state
                    .job(job)
                    .filter(|record| record.state == JobState::Running)
                    .map(|record| record.started_at)
            })
        {
            match scaling {
                Scaling::Up(spec) => self.login.ask(Op::Submit(spec), &mut self.context),
                Scaling::Down(job) => self.cancel_replica(job),
            }
        }
        self.schedule_scaling();
    }

    fn cancel_replica(&mut self, job: JobId) {
        if !self.cluster_state().has_ended(job) {
            self.login.ask(Op::Order { order: Order::Cancel(job), at: self.now() }, &mut self.context);
        }
    }
}
