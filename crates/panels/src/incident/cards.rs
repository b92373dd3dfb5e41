//! The output of each check, as a card whose lines can be pinned.

use switchyard_actions::intent::InvestigateIntent;
use switchyard_actions::words::{clock, counted};
use switchyard_lessons::incident::{Card, InvestigationView, Place};

use super::clues::{badge, kind_name};
use super::investigate;
use crate::html::{Element, Html, group, text};

/// How long a Copy button says "Copied", in seconds.
const COPIED_SECS: f64 = 1.5;

#[derive(Debug, Default)]
pub(super) struct CardState {
    /// The lines whose repeats are shown.
    expanded: Vec<Place>,
    /// The card that was copied last, and when.
    copied: Option<(usize, f64)>,
}

pub(super) struct Cards<'a> {
    pub view: &'a InvestigationView,
    pub state: &'a mut CardState,
    /// The index of the control at the place that the page scrolls to.
    pub revealed: Option<usize>,
}

impl Cards<'_> {
    /// The value of `data-reveal`, if the page should scroll to this place.
    pub(super) fn reveal_mark(&self, place: Place) -> Option<u32> {
        (self.view.reveal.1 == place).then_some(self.view.reveal.0)
    }

    pub(super) fn card(&mut self, html: &mut Html<'_>, card: &Card) -> Element {
        if matches!(self.view.reveal.1, Place::Card(id) | Place::Line(id, _) if id == card.id) {
            self.revealed = Some(html.proxies.len());
        }
        let command = text("code", &card.command).set("translate", "no").set("title", &card.command);
        let header = group("div.heading", card.name.as_ref().map(|name| text("h3", name))).with([
            command,
            text("span.small", clock(card.ran_at)),
            self.copy_button(html, card),
        ]);
        let lines = group("ul.lines", (0..card.lines.len()).map(|index| self.line(html, card, index)));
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

    fn copy_button(&mut self, html: &mut Html<'_>, card: &Card) -> Element {
        let now = html.ui.input(|input| input.time);
        let is_copied = self.state.copied.is_some_and(|(id, at)| id == card.id && now - at < COPIED_SECS);
        let label = if is_copied { "Copied" } else { "Copy" };
        let (button, is_pressed) = html.control(text("button.quiet", label), &format!("copy {}", card.id));
        if is_pressed {
            html.ui.copy_text(format!("$ {}\n{}", card.command, card.output));
            self.state.copied = Some((card.id, now));
        }
        button.set("aria-label", format!("{label}: {}", card.title()))
    }

    fn line(&mut self, html: &mut Html<'_>, card: &Card, index: usize) -> Element {
        let (line, place, notebook) = (&card.lines[index], Place::Line(card.id, index), &self.view.notebook);
        let clue = notebook.clue_at(card.id, index).map(|number| (number, &notebook.clues[number]));
        let is_expanded = self.state.expanded.contains(&place);
        let printed = line.times.iter().take(if is_expanded { usize::MAX } else { 1 }).map(|time| {
            match time.as_str() {
                "" => text("samp", &line.text),
                _ => text("samp.timed", format!("{time}  {}", line.text)),
            }
            .set("translate", "no")
        });
        let note = clue.filter(|(_, clue)| !clue.note.is_empty()).map(|(_, clue)| text("p", &clue.note));
        let mut tools = text("div.tools", "");
        if line.times.len() > 1 {
            let button = text("button.quiet", format!("{} times", line.times.len()));
            let (button, is_pressed) = html.control(button, &format!("repeats {} {index}", card.id));
            if is_pressed {
                self.state.expanded.retain(|other| *other != place);
                self.state.expanded.extend((!is_expanded).then_some(place));
            }
            tools.children.push(button.set("aria-expanded", is_expanded));
        }
        if self.view.is_answered {
            tools.children.extend(clue.map(|(_, clue)| text("span", kind_name(clue.kind))));
        } else {
            if self.reveal_mark(place).is_some() {
                self.revealed = Some(html.proxies.len());
            }
            let label = if clue.is_some() { "Pinned" } else { "Pin" };
            let pin =
                html.sends(text("button.pin", label), &investigate(InvestigateIntent::Pin(card.id, index)));
            tools.children.push(
                pin.set("aria-label", format!("{label}: {}", line.text.trim()))
                    .set("aria-pressed", clue.is_some())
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
