//! The leader acts on operator requests after they are applied to the cluster state.

use switchyard_model::{JobId, NodeId, Outcome};
use switchyard_scheduler::ClusterError;

use super::preemption::note_requeue_delay;
use super::{AttemptId, LeaderController};
use crate::cluster_state::{Cause, ClusterState, JobState, NodeRecord, Order};
use crate::context::SimContext;

impl LeaderController {
    /// Tells the scheduler whether a node accepts jobs.
    pub(super) fn follow_availability(&mut self, node: NodeId, cluster_state: &ClusterState) {
        if let Some(cluster) = &mut self.planner.cluster {
            cluster.set_available(node, cluster_state.node(node).is_some_and(NodeRecord::takes_jobs));
        }
    }

    pub(super) fn follow_order(
        &mut self,
        order: Order,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        match order {
            Order::Drain(node) | Order::Resume(node) => self.follow_availability(node, cluster_state),
            Order::Release(job) => {
                if let Some(cluster) = &mut self.planner.cluster {
                    let released =
                        cluster.release(job).and_then(|()| note_requeue_delay(cluster, job, cluster_state));
                    context.assert_ok(unless_starting(released));
                }
            }
            // Membership is reconciled on every tick.
            Order::AddReplica(_) | Order::RemoveReplica(_) | Order::ReplaceReplica(_) => {}
            Order::SetLimit { job, .. } => self.follow_limit(job, cluster_state, context),
            Order::SetNice { job, nice } => {
                if let Some(cluster) = &mut self.planner.cluster {
                    // The cluster state has the job pending, so the scheduler knows it.
                    context.assert_ok(cluster.set_nice(job, nice));
                }
            }
            Order::Hold(job) => self.catch_up_with_orders(job, cluster_state, context),
            Order::Cancel(job) | Order::Requeue(job) => {
                self.catch_up_with_orders(job, cluster_state, context);
                self.stop_as_ordered(job, cluster_state, context);
            }
        }
    }

    /// Takes a node out of service, and stops its jobs if it was declared down.
    pub(super) fn follow_drain(
        &mut self,
        node: NodeId,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        self.follow_availability(node, cluster_state);
        for part in self.parts_on(node) {
            self.stop_as_ordered(part.job, cluster_state, context);
        }
    }

    /// Holds a job in the scheduler's queue, or takes it off, if the cluster state says so.
    pub(super) fn catch_up_with_orders(
        &mut self,
        job: JobId,
        cluster_state: &ClusterState,
        context: &SimContext,
    ) {
        let (Some(record), Some(cluster)) = (cluster_state.job(job), &mut self.planner.cluster) else {
            return;
        };
        let result = match record.state {
            JobState::Finished(Outcome::Cancelled) => cluster.cancel(job).map(drop),
            JobState::Pending if record.held => cluster.hold(job),
            _ => Ok(()),
        };
        context.assert_ok(unless_starting(result));
    }

    pub(super) fn stop_as_ordered(
        &mut self,
        job: JobId,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        if let Some(record) = cluster_state.job(job).filter(|record| record.stop.is_some()) {
            self.stop(AttemptId::of(record), Cause::Ordered, cluster_state, context);
        }
    }
}

/// Ignores the error for a job whose start is proposed but not applied yet. The scheduler already counts it as running,
/// and catches up with the order if that start turns out to be stale.
fn unless_starting(result: Result<(), ClusterError>) -> Result<(), ClusterError> {
    match result {
        Err(ClusterError::NotPending { .. }) => Ok(()),
        result => result,
    }
}
