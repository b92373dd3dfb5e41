//! Caches results by job shape. Queues hold many identical requests, and computing a result may scan every node.

use switchyard_model::Shape;

use crate::shortcuts;

/// The maximum number of cached shapes. Searching more would cost as much as it saves.
const SHAPES_MAX: usize = 64;

/// A cache for one pass, keyed by job shape or by a key that includes the shape.
#[derive(Debug)]
pub(crate) struct ShapeMemo<T, K = Shape> {
    known: Vec<(K, T)>,
    /// The number of cache misses.
    pub(crate) misses: u64,
}

impl<T: Copy, K: Copy + PartialEq> ShapeMemo<T, K> {
    pub(crate) const fn new() -> Self {
        ShapeMemo { known: Vec::new(), misses: 0 }
    }

    /// The cached value for `shape`, computed with `answer` on a miss.
    pub(crate) fn get(&mut self, shape: &K, answer: impl FnOnce() -> T) -> T {
        if let Some(&(_, known)) = self.known.iter().find(|(known, _)| known == shape) {
            return known;
        }
        let new = answer();
        self.misses += 1;
        if self.known.len() < SHAPES_MAX && shortcuts::are_on() {
            self.known.push((*shape, new));
        }
        new
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_model::Resources;

    #[test]
    fn equal_shapes_are_cached_and_a_full_cache_still_gives_correct_results() {
        let shape = |tasks| Shape::Tasks { tasks, per_task: Resources::cpus(1) };
        let mut memo = ShapeMemo::new();
        let mut asked = 0;
        for tasks in (0..100).chain(0..100) {
            let answer = memo.get(&shape(tasks), || {
                asked += 1;
                tasks * 2
            });
            assert_eq!(answer, tasks * 2);
        }
        assert_eq!(asked, 200 - SHAPES_MAX);
    }
}
