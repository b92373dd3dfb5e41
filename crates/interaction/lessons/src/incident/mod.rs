//! An incident on the page: the student runs checks, pins clues, names the cause, watches the replay and makes the repair.
//!
//! A student can pin up to 12 lines. A card shows up to 120 lines of 400 characters, and **Copy** takes the whole
//! output. Beyond 400 lines in all, the oldest cards without a pin are removed. Typing `clear` removes all cards
//! without a pin.
//!
//! Without `topic`, a symptom with `{node}` or `job {job}` gets checks for that node or job. A few phrases, such as
//! "sacct" and "sbatch fails", have checks of their own, and any other symptom gets general ones.
//!
//! An incident's page (`crates/page/panels/src/incident/`) is HTML, with a window onto the scene. This module keeps its
//! cards and pins. Its `symptom.rs` chooses the starting checks without seeing the cause, and `key_clues.rs` compares
//! pins with the file's evidence.

mod clue;
#[cfg(test)]
mod clue_tests;
mod key_clues;
mod library;
mod notebook;
mod output;
mod repair;
mod replay;
mod saved;
mod steps;
mod symptom;
#[cfg(test)]
mod tests;
pub mod tools;
mod view;

use std::sync::Arc;

pub use clue::{Clue, ClueKind};
pub use key_clues::Finding;
pub use library::Library;
use notebook::MOST_PINS;
pub use notebook::{Notebook, Place};
pub use output::{Card, Line};
pub use saved::Progress;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::counted;
use switchyard_controls::intent::{Intent, InvestigateIntent, LabIntent, Tab};
use switchyard_incident::{Answer, Component};
pub use switchyard_incident::{Case, Incident, Ticket};
use switchyard_sim::World;
use symptom::Start;
pub use view::{Hint, HopView, InvestigationView, Panel};

use crate::lab::Effect;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Look,
    Choose,
    Verdict,
    /// With the red herring that the student is looking at.
    Distractors(Option<usize>),
    /// With the repair that the student has chosen.
    Repair(Option<usize>),
    Lesson,
}

/// How far the page has come in playing a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Replay {
    Wanted,
    /// With the index of the hop or the repair.
    Playing(usize),
    There,
}

/// An incident that is being played.
#[derive(Clone, Debug)]
pub struct Investigation {
    pub case: Arc<Case>,
    start: Start,
    step: Step,
    replay: Replay,
    notebook: Notebook,
    /// The notebook as it was before the answer added the clues that the student missed.
    own_notes: Option<Notebook>,
    shows_all_checks: bool,
    /// What the picture shows, unless that is the whole cluster.
    subject: Option<Thing>,
    reveal: (u32, Place),
    news: String,
    hint: Option<Hint>,
    has_had_advice: bool,
    /// The card and line that the last hint was about.
    hinted_line: Option<(usize, usize)>,
    cause: Option<Component>,
    /// In percent.
    confidence: u8,
    /// One for each hop, once the student has answered.
    findings: Vec<Finding>,
    /// The check for the chosen red herring or repair.
    result: Option<Arc<Card>>,
    /// The repairs that the student has tried.
    tried: Vec<usize>,
    effects: Vec<Effect>,
}

impl Investigation {
    /// Starts an investigation. The page must be showing the case's run, with its faults hidden.
    pub fn new(case: Arc<Case>) -> Self {
        let start = Start::of(&case.incident.symptom, case.incident.topic, &case.target);
        Investigation {
            case,
            subject: start.subjects.first().copied(),
            start,
            step: Step::Look,
            replay: Replay::There,
            notebook: Notebook::default(),
            own_notes: None,
            shows_all_checks: false,
            reveal: (0, Place::Top),
            news: String::new(),
            hint: None,
            has_had_advice: false,
            hinted_line: None,
            cause: None,
            confidence: 75,
            findings: Vec::new(),
            result: None,
            tried: Vec::new(),
            effects: vec![Effect::Send(Intent::Enter("clear".into()))],
        }
    }

