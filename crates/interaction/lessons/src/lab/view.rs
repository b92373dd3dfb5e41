//! What a lab's card shows.

use switchyard_actions::operations::Failure;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{BoardIntent, Intent, LabIntent};
use switchyard_controls::keymap::key_for;
use switchyard_controls::scenes::Scene;
use switchyard_model::RackId;
use switchyard_sim::World;

use super::Phrase;
use super::challenge::Task;
use super::diagram::Diagram;
use super::file::{Button, Measured};
use super::player::Player;
use super::sweep::SweepView;

/// A button of the card.
#[derive(Clone, Debug, PartialEq)]
pub struct Control {
    pub text: String,
    /// Set if the lab can replace the text.
    pub phrase: Option<Phrase>,
    pub intent: Intent,
    /// The keyboard shortcut.
    pub key: Option<String>,
    /// Whether this is the primary button, or the selected option of a setting.
    pub is_main: bool,
    /// Whether it ends the step.
    pub leads_on: bool,
    /// Whether it only leads to another try, or needs an answer first. A clicker passes it over.
    pub is_retry: bool,
}

impl Control {
    pub(crate) fn new(text: &str, intent: LabIntent) -> Self {
        Control::sending(text, Intent::Lab(intent))
    }

    pub(super) fn saying(phrase: Phrase, intent: LabIntent) -> Self {
        Control { phrase: Some(phrase), ..Control::new(phrase.english(), intent) }
    }

    /// A control that doesn't end the step.
    pub(crate) fn staying(text: &str, intent: LabIntent) -> Self {
        Control { leads_on: false, ..Control::new(text, intent) }
    }

    pub(crate) fn sending(text: &str, intent: Intent) -> Self {
        Control {
            text: text.to_owned(),
            intent,
            phrase: None,
            key: None,
            is_main: false,
            leads_on: true,
            is_retry: false,
        }
    }
}

/// The closing question, which takes the scene's place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quiz {
    /// The question, once the reply has replaced it in the caption.
    pub question: Option<String>,
    pub choices: Vec<Choice>,
}

/// One answer to the closing question. Both flags are false until the question has been answered or skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub text: String,
    pub is_correct: bool,
    pub is_given: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct LabView {
    pub title: String,
    /// Whether Learn lists the lab, and so keeps track of its progress.
    pub is_listed: bool,
    /// The step's id.
    pub step: String,
    pub text: String,
    /// Whether the goal was met, if the headline is a verdict on an attempt.
    pub goal_met: Option<bool>,
    /// Small print below the text.
    pub hint: &'static str,
    pub answers: Vec<Control>,
    /// The text of each answer by number, without the mark that says it was already tried.
    pub answer_texts: Vec<String>,
    pub buttons: Vec<Control>,
    /// The student's answer, and the reply to it.
    pub reply: Option<(String, String)>,
    /// Whether the student's answer was correct, if its question has a correct answer.
    pub verdict: Option<bool>,
    pub quiz: Option<Quiz>,
    /// An incident's evidence, which takes most of the page.
    pub investigation: Option<crate::incident::InvestigationView>,
    pub board: Option<super::BoardView>,
    /// Whether the board can give away the answer to a goal that the student skipped.
    pub has_unearned_solution: bool,
    pub experiment: Option<super::ExperimentView>,
    /// The scene that describes the lab's run.
    pub scene: Option<Scene>,
    /// The names of the run without any actions and of the lab's run, if they are shown side by side.
    pub sides: Option<(String, String)>,
    /// The buttons of an open board, which replace the playback controls.
    pub tools: Vec<Control>,
    /// The table's column headings, except the first.
    pub columns: Vec<String>,
    pub rows: Vec<Vec<String>>,
    /// Each goal, and whether it is met.
    pub goals: Vec<(String, bool)>,
    pub settings: Vec<(String, Vec<Control>)>,
    /// The script to write, which the editor shows.
    pub task: Option<Task>,
    pub measured: Option<Measured>,
    /// Further reading, as titles and addresses.
    pub reading: Vec<(String, String)>,
    pub pointers: Vec<(Thing, String)>,
    /// A drawing that takes the scene's place.
    pub diagram: Option<Diagram>,
    /// The failure whose chain of services the scene shows.
    pub chain: Option<Failure>,
    /// The results for a diagram that shows the lab's sweep.
    pub sweep: Option<SweepView>,
    /// Terminal lines that contain one of these stand out.
    pub highlight: Vec<String>,
    /// Whether the page hides its metrics, and on a narrow page the tabs of Details.
    pub is_focused: bool,
    /// What the scene leaves out.
    pub hidden: Vec<super::ScenePart>,
    /// The first and the last rack that the camera shows.
    pub frame: Option<(RackId, RackId)>,
    /// How much of the step's time has passed, from 0 to 1.
    pub progress: Option<f32>,
    /// A notice that the scene has diverged from the step, and a button to return.
    pub note: Option<(String, Control)>,
    pub can_go_back: bool,
    pub is_last: bool,
    pub phrases: super::Phrases,
    pub language: Option<super::Language>,
    /// The number of the step, starting at 1, and how many there are.
    pub step_number: Option<(usize, usize)>,
    /// Whether the terminal should get more room.
    pub needs_terminal: bool,
}

