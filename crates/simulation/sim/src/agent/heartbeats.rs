//! The agent's side of skipping heartbeats on large clusters.

use switchyard_model::{NodeId, ReplicaId, SimDuration, SimTime};

use super::{Agent, PartState};
use crate::context::{ScheduledEvent, SimContext};
use crate::wire::AttemptId;

impl Agent {
    /// The replica that answered its last heartbeat, if it holds a lease and has nothing new to report.
    pub(crate) fn steady_leader(&self, boot: u32, now: SimTime) -> Option<ReplicaId> {
        let is_steady = self.up
            && boot == self.boot
            && !self.unanswered
            && self.lease_until.is_some_and(|until| now < until)
            && self.died.is_empty()
            && self.parts.values().all(|state| matches!(**state, PartState::Running { .. }));
        is_steady.then_some(self.leader)
    }

    /// Its node, and its incarnation.
    pub(crate) const fn identity(&self) -> (NodeId, u32) {
        (self.node, self.incarnation)
    }

    /// The running parts with their time limits, as a heartbeat lists them.
    pub(crate) fn limits(&self) -> impl Iterator<Item = (AttemptId, SimDuration)> {
        self.parts.iter().filter_map(|(part, state)| match **state {
            PartState::Running { limit, .. } => Some((*part, limit)),
            PartState::Ended { .. } => None,
        })
    }

    /// Continues as if its heartbeats had been granted up to the one that was due at `sent`.
    pub(crate) fn resume_heartbeats(
        &mut self,
        sent: SimTime,
        needs_lease_timer: bool,
        context: &mut SimContext,
    ) {
        self.lease_until = self.lease_until.max(Some(sent + context.timing.lease()));
        let next = ScheduledEvent::ReportDue { node: self.node, boot: self.boot };
        context.queue.push(sent + context.timing.report(), next);
        if needs_lease_timer {
            self.look_at_lease(context);
        }
    }
}
