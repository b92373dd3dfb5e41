//! Membership changes: the leader adds and removes replicas as the operator ordered.
//!
//! Each step depends only on the current cluster state and Raft status, so a new leader can continue a
//! change. A replica being replaced leaves the group while its disk is still intact. Then the disk is
//! formatted, and the new replica joins as a learner and becomes a voter once it has caught up. Other changes
//! wait for this until a timeout. After that they proceed, except for replacing a voter that still responds.
//!
//! # Limits
//!
//! A voter is removed only if a majority of the rest responds. A learner delays other membership changes by at most
//! 10 s plus twice `election_ticks` under one leader.

use switchyard_model::{ReplicaId, SimDuration};
use switchyard_raft::{ChangeError, MemberChange, PeerId, Status};

use super::{Core, LeaderController};
use crate::cluster_state::{ClusterState, HostAssignment, Roster, peer_id, replica_of};
use crate::context::SimContext;
use crate::endpoint::Endpoint;
use crate::wire::Wire;

/// The delay between two steps.
const PAUSE: SimDuration = SimDuration::from_secs(1);
/// How long a new replica may keep other changes waiting, on top of the longest election timeout.
const JOIN_TIMEOUT: SimDuration = SimDuration::from_secs(10);
/// A learner that lacks no more entries than this has caught up.
const LAG: u64 = 16;

/// The group's health, based on which members replied recently.
struct Health<'a> {
    status: &'a Status,
    roster: &'a Roster,
    patience: u32,
}

impl Health<'_> {
    fn lives(&self, peer: PeerId) -> bool {
        let answered = |age: u32| age < self.patience;
        peer == self.status.id
            || self.status.peers.iter().any(|one| one.id == peer && one.contact.is_some_and(answered))
    }

    /// Whether a majority of `voters` is responding.
    fn can_decide(&self, voters: &[PeerId]) -> bool {
        voters.iter().filter(|peer| self.lives(**peer)).count() > voters.len() / 2
    }

    /// The members on this host, other than `wanted`.
    fn former(&self, replica: ReplicaId, wanted: Option<PeerId>) -> Vec<PeerId> {
        let mut members = self.status.membership.everyone();
        members.retain(|peer| replica_of(*peer) == replica && Some(*peer) != wanted);
        members
    }

    fn has_caught_up(&self, peer: PeerId) -> bool {
        let reaches = |matched: u64| matched > 0 && matched + LAG >= self.status.last_index;
        self.lives(peer) && self.status.peers.iter().any(|one| one.id == peer && reaches(one.match_index))
    }
}

impl LeaderController {
    /// Takes the next step towards the group that the cluster state wants, if it isn't there yet.
    pub(crate) fn reconcile_members(
        &mut self,
        core: &mut Core,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        if !self.acts || cluster_state.roster().is_settled() || context.now < self.next_step {
            return;
        }
        let status = core.status();
        // A joint configuration ends by itself.
        if !Self::holds_leader_lease(core, context) || status.membership.is_joint() {
            return;
        }
        self.next_step = context.now + PAUSE;
        let health = Health {
            status: &status,
            roster: cluster_state.roster(),
            patience: context.timing.election_ticks,
        };
        let assignments = || cluster_state.roster().assignments();
        let is_new = |(replica, assignment): &(ReplicaId, HostAssignment)| {
            assignment.takes_part && !status.membership.is_voter(peer_id(*replica, assignment.life))
        };
        let has_left = |(replica, assignment): &(ReplicaId, HostAssignment)| {
            health.former(*replica, Some(peer_id(*replica, assignment.life))).is_empty()
        };
        let mut is_overdue = false;
        for (replica, assignment) in assignments().filter(is_new).filter(has_left) {
            let since = *self.joining_since.entry(peer_id(replica, assignment.life)).or_insert(context.now);
            self.bring_in(replica, assignment.life, &health, core, context);
            is_overdue = context.now.since(since) > JOIN_TIMEOUT + context.timing.election_timeout_max();
            if !is_overdue || *core.membership() != status.membership {
                return;
            }
        }
        assignments().any(|(replica, assignment)| {
            let former =
                health.former(replica, assignment.takes_part.then(|| peer_id(replica, assignment.life)));
            let works = |peer: &PeerId| status.membership.is_voter(*peer) && health.lives(*peer);
            let waits = is_overdue && assignment.takes_part && former.iter().any(works);
            !waits && self.let_go(&former, &health, core, context)
        });
    }

    /// Takes the next step toward making a replica a voter, which may be just to wait.
    fn bring_in(
        &self,
        replica: ReplicaId,
        life: u32,
        health: &Health<'_>,
        core: &mut Core,
        context: &mut SimContext,
    ) {
        let peer = peer_id(replica, life);
        if !health.status.membership.learners.contains(&peer) {
            try_change(&[MemberChange::Learner(peer)], core, context);
        } else if health.has_caught_up(peer) {
            try_change(&[MemberChange::Voter(peer)], core, context);
        } else {
            context.send(self.endpoint(), Endpoint::Replica(replica), Wire::Join { life });
        }
    }

    /// Removes members if the rest have a quorum without them. Returns whether it took any action.
    fn let_go(
        &mut self,
        peers: &[PeerId],
        health: &Health<'_>,
        core: &mut Core,
        context: &SimContext,
    ) -> bool {
        if peers.is_empty() {
            return false;
        }
        if peers.contains(&health.status.id) {
            return self.step_aside(health, core, context);
        }
        let mut voters = health.status.membership.voters.clone();
        voters.retain(|peer| !peers.contains(peer));
        let changes: Vec<_> = peers.iter().copied().map(MemberChange::Remove).collect();
        health.can_decide(&voters) && try_change(&changes, core, context)
    }

    /// Transfers leadership from a leader being removed to the most up-to-date voter that stays. If no voter
    /// stays, others are replaced first, since leadership would otherwise circulate forever.
    fn step_aside(&mut self, health: &Health<'_>, core: &mut Core, context: &SimContext) -> bool {
        let votes = |peer| health.status.membership.is_voter(peer);
        let able = |peer| votes(peer) && health.lives(peer) && health.roster.wants(peer);
        let others = health.status.peers.iter().filter(|peer| able(peer.id));
        let Some(next) = others.max_by_key(|peer| peer.match_index) else { return false };
        self.next_step = context.now + context.timing.election_timeout_max();
        core.transfer(next.id).is_ok()
    }
}

/// Starts a membership change. Returns `false` if Raft isn't ready for one, in which case the next step tries again.
fn try_change(changes: &[MemberChange], core: &mut Core, context: &SimContext) -> bool {
    match core.change_members(changes) {
        Err(ChangeError::UnderWay { .. } | ChangeError::TooEarly { .. } | ChangeError::NotLeader { .. }) => {
            false
        }
        result => context.assert_ok(result).is_some(),
    }
}
