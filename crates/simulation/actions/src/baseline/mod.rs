//! The baseline: the same run without the user's last action. The page can also leave out all of them ([`Reference`]).
//!
//! An action (`act` in names) includes all commands issued at the same time, such as the four that kill a
//! rack. A [`Replayer`] simulates both runs in a web worker. [`Difference`] holds their metrics, for the page
//! and for `switchyard run --baseline`, and [`BaselineView`] turns them into text.

mod difference;
mod reference;
mod replayer;
mod swap;
mod tally;
mod view;
mod waits;

pub use difference::{Course, Difference, Point, SETTLING};
pub use reference::Reference;
pub use replayer::{Effect, Replayer, Reply, Request};
pub use swap::{Swap, undo};
use switchyard_model::SharedSort;
pub use switchyard_sim::Load;
use switchyard_sim::{Intervention, Scenario, World};
pub use tally::{tally_hours_row, tally_row, tally_rows};
pub use view::{BaselineView, Row, act_name, run_names};

/// The user's interventions, excluding those that the scenario schedules.
pub fn visitor_acts(world: &World, scenario: &Scenario) -> Vec<Intervention> {
    let mut planned: Vec<_> = scenario.interventions.iter().collect();
    planned.shared_sort_by_key(|one| one.at);
    let mut planned = planned.into_iter().peekable();
    // Scheduled interventions appear in this order unless rejected, and precede manual ones at the same time.
    let by_hand = |done: &&Intervention| {
        !std::iter::from_fn(|| planned.next_if(|one| one.at <= done.at)).any(|one| one == *done)
    };
    world.interventions().iter().filter(by_hand).cloned().collect()
}

/// Splits interventions, sorted by time, into the earlier ones and those of the last action.
pub fn split_last_act(all: &[Intervention]) -> (&[Intervention], &[Intervention]) {
    let last = all.last().map(|last| last.at);
    all.split_at(all.partition_point(|one| Some(one.at) < last))
}

#[cfg(test)]
mod tests;
