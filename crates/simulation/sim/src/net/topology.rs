//! Partial network partitions that have stalled or destabilized real consensus systems.
//!
//! Each is a set of cut links between replicas, relative to the current leader. Nodes and the login host can still
//! reach every replica.

use serde::{Deserialize, Serialize};
use switchyard_model::ReplicaId;

/// A partial network partition between the replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Topology {
    /// The leader and one follower can't reach each other, but both reach all the others. Without pre-vote and leader
    /// stickiness, leadership flaps forever.
    Chain,
    /// The leader reaches only one follower, and another replica is isolated. The rest reach each other and that
    /// follower, which must not stay loyal to a leader that has lost its quorum.
    Bridge,
    /// Every replica reaches one central follower, and no other replica.
    Star,
    /// The leader can send messages, but not receive them.
    DeafLeader,
    /// The leader can receive messages, but not send them.
    MuteLeader,
}

impl Topology {
    /// Every topology.
    pub const ALL: [Topology; 5] =
        [Topology::Chain, Topology::Bridge, Topology::Star, Topology::DeafLeader, Topology::MuteLeader];

    /// The minimum number of replicas that the topology needs.
    pub const fn replicas(self) -> u32 {
        match self {
            Topology::Bridge => 5,
            _ => 3,
        }
    }

    /// The directed links that it cuts.
    pub(crate) fn cuts(self, leader: ReplicaId, replicas: u32) -> Vec<(ReplicaId, ReplicaId)> {
        // Number the replicas starting from the leader, which is 0.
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
    fn each_partition_shape_leaves_the_expected_links() {
        assert_eq!(links(Topology::Chain, 2, 3), "AB AC BA CA ", "C leads, and does not see B");
        assert_eq!(links(Topology::Bridge, 0, 5), "AB BA BC BD CB CD DB DC ");
        assert_eq!(links(Topology::Star, 0, 3), "AB BA BC CB ");
        assert_eq!(links(Topology::DeafLeader, 1, 3), "AC BA BC CA ");
        assert_eq!(links(Topology::MuteLeader, 1, 3), "AB AC CA CB ");
    }
}
