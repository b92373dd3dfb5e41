//! How the leader handles node reports, silent nodes, and parts that ended or were lost.

use switchyard_model::{NodeId, Outcome, SimDuration, SimTime};

use super::launch::launch_order;
use super::preemption::preempted_end;
use super::{Core, LAUNCH_RETRY, LeaderController, running};
use crate::cluster_state::{ClusterState, Entry, Evidence, NodeState};
use crate::context::SimContext;
use crate::endpoint::Endpoint;
use crate::sabotage::{Broken, Sabotage};
use crate::wire::{AttemptId, DeadGpu, LeaseDecision, Report, ReportAck, Wire};

impl LeaderController {
    pub(super) fn report(
        &mut self,
        report: &Report,
        core: &mut Core,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        let (node, now) = (report.node, self.clock(context));
        let (Some(record), Some(liveness)) =
            (cluster_state.node(node), self.liveness_of.get_mut(node.index()))
        else {
            return;
        };
        if report.incarnation < record.incarnation {
            return;
        }
        liveness.last_heard = now;
        let lost = liveness.lost.is_some() || record.state == NodeState::Down;
        let same_incarnation = report.incarnation == record.incarnation;
        let granted = same_incarnation && !lost;
        if granted {
            liveness.lease_bound = liveness.lease_bound.max(now + context.timing.lease_with_margin());
        }
        let mut acknowledged = Vec::new();
        for (part, outcome, at) in report.ended.iter() {
            if !self.part_ended(node, *part, *outcome, *at, core, cluster_state) {
                acknowledged.push(*part);
            }
        }
        if !same_incarnation {
            let evidence = Evidence::NewIncarnation { incarnation: report.incarnation };
            self.mark_node_lost(node, evidence, cluster_state, context);
            self.conclude_stopped(core, cluster_state, context);
        }
        // The node is back, after being suspect or in a new incarnation.
        if !same_incarnation || (granted && record.state != NodeState::Up) {
            let evidence = if same_incarnation {
                Evidence::Report
            } else {
                Evidence::NewIncarnation { incarnation: report.incarnation }
            };
            self.propose_node(node, report.incarnation, NodeState::Up, evidence, core, context);
        }
        let verdict = match (granted, same_incarnation) {
            (true, _) => LeaseDecision::Granted,
            (false, true) => LeaseDecision::Over,
            (false, false) => LeaseDecision::Wait,
        };
        let heard = Wire::ReportAck(ReportAck {
            incarnation: report.incarnation,
            sent_at: report.sent_at,
            verdict,
            acknowledged,
        });
        context.send(self.endpoint(), Endpoint::Node(node), heard);
        self.reconcile_gpus(report, core, cluster_state, context);
        if granted {
            self.reconcile(report, cluster_state, context);
        }
    }

    /// Compares what a node says it runs with what the cluster state says it should.
    pub(super) fn reconcile(
        &mut self,
        report: &Report,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        let to = Endpoint::Node(report.node);
        let me = self.endpoint();
        let Some(parts) = self.parts.get_mut(report.node.index()) else { return };
        for (part, _) in report.running.iter().filter(|(part, _)| !parts.contains_key(part)) {
            context.send(me, to, Wire::Kill { part: *part });
        }
        for (part, (ordered, limit)) in parts.iter_mut() {
            if self.stopping.get(part).is_some_and(|stopping| !stopping.stopped.contains(&report.node)) {
                context.send(me, to, Wire::Kill { part: *part });
                continue;
            }
            let is_reported = report.running.contains(&(*part, *limit))
                || report.ended.iter().any(|(ended, ..)| ended == part);
            // Use the time of receipt, because the node's clock may be wrong.
            if !is_reported && *ordered + LAUNCH_RETRY < context.now {
                *ordered = context.now;
                if let Some(order) = launch_order(*part, report.node, cluster_state) {
                    context.send(me, to, Wire::Launch(order));
                }
            }
        }
    }

    /// Records the end of a part. Returns false if that attempt isn't running on this node.
    pub(super) fn part_ended(
        &mut self,
        node: NodeId,
        part: AttemptId,
        outcome: Outcome,
        at: SimTime,
        core: &mut Core,
        cluster_state: &ClusterState,
    ) -> bool {
        let Some(record) = running(cluster_state, part) else { return false };
        if record.placement.share_of(node).is_none() {
            return false;
        }
        self.ended.entry(part).or_default().insert(node, (outcome, at));
        self.conclude_ended(core, cluster_state);
        true
    }

