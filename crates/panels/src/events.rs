//! The event log, newest first.

use std::sync::Arc;

use egui::{Align, Galley, Layout, Link, Rect, ScrollArea, TextStyle, Ui, UiBuilder, vec2};
use switchyard_actions::events::{EventFilter, EventLine, EventsView};
use switchyard_actions::intent::Intent;

use crate::access::Accessible;
use crate::focus::scroll_to_if_focused;
use crate::marks::mark_ui;
use crate::outbox::Outbox;
use crate::overflow::note_overflow;
use crate::widgets::muted;

/// The height of a row with one line of text.
const ROW: f32 = 22.0;
/// Room for the mark between the time and the sentence, with its gaps.
const MARK: f32 = 30.0;
/// Room for the floating scroll bar.
const SCROLL_BAR: f32 = 8.0;

/// The events. Sentences wrap, so rows differ in height; only those near the viewport get widgets.
pub(crate) fn events_ui(ui: &mut Ui, view: &EventsView, out: &mut Outbox) {
    if view.lines.is_empty() && view.earlier.is_empty() {
        ui.label(muted(ui, "No matching events yet."));
        return;
    }
    ui.spacing_mut().item_spacing.y = 0.0;
    let (font, colour) = (TextStyle::Body.resolve(ui.style()), ui.visuals().text_color());
    let time_font = TextStyle::Monospace.resolve(ui.style());
    let indent = ui.painter().layout_no_wrap("00:00:00.000".to_owned(), time_font, colour).size().x + MARK;
    let list = ScrollArea::vertical().auto_shrink(false).show_viewport(ui, |ui, viewport| {
        let (origin, width) = (ui.cursor().min, ui.available_width());
        // A row beyond each edge gives the Tab key somewhere to go.
        let near = viewport.y_range().expand(ROW);
        let mut top = 0.0;
        for (place, line) in view.lines.iter().enumerate() {
            let wrap = (width - indent - SCROLL_BAR).max(60.0);
            let words = ui.painter().layout(line.words.clone(), font.clone(), colour, wrap);
            let height = (words.size().y + 6.0).max(ROW);
            if top + height >= near.min && top <= near.max {
                let rect = Rect::from_min_size(origin + vec2(0.0, top + 3.0), vec2(width, height - 3.0));
                let row =
                    UiBuilder::new().id_salt(place).max_rect(rect).layout(Layout::left_to_right(Align::Min));
                line_ui(&mut ui.new_child(row), line, words, out);
            } else {
                ui.skip_ahead_auto_ids(1);
            }
            top += height;
        }
        ui.allocate_space(vec2(width, top));
        if !view.earlier.is_empty() {
            ui.label(muted(ui, &view.earlier));
        }
    });
    note_overflow(ui, &list);
}

fn line_ui(ui: &mut Ui, line: &EventLine, words: Arc<Galley>, out: &mut Outbox) {
    let time = Link::new(muted(ui, &line.at).monospace());
    if scroll_to_if_focused(ui.add(time)).explained("Jump to this time").clicked() {
        out.push(Intent::Pause);
        out.push(Intent::Seek { secs: line.secs });
    }
    mark_ui(ui, line.mark);
    let Some(thing) = line.thing else {
        ui.label(words);
        return;
    };
    if scroll_to_if_focused(ui.add(Link::new(words))).explained("Select the affected object").clicked() {
        out.push(Intent::Select(Some(thing)));
    }
}

/// Draws the event filter buttons, in a right-to-left layout.
pub(crate) fn filter_ui(ui: &mut Ui, chosen: EventFilter, out: &mut Outbox) {
    for filter in EventFilter::ALL.into_iter().rev() {
        if ui.selectable_label(filter == chosen, filter.name()).clicked() {
            out.push(Intent::FilterEvents(filter));
        }
    }
}
