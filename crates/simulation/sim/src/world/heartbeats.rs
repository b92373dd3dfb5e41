//! Skips the heartbeats of healthy nodes on large clusters, without changing when leases end.
//!
//! A heartbeat is skipped only if its outcome is certain: the link loses nothing, both clocks are right, the leader holds its quorum
//! lease, and node and leader agree on what runs there. Only a command, an event on that node, or the leader's loss of its
//! quorum can change that. Each of those first brings node and leader to where the skipped heartbeats would have left them.
//!
//! # When this applies
//!
//! With `hardware` or `reliability` and more than 64 nodes, heartbeats whose outcome is certain are skipped. Nodes
//! still become suspect and leases still end at the usual times, to within the network's jitter, and the invariants
//! are still checked.

use switchyard_model::{NodeId, ReplicaId, SimTime};

use super::World;
use crate::context::ScheduledEvent;
use crate::control::Replica;
use crate::endpoint::Endpoint;
use crate::faults::FaultKind;
use crate::sabotage::Broken;

/// Up to this size every heartbeat is simulated, because the page draws them.
pub(crate) const MOST_NODES_WITH_ALL_HEARTBEATS: usize = 64;

impl World {
    /// When a node's lease expires, by its own clock. Unlike [`Agent::lease_until`](crate::Agent::lease_until), this
    /// includes the heartbeats that are skipped on large clusters.
    pub fn lease_until(&self, node: NodeId) -> Option<SimTime> {
        match self.context.idle_nodes.get(node) {
            Some(skipped) => Some(skipped.latest(self.now(), self.timing().report()) + self.timing().lease()),
            None => self.agents.get(node.index())?.lease_until(),
        }
    }

    /// Whether this node's heartbeats are being skipped, because they would only renew its lease.
    pub fn skips_heartbeats(&self, node: NodeId) -> bool {
        self.context.idle_nodes.get(node).is_some()
    }

    /// Starts or stops skipping as `event` requires. Returns whether that takes the place of the event.
    pub(super) fn skip_event(&mut self, event: ScheduledEvent) -> bool {
        match event {
            ScheduledEvent::ReportDue { node, boot } => {
                let Some(leader) = self.certain_grantor(node, boot) else { return false };
                self.context.idle_nodes.insert(node, leader, self.context.now);
                return true;
            }
            ScheduledEvent::LeaseEnds { node, .. } => {
                let Some(skipped) = self.context.idle_nodes.get_mut(node) else { return false };
                skipped.lease_timer_fired = true;
                return true;
            }
            ScheduledEvent::PartEnds { node, .. } | ScheduledEvent::GpusChanged { node, .. } => {
                self.resume_heartbeats(node);
            }
            ScheduledEvent::Arrives { flight } => {
                if let Some(Endpoint::Node(node)) = self.context.net.flight(flight).map(|message| message.to)
                {
                    self.resume_heartbeats(node);
                }
            }
            _ => {}
        }
        false
    }

    /// The leader, if it is certain to answer this node's heartbeats with a new lease and nothing else.
    fn certain_grantor(&self, node: NodeId, boot: u32) -> Option<ReplicaId> {
        let (context, agent) = (&self.context, self.agents.get(node.index())?);
        let leader = agent.steady_leader(boot, context.now)?;
        let replica = self.replicas.get(leader.index()).filter(|replica| replica.grants_leases())?;
        let (host, peer) = (Endpoint::Node(node), Endpoint::Replica(leader));
        let is_undisturbed = |from, to| {
            context.net.is_well(from, to, context.now)
                && context.clocks.is_exact(from)
                && !context.paused.contains_key(&from)
        };
        let is_certain = is_undisturbed(host, peer)
            && is_undisturbed(peer, host)
            && context.broken == Broken::default()
            && context.operations.faults.since(FaultKind::StaleKeys, None).is_none()
            && context.idle_nodes.leader().is_none_or(|other| other == leader)
            && replica.controller()?.agrees_with(agent, replica.cluster_state()?);
        is_certain.then_some(leader)
    }

    /// Stops skipping heartbeats if the leader has lost its quorum, and so grants no more leases.
    pub(super) fn check_grantor(&mut self) {
        if let Some(leader) = self.context.idle_nodes.leader()
            && !self.replicas.get(leader.index()).is_some_and(Replica::grants_leases)
        {
            self.resume_all_heartbeats();
        }
    }

    pub(super) fn resume_all_heartbeats(&mut self) {
        if self.context.idle_nodes.leader().is_some() {
            (0..self.agents.len() as u32).for_each(|node| self.resume_heartbeats(NodeId(node)));
        }
    }

    /// Accounts for the heartbeats that were skipped, and schedules the next one.
    pub(super) fn resume_heartbeats(&mut self, node: NodeId) {
        let context = &mut self.context;
        let leader = context.idle_nodes.leader();
        let Some(skipped) = context.idle_nodes.remove(node) else { return };
        let sent = skipped.latest(context.now, context.timing.report());
        if let Some(controller) = leader.and_then(|id| self.replicas.get_mut(id.index())?.controller_mut()) {
            let heard = (sent + context.timing.mean_latency()).min(context.now);
            controller.heard_from(node, heard, &context.timing);
        }
        if let Some(agent) = self.agents.get_mut(node.index()).filter(|agent| agent.is_up()) {
            agent.resume_heartbeats(sent, skipped.lease_timer_fired, context);
        }
    }
}
