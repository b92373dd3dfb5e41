//! Numbers a run's branches, and keeps only the recently used ones in memory.
//!
//! Every undo starts a branch, and scripts can return to any of them by its number. An old branch keeps only its
//! interventions, and is replayed when someone returns to it.

use std::sync::Arc;

use switchyard_model::SimTime;
use switchyard_sim::{History, Intervention, World};

use super::Budget;

#[derive(Clone, Debug, Default)]
pub(super) struct Branches {
    /// All branches, by number.
    all: Vec<Entry>,
    /// The number of each of the history's branches.
    loaded: Vec<usize>,
    switches: u64,
}

#[derive(Clone, Debug)]
struct Entry {
    name: Arc<str>,
    forked_at: Option<SimTime>,
    /// The value of `switches` when it last became current.
    last_used: u64,
    /// While it isn't loaded, its interventions and the time that it had reached.
    unloaded: Option<(Vec<Intervention>, SimTime)>,
}

impl Branches {
    pub(super) fn names(&self) -> Vec<Arc<str>> {
        self.all.iter().map(|entry| entry.name.clone()).collect()
    }

    pub(super) fn current(&self, history: &History) -> usize {
        self.loaded[history.current()]
    }

    pub(super) fn forked_at(&self, history: &History) -> Option<SimTime> {
        self.all[self.current(history)].forked_at
    }

    pub(super) fn world<'a>(&self, history: &'a History, number: usize) -> Option<&'a World> {
        Some(history.branches()[self.index_of(number)?].world())
    }

    /// Gives the next number to the branch that the history has just started.
    pub(super) fn add_current(&mut self, history: &mut History) {
        let branch = &history.branches()[history.current()];
        let forked_at = branch.left().map(|fork| fork.at);
        self.loaded.push(self.all.len());
        self.all.push(Entry { name: branch.name().into(), forked_at, last_used: 0, unloaded: None });
        self.use_current(history);
    }

    /// Returns `false` if no branch has this number.
    pub(super) fn switch_to(&mut self, history: &mut History, number: usize) -> bool {
        let Some(entry) = self.all.get_mut(number) else { return false };
        if let Some((done, end)) = entry.unloaded.take() {
            let is_rebuilt = history.rebuild_branch(&entry.name, &done, end);
            debug_assert!(is_rebuilt, "every branch begins at the history's start");
            self.loaded.extend(is_rebuilt.then_some(number));
        } else if let Some(index) = self.index_of(number) {
            history.switch_to(index);
        }
        self.use_current(history);
        true
    }

    fn index_of(&self, number: usize) -> Option<usize> {
        self.loaded.iter().position(|&loaded| loaded == number)
    }

    /// Marks the current branch as used, and unloads the least recently used one if there are too many.
    fn use_current(&mut self, history: &mut History) {
        self.switches += 1;
        self.all[self.loaded[history.current()]].last_used = self.switches;
        let oldest = (1..self.loaded.len()).min_by_key(|&index| self.all[self.loaded[index]].last_used);
        if let Some(index) = oldest.filter(|_| self.loaded.len() > Budget::of(history.world()).branches) {
            let world = history.branches()[index].world();
            self.all[self.loaded.remove(index)].unloaded =
                Some((world.interventions().to_vec(), world.now()));
            let is_removed = history.remove_branch(index);
            debug_assert!(is_removed, "the current branch is the most recently used");
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use proptest::prelude::*;
    use switchyard_model::SimDuration;
    use switchyard_sim::Command;

    use super::*;
    use crate::testing::{job, world};
    use crate::timeline::Timeline;

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(6))]

        #[test]
        fn unloaded_branches_match_a_history_that_keeps_them_all(
            moves in prop::collection::vec((0..40_usize, 0..3_u64, 1..100_u64, any::<bool>()), 30),
        ) {
            let start = world(4, vec![job(1, "a", 100, 600, 3), job(2, "a", 300, 600, 2)], 0);
            let mut expected = History::new("", start.clone(), SimDuration::from_secs(20), usize::MAX);
            let mut time = Timeline::new(start);
            for (step, (branch, minutes, percent, undoes)) in moves.into_iter().enumerate() {
                time.switch_to(branch);
                expected.switch_to(branch);
                let end = time.world().now().max(SimTime::from_secs(60)) + SimDuration::from_secs(60 * minutes);
                time.run_until(end, u64::MAX, 60.0);
                expected.run_until(end, u64::MAX);
                prop_assert_eq!(time.world().digest(), expected.world().digest());

                let past = SimTime::from_micros(end.as_micros() * percent / 100);
                time.seek(past);
                prop_assert_eq!(time.world().digest(), expected.at(past).digest());
                if undoes && let Some(kept) = expected.world().interventions().len().checked_sub(1) {
                    time.branch_before(kept, "");
                    expected.branch_before("", kept);
                } else {
                    time.apply(Command::SetBackfill(step % 2 == 0), "").unwrap();
                    expected.branch("", past, Command::SetBackfill(step % 2 == 0)).unwrap();
                }
                prop_assert_eq!(time.branch(), expected.current());
                prop_assert!(time.history().branches().len() <= Budget::of(time.world()).branches);
            }
        }
    }
}
