//! Shows the baseline in the scene, as a timeline branch paired with the branch that has the action.

use switchyard_model::SimTime;
use switchyard_sim::{Intervention, Scenario};

use super::{act_name, split_last_act, visitor_acts};
use crate::timeline::Timeline;

/// The two branches that were most recently swapped.
#[derive(Clone, Debug)]
pub struct Swap {
    with: usize,
    without: usize,
    /// The user's actions, up to and including the one that the baseline omits.
    pub acts: Vec<Intervention>,
    /// When the swap happened. The displayed branch has to catch up to this time.
    pub at: SimTime,
}

impl Swap {
    /// Whether the scene shows the unmodified baseline, at or after the time of the action.
    pub fn shows_baseline(&self, time: &Timeline, scenario: &Scenario) -> bool {
        time.branch() == self.without
            && self.acts.last().is_some_and(|act| act.at <= time.world().now())
            && self.is_untouched(time, scenario)
    }

    fn is_untouched(&self, time: &Timeline, scenario: &Scenario) -> bool {
        let world = time.world_of(self.without);
        world.is_some_and(|world| visitor_acts(world, scenario) == split_last_act(&self.acts).0)
    }

    /// Switches between the run and its baseline, as close to `at` as possible. Does nothing if there is no action.
    pub fn toggle(
        last: Option<&Swap>,
        time: &mut Timeline,
        scenario: &Scenario,
        at: SimTime,
    ) -> Option<Swap> {
        let swap = if let Some(last) = last.filter(|last| last.shows_baseline(time, scenario)) {
            time.switch_to(last.with);
            Swap { at, ..last.clone() }
        } else {
            let (acts, with) = (visitor_acts(time.world(), scenario), time.branch());
            let act = split_last_act(&acts).1;
            act.first()?;
            if let Some(last) = last.filter(|last| last.acts == acts && last.is_untouched(time, scenario)) {
                time.switch_to(last.without);
            } else {
                branch_without(time, act);
            }
            Swap { with, without: time.branch(), acts, at }
        };
        time.seek(at);
        Some(swap)
    }
}

/// Goes back to just before the visitor's last action, on a new branch. Returns whether there was one.
pub fn undo(time: &mut Timeline, scenario: &Scenario) -> bool {
    let acts = visitor_acts(time.world(), scenario);
    branch_without(time, split_last_act(&acts).1);
    !acts.is_empty()
}

fn branch_without(time: &mut Timeline, act: &[Intervention]) {
    let Some(first) = act.first() else { return };
    // At equal times, the scenario's interventions precede the user's.
    let before = time.world().interventions().partition_point(|one| one.at <= first.at) - act.len();
    time.branch_before(before, &act_name(time.world().fleet(), act)[1]);
}
