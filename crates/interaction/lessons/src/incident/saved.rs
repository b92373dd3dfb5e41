//! Saves an investigation's cards, pins, answer and step, so that they survive a reload.
//!
//! A card keeps its output, because running its command again at a later time could move the lines under the pins.

use std::mem::discriminant;

use serde_json::{Value, json};
use switchyard_incident::Component;
use switchyard_model::SimTime;
use switchyard_sim::World;

use super::steps::{CAUSES, CONFIDENCES};
use super::{Card, ClueKind, Investigation, Notebook, Replay, Step};

/// A red herring or a repair resumes at its list.
const STEPS: [Step; 6] =
    [Step::Look, Step::Choose, Step::Verdict, Step::Distractors(None), Step::Repair(None), Step::Lesson];

/// What is saved of an investigation. It is cheap to compare.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    notes: Notebook,
    /// An index into [`STEPS`].
    step: usize,
    cause: Option<Component>,
    confidence: u8,
}

impl Progress {
    pub fn to_json(&self) -> String {
        let (notes, cause) = (self.notes.to_json(), self.cause.map(Component::name));
        json!({ "notes": notes, "step": self.step, "cause": cause, "confidence": self.confidence })
            .to_string()
    }
}

impl Investigation {
    /// `None` if the student hasn't begun.
    pub fn progress(&self) -> Option<Progress> {
        let step = STEPS.iter().position(|step| discriminant(step) == discriminant(&self.step))?;
        let notes = self.own_notes.as_ref().unwrap_or(&self.notebook);
        (self.cause.is_some() || !notes.cards.is_empty()).then(|| Progress {
            notes: notes.clone(),
            step,
            cause: self.cause,
            confidence: self.confidence,
        })
    }

    /// Continues from [`Progress::to_json`], unless that is damaged.
    pub fn restore(&mut self, saved: &str, page: &World) {
        let saved: Value = serde_json::from_str(saved).unwrap_or_default();
        let Some(notebook) = Notebook::from_json(&saved["notes"], page) else { return };
        self.notebook = notebook;
        // A new investigation enters `clear`, which would remove the cards again.
        self.effects.clear();
        self.cause = CAUSES
            .iter()
            .flat_map(|row| row.1)
            .map(|cause| cause.1)
            .find(|cause| saved["cause"] == cause.name());
        self.confidence = CONFIDENCES
            .into_iter()
            .find(|percent| saved["confidence"] == *percent)
            .unwrap_or(self.confidence);
        self.step = *saved["step"].as_u64().and_then(|step| STEPS.get(step as usize)).unwrap_or(&Step::Look);
        if self.is_answered() {
            (self.own_notes, self.replay) = (Some(self.notebook.clone()), Replay::Wanted);
            self.grade_clues(page);
        }
    }
}

impl Notebook {
    fn to_json(&self) -> Value {
        let cards: Value = self
            .cards
            .iter()
            .map(|card| json!([card.command, card.output, card.hangs, card.ran_at.as_micros()]))
            .collect();
        let index = |id| self.cards.iter().take_while(|card| card.id != id).count();
        let pins: Value = self.clues.iter().map(|clue| json!([index(clue.card), clue.line])).collect();
        json!({ "cards": cards, "pins": pins })
    }

    fn from_json(saved: &Value, page: &World) -> Option<Self> {
        let (mut notebook, mut ids) = (Notebook::default(), Vec::new());
        for card in saved["cards"].as_array()? {
            let output = card[1].as_str().filter(|output| !output.trim().is_empty())?.to_owned();
            let card = Card::new(
                card[0].as_str()?,
                output,
                card[2].as_bool()?,
                SimTime::from_micros(card[3].as_u64()?),
            );
            ids.push(notebook.push(card));
        }
        for pin in saved["pins"].as_array()? {
            notebook.pin(
                page,
                *ids.get(pin[0].as_u64()? as usize)?,
                pin[1].as_u64()? as usize,
                ClueKind::Pinned,
            );
        }
        Some(notebook)
    }
}
