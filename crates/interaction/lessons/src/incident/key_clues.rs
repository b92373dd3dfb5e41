//! Compares the student's pins with the evidence in the incident's file, for hints and for the verdict.
//!
//! Whether a pinned line matches a check depends on what the check has:
//!
//! - **`shows`:** It contains that text and comes from the same program. Text of 10 or more bytes counts from any
//!   program, and text of up to 3 only from the same command.
//! - **`lacks`, ending in a number:** It comes from the same program, and has that text with another number.
//! - **Any other `lacks`:** It comes from the same command, and the output lacks that text.
//! - **`hangs`:** The same program hung.

use std::sync::Arc;

use switchyard_incident::{Check, Component, Hop, Incident};
use switchyard_sim::World;

use super::Investigation;
use super::clue::{Clue, ClueKind};
use super::notebook::Place;
use super::output::{Card, host_and_program};
use super::tools::{self, Tool};
use super::view::Hint;

/// Text of this length counts in any program's output: `dmesg` and `journalctl` print the same messages, for example.
const DISTINCTIVE: usize = 10;

/// How the student did on one hop of the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The student pinned the clue. This variant, `Overlooked` and `NotChecked` hold the clue's index.
    Found(usize),
    /// The clue was on a card, but wasn't pinned.
    Overlooked(usize),
    /// The student ran no check that shows the clue.
    NotChecked(usize),
    /// No check showed the clue at the time of the answer.
    NotVisible,
    /// The hop is the symptom that was reported, so there was nothing to find.
    Reported,
}

/// Whether a line shows what `check` looks for, even if another command printed it.
fn shows(check: &Check, card: &Card, line: &str) -> bool {
    let is_same_program = host_and_program(&check.run).1 == host_and_program(&card.command).1;
    let is_same_command = check.run == card.command;
    if !check.holds((!card.hangs).then_some(line)) {
        return false;
    }
    match (&check.shows, &check.lacks) {
        // A count from `grep -c` or `wc` means nothing in other output.
        (Some(text), _) if text.len() < 4 => is_same_command,
        (Some(text), _) => is_same_program || text.trim().len() >= DISTINCTIVE,
        (None, Some(text)) => match text.trim_end_matches(|c: char| c.is_ascii_digit()) {
            // "Errors: 0" is lacking on the line that has another number.
            label if label != text && !label.trim().is_empty() => is_same_program && line.contains(label),
            _ => is_same_command && !card.output.contains(text),
        },
        (None, None) => is_same_program,
    }
}

/// The checks that count as evidence for a hop. Confirming the symptom doesn't tell its causes apart, so it only counts
/// if there is no cause to find, or if it is the only evidence of the cause.
fn checks_of<'a>(incident: &'a Incident, hop: &'a Hop) -> Vec<&'a Check> {
    let own = hop.evidence.iter().chain(&hop.clues);
    let is_new = |check: &&Check| {
        !incident.confirmed_by.iter().any(|known| {
            (&known.run, &known.shows, &known.lacks, known.hangs)
                == (&check.run, &check.shows, &check.lacks, check.hangs)
        })
    };
    match incident.cause() {
        Component::Unknown => own.chain(&incident.confirmed_by).collect(),
        _ if hop.evidence.iter().any(|check| is_new(&check)) => own.filter(is_new).collect(),
        cause if cause == hop.component => own.collect(),
        _ => Vec::new(),
    }
}

/// The card and the line that match the earliest of `checks`.
fn key_line(checks: &[&Check], cards: &[Arc<Card>]) -> Option<(Card, usize)> {
    let mut pairs = checks.iter().flat_map(|check| cards.iter().map(move |card| (check, card)));
    pairs.find_map(|(check, card)| {
        let line = card.lines.iter().position(|line| shows(check, card, &line.printed))?;
        Some((Card::clone(card), line))
    })
}

impl Investigation {
    fn is_key(&self, checks: &[&Check], clue: &Clue) -> bool {
        let card = self.notebook.card(clue.card).filter(|_| clue.kind != ClueKind::Missed);
        card.is_some_and(|card| checks.iter().any(|check| shows(check, card, &card.lines[clue.line].printed)))
    }

    /// A card with a key line, and that line's index. It prefers the student's own cards, and then those that a button gives.
    fn search(&self, checks: &[&Check], world: &World) -> Option<(Card, usize)> {
        let run = |command: &str| Arc::new(Card::run(world, command));
        let offered = tools::groups(world, &self.start.subjects).into_iter().flat_map(|group| group.1);
        key_line(checks, &self.notebook.cards)
            .or_else(|| key_line(checks, &offered.map(|tool| run(&tool.command)).collect::<Vec<_>>()))
            .or_else(|| key_line(checks, &checks.iter().map(|check| run(&check.run)).collect::<Vec<_>>()))
    }

    /// Marks the pins that are key clues, and adds one for each hop that has none.
    pub(super) fn grade_clues(&mut self, world: &World) {
        let (case, own_cards) = (Arc::clone(&self.case), self.notebook.added);
        for hop in &case.incident.chain {
            let checks = checks_of(&case.incident, hop);
            let mut finding = checks.is_empty().then_some(Finding::Reported);
            for index in 0..self.notebook.clues.len() {
                if self.is_key(&checks, &self.notebook.clues[index]) {
                    self.notebook.clues[index].kind = ClueKind::Found;
                    finding.get_or_insert(Finding::Found(index));
                }
            }
            let finding = finding.or_else(|| {
                let (card, line) = self.search(&checks, world)?;
                let id = self.notebook.add(card);
                let clue = self.notebook.pin(world, id, line, ClueKind::Missed)?;
                Some(if id <= own_cards { Finding::Overlooked(clue) } else { Finding::NotChecked(clue) })
            });
            self.findings.push(finding.unwrap_or(Finding::NotVisible));
        }
    }

    /// The first hint is general advice. Later ones lead from the symptom toward the cause: to a check, its card, and then its line.
    pub(super) fn next_hint(&mut self, world: &World) -> Hint {
        let hint = |text: &str| Hint { text: text.to_owned(), check: None };
        if !std::mem::replace(&mut self.has_had_advice, true) {
            return hint(self.start.advice);
        }
        let incident = &self.case.incident;
        let next = incident.chain.iter().rev().find_map(|hop| {
            let checks = checks_of(incident, hop);
            let is_found = self.notebook.clues.iter().any(|clue| self.is_key(&checks, clue));
            if is_found || checks.is_empty() { None } else { self.search(&checks, world) }
        });
        let Some((card, line)) = next else {
            return hint(
                "There are no more key clues to find right now. Do yours show which component failed first?",
            );
        };
        if self.notebook.card(card.id).is_none() {
            let check = Tool { name: card.title().to_owned(), command: card.command };
            return Hint {
                check: Some(check),
                ..hint("There is a clue that you haven't seen yet. Try this check:")
            };
        }
        if self.hinted_line.replace((card.id, line)) == Some((card.id, line)) {
            self.reveal(Place::Line(card.id, line));
            hint(&format!("Pin the outlined line of “{}”.", card.title()))
        } else {
            self.reveal(Place::Card(card.id));
            hint(&format!("Take another look at “{}”. It has a clue that you haven't pinned.", card.title()))
        }
    }
}
