//! The leader acts on operator requests after they are applied to the cluster state.

use switchyard_model::{JobId, NodeId, Outcome};

use super::preemption::note_requeue_delay;
use super::{LeaderController, Part};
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
                    // If its start was proposed before it was held, it comes back when that is applied.
                    drop(cluster.release(job));
                    note_requeue_delay(cluster, job, cluster_state);
                }
            }
            // Membership is reconciled on every tick.
            Order::AddReplica(_) | Order::RemoveReplica(_) | Order::ReplaceReplica(_) => {}
            Order::SetLimit { job, .. } => self.follow_limit(job, cluster_state, context),
            Order::SetNice { job, nice } => {
                if let Some(cluster) = &mut self.planner.cluster {
                    // The cluster state has the job pending, so the scheduler knows it.
                    drop(cluster.set_nice(job, nice));
                }
            }
            Order::Hold(job) => self.catch_up_with_orders(job, cluster_state),
            Order::Cancel(job) | Order::Requeue(job) => {
                self.catch_up_with_orders(job, cluster_state);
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
    pub(super) fn catch_up_with_orders(&mut self, job: JobId, cluster_state: &ClusterState) {
        let (Some(record), Some(cluster)) = (cluster_state.job(job), &mut self.planner.cluster) else {
            return;
        };
        // A job that isn't pending in the scheduler was just started. It returns when that start proves
        // stale.
        match record.state {
            JobState::Finished(Outcome::Cancelled) => drop(cluster.cancel(job)),
            JobState::Pending if record.held => drop(cluster.hold(job)),
            _ => {}
        }
    }

    pub(super) fn stop_as_ordered(
        &mut self,
        job: JobId,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        if let Some(record) = cluster_state.job(job).filter(|record| record.stop.is_some()) {
            self.stop(Part::of(record), Cause::Ordered, cluster_state, context);
        }
    }
}
