//! Time divided into segments, each with a set of reserved nodes.

use switchyard_model::{NodeId, SimTime};

use super::bits;

/// Segments that cover all time. The reserved nodes only change at a segment boundary.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Segments {
    /// The number of `u64` words in one bit set of nodes.
    words: usize,
    begins: Vec<SimTime>,
    /// The bit sets of reserved nodes, one per segment.
    kept: Vec<u64>,
    /// The number of unreserved nodes in each segment.
    left: Vec<u32>,
    /// A reused buffer for the nodes being reserved.
    chosen: Vec<u64>,
}

impl Segments {
    /// Removes all reservations.
    pub(super) fn clear(&mut self, nodes: usize) {
        self.words = nodes.div_ceil(64);
        self.begins.clear();
        self.begins.push(SimTime::ZERO);
        self.kept.clear();
        self.kept.resize(self.words, 0);
        self.left.clear();
        self.left.push(u32::try_from(nodes).unwrap_or(u32::MAX));
    }

    /// The start time of a segment, or `None` if the index is out of range.
    pub(super) fn begin(&self, segment: usize) -> Option<SimTime> {
        self.begins.get(segment).copied()
    }

    /// The index of the segment that contains `time`.
    pub(super) fn at(&self, time: SimTime) -> usize {
        self.begins.partition_point(|begin| *begin <= time).saturating_sub(1)
    }

    /// The index of the segment that contains `time`, searching forward from index `first`.
    pub(super) fn at_or_after(&self, first: usize, time: SimTime) -> usize {
        let later = self.begins.get(first + 1..).unwrap_or_default();
        first + later.iter().take_while(|begin| **begin <= time).count()
    }

    /// The nodes that are reserved in a segment.
    pub(super) fn kept(&self, segment: usize) -> &[u64] {
        let from = segment * self.words;
        self.kept.get(from..from + self.words).unwrap_or_default()
    }

    /// The first segment from `segment` on that has at least `nodes` unreserved nodes.
    pub(super) fn next_with(&self, segment: usize, nodes: u32) -> Option<usize> {
        let left = self.left.get(segment..)?;
        Some(segment + left.iter().position(|left| *left >= nodes)?)
    }

    /// Whether a segment has fewer than `nodes` unreserved nodes.
    pub(super) fn is_short(&self, segment: usize, nodes: u32) -> bool {
        self.left.get(segment).is_some_and(|left| *left < nodes)
    }

    /// Reserves nodes from `from` to `to`.
    pub(super) fn keep(&mut self, nodes: impl IntoIterator<Item = NodeId>, from: SimTime, to: SimTime) {
        self.chosen.clear();
        self.chosen.resize(self.words, 0);
        nodes.into_iter().for_each(|node| bits::insert(&mut self.chosen, node.index()));
        let (first, last) = (self.split(from), self.split(to));
        // Most jobs have few nodes, so update only the range of bit set words that contains them.
        let low = self.chosen.iter().position(|word| *word != 0).unwrap_or(0);
        let high = self.chosen.iter().rposition(|word| *word != 0).map_or(0, |last| last + 1);
        let chosen = self.chosen.get(low..high).unwrap_or_default();
        for segment in first..last {
            let range = segment * self.words + low..segment * self.words + high;
            if let (Some(kept), Some(left)) = (self.kept.get_mut(range), self.left.get_mut(segment)) {
                *left = left.saturating_sub(bits::add_all(kept, chosen));
            }
        }
    }

    /// Splits the segment that contains `at` if needed, and returns the index of the segment that begins at `at`.
    fn split(&mut self, at: SimTime) -> usize {
        let segment = self.at(at);
        if self.begins.get(segment) == Some(&at) {
            return segment;
        }
        let (from, to) = (segment * self.words, (segment + 1) * self.words);
        self.begins.insert(segment + 1, at);
        self.left.insert(segment + 1, self.left.get(segment).copied().unwrap_or_default());
        // Shift the later sets by one, and duplicate this segment's set into the gap.
        let end = self.kept.len();
        self.kept.resize(end + self.words, 0);
        self.kept.copy_within(to..end, to + self.words);
        self.kept.copy_within(from..to, to);
        segment + 1
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn nodes_are_reserved_for_an_interval() {
        let at = SimTime::from_secs;
        let mut segments = Segments::default();
        segments.clear(70);
        segments.keep([NodeId(0), NodeId(69)], at(10), at(30));
        segments.keep([NodeId(1)], at(20), at(40));
        let begins: Vec<_> = (0..).map_while(|segment| segments.begin(segment)).collect();
        assert_eq!(begins, [0, 10, 20, 30, 40].map(at));
        let kept: Vec<Vec<usize>> =
            (0..5).map(|segment| bits::iter(segments.kept(segment)).collect()).collect();
        assert_eq!(kept, [vec![], vec![0, 69], vec![0, 1, 69], vec![1], vec![]]);
        assert_eq!((segments.at(at(19)), segments.at(at(20))), (1, 2));
        assert_eq!(segments.next_with(1, 68), Some(1));
        assert_eq!(segments.next_with(1, 69), Some(3));
        assert_eq!(segments.next_with(0, 71), None);
        assert!(segments.is_short(2, 68) && !segments.is_short(2, 67));
        // Reserving a node twice counts it once.
        segments.keep([NodeId(0)], at(0), at(30));
        assert!(segments.is_short(2, 68) && !segments.is_short(2, 67));
        assert!(segments.is_short(0, 70) && !segments.is_short(0, 69));
    }
}
