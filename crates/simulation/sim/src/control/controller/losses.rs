//! When a job loses a part, the leader stops its other parts, and requeues it once none can be running.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{NodeId, Outcome, SimTime};

use super::launch::launch_order;
use super::preemption::preempted_end;
use super::{Core, LeaderController, Stopping, running};
use crate::cluster_state::{Cause, ClusterState, Entry, Evidence, Stop};
use crate::context::SimContext;
use crate::endpoint::Endpoint;
use crate::wire::{AttemptId, Wire};

impl LeaderController {
    /// Marks a node as lost, along with the parts running on it.
    pub(super) fn mark_node_lost(
        &mut self,
        node: NodeId,
        evidence: Evidence,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        if let Some(liveness) = self.liveness_of.get_mut(node.index()) {
            liveness.lost = Some(evidence);
            self.next_deadline = SimTime::ZERO;
        }
        if let Some(cluster) = &mut self.planner.cluster {
            cluster.set_available(node, false);
        }
        for part in self.parts_on(node) {
            self.lose_part(part, node, evidence, cluster_state, context);
        }
    }

    /// Stops the rest of a job whose part on this node was lost, unless that part had already ended.
    pub(super) fn lose_part(
        &mut self,
        part: AttemptId,
        node: NodeId,
        evidence: Evidence,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        if !self.ended.get(&part).is_some_and(|ends| ends.contains_key(&node)) {
            self.stop(part, Cause::Lost { node, evidence }, cluster_state, context);
        }
    }

    /// Stops a job everywhere.
    pub(super) fn stop(
        &mut self,
        part: AttemptId,
        cause: Cause,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        let Some(record) = running(cluster_state, part) else { return };
        let new = Stopping { cause, stopped: BTreeSet::new(), proposed: false };
        let first = !self.stopping.contains_key(&part);
        let stopping = self.stopping.entry(part).or_insert(new);
        let gone = match cause {
            Cause::Lost { node, .. } => Some(node),
            Cause::Ordered | Cause::Preempted => None,
        };
        stopping.stopped.extend(gone);
        for node in record.placement.nodes().filter(|node| Some(*node) != gone) {
            let lost = self.liveness_of.get(node.index()).is_some_and(|liveness| liveness.lost.is_some());
            if lost {
                stopping.stopped.insert(node);
            } else if first {
                context.send(Endpoint::Replica(self.replica), Endpoint::Node(node), Wire::Kill { part });
            }
        }
    }

    /// Treats parts started in an earlier incarnation of this node as lost.
    pub(super) fn lose_parts_before_reboot(
        &mut self,
        node: NodeId,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        let Some(incarnation) = cluster_state.node(node).map(|record| record.incarnation) else { return };
        for part in self.parts_on(node) {
            let order = running(cluster_state, part).and_then(|_| launch_order(part, node, cluster_state));
            if order.is_some_and(|order| order.incarnation < incarnation) {
                self.lose_part(part, node, Evidence::NewIncarnation { incarnation }, cluster_state, context);
            }
        }
    }

    /// Proposes to requeue or finish each stopping job whose parts have all stopped.
    pub(super) fn conclude_stopped(
        &mut self,
        core: &mut Core,
        cluster_state: &ClusterState,
        context: &SimContext,
    ) {
        for (part, stopping) in &mut self.stopping {
            let Some(record) = running(cluster_state, *part) else { continue };
            let ends = self.ended.get(part);
            let over =
                |node| stopping.stopped.contains(&node) || ends.is_some_and(|ends| ends.contains_key(&node));
            // This runs for each node's answer, so looking up all nodes every time would be quadratic.
            let answers = stopping.stopped.len() + ends.map_or(0, BTreeMap::len);
            if stopping.proposed || answers < record.placement.0.len() || !record.placement.nodes().all(over)
            {
                continue;
            }
            let AttemptId { job, attempt } = *part;
            let at = context.now;
            let end = if let Some(end) = preempted_end(record, cluster_state, at) {
                end
            } else if record.stop == Some(Stop::Cancel) {
                Entry::Finish { job, attempt, outcome: Outcome::Cancelled, at }
            } else if record.spec.terms.no_requeue && matches!(stopping.cause, Cause::Lost { .. }) {
                Entry::Finish { job, attempt, outcome: Outcome::NodeFail, at }
            } else {
                Entry::Requeue { job, attempt, cause: stopping.cause, at }
            };
            stopping.proposed = self.proposer.propose(core, &end);
        }
    }
}
