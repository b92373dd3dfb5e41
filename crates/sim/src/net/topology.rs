//! Networks that are half broken, by name: shapes in which published consensus systems stood still or flapped.
//!
//! Each is a set of cuts among the replicas, laid around the one that leads. Nodes and the login host still reach
//! everyone.

use serde::{Deserialize, Serialize};
use switchyard_model::ReplicaId;

/// A half-broken network among the replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topology {
    /// The leader and one follower don't see each other; both see all others. Without pre-vote and leader stickiness,
    /// leadership flaps for ever.
    Chain,
    /// The leader reaches one follower only, and one other replica is alone; the rest are linked to each other and to that
    /// follower. It must not stick to a leader that has lost its quorum.
    Bridge,
    /// All see one follower, and nobody sees anyone else.
    Star,
    /// The leader speaks, and hears nobody.
    DeafLeader,
    /// The leader hears, and nobody hears it.
    MuteLeader,
}

impl Topology {
    /// All of them.
    pub const ALL: [Topology; 5] =
        [Topology::Chain, Topology::Bridge, Topology::Star, Topology::DeafLeader, Topology::MuteLeader];

    /// How many replicas it takes.
    pub const fn replicas(self) -> u32 {
        match self {
            Topology::Bridge => 5,
            _ => 3,
        }
    }

    /// The directed links that it cuts.
    pub(crate) fn cuts(self, leader: ReplicaId, replicas: u32) -> Vec<(ReplicaId, ReplicaId)> {
        // By their distance from the leader: 0 is the leader itself, 1 the follower that matters.
        let place = |id: u32| (id + replicas - leader.0) % replicas;
        let last = replicas - 1;
        let cut = |from: u32, to: u32| match self {
            Topology::Chain => from + to == last && from.min(to) == 0,
            Topology::Bridge => from == last || to == last || (from.min(to) == 0 && from.max(to) != 1),
            Topology::Star => from != 1 && to != 1,
            Topology::DeafLeader => to == 0,
            Topology::MuteLeader => from == 0,
        };
        let pairs = (0..replicas).flat_map(|from| (0..replicas).map(move |to| (from, to)));
        pairs
            .filter(|(from, to)| from != to && cut(place(*from), place(*to)))
            .map(|(from, to)| (ReplicaId(from), ReplicaId(to)))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn links(topology: Topology, leader: u32, replicas: u32) -> String {
        let cut = topology.cuts(ReplicaId(leader), replicas);
        let pairs =
            (0..replicas).flat_map(|from| (0..replicas).map(move |to| (ReplicaId(from), ReplicaId(to))));
        let whole = pairs.filter(|(from, to)| from != to && !cut.contains(&(*from, *to)));
        whole.map(|(from, to)| format!("{}{} ", from.letter(), to.letter())).collect()
    }

    #[test]
    fn shapes_leave_the_links_that_their_names_say() {
        assert_eq!(links(Topology::Chain, 2, 3), "AB AC BA CA ", "C leads, and does not see B");
        assert_eq!(links(Topology::Bridge, 0, 5), "AB BA BC BD CB CD DB DC ");
        assert_eq!(links(Topology::Star, 0, 3), "AB BA BC CB ");
        assert_eq!(links(Topology::DeafLeader, 1, 3), "AC BA BC CA ");
        assert_eq!(links(Topology::MuteLeader, 1, 3), "AB AC CA CB ");
    }
}
