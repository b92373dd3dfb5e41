//! The check that a cycle's caches and shortcuts change none of its decisions. Each scheduler's random search calls it.

use switchyard_model::SimTime;
use switchyard_queues::{Decision, Draws, QueueScheduler, Subject};

/// An attempt that a shortcut skips may have used up random numbers, so both cycles need choices that don't depend on them.
struct FirstOption;

impl Draws for FirstOption {
    fn pick(&mut self, _: Subject<'_>, _: usize) -> usize {
        0
    }
}

pub(crate) fn check_next_cycle(scheduler: &QueueScheduler, now: SimTime) {
    let actions =
        |decisions: Vec<Decision>| Vec::from_iter(decisions.into_iter().map(|one| (one.job, one.action)));
    let expected = actions(scheduler.exhaustive_decisions(now, &mut FirstOption));
    assert_eq!(actions(scheduler.clone().cycle(now, &mut FirstOption)), expected);
}