    /// Proposes to finish jobs whose parts have all ended. The leader retries refused proposals itself,
    /// because the node may fail before it reports again.
    pub(super) fn conclude_ended(&mut self, core: &mut Core, cluster_state: &ClusterState) {
        for (part, ends) in &self.ended {
            let Some(record) = running(cluster_state, *part).filter(|_| !self.finishing.contains(part))
            else {
                continue;
            };
            let all =
                ends.len() >= record.placement.0.len() || self.broken.has(Sabotage::JobsEndWithAllParts);
            // The job gets the worst outcome and the latest end time of its parts.
            let last = ends.values().copied().reduce(|a, b| (a.0.max(b.0), a.1.max(b.1)));
            let Some((outcome, at)) = last.filter(|_| all) else { continue };
            let finish = Entry::Finish { job: part.job, attempt: part.attempt, outcome, at };
            let end = preempted_end(record, cluster_state, at).or((!self.passes_again).then_some(finish));
            if end.is_some_and(|end| self.proposer.propose(core, &end)) {
                self.finishing.insert(*part);
            }
        }
    }

    pub(super) fn part_stopped(
        &mut self,
        node: NodeId,
        part: AttemptId,
        with: Option<DeadGpu>,
        core: &mut Core,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        let evidence =
            with.map_or(Evidence::Report, |DeadGpu { slot, fault }| Evidence::DeadGpu { slot, fault });
        match self.stopping.get_mut(&part) {
            Some(stopping) => drop(stopping.stopped.insert(node)),
            // It died, or was stopped by order of an earlier leader.
            None => self.lose_part(part, node, evidence, cluster_state, context),
        }
        self.conclude_stopped(core, cluster_state, context);
    }

    /// Looks for nodes that were silent too long. Silence makes a node suspect; only the end of its lease makes it
    /// lost.
    pub(crate) fn watch_nodes(
        &mut self,
        core: &mut Core,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        if !self.acts || !Self::holds_leader_lease(core, context) {
            return;
        }
        let now = self.clock(context);
        if now > self.next_deadline || context.broken != Broken::default() {
            self.check_silent_nodes(now, core, cluster_state, context);
        }
        self.conclude_ended(core, cluster_state);
        self.conclude_stopped(core, cluster_state, context);
    }

    fn check_silent_nodes(
        &mut self,
        now: SimTime,
        core: &mut Core,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        let suspect_timeout = SimDuration::from_micros(context.timing.suspect_micros);
        let mut next_deadline = SimTime::MAX;
        for (index, record) in cluster_state.nodes().iter().enumerate() {
            let node = NodeId(index as u32);
            if context.idle_nodes.get(node).is_some() {
                continue;
            }
            let Some(liveness) = self.liveness_of.get(index) else { continue };
            let live = matches!(record.state, NodeState::Up | NodeState::Suspect);
            let silent = now.since(liveness.last_heard).as_micros() > context.timing.suspect_micros;
            let hasty = silent && !context.enforces(Sabotage::RequeueWaitsForTheLease);
            if live && liveness.lost.is_none() && (now > liveness.lease_bound || hasty) {
                let evidence = Evidence::LeaseEnded { at: liveness.lease_bound };
                self.mark_node_lost(node, evidence, cluster_state, context);
            }
            let Some(liveness) = self.liveness_of.get(index) else { continue };
            let (state, evidence) = if live && liveness.lost.is_some() {
                (NodeState::Down, Evidence::LeaseEnded { at: liveness.lease_bound })
            } else if record.state == NodeState::Up && silent {
                (NodeState::Suspect, Evidence::Silence { since: liveness.last_heard })
            } else {
                if live {
                    // Reports can only move these deadlines later.
                    next_deadline = next_deadline.min(liveness.lease_bound);
                }
                if record.state == NodeState::Up {
                    next_deadline = next_deadline.min(liveness.last_heard + suspect_timeout);
                }
                continue;
            };
            next_deadline = SimTime::ZERO;
            self.propose_node(node, record.incarnation, state, evidence, core, context);
        }
        self.next_deadline = next_deadline;
    }

    pub(super) fn propose_node(
        &mut self,
        node: NodeId,
        incarnation: u32,
        state: NodeState,
        evidence: Evidence,
        core: &mut Core,
        context: &SimContext,
    ) {
        let Some(liveness) = self.liveness_of.get_mut(node.index()) else { return };
        if !liveness.proposed {
            let entry = Entry::Node { node, incarnation, state, evidence, at: context.now };
            liveness.proposed = self.proposer.propose(core, &entry);
        }
    }
}
