//! The baseline: the same run without the visitor's last act, and what differs.
//!
//! An *act* is all that was done at one moment: killing a rack is four commands. A [`Replayer`] runs both courses, in a web worker;
//! [`Difference`] has their figures, for the page and for `switchyard run --baseline`; [`BaselineView`] words them.

mod difference;
mod load;
mod replayer;
mod swap;
mod tally;
mod view;
mod waits;

pub use difference::{Course, Difference, Point};
pub use load::Load;
pub use replayer::{Replayer, Reply, Request};
pub use swap::{Swap, undo};
use switchyard_model::SharedSort;
use switchyard_sim::{Intervention, Scenario, World};
pub use tally::{tally_hours_row, tally_row, tally_rows};
pub use view::{BaselineView, Row, act_name};

/// What was done to a world apart from what its scenario plans.
pub fn visitor_acts(world: &World, scenario: &Scenario) -> Vec<Intervention> {
    let mut planned: Vec<_> = scenario.interventions.iter().collect();
    planned.shared_sort_by_key(|one| one.at);
    let mut planned = planned.into_iter().peekable();
    // What is planned comes in this order, unless it is refused, and within a moment before what is done by hand.
    let by_hand = |done: &&Intervention| {
        !std::iter::from_fn(|| planned.next_if(|one| one.at <= done.at)).any(|one| one == *done)
    };
    world.interventions().iter().filter(by_hand).cloned().collect()
}

/// Splits interventions, which are in order of time, into the earlier ones and the last act.
pub fn split_last_act(all: &[Intervention]) -> (&[Intervention], &[Intervention]) {
    let last = all.last().map(|last| last.at);
    all.split_at(all.partition_point(|one| Some(one.at) < last))
}

#[cfg(test)]
mod tests;
