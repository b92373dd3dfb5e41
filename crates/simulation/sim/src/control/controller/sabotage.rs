//! What a leader does wrong when a rule of scheduling is broken on purpose.

use std::sync::Arc;

use switchyard_model::{JobSpec, Oracle, SimTime};
use switchyard_queues::Queues;
use switchyard_scheduler::{Cluster, Plan, Scheduler};

use crate::cluster_state::ClusterState;
use crate::context::SimContext;
use crate::sabotage::{Broken, Sabotage};

/// What the scheduler is told of a job: what its user asked for, with time for its checkpoint writes.
pub(super) fn told(spec: &Arc<JobSpec>, context: &SimContext) -> Arc<JobSpec> {
    let truth = context.truths.get(&spec.id).filter(|_| !context.enforces(Sabotage::LimitsNotRuntimes));
    match truth {
        Some(truth) => {
            let limit = Oracle::new().runtime(truth).min(spec.limit);
            Arc::new(JobSpec { limit, ..JobSpec::clone(spec) })
        }
        None => context.with_padded_limit(spec),
    }
}

/// The queues that the scheduler is given.
pub(super) fn told_queues(cluster_state: &ClusterState, context: &SimContext) -> Arc<Queues> {
    let mut queues = context.with_dump(cluster_state.queues());
    if !context.enforces(Sabotage::BorrowingLimitsHold) {
        Arc::make_mut(&mut queues).teams.iter_mut().for_each(|team| team.borrow = None);
    }
    queues
}

/// Corrupts a plan according to the rules in `broken`.
pub(super) fn mislead(
    plan: &mut Plan,
    scheduler: &Scheduler,
    cluster: &Cluster,
    broken: Broken,
    now: SimTime,
) {
    if broken.has(Sabotage::ReservationsHold)
        && let Some(kept) = plan.head_reservation()
    {
        // Plan without the job that holds the reservation, so that it blocks nothing.
        let mut others = cluster.clone();
        let canceled = others.cancel(kept.job);
        debug_assert!(canceled.is_ok(), "only a pending job has a reservation");
        let greedy = scheduler.clone().plan(&others, now).starts;
        plan.starts = greedy
            .into_iter()
            .map(|start| switchyard_scheduler::Start { backfilled: true, ..start })
            .collect();
    }
    if broken.has(Sabotage::GangsStartWhole) {
        for start in plan.starts.iter_mut().filter(|start| start.placement.0.len() > 1) {
            start.placement.0.pop();
        }
    }
}