    /// Adds a card for a command that was entered. The terminal runs it too, and carries out whatever it asks for.
    pub fn enter(&mut self, command: &str, page: &World) {
        match (command.trim(), self.is_answered()) {
            ("", _) | ("clear", true) => {}
            ("clear", false) => self.notebook.clear(),
            (_, true) => self.effects.push(Effect::Send(Intent::OpenTab(Tab::Terminal))),
            (command, false) => {
                let card = Card::run(page, command);
                self.news = match &card.lines[..] {
                    [only] => format!("{}: {}", card.title(), only.text),
                    lines => format!("{}: {}.", card.title(), counted(lines.len() as u64, "line")),
                };
                let id = self.notebook.add(card);
                self.reveal(Place::Card(id));
                self.hint.take_if(|hint| hint.check.is_some());
            }
        }
    }

    const fn is_answered(&self) -> bool {
        !matches!(self.step, Step::Look | Step::Choose)
    }

    fn answer(&self) -> Option<Answer> {
        Some(Answer::new(self.cause?, f64::from(self.confidence) / 100.0))
    }

    /// Whether the student answered without running a check, or said that the evidence isn't enough without having seen any of
    /// its key clues. Such an answer earns nothing.
    fn is_guess(&self) -> bool {
        let has_seen_clue =
            self.findings.iter().any(|one| matches!(one, Finding::Found(_) | Finding::Overlooked(_)));
        let is_check = |card: &Arc<Card>| switchyard_terminal::has_known_program(&card.command);
        let has_missed_clue = self.findings.iter().any(|one| matches!(one, Finding::NotChecked(_)));
        self.own_notes.as_ref().is_some_and(|notes| !notes.cards.iter().any(is_check))
            || self.cause == Some(Component::Unknown) && has_missed_clue && !has_seen_clue
    }

    /// What the answer earns, from 0 to 1.
    fn score(&self) -> f64 {
        self.cause.filter(|_| !self.is_guess()).map_or(0.0, |cause| self.case.incident.credit(cause))
    }

    /// Whether starting over would lose the student's work.
    pub fn is_under_way(&self) -> bool {
        self.step != Step::Lesson && self.progress().is_some()
    }

    const fn reveal(&mut self, place: Place) {
        (self.reveal, self.shows_all_checks) = ((self.reveal.0 + 1, place), false);
    }

    /// Turns the picture to a thing, or to the node that it is in, even if the student has moved the camera.
    fn look_at(&mut self, thing: Option<Thing>) {
        self.subject = thing.map(|thing| thing.node().map_or(thing, Thing::Node));
        self.effects.extend([Intent::Select(None), Intent::Home].map(Effect::Send));
    }

    fn investigate(&mut self, intent: InvestigateIntent, page: &World) {
        match intent {
            InvestigateIntent::Pin(card, line) if !self.is_answered() => self.toggle_pin(card, line, page),
            InvestigateIntent::ShowClue(index) => {
                if let Some(&Clue { card, line, thing, .. }) = self.notebook.clues.get(index) {
                    self.reveal(Place::Line(card, line));
                    self.look_at(thing);
                }
            }
            InvestigateIntent::LookAt(thing) => self.look_at(thing),
            InvestigateIntent::MoreChecks if self.shows_all_checks => self.shows_all_checks = false,
            InvestigateIntent::MoreChecks => {
                self.reveal(Place::Top);
                self.shows_all_checks = true;
            }
            InvestigateIntent::Hint if self.step == Step::Look => {
                let hint = self.next_hint(page);
                (self.news, self.hint) = (hint.text.clone(), Some(hint));
            }
            InvestigateIntent::CloseHint => self.hint = None,
            InvestigateIntent::Replay if self.step == Step::Verdict => self.replay = Replay::Wanted,
            InvestigateIntent::Pin(..) | InvestigateIntent::Hint | InvestigateIntent::Replay => {}
        }
    }

