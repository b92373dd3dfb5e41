//! The output of each check, as a card whose lines can be pinned.

use egui::Context;
use switchyard_actions::words::{clock, counted};
use switchyard_controls::intent::InvestigateIntent;
use switchyard_lessons::incident::{Card, InvestigationView, Place};

use super::clues::{badge, kind_name};
use super::investigate;
use crate::html::{self, Element, group, text};

/// How long a Copy button says "Copied", in seconds.
const COPIED_SECS: f64 = 1.5;

pub(super) struct Cards<'a> {
    pub ctx: &'a Context,
    pub view: &'a InvestigationView,
    /// The card that was copied last, and when.
    pub copied: &'a mut Option<(usize, f64)>,
}

impl Cards<'_> {
    /// The value of `data-reveal`, if the page should scroll to this place.
    pub(super) fn reveal_mark(&self, place: Place) -> Option<u32> {
        (self.view.reveal.1 == place).then_some(self.view.reveal.0)
    }

    pub(super) fn card(&mut self, card: &Card) -> Element {
        // The keyboard's focus goes to the card that was asked for, unless it can go to a line's Pin button.
        let takes_focus = match self.view.reveal.1 {
            Place::Card(id) => id == card.id,
            Place::Line(id, _) => id == card.id && self.view.is_answered,
            Place::Top => false,
        };
        let command = text("code", &card.command).set("title", &card.command);
        let header = group("div.heading", card.name.as_ref().map(|name| text("h3", name))).with([
            command,
            text("span.small", clock(card.ran_at)),
            self.copy_button(card).set_some("data-takes-focus", takes_focus.then_some(self.view.reveal.0)),
        ]);
        let lines = group("ul.lines", (0..card.lines.len()).map(|index| self.line(card, index)));
        let omitted = (card.omitted > 0).then(|| {
            let count = counted(card.omitted as u64, "more line");
            text(
                "p.small",
                format!("{count} didn't fit. Pipe the command to grep or tail, or copy the whole output."),
            )
        });
        group("div.output", [header, lines])
            .with(omitted)
            .set_some("data-reveal", self.reveal_mark(Place::Card(card.id)))
    }

    fn copy_button(&mut self, card: &Card) -> Element {
        let (id, now) = (html::ControlId::CopyCard(card.id), self.ctx.input(|input| input.time));
        let is_copied = self.copied.is_some_and(|(id, at)| id == card.id && now - at < COPIED_SECS);
        let label = if is_copied { "Copied" } else { "Copy" };
        if html::was_set(self.ctx, id) {
            *self.copied = Some((card.id, now));
        }
        text("button.quiet", label)
            .sets(id, "")
            .set("data-copies", format!("$ {}\n{}", card.command, card.output))
            .set("data-confirms-itself", "")
            .set("aria-label", format!("{label}: {}", card.title()))
    }

    fn line(&self, card: &Card, index: usize) -> Element {
        let (line, place, notebook) = (&card.lines[index], Place::Line(card.id, index), &self.view.notebook);
        let clue = notebook.clue_at(card.id, index).map(|number| (number, &notebook.clues[number]));
        let repeats = (line.times.len() > 1).then(|| {
            text("button.quiet", format!("{} times", line.times.len()))
                .disclosure(self.ctx, html::ControlId::RepeatedLine { card: card.id, line: index })
        });
        let is_expanded = matches!(repeats, Some((_, true)));
        let printed = line.times.iter().take(if is_expanded { usize::MAX } else { 1 }).map(|time| {
            match time.as_str() {
                "" => text("samp", &line.text),
                _ => text("samp.timed", format!("{time}  {}", line.text)),
            }
            .set("translate", "no")
        });
        let note = clue.filter(|(_, clue)| !clue.note.is_empty()).map(|(_, clue)| text("p", &clue.note));
        let mut tools = group("div.tools", repeats.map(|(button, _)| button));
        if self.view.is_answered {
            tools.children.extend(clue.map(|(_, clue)| text("span", kind_name(clue.kind))));
        } else {
            let label = if clue.is_some() { "Pinned" } else { "Pin" };
            let pin = text("button.pin", label).sends(&investigate(InvestigateIntent::Pin(card.id, index)));
            tools.children.push(
                pin.set("aria-label", format!("{label}: {}", line.text.trim()))
                    .set("aria-pressed", clue.is_some())
                    .set_some("data-takes-focus", self.reveal_mark(place))
                    .set_some("title", clue.map(|_| "Unpin this line")),
            );
        }
        let number =
            clue.map_or_else(|| text("span", ""), |(number, clue)| badge("span.badge", number, clue));
        group("li", [number, group("div.printed", printed).with(note), tools])
            .set_some("data-clue", clue.map(|(_, clue)| kind_name(clue.kind)))
            .set_some("data-reveal", self.reveal_mark(place))
    }
}
