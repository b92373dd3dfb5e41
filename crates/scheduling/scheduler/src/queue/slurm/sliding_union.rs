//! The nodes that are reserved in any segment of a range that only moves forward. Each segment is read at most twice.

use std::ops::Range;

use super::segments::Segments;

/// The union of the reserved nodes over a sliding range of timeline segments, split into a front and a back part. The
/// union is stored for every suffix of the front part, and for the back part as a whole.
#[derive(Clone, Debug, Default)]
pub(super) struct SlidingUnion {
    front: Range<usize>,
    /// For each segment in `front`, last first: the bit set of nodes reserved from that segment to the end of `front`.
    suffixes: Vec<u64>,
    /// The index just past the last segment that is included in `back`.
    end: usize,
    back: Vec<u64>,
}

impl SlidingUnion {
    /// Clears the cached unions, so that the next range may be anywhere, and the segments may have changed.
    pub(super) const fn reset(&mut self) {
        self.front = 0..0;
    }

    /// Fills `left` with the `usable` nodes that no segment of `range` reserves. Returns how many segments it had to read.
    pub(super) fn subtract(
        &mut self,
        left: &mut [u64],
        usable: &[u64],
        table: &Segments,
        range: Range<usize>,
    ) -> usize {
        let words = left.len();
        let mut read = 0;
        if !self.front.contains(&range.start) || range.end < self.end {
            self.suffixes.clear();
            self.back.clear();
            self.back.resize(words, 0);
            for segment in range.clone().rev() {
                add(&mut self.back, table.kept(segment));
                self.suffixes.extend_from_slice(&self.back);
            }
            self.back.fill(0);
            (self.front, self.end, read) = (range.clone(), range.end, range.len());
        }
        for segment in self.end..range.end {
            add(&mut self.back, table.kept(segment));
            read += 1;
        }
        self.end = range.end;
        let offset = self.front.end.saturating_sub(range.start + 1) * words;
        let front = self.suffixes.get(offset..).unwrap_or_default();
        for (((left, usable), front), back) in left.iter_mut().zip(usable).zip(front).zip(&self.back) {
            *left = usable & !(front | back);
        }
        read
    }
}

fn add(set: &mut [u64], others: &[u64]) {
    set.iter_mut().zip(others).for_each(|(word, others)| *word |= others);
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use switchyard_model::{NodeId, SimTime};

    use super::*;

    proptest! {
        #[test]
        fn it_equals_the_union_of_the_range(
            reservations in prop::collection::vec((0u32..130, 0u64..40, 1u64..10), 0..60),
            moves in prop::collection::vec((0usize..3, 1usize..9), 1..30),
        ) {
            let mut table = Segments::default();
            table.clear(130);
            for (node, from, length) in reservations {
                table.keep([NodeId(node)], SimTime::from_secs(from), SimTime::from_secs(from + length));
            }
            let (count, usable) = (table.at(SimTime::MAX) + 1, [!1, !0, 3]);
            let (mut union, mut start) = (SlidingUnion::default(), 0);
            for (step, length) in moves {
                start = (start + step).min(count - 1);
                let range = start..(start + length).min(count);
                let mut left = [0; 3];
                union.subtract(&mut left, &usable, &table, range.clone());
                let expected = [0, 1, 2]
                    .map(|word| range.clone().fold(usable[word], |left, segment| left & !table.kept(segment)[word]));
                prop_assert_eq!(left, expected);
            }
        }
    }
}