impl LabView {
    /// The text as a caption: its first sentence is the headline, and the rest is the supporting line.
    pub fn caption(&self) -> (&str, &str) {
        let mut ends = self.text.char_indices().map(|(at, mark)| at + mark.len_utf8());
        let end = ends.find(|at| is_between_sentences(&self.text[..*at], &self.text[*at..]));
        end.map_or((&self.text, ""), |at| (&self.text[..at], self.text[at..].trim_start()))
    }

    /// Puts a new headline before the text.
    pub(super) fn lead_with(&mut self, headline: Option<&String>) {
        if let Some(headline) = headline {
            self.text = format!("{headline} {}", self.text);
        }
    }

    /// Replaces the caption and the buttons with a question. Restarting again confirms it.
    pub fn ask_before_restart(&mut self) {
        "Restart from the beginning? You will lose your work so far.".clone_into(&mut self.text);
        (self.goal_met, self.experiment, self.can_go_back) = (None, None, false);
        if self.quiz.is_none() {
            self.answers.clear();
        }
        self.buttons = vec![
            Control {
                is_main: true,
                ..Control::staying("Keep my work", LabIntent::Board(BoardIntent::Cancel))
            },
            Control::sending("Discard and restart", Intent::SameStartAgain),
        ];
    }

    /// Whether to hide the playback controls. A board or a slider has runs of its own, so the page's clock would mislead.
    pub fn hides_playback(&self) -> bool {
        self.board.as_ref().is_some_and(super::BoardView::replaces_run)
            || matches!(self.diagram, Some(Diagram::Slider | Diagram::Curve))
    }

    /// A solution that the student didn't find is named as one. In an assignment it is hidden, because they could go back and
    /// copy it.
    pub fn treat_unearned_solution(&mut self, is_assigned: bool) {
        match (self.has_unearned_solution, is_assigned) {
            (true, true) => self.board = None,
            (true, false) => self.text += " This is its solution.",
            (false, _) => {}
        }
    }

    /// The button that a clicker presses. Where it has to choose, that is the last one, which skips or finishes.
    pub fn clicked(&self) -> Option<&Control> {
        let mut onward = self.buttons.iter().filter(|button| !button.is_retry);
        (onward.clone().find(|button| button.is_main))
            .or_else(|| onward.clone().find(|button| button.intent == Intent::Lab(LabIntent::Next)))
            .or_else(|| onward.rfind(|button| button.leads_on && !self.is_last))
            .or_else(|| self.buttons.iter().find(|button| button.is_main))
    }

    pub fn has_open_board(&self) -> bool {
        self.board.as_ref().is_some_and(|board| board.is_open)
    }

    /// What a screen reader announces after `before`: a new step or text, a goal that was met, or the note.
    pub fn news(&self, before: Option<&LabView>) -> Option<String> {
        // While time passes, the numbers in the text change too often to be announced.
        let is_same = |before: &&LabView| {
            (&before.step, &before.title) == (&self.step, &self.title)
                && (before.text == self.text || self.progress.is_some())
        };
        let Some(before) = before.filter(is_same) else {
            return Some(self.reply.as_ref().map_or_else(
                || self.without_repeated_ending(before).to_owned(),
                |(answer, reply)| {
                    format!(
                        "{} {}: {}. {reply}",
                        self.text,
                        self.phrases.get(Phrase::YourAnswer),
                        answer.trim_end_matches('.')
                    )
                },
            ));
        };
        let met = self.goals.iter().zip(&before.goals).find(|(now, then)| now.1 && !then.1);
        let note = self.note.as_ref().filter(|_| before.note.is_none());
        met.map(|((goal, _), _)| format!("Goal met: {goal}.")).or(note.map(|(words, _)| words.clone()))
    }

