//! The state of the control plane: its quorum, its missing replicas and its latest outage.

use switchyard_actions::quorum::{Quorum, electable, reaches};
use switchyard_model::{ReplicaId, SimDuration, SimTime};
use switchyard_raft::{Role, Status};
use switchyard_sim::{Command, Endpoint, Event, Intervention, Replica, World};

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
    /// The current or the latest outage.
    pub outage: Outage,
    /// All of them, oldest first.
    pub outages: Vec<Outage>,
}

/// A time without a working leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Outage {
    pub from: SimTime,
    pub until: Option<SimTime>,
    /// The leader before the outage. A run begins without one.
    pub before: Option<ReplicaId>,
    /// The index of the intervention that began it.
    pub cause: Option<usize>,
}

impl ControlPlane {
    pub(crate) fn of(world: &World) -> Self {
        let quorum = Quorum::of(world);
        let deciders = if let Quorum::Led(leader) = quorum { vec![leader] } else { electable(world) };
        let voters = |is_up| world.voters().filter(move |replica| replica.is_up() == is_up).map(Replica::id);
        let statuses = deciders.iter().filter_map(|id| status_of(world, *id));
        let outages = Outage::all(world, matches!(quorum, Quorum::Led(_)));
        let startup = Outage { from: world.began(), until: Some(world.now()), before: None, cause: None };
        ControlPlane {
            quorum,
            down: voters(false).collect(),
            cut_off: voters(true).filter(|id| !reaches(world, Endpoint::Replica(*id), &deciders)).collect(),
            candidates: statuses
                .filter(|one| matches!(one.role, Role::Candidate | Role::PreCandidate))
                .collect(),
            deciders,
            outage: outages.last().copied().unwrap_or(startup),
            outages,
        }
    }

    /// The outage that this action began.
    pub(crate) fn outage_after(&self, world: &World, action: &Intervention) -> Option<&Outage> {
        let is_cause = |index: usize| world.interventions()[index] == *action;
        self.outages.iter().rfind(|outage| outage.cause.is_some_and(is_cause))
    }

    pub(crate) fn was_out_at(&self, at: SimTime) -> bool {
        self.outages.iter().any(|outage| outage.from <= at && outage.until.is_none_or(|until| at < until))
    }

    pub(crate) const fn leader(&self) -> Option<ReplicaId> {
        if let Quorum::Led(leader) = self.quorum { Some(leader) } else { None }
    }
}

impl Outage {
    pub(crate) fn length(&self, now: SimTime) -> SimDuration {
        self.until.unwrap_or(now).since(self.from)
    }

    /// One outage ends at each election. Unless `has_leader`, one more hasn't ended.
    fn all(world: &World, has_leader: bool) -> Vec<Self> {
        let elections = Vec::from_iter(world.landmarks().iter().filter_map(|record| match record.event {
            Event::LeaderElected { replica, .. } => Some((record.at, replica)),
            _ => None,
        }));
        let departures =
            Vec::from_iter(leader_changes(world).filter_map(|(at, term)| term.is_none().then_some(at)));
        let ends = elections.iter().map(|(at, _)| Some(*at)).chain((!has_leader).then_some(None));
        let previous = [None].into_iter().chain(elections.iter().map(Some));
        let outages = previous.zip(ends).map(|(previous, until)| {
            let Some(&(elected, leader)) = previous else {
                return Outage { from: world.began(), until, before: None, cause: None };
            };
            let end = until.unwrap_or(world.now());
            let left =
                departures.get(departures.partition_point(|at| *at < elected)).map_or(end, |at| end.min(*at));
            let cause = cause(world, leader, elected, left);
            let from = cause.map_or(left, |index| world.interventions()[index].at);
            Outage { from, until, before: Some(leader), cause }
        });
        outages.collect()
    }
}

/// The index of the intervention that ended a leader's term: its own fault, or else the one that took away its quorum.
fn cause(world: &World, leader: ReplicaId, elected: SimTime, left: SimTime) -> Option<usize> {
    // A leader that is cut off takes a while to notice, and commits nothing meanwhile.
    let notices = world.timing().election_timeout_max() + world.timing().election_timeout_max();
    let all = world.interventions();
    let recent = all[..all.partition_point(|one| one.at <= left)].iter().enumerate().rev();
    let recent = recent.take_while(|(_, one)| one.at >= elected && left.since(one.at) <= notices);
    let suspects = recent.filter_map(|(index, one)| match &one.command {
        Command::CrashReplica(id) => Some((*id == leader, index)),
        Command::Partition(side) | Command::Mute(side) => {
            let replicas = side.iter().filter(|host| matches!(host, Endpoint::Replica(_))).count();
            let keeps_them_together =
                replicas == world.replicas().len() && matches!(one.command, Command::Partition(_));
            (replicas > 0 && !keeps_them_together)
                .then_some((side.contains(&Endpoint::Replica(leader)), index))
        }
        _ => None,
    });
    suspects.max().map(|(_, index)| index)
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
