//! Shows the baseline in the scene: it becomes a branch of the timeline, paired with the branch that has the act.

use switchyard_model::SimTime;
use switchyard_sim::{Intervention, Scenario};

use super::{act_name, split_last_act, visitor_acts};
use crate::timeline::Timeline;

/// The two branches that changed places last.
#[derive(Clone, Debug)]
pub struct Swap {
    with: usize,
    without: usize,
    /// All acts of the first, up to the one that the second lacks.
    pub acts: Vec<Intervention>,
    /// The moment at which they changed places. The branch that is shown has to catch up with it.
    pub at: SimTime,
}

impl Swap {
    /// Whether the baseline is shown, after the act, with nothing done to it.
    pub fn shows_baseline(&self, time: &Timeline, scenario: &Scenario) -> bool {
        time.history().current() == self.without
            && self.acts.last().is_some_and(|act| act.at <= time.world().now())
            && self.is_untouched(time, scenario)
    }

    fn is_untouched(&self, time: &Timeline, scenario: &Scenario) -> bool {
        let branch = time.history().branches().get(self.without);
        branch.is_some_and(|branch| visitor_acts(branch.world(), scenario) == split_last_act(&self.acts).0)
    }

    /// Goes over to the other course, as near to `at` as that has come. Nothing if no act has been done.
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
            let (acts, with) = (visitor_acts(time.world(), scenario), time.history().current());
            let act = split_last_act(&acts).1;
            act.first()?;
            if let Some(last) = last.filter(|last| last.acts == acts && last.is_untouched(time, scenario)) {
                time.switch_to(last.without);
            } else {
                branch_without(time, act);
            }
            Swap { with, without: time.history().current(), acts, at }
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
    // At one moment, what the scenario plans comes before what the visitor does.
    let before = time.world().interventions().partition_point(|one| one.at <= first.at) - act.len();
    time.branch_before(before, &act_name(time.world().fleet(), act)[1]);
}
