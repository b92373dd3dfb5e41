//! Named random number streams. Each consumer has its own, so changing one part of a run doesn't affect the draws of any
//! other.

use rand::SeedableRng;
use rand_chacha::ChaCha8Rng;
use xxhash_rust::xxh3::xxh3_128_with_seed;

/// The random number generator of every stream. Its algorithm is fixed, and gives the same numbers on every platform.
pub type Stream = ChaCha8Rng;

/// Creates the stream called `name` for the run with this `seed`.
pub fn stream(seed: u64, name: &str) -> Stream {
    let mut key = [0; 32];
    let (low, high) = key.split_at_mut(16);
    low.copy_from_slice(&xxh3_128_with_seed(name.as_bytes(), seed).to_le_bytes());
    high.copy_from_slice(&xxh3_128_with_seed(name.as_bytes(), !seed).to_le_bytes());
    ChaCha8Rng::from_seed(key)
}

#[cfg(test)]
mod tests {
    use super::*;
    use rand::Rng as _;

    #[test]
    fn streams_are_fixed_by_seed_and_name_and_differ_from_each_other() {
        let first = |seed, name| stream(seed, name).next_u64();
        assert_eq!(first(5, "link A-B"), first(5, "link A-B"));
        assert_ne!(first(5, "link A-B"), first(5, "link B-A"));
        assert_ne!(first(5, "link A-B"), first(6, "link A-B"));
        // Pinned: a change here would change every run that was ever shared.
        assert_eq!(first(0, ""), PINNED);
    }

    const PINNED: u64 = 8_816_969_565_557_415_245;
}
