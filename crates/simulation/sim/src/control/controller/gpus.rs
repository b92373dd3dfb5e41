//! The leader commits the GPU faults that nodes report, and keeps the scheduler off broken GPUs.

use switchyard_model::{GpuFaults, NodeId};

use super::{Core, LeaderController};
use crate::cluster_state::{ClusterState, Entry};
use crate::context::SimContext;
use crate::wire::Report;

impl LeaderController {
    /// Compares what a node says of its GPUs with what the cluster state says, and proposes what is new.
    pub(super) fn reconcile_gpus(
        &mut self,
        report: &Report,
        core: &mut Core,
        cluster_state: &ClusterState,
        context: &SimContext,
    ) {
        let node = report.node;
        let Some(liveness) = self.liveness_of.get_mut(node.index()) else { return };
        if (report.sent_at, report.number) < liveness.newest {
            return;
        }
        liveness.newest = (report.sent_at, report.number);
        let (incarnation, faults) = (report.incarnation, report.gpus);
        if liveness.gpus.unwrap_or_else(|| cluster_state.gpu_faults(node)) == faults {
            return;
        }
        if self.proposer.propose(core, &Entry::Gpus { node, incarnation, faults, at: context.now }) {
            liveness.gpus = Some(faults);
            if let Some(cluster) = &mut self.planner.cluster {
                cluster.set_broken(node, faults.all());
            }
        }
    }

    /// Handles an applied GPU health entry, even a stale one. A later proposal may still be pending.
    pub(super) fn gpus_applied(
        &mut self,
        node: NodeId,
        faults: GpuFaults,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        let Some(liveness) = self.liveness_of.get_mut(node.index()) else { return };
        liveness.gpus.take_if(|proposed| *proposed == faults);
        let known = liveness.gpus.unwrap_or_else(|| cluster_state.gpu_faults(node));
        if let Some(cluster) = &mut self.planner.cluster {
            cluster.set_broken(node, known.all());
        }
        self.want_pass(context);
    }
}
