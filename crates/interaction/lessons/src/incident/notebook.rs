//! The checks that a student has run, and the lines that they have pinned.

use std::sync::Arc;

use switchyard_sim::World;

use super::clue::{Clue, ClueKind};
use super::output::Card;

/// Beyond this many lines in all, the oldest cards without a pin are dropped.
pub(super) const LINES_KEPT: usize = 400;
pub(super) const MOST_PINS: usize = 12;

/// A position in the list of cards that the page can scroll to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Place {
    #[default]
    Top,
    Card(usize),
    Line(usize, usize),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Notebook {
    pub cards: Vec<Arc<Card>>,
    /// The pinned clues, in the order of their numbers.
    pub clues: Vec<Clue>,
    /// How many cards there have been.
    pub(super) added: usize,
}

impl Notebook {
    /// Returns the card's ID. A check whose output hasn't changed keeps its earlier card.
    pub(super) fn add(&mut self, card: Card) -> usize {
        if let Some(same) =
            self.cards.iter().find(|old| old.command == card.command && old.output == card.output)
        {
            return same.id;
        }
        while self.cards.iter().map(|old| old.lines.len()).sum::<usize>() + card.lines.len() > LINES_KEPT
            && let Some(oldest) =
                self.cards.iter().position(|old| self.clues.iter().all(|clue| clue.card != old.id))
        {
            self.cards.remove(oldest);
        }
        self.push(card)
    }

    /// Adds a card without dropping any other, and returns its ID.
    pub(super) fn push(&mut self, card: Card) -> usize {
        self.added += 1;
        self.cards.push(Arc::new(Card { id: self.added, ..card }));
        self.added
    }

    /// Drops the cards without a pin.
    pub(super) fn clear(&mut self) {
        self.cards.retain(|card| self.clues.iter().any(|clue| clue.card == card.id));
    }

    pub fn card(&self, id: usize) -> Option<&Card> {
        self.cards.iter().find(|card| card.id == id).map(|card| &**card)
    }

    pub fn has_run(&self, command: &str) -> bool {
        self.cards.iter().any(|card| card.command == command)
    }

    /// The index of the clue on this line.
    pub fn clue_at(&self, card: usize, line: usize) -> Option<usize> {
        self.clues.iter().position(|clue| (clue.card, clue.line) == (card, line))
    }

    /// Returns the clue's index, unless there is no such line.
    pub(super) fn pin(&mut self, world: &World, card: usize, line: usize, kind: ClueKind) -> Option<usize> {
        if self.clue_at(card, line).is_none() {
            let card = self.card(card).filter(|card| line < card.lines.len())?;
            self.clues.push(Clue::new(world, card, line, kind));
        }
        self.clue_at(card, line)
    }
}