    fn toggle_pin(&mut self, card: usize, line: usize, page: &World) {
        if let Some(index) = self.notebook.clue_at(card, line) {
            self.notebook.clues.remove(index);
            self.news = format!("Removed clue {}.", index + 1);
        } else if self.notebook.clues.len() >= MOST_PINS {
            self.effects.push(Effect::Notice(format!(
                "You can pin up to {MOST_PINS} lines. Unpin one to make room."
            )));
        } else if let Some(index) = self.notebook.pin(page, card, line, ClueKind::Pinned) {
            let Clue { thing, note, .. } = &self.notebook.clues[index];
            self.news = format!("Pinned clue {}: {}. {note}", index + 1, clue::name_of(page, *thing));
            self.hint = None;
            self.look_at(*thing);
        }
    }

    /// Does what a control asks for. An answer's score is added to `scores`.
    pub fn press(&mut self, intent: &LabIntent, page: &World, scores: &mut Vec<f64>) {
        let case = Arc::clone(&self.case);
        let distractors = case.incident.distractors.len();
        let repairs = case.incident.repairs.as_ref().map_or(0, |repairs| repairs.options.len());
        self.step = match (self.step, intent) {
            (_, LabIntent::Investigate(intent)) => return self.investigate(*intent, page),
            (Step::Choose, &LabIntent::Set(row, option)) => {
                match steps::CAUSES.get(row) {
                    Some((_, causes)) => self.cause = causes.get(option).map(|cause| cause.1).or(self.cause),
                    None => self.confidence = *steps::CONFIDENCES.get(option).unwrap_or(&self.confidence),
                }
                return;
            }
            // Run forward instead of seeking: a test job submitted in the past starts a branch that hasn't
            // reached that time.
            (Step::Look, LabIntent::Back) => return self.effects.push(Effect::Hurry(case.reported_at())),
            (Step::Choose, LabIntent::Back) => Step::Look,
            (Step::Look, LabIntent::Next) => Step::Choose,
            (Step::Choose, LabIntent::Next) if self.cause.is_some() => {
                self.own_notes = Some(self.notebook.clone());
                self.grade_clues(page);
                scores.push(self.score());
                Step::Verdict
            }
            (Step::Verdict, LabIntent::Next) | (Step::Repair(None), LabIntent::Back) if distractors > 0 => {
                Step::Distractors(None)
            }
            (Step::Distractors(_) | Step::Repair(None), LabIntent::Back) => Step::Verdict,
            (Step::Distractors(_), &LabIntent::Answer(number)) if number < distractors => {
                self.look_at(self.thing_of(case.incident.distractors[number].component, page));
                Step::Distractors(Some(number))
            }
            (Step::Verdict | Step::Distractors(_), LabIntent::Next) if repairs > 0 => {
                self.look_at(self.thing_of(case.incident.cause(), page));
                Step::Repair(None)
            }
            (Step::Repair(_), &LabIntent::Answer(number)) if number < repairs => {
                self.tried.push(number);
                Step::Repair(Some(number))
            }
            (Step::Repair(Some(_)), LabIntent::Back) => Step::Repair(None),
            (Step::Verdict | Step::Distractors(_) | Step::Repair(_), LabIntent::Next) => Step::Lesson,
            _ => return,
        };
        self.replay = if self.is_answered() { Replay::Wanted } else { Replay::There };
        (self.hint, self.result) = (None, None);
        self.reveal(Place::Top);
        self.effects.push(Effect::Send(Intent::CloseDetails));
    }

    /// Whether the page has caught up with the current step.
    pub fn is_ready(&self) -> bool {
        self.replay == Replay::There && self.effects.is_empty()
    }

    /// Checks the page's run, and returns the effects to apply. Call it once per frame.
    pub fn update(&mut self, page: &World) -> Vec<Effect> {
        let mut effects = match self.step {
            _ if self.replay == Replay::There => Vec::new(),
            Step::Verdict => self.update_replay(page),
            Step::Lesson => self.stop(),
            _ => self.update_from_report(page),
        };
        effects.append(&mut self.effects);
        effects
    }
}
