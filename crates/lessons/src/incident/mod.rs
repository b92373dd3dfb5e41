//! "What broke?": an incident on the page, from the colleague's report to the score. It uses the card of labs.

mod card;
mod library;
mod repair;
#[cfg(test)]
mod tests;
pub mod tools;

use std::sync::Arc;

pub use library::Library;
use switchyard_actions::intent::{Intent, LabIntent, Tab};
use switchyard_engine::run_source::RunSource;
use switchyard_incident::{Answer, Component, Score};
pub use switchyard_incident::{Case, Incident, Ticket};
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::World;

use crate::lab::Effect;

/// The replay begins so long before the fault.
const LEAD_IN: SimDuration = SimDuration::from_secs(3);
/// So many seconds pass on the page from one hop to the next.
const SECS_PER_HOP: f64 = 2.5;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Look,
    Choose,
    Verdict,
    Hop(usize),
    /// With the red herring that the visitor is looking at.
    Distractors(Option<usize>),
    /// With the repair that the visitor has chosen.
    Repair(Option<usize>),
    Lesson,
}

/// How far the replay has come towards the moment of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Replay {
    Wanted,
    Playing,
    There,
}

/// An incident that is being played.
#[derive(Clone, Debug)]
pub struct Investigation {
    pub case: Arc<Case>,
    step: Step,
    replay: Replay,
    cause: Option<Component>,
    /// In percent.
    confidence: u8,
    /// The terminal commands that the visitor has run.
    entered: Vec<Arc<str>>,
    /// The repairs that the visitor has tried.
    tried: Vec<usize>,
    effects: Vec<Effect>,
}

impl Investigation {
    /// The page must show the case's run, with its faults hidden.
    pub fn new(case: Arc<Case>) -> Self {
        let effects =
            [Intent::Enter("clear".into()), Intent::OpenTab(Tab::Terminal)].map(Effect::Send).into();
        Investigation {
            case,
            step: Step::Look,
            replay: Replay::There,
            cause: None,
            confidence: 75,
            entered: Vec::new(),
            tried: Vec::new(),
            effects,
        }
    }

    /// Remembers a terminal command, so that the tool that runs it is marked as used.
    pub fn note_entered(&mut self, line: &str) {
        if self.step == Step::Look && !self.entered.iter().any(|known| **known == *line.trim()) {
            self.entered.push(line.trim().into());
        }
    }

    fn answer(&self) -> Option<Answer> {
        Some(Answer::new(self.cause?, f64::from(self.confidence) / 100.0))
    }

    /// Does what a control of the card asks for. An answer is added to `score`.
    pub fn press(&mut self, intent: &LabIntent, score: &mut Score) {
        let incident = &self.case.incident;
        let repairs = incident.repairs.as_ref().map_or(0, |repairs| repairs.options.len());
        self.step = match (self.step, intent) {
            (Step::Choose, &LabIntent::Set(row, option)) => {
                match card::CAUSES.get(row) {
                    Some((_, causes)) => self.cause = causes.get(option).map(|cause| cause.1).or(self.cause),
                    None => self.confidence = *card::CONFIDENCES.get(option).unwrap_or(&self.confidence),
                }
                return;
            }
            // Not a seek: a test job in the past begins a timeline that has yet to get there.
            (Step::Look, LabIntent::Back) => {
                return self.effects.push(Effect::Hurry(self.case.reported_at()));
            }
            (Step::Choose, LabIntent::Back) => Step::Look,
            (Step::Look, LabIntent::Next) => Step::Choose,
            (Step::Choose, LabIntent::Next) if self.cause.is_some() => {
                score.add(incident, self.answer().as_ref());
                Step::Verdict
            }
            (Step::Verdict, LabIntent::Next) => Step::Hop(0),
            (Step::Hop(hop), LabIntent::Next) if hop + 1 < incident.chain.len() => Step::Hop(hop + 1),
            (Step::Hop(_), LabIntent::Next) if !incident.distractors.is_empty() => Step::Distractors(None),
            (Step::Distractors(_), &LabIntent::Answer(number)) => {
                let Some(distractor) = incident.distractors.get(number) else { return };
                let check = Intent::Enter(distractor.check.run.as_str().into());
                self.effects.extend([Intent::OpenTab(Tab::Terminal), check].map(Effect::Send));
                self.step = Step::Distractors(Some(number));
                return;
            }
            (Step::Hop(_) | Step::Distractors(_), LabIntent::Next) if repairs > 0 => Step::Repair(None),
            (Step::Repair(None), &LabIntent::Answer(number)) if number < repairs => {
                self.tried.push(number);
                Step::Repair(Some(number))
            }
            (Step::Repair(Some(_)), LabIntent::Back) => Step::Repair(None),
            (Step::Hop(_) | Step::Distractors(_) | Step::Repair(_), LabIntent::Next) => Step::Lesson,
            _ => return,
        };
        self.replay = if self.moment().is_some() { Replay::Wanted } else { Replay::There };
    }

    /// Where the replay stands during this step.
    fn moment(&self) -> Option<SimTime> {
        match self.step {
            Step::Hop(hop) => Some(self.case.seen_at(&self.case.incident.chain[hop])),
            Step::Distractors(_) | Step::Repair(_) => Some(self.case.reported_at()),
            _ => None,
        }
    }

    /// Whether the page shows the step.
    pub fn is_ready(&self) -> bool {
        self.replay == Replay::There && self.effects.is_empty()
    }

    /// Looks at the page's run, once a frame.
    pub fn update(&mut self, page: &World) -> Vec<Effect> {
        let Some(until) = self.moment().filter(|_| self.replay != Replay::There) else {
            return std::mem::take(&mut self.effects);
        };
        if let Step::Repair(chosen) = self.step {
            return self.update_repair(chosen, page);
        }
        let from = SimTime::ZERO + self.case.fault_at().since(SimTime::ZERO + LEAD_IN);
        if page.has_hidden_faults() {
            return vec![
                Effect::Start(Box::new(RunSource::incident(&self.case, false))),
                Effect::Send(Intent::Home),
                // A line that still hangs would be answered by the healthy cluster at the replay's start.
                Effect::Send(Intent::Enter("clear".into())),
            ];
        }
        if page.now() < from {
            return vec![Effect::Hurry(from)];
        }
        if page.now() < until && matches!(self.step, Step::Distractors(_)) {
            return vec![Effect::Hurry(until)];
        }
        if page.now() < until {
            let speed = (until.since(page.now()).as_secs_f64() / SECS_PER_HOP).ceil();
            let begins = std::mem::replace(&mut self.replay, Replay::Playing) == Replay::Wanted;
            return begins.then_some(Effect::Play { speed, until }).into_iter().collect();
        }
        self.replay = Replay::There;
        let mut effects = vec![Effect::Play { speed: 1.0, until: SimTime::MAX }, Effect::Pause];
        if let Step::Hop(hop) = self.step {
            let evidence = self.case.incident.chain[hop].evidence.iter().take(1);
            effects.push(Effect::Send(Intent::OpenTab(Tab::Terminal)));
            effects.extend(evidence.map(|check| Effect::Send(Intent::Enter(check.run.as_str().into()))));
        }
        effects
    }
}
