//! Estimates the memory that a copy of the world takes.

use super::World;

/// What any copy takes that it doesn't share with the one before it, in bytes.
const BASE: usize = 100_000;
/// What each node adds: an agent, its lines in the cluster states of all replicas, its reports on their way.
const PER_NODE: usize = 2_400;

impl World {
    /// The approximate size of one more copy of this world, in bytes. Copies share unchanged data, so this is far less
    /// than the world's own size. `examples/snapshots.rs` measures it.
    pub fn weight(&self) -> usize {
        BASE + PER_NODE * self.agents.len()
    }
}
