//! What a lab's card shows.

use switchyard_sim::World;

use super::LabIntent;
use super::file::{Button, Measured};
use super::player::Player;
use crate::intent::Intent;
use crate::keymap::key_for;
use crate::scene_state::Thing;

/// A button of the card.
#[derive(Clone, Debug, PartialEq)]
pub struct Control {
    pub text: String,
    pub intent: Intent,
    /// The key that does the same.
    pub key: Option<String>,
    /// The one thing that is asked for; among the options of a setting, the one that is set.
    pub is_main: bool,
    /// Whether it ends the step.
    pub leads_on: bool,
}

impl Control {
    pub(super) fn new(text: &str, intent: LabIntent) -> Self {
        Control {
            text: text.to_owned(),
            intent: Intent::Lab(intent),
            key: None,
            is_main: false,
            leads_on: true,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct LabView {
    pub title: String,
    /// The step's id.
    pub step: String,
    pub text: String,
    /// In small letters, below the text.
    pub hint: &'static str,
    pub answers: Vec<Control>,
    pub buttons: Vec<Control>,
    /// The visitor's answer, and the reply to it.
    pub reply: Option<(String, String)>,
    /// Heads of the table's columns after the first.
    pub columns: Vec<String>,
    pub rows: Vec<Vec<String>>,
    /// Each with whether it is met.
    pub goals: Vec<(String, bool)>,
    pub settings: Vec<(String, Vec<Control>)>,
    pub measured: Option<Measured>,
    pub pointers: Vec<(Thing, String)>,
    /// How much of the step's time has passed, from 0 to 1.
    pub progress: Option<f32>,
    /// That the scene doesn't show the step, and the way back.
    pub note: Option<(&'static str, Control)>,
    pub shows_baseline: bool,
    pub can_go_back: bool,
    pub is_last: bool,
    /// Whether the terminal should get more room.
    pub needs_terminal: bool,
}

impl LabView {
    /// What a screen reader is told of this card after `before`: a new step, a goal that is met, or the note.
    pub fn news(&self, before: Option<&LabView>) -> Option<String> {
        let Some(before) = before.filter(|before| before.step == self.step && before.title == self.title)
        else {
            return Some(self.reply.as_ref().map_or_else(
                || self.text.clone(),
                |(answer, reply)| format!("{} You said: {answer} {reply}", self.text),
            ));
        };
        let met = self.goals.iter().zip(&before.goals).find(|(now, then)| now.1 && !then.1);
        let note = self.note.as_ref().filter(|_| before.note.is_none());
        met.map(|((goal, _), _)| format!("Met: {goal}.")).or(note.map(|(words, _)| (*words).to_owned()))
    }
}

impl Player {
    /// The card as the step begins, once it is prepared.
    pub fn view(&self) -> LabView {
        self.view_of(&self.world)
    }

    pub(super) fn view_of(&self, world: &World) -> LabView {
        let (step, facts) = (self.step(), self.facts(world));
        let control = |button: &Button, intent| Control {
            key: if let [only] = &button.intents[..] { key_for(only) } else { None },
            leads_on: !button.stay,
            ..Control::new(&button.text.fill(facts), intent)
        };
        let guess =
            self.guess.filter(|_| step.reply).map(|(step, number)| &self.lab.steps[step].answers[number]);
        let mut view = LabView {
            title: self.lab.title.clone(),
            step: step.id.clone(),
            text: step.text.fill(facts),
            answers: step
                .answers
                .iter()
                .zip(0..)
                .map(|(answer, n)| control(answer, LabIntent::Answer(n)))
                .collect(),
            buttons: step
                .buttons
                .iter()
                .zip(0..)
                .map(|(button, n)| control(button, LabIntent::Press(n)))
                .collect(),
            reply: guess
                .and_then(|answer| Some((answer.text.fill(facts), answer.reply.as_ref()?.fill(facts)))),
            rows: step.rows.iter().map(|(label, value)| vec![label.clone(), value.fill(facts)]).collect(),
            goals: step.goals.iter().map(|(text, goal)| (text.fill(facts), goal.holds(facts))).collect(),
            measured: self.lab.measured.as_ref().filter(|_| self.is_last()).cloned(),
            pointers: step.point.iter().map(|(thing, text)| (*thing, text.fill(facts))).collect(),
            shows_baseline: step.run.as_ref().is_some_and(|run| run.baseline),
            is_last: self.is_last(),
            needs_terminal: self.lab.large_terminal,
            progress: step.run.as_ref().map(|_| 0.0),
            ..LabView::default()
        };
        self.add_second_column(&mut view);
        self.add_tuning(&mut view);
        self.add_way_on(&mut view);
        view
    }

    fn add_second_column(&self, view: &mut LabView) {
        let (Some((with, without)), Some(other)) = (&self.step().columns, &self.ahead) else { return };
        view.columns = vec![with.clone(), without.clone()];
        for (row, (_, value)) in view.rows.iter_mut().zip(&self.step().rows) {
            row.push(if other.is_done { value.fill(self.facts(&other.world)) } else { String::new() });
        }
    }

    fn add_tuning(&self, view: &mut LabView) {
        let (Some(tuning), Some((now, first))) = (&self.step().tuning, &self.trials) else { return };
        for (setting, (label, options)) in tuning.settings.iter().enumerate() {
            let controls = options.iter().enumerate().map(|(option, (text, _))| Control {
                is_main: now.chosen[setting] == option,
                leads_on: false,
                ..Control::new(text, LabIntent::Set(setting, option))
            });
            view.settings.push((label.clone(), controls.collect()));
        }
        view.columns = vec!["now".to_owned(), "at first".to_owned()];
        view.rows = tuning.table(now, first);
        view.goals.push(tuning.goal(now));
    }

    /// Every step but the last has a button that leads on.
    fn add_way_on(&self, view: &mut LabView) {
        let step = self.step();
        let ways = step.buttons.iter().filter(|button| !button.stay).count();
        // Among three or more, a gold one would give the choice away.
        if let Some(first) = view.buttons.iter_mut().find(|button| button.leads_on) {
            first.is_main = (1..=2).contains(&ways) && !step.is_free();
        }
        let (text, is_main) = match &step.run {
            _ if ways > 0 || view.is_last => return,
            Some(_) => ("Skip ahead", false),
            None if !step.answers.is_empty() => ("Just show me", false),
            None if step.tuning.is_some() && view.goals.iter().any(|(_, is_met)| !is_met) => {
                ("Just tell me", false)
            }
            None => ("Next", true),
        };
        view.buttons.push(Control { is_main, ..Control::new(text, LabIntent::Next) });
    }
}
