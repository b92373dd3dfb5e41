//! An entry that only a minority of the replicas has, from the partition that strands it until the leader replaces it.

use switchyard_actions::quorum::{Quorum, electable};
use switchyard_model::{ReplicaId, SimDuration, SimTime};
use switchyard_sim::{Replica, World};

/// How long a replaced entry stays in view, in simulated time.
pub const REPLACEMENT_SHOWN: SimDuration = SimDuration::from_secs(2);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogConflict {
    pub index: u64,
    /// The term of the entry that can't commit.
    pub term: u64,
    /// The replicas that have the entry, or had it.
    pub holders: Vec<ReplicaId>,
}

impl LogConflict {
    /// The first entry that neither the leader nor any possible successor has.
    pub fn stranded(world: &World) -> Option<Self> {
        let deciders = match Quorum::of(world) {
            Quorum::Led(leader) => vec![leader],
            Quorum::Electing => electable(world),
            _ => return None,
        };
        let can_commit = |index, term| {
            let mut logs =
                deciders.iter().filter_map(|id| Some(world.replicas().get(id.index())?.raft()?.log()));
            // An entry that a snapshot has absorbed can't be compared anymore.
            logs.any(|log| log.term_at(index).map_or(index <= log.last_index(), |own| own == term))
        };
        Self::first(world, |replica| {
            let (raft, log) = (replica.raft()?, replica.raft()?.log());
            let uncommitted = raft.status().commit + 1..=log.last_index();
            uncommitted
                .filter_map(|index| Some((index, log.term_at(index)?)))
                .find(|(index, term)| !can_commit(*index, *term))
        })
    }

    /// The first entry that was replaced at or after `since`.
    pub fn replaced(world: &World, since: SimTime) -> Option<Self> {
        Self::first(world, |replica| {
            replica.last_overwrite().filter(|old| old.at >= since).map(|old| (old.index, old.term))
        })
    }

    pub fn just_replaced(world: &World) -> Option<Self> {
        Self::replaced(world, SimTime::ZERO + world.now().since(SimTime::ZERO + REPLACEMENT_SHOWN))
    }

    fn first(world: &World, entry_of: impl Fn(&Replica) -> Option<(u64, u64)>) -> Option<Self> {
        let (index, term) = world.replicas().iter().filter_map(&entry_of).min()?;
        let holders = world.replicas().iter().filter(|replica| entry_of(replica) == Some((index, term)));
        Some(LogConflict { index, term, holders: holders.map(Replica::id).collect() })
    }
}
