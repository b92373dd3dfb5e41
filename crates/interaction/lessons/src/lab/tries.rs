//! A slider shows only the values that the student has tried, until they ask for the answer.

use switchyard_controls::intent::LabIntent;

use super::{Adjustment, Control, LabView, Phrase, Player};

impl Player {
    /// Hides the results that the student hasn't tried, and says whether the latest try meets the goal.
    pub(super) fn add_tries(&self, view: &mut LabView) {
        let (Some(sweep), Some(shown)) = (&self.lab.sweep, &mut view.sweep) else {
            return;
        };
        let has_made = |adjustment| self.path.iter().any(|one| one.adjustment() == Some(adjustment));
        if has_made(Adjustment::Reveal) {
            if let Some(answer) = &shown.answer {
                view.text.clone_from(answer);
            }
            return;
        }
        shown.best = None;
        for (index, point) in shown.points.iter_mut().enumerate() {
            point.is_hidden =
                ![sweep.start(), self.slider].contains(&index) && !has_made(Adjustment::Slide(index));
            point.result.take_if(|_| point.is_hidden);
        }
        if !sweep.has_goal() {
            let reveal = Control::saying(Phrase::ShowAnswer, Adjustment::Reveal.intent());
            view.buttons.insert(0, Control { leads_on: false, ..reveal });
            return;
        }
        let is_met =
            shown.points.iter().filter_map(|point| point.result.as_ref()).any(|result| result.meets_goal);
        let latest =
            shown.points[self.slider].result.clone().filter(|_| has_made(Adjustment::Slide(self.slider)));
        view.lead_with(latest.as_ref().and_then(|result| result.verdict.as_ref()));
        view.goal_met = latest.filter(|result| result.verdict.is_some()).map(|result| result.meets_goal);
        if !is_met && self.step().buttons.is_empty() && !view.is_last {
            view.buttons = vec![Control::saying(Phrase::SkipChallenge, LabIntent::Next)];
        }
    }
}
