//! Caches each node's score for each pod shape, so that only changed nodes are rescored.

use std::collections::BTreeMap;

use super::shape::PodShape;
use crate::shortcuts;

/// Marks a score that hasn't been computed.
const UNKNOWN: i8 = -2;
/// The node has no room for the shape.
const NO_ROOM: i8 = -1;

/// One list of node scores per pod shape.
#[derive(Clone, Debug)]
pub(super) struct ScoreTable {
    nodes: usize,
    /// The shapes that were seen, with their places in `of_shape`.
    ids: BTreeMap<PodShape, usize>,
    of_shape: Vec<Vec<i8>>,
}

impl ScoreTable {
    pub(super) const fn new(nodes: usize) -> ScoreTable {
        ScoreTable { nodes, ids: BTreeMap::new(), of_shape: Vec::new() }
    }

    /// The node scores for a shape, negative where it doesn't fit. Missing ones are computed with `score`,
    /// which returns `None` for a node without room.
    pub(super) fn scores(&mut self, shape: &PodShape, mut score: impl FnMut(usize) -> Option<i64>) -> &[i8] {
        let id = *self.ids.entry(shape.clone()).or_insert_with(|| {
            self.of_shape.push(vec![UNKNOWN; self.nodes]);
            self.of_shape.len() - 1
        });
        let Some(scores) = self.of_shape.get_mut(id) else { return &[] };
        for (at, known) in scores.iter_mut().enumerate() {
            if *known == UNKNOWN || !shortcuts::are_on() {
                *known = score(at).map_or(NO_ROOM, |score| score.clamp(0, 100) as i8);
            }
        }
        scores
    }

    /// Invalidates the scores of the node at `at`.
    pub(super) fn forget(&mut self, at: usize) {
        for scores in &mut self.of_shape {
            if let Some(known) = scores.get_mut(at) {
                *known = UNKNOWN;
            }
        }
    }
}
