//! Checks that the keys of a step fit together, and that the steps it names exist.

use switchyard_actions::pace::{FASTEST, SLOWEST};

use super::file::Step;
use super::intents::is_allowed;
use super::{Diagram, Lab, Stage};

impl Lab {
    fn is_within_experiment(&self, id: &str) -> bool {
        self.index_of(id)
            .and_then(|index| self.steps[index].stage())
            .is_some_and(|stage| stage != Stage::Setup)
    }

    pub(super) fn check_step(&self, index: usize, step: &Step) -> Result<(), String> {
        let buttons = || step.answers.iter().chain(&step.buttons);
        let targets =
            buttons().filter_map(|button| button.then.as_ref()).chain(&step.then).chain(&step.resume);
        let mut targets = targets.chain(step.branches.iter().map(|(_, id)| id));
        if let Some(id) = targets.clone().find(|id| self.index_of(id).is_none()) {
            return Err(format!("there is no step \"{id}\"; choose one of {}", self.step_ids().join(", ")));
        }
        if step.run.as_ref().is_some_and(|run| !(SLOWEST..=FASTEST).contains(&run.speed)) {
            return Err(format!("\"speed\" must be between {SLOWEST} and {FASTEST}"));
        }
        let is_last = index + 1 == self.steps.len();
        let problem = if self.index_of(&step.id) != Some(index) {
            "another step has the same id; step ids must be unique"
        } else if !step.all_intents().all(is_allowed) {
            "\"do\" contains an intent that a lab can't send; see docs/reference/labs.md for the allowed intents"
        } else if targets.any(|id| self.is_within_experiment(id)) {
            "a step can't lead to the middle of an experiment; name the step that has the \"experiment\""
        } else if step.answers.iter().any(|answer| answer.reply.is_none() && answer.then.is_none()) {
            "an answer has no reply; add \"reply\", or use \"then\" to name a step that responds to it"
        } else if is_last && (step.run.is_some() || buttons().next().is_some()) {
            "the last step can't have \"run\", answers or buttons; add a closing step after it"
        } else if step.start_at.is_some() && step.resume.is_some() {
            "\"start_at\" and \"resume\" can't be used together; remove one"
        } else if self.sweep.is_none() && step.diagram.as_ref().is_some_and(Diagram::needs_sweep) {
            "the \"slider\", \"curve\" and \"bars\" diagrams show the lab's \"sweep\"; add one"
        } else if step.run.as_ref().is_some_and(|run| run.free && !run.pauses.is_empty()) {
            "\"pauses\" and \"free\" can't be used together; remove one"
        } else if step.columns.is_some() && step.run.is_some() {
            "\"columns\" and \"run\" can't be used together; move the comparison to its own step"
        } else {
            return step.activities.iter().try_for_each(|activity| activity.check(self, step, is_last));
        };
        Err(problem.to_owned())
    }
}
