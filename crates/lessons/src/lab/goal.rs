//! Checks a step's goals against the world.

use switchyard_sim::World;

use super::Player;

impl Player {
    /// The goals of the current step, each with whether it is met: those that the lab file lists, then that of a tuning step.
    pub(super) fn goals(&self, world: &World) -> Vec<(String, bool)> {
        let (step, facts) = (self.step(), self.facts(world));
        let mut goals: Vec<_> =
            step.goals.iter().map(|(text, goal)| (text.fill(facts), goal.holds(facts))).collect();
        if let (Some(tuning), Some((trial, _))) = (&step.tuning, &self.trials) {
            goals.push(tuning.goal(trial));
        }
        goals
    }
}
