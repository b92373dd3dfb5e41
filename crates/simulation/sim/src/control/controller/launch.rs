//! Start orders, which also tell nodes a job's time limit.

use switchyard_model::{JobId, NodeId};

use super::LeaderController;
use super::preemption::note_grace;
use super::sabotage::told;
use crate::cluster_state::{ClusterState, JobRecord, JobState};
use crate::context::SimContext;
use crate::endpoint::Endpoint;
use crate::wire::{AttemptId, LaunchOrder, Wire};

impl LeaderController {
    pub(super) fn launch(&self, record: &JobRecord, cluster_state: &ClusterState, context: &mut SimContext) {
        let part = AttemptId::of(record);
        for node in record.placement.nodes() {
            if let Some(order) = launch_order(part, node, cluster_state) {
                context.send(self.endpoint(), Endpoint::Node(node), Wire::Launch(order));
            }
        }
    }

    /// Tells the scheduler and the job's nodes its time limit. A node that misses it is told again after its next report.
    pub(super) fn follow_limit(
        &mut self,
        job: JobId,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        let (Some(record), Some(cluster)) = (cluster_state.job(job), &mut self.planner.cluster) else {
            return;
        };
        // The job may have ended since the limit was requested.
        if cluster_state.has_ended(job) {
            return;
        }
        context.assert_ok(cluster.set_limit(job, told(&record.spec, context).limit));
        note_grace(cluster, record, cluster_state, context);
        self.relaunch(job, cluster_state, context);
    }

    /// Sends a running job's current time limit to its nodes.
    pub(super) fn relaunch(&mut self, job: JobId, cluster_state: &ClusterState, context: &mut SimContext) {
        let Some(record) = cluster_state.job(job) else { return };
        let part = AttemptId::of(record);
        if record.state == JobState::Running && !self.stopping.contains_key(&part) {
            self.note_parts(record, cluster_state, context.now);
            self.launch(record, cluster_state, context);
        }
    }
}

pub(crate) fn launch_order(
    part: AttemptId,
    node: NodeId,
    cluster_state: &ClusterState,
) -> Option<LaunchOrder> {
    let record = cluster_state.job(part.job)?;
    let place = record.placement.0.iter().position(|share| share.node == node)?;
    Some(LaunchOrder {
        part,
        incarnation: *record.incarnations.get(place)?,
        share: *record.placement.0.get(place)?,
        limit: cluster_state.limit_on_nodes(record),
        kept: cluster_state.checkpointed(part.job),
        allowance: cluster_state.allowance(record),
        revision: cluster_state.revision(),
    })
}
