//! The event log, newest first. It is HTML, so that its text can be selected and found.

use egui::Ui;
use switchyard_actions::events::{EventFilter, EventLine, EventsView};
use switchyard_actions::mark::Mark;
use switchyard_controls::intent::Intent;

use crate::details::scrolling_html;
use crate::html::{self, Element, group, text};
use crate::icons::mark_icon;
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;
use crate::widgets::segmented;

pub(crate) fn events_ui(ui: &Ui, view: &EventsView) {
    // An election is over within a second, so its events need the milliseconds.
    let digits = if view.filter == EventFilter::Raft { 12 } else { 8 };
    let list = group("ul.events", view.lines.iter().map(|line| row(line, digits, UiColors::of(ui))));
    let is_empty = view.lines.is_empty() && view.earlier.is_empty();
    let footnote = text("p.muted", if is_empty { "No matching events yet." } else { &view.earlier });
    let content = group("div", [list, footnote]);
    html::show(ui, "events", scrolling_html(ui, ui.available_rect_before_wrap(), "Events", content));
}

/// A row's time jumps to the event, and its mark selects what it is about.
fn row(line: &EventLine, digits: usize, colors: &UiColors) -> Element {
    let time = text("button.time", line.at.get(..digits).unwrap_or(&line.at))
        .sends_all(&[Intent::Pause, Intent::Seek { secs: line.secs }])
        .set("title", format!("Jump to {}", line.at));
    let icon = if line.mark == Mark::Job { text("i", "") } else { mark_icon(line.mark, colors) };
    let mark = match line.thing {
        Some(_) => group("button", [icon])
            .sends(&Intent::Select(line.thing))
            .set("aria-label", format!("Show: {}", line.words))
            .set("title", "Show in the scene"),
        None => group("span", [icon]),
    };
    // The key keeps a selection on its row when new events arrive above it.
    group("li", [time, mark, text("p", &line.words)]).set("data-key", format!("{} {}", line.at, line.words))
}

pub(crate) fn filter_ui(ui: &mut Ui, chosen: EventFilter, out: &mut Outbox) {
    let all = EventFilter::ALL;
    let pressed = segmented(ui, &all.map(EventFilter::name), all.iter().position(|filter| *filter == chosen));
    out.extend(pressed.map(|index| Intent::FilterEvents(all[index])));
}