    /// Within a step, the text often ends with the same instruction after every move.
    fn without_repeated_ending(&self, before: Option<&LabView>) -> &str {
        let Some(before) = before.filter(|before| before.step == self.step) else { return &self.text };
        let mut parts = self.text.char_indices().map(|(at, _)| self.text.split_at(at));
        let repeated =
            parts.find(|(news, rest)| is_between_sentences(news, rest) && before.text.ends_with(rest));
        repeated.map_or(&self.text, |(news, _)| news)
    }
}

fn is_between_sentences(before: &str, after: &str) -> bool {
    // As in "e.g. job 3".
    let is_abbreviation = || {
        let is_short = before
            .rsplit([' ', '.'])
            .nth(1)
            .is_some_and(|word| word.chars().count() <= 2 && word.starts_with(char::is_alphabetic));
        before.ends_with('.')
            && is_short
            && after.split(' ').nth(1).is_some_and(|word| word.chars().all(char::is_lowercase))
    };
    // Chinese and Japanese have no space after a sentence.
    before.ends_with(['。', '？', '！'])
        || before.ends_with(['.', '?', '!', '؟', '।']) && after.starts_with(' ') && !is_abbreviation()
}

impl Player {
    /// The card at the start of the step. The step must be prepared.
    pub fn view(&self) -> LabView {
        self.view_of(&self.world, None)
    }

    pub(super) fn view_of(&self, world: &World, sweep: Option<SweepView>) -> LabView {
        let (step, facts) = (self.step(), self.facts(world));
        let control = |button: &Button, intent| Control {
            key: if let [only] = &button.intents[..] { key_for(only) } else { None },
            leads_on: !button.stay,
            is_retry: self
                .target_of(button)
                .is_some_and(|target| target <= self.index && self.visits[target] > 0),
            // An author's own "Continue" button is translated too.
            phrase: Phrase::with_key(&button.text.fill(facts).to_lowercase().replace(' ', "_")),
            ..Control::new(&button.text.fill(facts), intent)
        };
        let controls = |buttons: &[Button], intent: fn(usize) -> LabIntent| {
            buttons.iter().enumerate().map(|(number, button)| control(button, intent(number))).collect()
        };
        let guessed =
            self.guess.filter(|_| step.reply).map(|(step, number)| (&self.lab.steps[step].answers, number));
        let guess = guessed.map(|(answers, number)| &answers[number]);
        let is_graded = guessed.is_some_and(|(answers, _)| answers.iter().any(Button::is_correct));
        let chain = if let Some(Diagram::Services(failure)) = step.diagram { Some(failure) } else { None };
        let mut view = LabView {
            title: self.lab.title.clone(),
            step: step.id.clone(),
            text: step.text.fill(facts),
            goal_met: step.goal_met,
            answers: controls(&step.answers, LabIntent::Answer),
            buttons: controls(&step.buttons, LabIntent::Press),
            reply: guess
                .and_then(|answer| Some((answer.text.fill(facts), answer.reply.as_ref()?.fill(facts)))),
            rows: step.rows.iter().map(|(label, value)| vec![label.clone(), value.fill(facts)]).collect(),
            goals: self.goals(world),
            sweep,
            measured: self.lab.measured.as_ref().filter(|_| self.index == self.lab.summary_index()).cloned(),
            reading: if self.is_last() { self.lab.reading.clone() } else { Vec::new() },
            diagram: step.diagram.clone().filter(|_| chain.is_none()),
            chain,
            verdict: guess.filter(|answer| is_graded && answer.reply.is_some()).map(Button::is_correct),
            highlight: step.highlight.clone(),
            is_focused: self.lab.focused,
            hidden: self.lab.hide.clone(),
            frame: step.frame,
            pointers: step.point.iter().map(|(thing, text)| (*thing, text.fill(facts))).collect(),
            is_last: self.is_last(),
            phrases: self.lab.phrases.clone(),
            language: self.lab.language.clone(),
            step_number: Some(self.step_number()),
            needs_terminal: self.lab.large_terminal,
            progress: step.run.as_ref().map(|_| 0.0),
            ..LabView::default()
        };
        for (control, answer) in view.answers.iter_mut().zip(&step.answers) {
            view.answer_texts.push(control.text.clone());
            if self.was_tried(answer) {
                control.text = format!("{} ({})", control.text, self.lab.phrases.get(Phrase::Tried));
            }
        }
        self.add_question(facts, &mut view);
        self.add_second_column(&mut view);
        self.add_way_on(&mut view);
        for activity in &step.activities {
            activity.view(self, world, &mut view);
        }
        self.add_closing_board(world, &mut view);
        if view.quiz.is_none() && view.board.is_none() && view.diagram.is_none() && view.task.is_none() {
            view.scene = self.lab.scene.map(Scene::from);
            view.sides.clone_from(&step.sides);
        }
        view
    }

