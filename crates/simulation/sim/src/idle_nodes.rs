//! Which nodes' heartbeats are being skipped.
//!
//! On a large cluster, nearly all events are heartbeats that only renew a lease. While a node is *idle* in that sense, its
//! heartbeats are not simulated, and count as sent and granted on schedule. `world/heartbeats.rs` decides when that holds.

use switchyard_model::{NodeId, ReplicaId, SimDuration, SimTime};

/// The heartbeats of one node that are not simulated.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Skipped {
    /// When the first skipped heartbeat was due.
    first: SimTime,
    /// Whether the node's lease timer fired meanwhile, so that it has to be set again.
    pub(crate) lease_timer_fired: bool,
}

impl Skipped {
    /// When the latest skipped heartbeat was due.
    pub(crate) fn latest(self, now: SimTime, interval: SimDuration) -> SimTime {
        let whole = now.since(self.first).as_micros() / interval.as_micros();
        self.first + interval.saturating_mul(whole)
    }
}

/// The nodes whose heartbeats are skipped. The default never skips any.
#[derive(Clone, Debug, Default)]
pub(crate) struct IdleNodes {
    nodes: Vec<Option<Skipped>>,
    count: usize,
    /// The replica that grants the idle nodes' leases, if any node is idle.
    leader: Option<ReplicaId>,
}

impl IdleNodes {
    pub(crate) fn enabled(nodes: usize) -> Self {
        IdleNodes { nodes: vec![None; nodes], ..IdleNodes::default() }
    }

    pub(crate) const fn is_enabled(&self) -> bool {
        !self.nodes.is_empty()
    }

    pub(crate) const fn leader(&self) -> Option<ReplicaId> {
        self.leader
    }

    pub(crate) fn get(&self, node: NodeId) -> Option<Skipped> {
        *self.nodes.get(node.index())?
    }

    pub(crate) fn get_mut(&mut self, node: NodeId) -> Option<&mut Skipped> {
        self.nodes.get_mut(node.index())?.as_mut()
    }

    pub(crate) fn insert(&mut self, node: NodeId, leader: ReplicaId, now: SimTime) {
        if let Some(slot @ None) = self.nodes.get_mut(node.index()) {
            *slot = Some(Skipped { first: now, lease_timer_fired: false });
            (self.count, self.leader) = (self.count + 1, Some(leader));
        }
    }

    pub(crate) fn remove(&mut self, node: NodeId) -> Option<Skipped> {
        let skipped = self.nodes.get_mut(node.index())?.take()?;
        self.count -= 1;
        self.leader = self.leader.filter(|_| self.count > 0);
        Some(skipped)
    }
}
