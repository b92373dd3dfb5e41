//! Keeps a history within its limits, by dropping the copies that are least likely to be missed.

use switchyard_model::SimTime;

use super::{Branch, Checkpoint, History};
use crate::world::World;

/// A memory limit leaves at least this many copies besides the first of each branch, so that a very large cluster can
/// still be rewound.
const MIN_COPIES: usize = 4;
/// Under a memory limit, copies are denser only in the last 1/64 of the run. The others are evenly spaced, which makes
/// the slowest seek as fast as it can be.
const RECENT_SHARE: u64 = 64;
/// Copies that don't lead to the current world are this many times further apart.
const ABANDONED_SPACING: u64 = 8;

impl Branch {
    /// Updates the weight of a copy, which depends on the one after it.
    pub(super) fn weigh(&mut self, index: usize) {
        let next = self.copies.get(index + 1).map_or(&self.world, |next| &next.world);
        self.copies[index].weight = self.copies[index].world.weight_beside(next);
    }
}

impl History {
    /// Limits the history's [weight](Self::weight) to about this many bytes, by thinning out its copies.
    ///
    /// Every branch keeps its first copy and its latest state, so many branches can exceed the limit.
    pub fn keep_within(&mut self, bytes: usize) {
        self.max_bytes = Some(bytes);
        self.thin_out();
    }

    /// The approximate bytes that the history takes in addition to the current world.
    pub fn weight(&self) -> usize {
        self.weight_of_branches().saturating_add(self.weight_of_copies())
    }

    /// What thinning can free.
    fn weight_of_copies(&self) -> usize {
        let copies = self.branches.iter().flat_map(|branch| &branch.copies[1..]);
        copies.map(|copy| copy.weight).fold(0, usize::saturating_add)
    }

    /// What thinning can't free: the first copy and the latest state of each branch.
    fn weight_of_branches(&self) -> usize {
        let weights = self.branches.iter().enumerate().map(|(index, branch)| {
            let nearest = &self.branches[self.last_child(index).unwrap_or(index)].copies[0].world;
            let latest = if index == self.current { 0 } else { branch.world.weight_beside(nearest) };
            branch.copies[0].weight + latest
        });
        weights.fold(0, usize::saturating_add)
    }

    /// The branch that shares the most of this one's past.
    pub(super) fn last_child(&self, parent: usize) -> Option<usize> {
        let forks = self.branches.iter().enumerate().filter_map(|(index, branch)| {
            let fork = branch.left.filter(|fork| fork.branch == parent)?;
            Some((fork.at, branch.copies[0].world.interventions().len(), index))
        });
        forks.max().map(|(.., index)| index)
    }

    /// The bytes left for the copies. Thinning changes it, because a first copy shares less with a later neighbor.
    fn room_for_copies(&self) -> usize {
        // A few heavy branches must not leave the current one without copies.
        self.max_bytes.map_or(usize::MAX, |max| max - self.weight_of_branches().min(max / 2))
    }

    pub(super) fn thin_out(&mut self) {
        while self.copies() > self.most
            || self.copies() > self.branches.len() + MIN_COPIES
                && self.weight_of_copies() > self.room_for_copies()
        {
            let Some((branch, copy)) = self.most_dispensable() else { return };
            self.branches[branch].copies.remove(copy);
            self.branches[branch].weigh(copy - 1);
        }
    }

    /// The branch and index of the copy that would leave the smallest gap, relative to its age.
    fn most_dispensable(&self) -> Option<(usize, usize)> {
        let now = self.world().now();
        let span = now.since(self.start().now()).as_micros();
        let max_age = if self.max_bytes.is_some() { span / RECENT_SHARE } else { u64::MAX };
        let costs = self.branches.iter().enumerate().flat_map(|(index, branch)| {
            let shared_until = self.shared_until(index);
            // The current branch needs its last copy to know when the next one is due.
            let end = branch.copies.len() - usize::from(index == self.current);
            (1..end).map(move |copy| {
                let at = branch.copies[copy].now();
                let next = branch.copies.get(copy + 1).map_or(branch.world.now(), Checkpoint::now);
                let gap = next.since(branch.copies[copy - 1].now()).as_micros();
                let age = if Some(at) <= shared_until {
                    now.since(at).as_micros().min(max_age)
                } else {
                    span.min(max_age).saturating_mul(ABANDONED_SPACING)
                };
                (gap.saturating_mul(1 << 20) / age.max(1), index, copy)
            })
        });
        costs.min().map(|(_, branch, copy)| (branch, copy))
    }

    /// Up to when this branch is the past of the current world, if it is at all.
    fn shared_until(&self, branch: usize) -> Option<SimTime> {
        if branch == self.current {
            return Some(SimTime::MAX);
        }
        let mut forks =
            std::iter::successors(self.branches[self.current].left, |fork| self.branches[fork.branch].left);
        forks.find(|fork| fork.branch == branch).map(|fork| fork.at)
    }

    /// All stored worlds. Freeing a long history takes time, and this lets the caller spread that out.
    pub fn into_worlds(self) -> impl Iterator<Item = World> {
        let branches = self.branches.into_iter();
        branches.flat_map(|branch| branch.copies.into_iter().map(|copy| copy.world).chain([branch.world]))
    }
}
