//! Control plane membership: the replicas that the operator wants, and those that the log has committed.
//!
//! The leader reconciles the two one change at a time, and a new leader continues where the last one stopped. A replica
//! with an empty disk joins as a new member with a new ID, because it could vote twice under its old one.

use serde::{Deserialize, Serialize};
use switchyard_model::ReplicaId;
use switchyard_raft::{Membership, PeerId};

use super::{Order, OrderError};

/// A replica's Raft ID, made from its number and its `life`, which changes whenever its disk is replaced.
pub const fn peer_id(replica: ReplicaId, life: u32) -> PeerId {
    (life as PeerId) << 32 | replica.0 as PeerId
}

/// The replica that a Raft ID belongs to, in any of its lives.
pub const fn replica_of(peer: PeerId) -> ReplicaId {
    ReplicaId(peer as u32)
}

/// The desired membership of one control plane host.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HostAssignment {
    /// Whether the host's replica should be a member.
    pub takes_part: bool,
    /// The replica's generation. Each one starts with an empty disk.
    pub life: u32,
}

/// The control plane's hosts, and its last committed membership.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Roster {
    founders: u32,
    #[serde(rename = "seats")]
    assignments: Vec<HostAssignment>,
    group: Membership,
}

impl Roster {
    /// A group of the first `founders` replicas, plus spare hosts.
    pub(crate) fn new(founders: u32, spares: u32) -> Self {
        let assignment = |id| HostAssignment { takes_part: id < founders, life: 0 };
        let group = Membership { voters: (0..founders).map(PeerId::from).collect(), ..Membership::default() };
        Roster { founders, assignments: (0..founders + spares).map(assignment).collect(), group }
    }

    /// The number of initial replicas. Their peer IDs equal their replica numbers.
    pub(crate) const fn founders(&self) -> u32 {
        self.founders
    }

    /// The last committed membership.
    pub const fn group(&self) -> &Membership {
        &self.group
    }

    /// All hosts, by number.
    pub fn assignments(&self) -> impl Iterator<Item = (ReplicaId, HostAssignment)> {
        (0..).map(ReplicaId).zip(self.assignments.iter().copied())
    }

    /// The peer IDs of the desired members.
    fn wanted(&self) -> impl Iterator<Item = PeerId> {
        self.assignments()
            .filter(|(_, assignment)| assignment.takes_part)
            .map(|(replica, assignment)| peer_id(replica, assignment.life))
    }

    /// Whether this peer is a desired member.
    pub(crate) fn wants(&self, peer: PeerId) -> bool {
        self.wanted().any(|wanted| wanted == peer)
    }

    /// Whether the committed membership matches the desired one.
    pub fn is_settled(&self) -> bool {
        let Membership { voters, outgoing, learners } = &self.group;
        outgoing.is_empty()
            && learners.is_empty()
            && self.wanted().count() == voters.len()
            && voters.iter().all(|peer| self.wants(*peer))
    }

    /// The next host with a voting replica, wrapping around.
    pub(crate) fn next_voter(&self, after: ReplicaId) -> ReplicaId {
        let hosts = self.assignments.len() as u32;
        let others = (1..=hosts).map(|step| ReplicaId((after.0 + step) % hosts));
        let votes = |id: &ReplicaId| self.group.voters.iter().any(|peer| replica_of(*peer) == *id);
        others.into_iter().find(votes).unwrap_or(after)
    }

    /// Whether the desired membership is still the initial one.
    pub(super) fn has_initial_members(&self) -> bool {
        self.assignments()
            .all(|(id, assignment)| assignment.life == 0 && assignment.takes_part == (id.0 < self.founders))
    }

    pub(super) fn order_error(&self, order: Order) -> Result<(), OrderError> {
        let (Order::AddReplica(id) | Order::RemoveReplica(id) | Order::ReplaceReplica(id)) = order else {
            return Ok(());
        };
        let Some(HostAssignment { takes_part, .. }) = self.assignments.get(id.index()).copied() else {
            return Ok(());
        };
        let others = self.wanted().count() - usize::from(takes_part);
        let needed = match order {
            Order::AddReplica(_) => 0,
            Order::RemoveReplica(_) => 1,
            // Replacing the only replica would lose its data.
            _ => 2,
        };
        match order {
            Order::AddReplica(_) if takes_part => Err(OrderError::IsSo),
            Order::RemoveReplica(_) if !takes_part => Err(OrderError::IsSo),
            Order::ReplaceReplica(_) if !takes_part => Err(OrderError::TakesNoPart(id)),
            _ if others < needed => Err(OrderError::TooFewOthers(id)),
            _ => Ok(()),
        }
    }

    pub(super) fn apply_order(&mut self, order: Order) {
        let (Order::AddReplica(id) | Order::RemoveReplica(id) | Order::ReplaceReplica(id)) = order else {
            return;
        };
        let Some(assignment) = self.assignments.get(id.index()).copied() else { return };
        let next = match order {
            Order::RemoveReplica(_) => HostAssignment { takes_part: false, ..assignment },
            _ => HostAssignment { takes_part: true, life: assignment.life + 1 },
        };
        self.assignments.iter_mut().skip(id.index()).take(1).for_each(|assignment| *assignment = next);
    }

    /// Applies a membership change.
    pub(crate) fn regroup(&mut self, group: &Membership) {
        self.group.clone_from(group);
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_roster_is_settled_when_it_has_exactly_the_desired_members() {
        let mut roster = Roster::new(3, 1);
        let (b, d) = (ReplicaId(1), ReplicaId(3));
        assert!(roster.is_settled() && roster.has_initial_members());
        roster.apply_order(Order::ReplaceReplica(b));
        assert!(!roster.is_settled());
        roster.regroup(&Membership { voters: vec![0, 2], ..Membership::default() });
        assert!(!roster.is_settled(), "B's next life is missing");
        roster.regroup(&Membership { voters: vec![0, 2, peer_id(b, 1)], ..Membership::default() });
        assert!(roster.is_settled() && !roster.has_initial_members());
        assert_eq!(roster.order_error(Order::AddReplica(d)), Ok(()));
        assert_eq!(roster.order_error(Order::RemoveReplica(d)), Err(OrderError::IsSo));
        assert_eq!(roster.order_error(Order::ReplaceReplica(d)), Err(OrderError::TakesNoPart(d)));
        roster.apply_order(Order::RemoveReplica(b));
        assert_eq!(
            roster.order_error(Order::ReplaceReplica(ReplicaId(0))),
            Err(OrderError::TooFewOthers(ReplicaId(0)))
        );
    }
}
