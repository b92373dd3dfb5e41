//! A slider shows only the values that the student has tried, until they ask for the answer.

use switchyard_actions::intent::LabIntent;

use super::challenge::SKIP;
use super::{Control, Diagram, LabView, Move, Player, SLIDER};

/// The setting number with which `LabIntent::Set` reveals the whole curve.
const REVEAL: usize = 101;

impl Player {
    /// Hides the results that the student hasn't tried, and says whether the latest try meets the goal.
    pub(super) fn add_tries(&self, view: &mut LabView) {
        let (Some(sweep), Some(shown), Some(Diagram::Slider)) =
            (&self.lab.sweep, &mut view.sweep, &view.diagram)
        else {
            return;
        };
        let has_set = |setting, value| self.path.contains(&Move::Press(LabIntent::Set(setting, value)));
        if has_set(REVEAL, 0) {
            if let Some(answer) = &shown.answer {
                view.text.clone_from(answer);
            }
            return;
        }
        shown.best = None;
        for (index, point) in shown.points.iter_mut().enumerate() {
            point.is_hidden = ![sweep.start(), self.slider].contains(&index) && !has_set(SLIDER, index);
            point.result.take_if(|_| point.is_hidden);
        }
        if !sweep.has_goal() {
            view.buttons.insert(0, Control::staying("Show the answer", LabIntent::Set(REVEAL, 0)));
            return;
        }
        let is_met =
            shown.points.iter().filter_map(|point| point.result.as_ref()).any(|result| result.meets_goal);
        let latest = shown.points[self.slider].result.clone().filter(|_| has_set(SLIDER, self.slider));
        view.lead_with(latest.as_ref().and_then(|result| result.verdict.as_ref()));
        if !is_met && self.step().buttons.is_empty() && !view.is_last {
            view.buttons = vec![Control::new(SKIP, LabIntent::Next)];
        }
    }
}
