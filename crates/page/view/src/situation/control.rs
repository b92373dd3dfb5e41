//! The state of the control plane: its quorum, its missing replicas and its latest outage.

use switchyard_actions::quorum::{Quorum, electable, reaches};
use switchyard_model::{ReplicaId, SimTime};
use switchyard_raft::{Role, Status};
use switchyard_sim::{Command, Endpoint, Event, Replica, World};

use crate::timeline::leader_changes;

#[derive(Clone, Debug)]
pub(crate) struct ControlPlane {
    pub quorum: Quorum,
    /// The leader, or else the replicas that could be elected.
    pub deciders: Vec<ReplicaId>,
    pub down: Vec<ReplicaId>,
    /// The replicas that are running, but can't reach the leader or any replica that could be elected.
    pub cut_off: Vec<ReplicaId>,
    /// The electable replicas that are asking for votes or pre-votes.
    pub candidates: Vec<Status>,
    pub outage: Outage,
}

/// The current or the latest time without a working leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Outage {
    pub from: SimTime,
    pub until: Option<SimTime>,
    /// The leader before the outage. A run begins without one.
    pub before: Option<ReplicaId>,
}

impl ControlPlane {
    pub(crate) fn of(world: &World) -> Self {
        let quorum = Quorum::of(world);
        let deciders = if let Quorum::Led(leader) = quorum { vec![leader] } else { electable(world) };
        let voters = |is_up| world.voters().filter(move |replica| replica.is_up() == is_up).map(Replica::id);
        let statuses = deciders.iter().filter_map(|id| status_of(world, *id));
        ControlPlane {
            quorum,
            down: voters(false).collect(),
            cut_off: voters(true).filter(|id| !reaches(world, Endpoint::Replica(*id), &deciders)).collect(),
            candidates: statuses
                .filter(|one| matches!(one.role, Role::Candidate | Role::PreCandidate))
                .collect(),
            deciders,
            outage: Outage::of(world, matches!(quorum, Quorum::Led(_))),
        }
    }

    pub(crate) const fn leader(&self) -> Option<ReplicaId> {
        if let Quorum::Led(leader) = self.quorum { Some(leader) } else { None }
    }
}

impl Outage {
    fn of(world: &World, is_over: bool) -> Self {
        let mut elections = world.landmarks().iter().rev().filter_map(|record| match record.event {
            Event::LeaderElected { replica, .. } => Some((record.at, replica)),
            _ => None,
        });
        let until = is_over.then(|| elections.next().map_or(world.now(), |(at, _)| at));
        let (began, before) = elections.next().unzip();
        let (began, end) = (began.unwrap_or(world.began()), until.unwrap_or(world.now()));
        let left = leader_changes(world).find(|(at, term)| term.is_none() && (began..=end).contains(at));
        let left = left.map_or(end, |(at, _)| at);
        // A leader that is cut off takes a while to notice, and commits nothing meanwhile.
        let notices = world.timing().election_timeout_max() + world.timing().election_timeout_max();
        let cause = world.interventions().iter().rfind(|one| {
            (began..=left).contains(&one.at)
                && left.since(one.at) <= notices
                && matches!(one.command, Command::Partition(_) | Command::Mute(_) | Command::CrashReplica(_))
        });
        Outage {
            from: if before.is_some() { cause.map_or(left, |one| one.at) } else { began },
            until,
            before,
        }
    }
}

/// The quorum size and the number of voters.
pub(crate) fn majority(world: &World) -> (usize, usize) {
    let voters = world.voters().count();
    (voters / 2 + 1, voters)
}

/// A replica that is down has no status.
pub(crate) fn status_of(world: &World, id: ReplicaId) -> Option<Status> {
    Some(world.replicas().get(id.index())?.raft()?.status())
}
