//! Estimates the memory that a copy of the world takes.

use super::World;

/// The fixed number of bytes that a copy doesn't share with the previous one.
const BASE: usize = 100_000;
/// The bytes per node: its agent, its records in each replica's state, and its reports in flight.
const PER_NODE: usize = 2_400;

impl World {
    /// The approximate size of one more copy of this world, in bytes. Copies share unchanged data, so this is far less
    /// than the world's own size. `examples/snapshots.rs` measures it.
    pub fn weight(&self) -> usize {
        BASE + PER_NODE * self.agents.len()
    }
}