    /// The goals of the current step, each with whether it is met: those that the lab file lists, then those of its activities.
    fn goals(&self, world: &World) -> Vec<(String, bool)> {
        let (step, facts) = (self.step(), self.facts(world));
        let listed = step.goals.iter().map(|(text, goal)| (text.fill(facts), goal.holds(facts)));
        listed.chain(step.activities.iter().filter_map(|activity| activity.listed_goal(self))).collect()
    }

    /// Counts the steps that wait for the visitor, except for those that lead back to another try, and the closing reply.
    /// The count follows the path that was taken, so that it never goes down when a lab replays a part.
    fn step_number(&self) -> (usize, usize) {
        let is_counted = |&index: &usize| {
            let step = &self.lab.steps[index];
            let leads_back = step.stage() == Some(super::Stage::Verdict)
                || step
                    .buttons
                    .iter()
                    .any(|button| self.target_of(button).is_some_and(|target| target < index));
            index == 0 || step.run.is_none() && !leads_back && self.lab.question_index() != Some(index - 1)
        };
        let counted = || (0..self.lab.steps.len()).filter(is_counted);
        let is_visited = |index: &usize| self.visits[*index] > 0;
        (
            counted().filter(is_visited).count(),
            counted().filter(|index| is_visited(index) || *index > self.index).count(),
        )
    }

    /// The index of the step that a button names with `then`.
    fn target_of(&self, button: &Button) -> Option<usize> {
        self.lab.index_of(button.then.as_ref()?)
    }

    /// Whether an answer has a branch of its own, and the visitor has been there.
    fn was_tried(&self, answer: &Button) -> bool {
        answer.reply.is_none() && self.target_of(answer).is_some_and(|index| self.visits[index] > 0)
    }

    /// Whether a button returns to a question that has no untried answer left.
    fn is_exhausted(&self, button: &Button) -> bool {
        let answers = self.target_of(button).map_or(&[][..], |index| &self.lab.steps[index].answers);
        !answers.is_empty() && answers.iter().all(|answer| self.was_tried(answer))
    }

    fn add_second_column(&self, view: &mut LabView) {
        let (Some((with, without)), Some(other)) = (&self.step().columns, &self.ahead) else { return };
        view.columns = vec![with.clone(), without.clone()];
        for (row, (_, value)) in view.rows.iter_mut().zip(&self.step().rows) {
            row.push(if other.is_done { value.fill(self.facts(&other.world)) } else { String::new() });
        }
    }

    /// Ensures that every step except the last has a button to continue.
    fn add_way_on(&self, view: &mut LabView) {
        let step = self.step();
        let ways = step.buttons.iter().filter(|button| !button.stay).count();
        // With three or more choices, highlighting one would give away the answer.
        if let Some(first) = step.buttons.iter().position(|button| !button.stay && !self.is_exhausted(button))
        {
            view.buttons[first].is_main = (1..=2).contains(&ways) && !step.is_free();
        }
        let (phrase, is_main) = match &step.run {
            _ if ways > 0 || view.is_last => return,
            Some(_) => (Phrase::SkipAhead, false),
            None if !step.answers.is_empty() => (Phrase::SkipQuestion, false),
            None if step.activities.iter().any(|activity| activity.is_unsolved(&view.goals)) => {
                (Phrase::SkipChallenge, false)
            }
            None if self.index == self.lab.summary_index() => (Phrase::TestYourself, true),
            None => (Phrase::Next, true),
        };
        view.buttons.push(Control { is_main, ..Control::saying(phrase, LabIntent::Next) });
    }
}

#[cfg(test)]
mod tests {
    use super::LabView;

    #[test]
    fn the_headline_is_the_first_sentence_in_any_language() {
        for (title, space, body) in [
            ("Which job, e.g. job 3?", " ", "Guess."),
            ("It is up.", " ", "n14 isn't."),
            ("会发生什么？", "", "猜一猜。"),
        ] {
            assert_eq!(
                LabView { text: [title, space, body].concat(), ..LabView::default() }.caption(),
                (title, body)
            );
        }
    }
}
