//! Records freed capacity, so that each pending job only has to be checked against that.

use switchyard_model::{NodeId, Resources, SimTime};

/// An interval in which capacity was freed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Piece {
    /// The node. Unused when the timetable only tracks totals.
    pub(super) node: NodeId,
    pub(super) from: SimTime,
    pub(super) until: SimTime,
}

/// The intervals of freed capacity (pieces) recorded since the last walk through the queue began. They are numbered
/// consecutively, so each job can record how far it has checked.
#[derive(Clone, Debug, Default)]
pub(super) struct FreedCapacity {
    pieces: Vec<Piece>,
    /// The sequence number of `pieces[0]`.
    first: u64,
}

impl FreedCapacity {
    /// The sequence number for the next record of freed capacity.
    pub(super) const fn next(&self) -> u64 {
        self.first + self.pieces.len() as u64
    }

    /// Records that these nodes were freed during [from, until).
    pub(super) fn add_all(&mut self, from: SimTime, until: SimTime, on: &[(NodeId, Resources)]) {
        if on.is_empty() {
            self.pieces.push(Piece { node: NodeId(0), from, until });
        }
        on.iter().for_each(|(node, _)| self.pieces.push(Piece { node: *node, from, until }));
    }

    /// The capacity freed since sequence number `from`.
    pub(super) fn since(&self, from: u64) -> &[Piece] {
        let skip = usize::try_from(from.saturating_sub(self.first)).unwrap_or(usize::MAX);
        self.pieces.get(skip..).unwrap_or_default()
    }

    /// Drops the records of freed capacity before sequence number `number`, which every job has already checked.
    pub(super) fn forget_before(&mut self, number: u64) {
        let known = usize::try_from(number.saturating_sub(self.first)).unwrap_or(usize::MAX);
        self.pieces.drain(..known.min(self.pieces.len()));
        self.first = self.first.max(number);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_job_sees_only_newly_freed_capacity() {
        let mut freed_capacity = FreedCapacity::default();
        (1..=4).for_each(|until| freed_capacity.add_all(SimTime::ZERO, SimTime::from_secs(until), &[]));
        freed_capacity.forget_before(2);
        assert_eq!(freed_capacity.since(2)[0].until, SimTime::from_secs(3));
        assert_eq!(
            (freed_capacity.since(3).len(), freed_capacity.since(9).len(), freed_capacity.next()),
            (1, 0, 4)
        );
        freed_capacity.forget_before(7);
        assert_eq!((freed_capacity.next(), freed_capacity.since(0).len()), (7, 0));
    }
}
