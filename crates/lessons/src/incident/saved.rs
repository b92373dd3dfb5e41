//! Saves an investigation's cards and pins, so that they survive a reload.
//!
//! A card keeps its output, because running its command again at a later time could move the lines under the pins.

use serde_json::{Value, json};
use switchyard_model::SimTime;
use switchyard_sim::World;

use super::{Card, ClueKind, Investigation, Notebook, Step};

impl Investigation {
    /// The student's own notes. Answering adds the clues that they missed, so from then on there are none.
    pub const fn notes(&self) -> Option<&Notebook> {
        if self.is_answered() { None } else { Some(&self.notebook) }
    }

    pub fn is_finished(&self) -> bool {
        self.step == Step::Lesson
    }

    /// Takes the notes from [`Notebook::to_json`], unless they are damaged.
    pub fn restore(&mut self, saved: &str, page: &World) {
        if let Some(notebook) = Notebook::from_json(saved, page) {
            self.notebook = notebook;
            // A new investigation enters `clear`, which would remove the cards again.
            self.effects.clear();
        }
    }
}

impl Notebook {
    pub fn to_json(&self) -> String {
        let cards: Value = self
            .cards
            .iter()
            .map(|card| json!([card.command, card.output, card.hangs, card.ran_at.as_micros()]))
            .collect();
        let index = |id| self.cards.iter().take_while(|card| card.id != id).count();
        let pins: Value = self.clues.iter().map(|clue| json!([index(clue.card), clue.line])).collect();
        json!({ "cards": cards, "pins": pins }).to_string()
    }

    fn from_json(text: &str, page: &World) -> Option<Self> {
        let saved: Value = serde_json::from_str(text).ok()?;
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
        (!ids.is_empty()).then_some(notebook)
    }
}
