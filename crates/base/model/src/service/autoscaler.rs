//! Follows a [`ServicePlan`] through a run. A replay and the simulated cluster both use it.
//!
//! # Compared with Kubernetes
//!
//! Kubernetes'
//! [HorizontalPodAutoscaler](https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/) scales to
//! a target as a service does, and its default stabilization window matches `delay`. By default it also ignores
//! changes under 10%, and grows by at most double or four pods every 15 seconds. Neither limit is modeled, nor is
//! the lag of its metrics, so a real one reacts a little later.

use std::sync::Arc;

use super::ServicePlan;
use crate::{JobId, JobSpec, SimTime};

/// What the autoscaler asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scaling {
    /// Submit this model replica.
    Up(Arc<JobSpec>),
    /// Cancel this model replica, whether it is pending or running.
    Down(JobId),
}

/// Submits and cancels the model replicas of a plan.
#[derive(Clone, Debug)]
pub struct Autoscaler {
    plan: Arc<ServicePlan>,
    submitted: usize,
    canceled: usize,
    /// For each service, the replicas that were submitted and not canceled.
    live: Vec<Vec<JobId>>,
}

impl Autoscaler {
    /// An autoscaler that hasn't submitted anything yet.
    pub fn new(plan: Arc<ServicePlan>) -> Autoscaler {
        Autoscaler { live: vec![Vec::new(); plan.services().len()], plan, submitted: 0, canceled: 0 }
    }

    /// The plan that it follows.
    pub const fn plan(&self) -> &Arc<ServicePlan> {
        &self.plan
    }

    /// Whether it has submitted this job and hasn't canceled it.
    pub fn wants(&self, job: JobId) -> bool {
        self.live.iter().any(|replicas| replicas.contains(&job))
    }

    /// When it next acts. `None` once all services have ended.
    pub fn next_at(&self) -> Option<SimTime> {
        let up = self.plan.replicas().get(self.submitted).map(|replica| replica.job.spec.submit);
        up.into_iter().chain(self.plan.scale_downs.get(self.canceled).map(|(at, _)| *at)).min()
    }

    /// Ends all services at `now`, which must be before any change that hasn't been popped, or at its time. The plan loses
    /// the replicas that haven't been submitted.
    pub fn end_at(&mut self, now: SimTime) {
        let plan = Arc::make_mut(&mut self.plan);
        plan.earliest_end = None;
        plan.replicas.truncate(self.submitted);
        plan.scale_downs.truncate(self.canceled);
        for (index, (planned, live)) in plan.services.iter_mut().zip(&self.live).enumerate() {
            plan.scale_downs.extend(live.iter().map(|_| (now, index)));
            if planned.end > now {
                planned.end = now;
                planned.demand.retain(|(at, _)| *at < now);
                planned.demand.push((now, 0));
            }
        }
    }

    /// The next change that is due by `now`. `running_since` returns the start of a job that is running.
    ///
    /// Like a Kubernetes ReplicaSet, it cancels a replica that isn't running if there is one, and otherwise the newest.
    pub fn pop(&mut self, now: SimTime, running_since: &dyn Fn(JobId) -> Option<SimTime>) -> Option<Scaling> {
        let due = self.next_at().filter(|at| *at <= now)?;
        if let Some(&(_, service)) = self.plan.scale_downs.get(self.canceled).filter(|(at, _)| *at == due) {
            let live = self.live.get_mut(service)?;
            let newest = || (0..live.len()).max_by_key(|&index| running_since(live[index]));
            let chosen = live.iter().rposition(|job| running_since(*job).is_none()).or_else(newest);
            debug_assert!(chosen.is_some(), "a plan never cancels more replicas than it has submitted");
            self.canceled += 1;
            return chosen.map(|index| Scaling::Down(live.remove(index)));
        }
        let replica = self.plan.replicas().get(self.submitted)?;
        self.live.get_mut(replica.service)?.push(replica.job.spec.id);
        self.submitted += 1;
        Some(Scaling::Up(Arc::clone(&replica.job.spec)))
    }
}
