//! The event log, newest first.

use std::sync::Arc;

use egui::{
    Align2, CursorIcon, FontId, Galley, Id, Rect, ScrollArea, Sense, Stroke, Ui, Vec2, WidgetInfo,
    WidgetType, vec2,
};
use switchyard_actions::events::{EventFilter, EventLine, EventsView};
use switchyard_actions::mark::Mark;
use switchyard_controls::intent::Intent;

use crate::access::Accessible;
use crate::control::{paint_note, text_width};
use crate::focus::scroll_to_if_focused;
use crate::icons::paint_mark;
use crate::outbox::Outbox;
use crate::overflow::note_overflow;
use crate::ui_colors::UiColors;
use crate::widgets::{muted, segmented, show_scroll_bars};

/// The height of a row with one line of text.
const ROW: f32 = 30.0;
/// Room for the mark between the time and the sentence, with its gaps.
const MARK: f32 = 36.0;
/// Room for the scroll bar.
const SCROLL_BAR: f32 = 8.0;

/// The events. Sentences wrap, so rows differ in height; only those near the viewport get widgets.
pub(crate) fn events_ui(ui: &mut Ui, view: &EventsView, out: &mut Outbox) {
    if view.lines.is_empty() && view.earlier.is_empty() {
        ui.label(muted(ui, "No matching events yet."));
        return;
    }
    ui.spacing_mut().item_spacing.y = 0.0;
    show_scroll_bars(ui);
    let (font, color) = (FontId::proportional(15.0), ui.visuals().text_color());
    // An election is over within a second, so its events need the milliseconds.
    let digits = if view.filter == EventFilter::Raft { 12 } else { 8 };
    let indent = text_width(ui, &"00:00:00.000"[..digits], FontId::proportional(14.0)).ceil() + MARK;
    let list = ScrollArea::vertical().auto_shrink(false).show_viewport(ui, |ui, viewport| {
        let (origin, width) = (ui.cursor().min, ui.available_width());
        // A row beyond each edge gives the Tab key somewhere to go.
        let near = viewport.y_range().expand(ROW);
        let mut top = 0.0;
        for (place, line) in view.lines.iter().enumerate() {
            let wrap = (width - indent - SCROLL_BAR).max(60.0);
            let words = ui.painter().layout(line.words.clone(), font.clone(), color, wrap);
            let height = (words.size().y + 11.0).max(ROW);
            if top + height >= near.min && top <= near.max {
                let row = Rect::from_min_size(origin + vec2(0.0, top), vec2(width, height));
                line_ui(
                    ui,
                    ui.id().with(place),
                    (row, indent),
                    (line, line.at.get(..digits).unwrap_or(&line.at)),
                    words,
                    out,
                );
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

/// A row's time jumps to the event, and its sentence selects what it is about. A line joins the marks of the rows.
fn line_ui(
    ui: &Ui,
    id: Id,
    (row, indent): (Rect, f32),
    (line, time): (&EventLine, &str),
    words: Arc<Galley>,
    out: &mut Outbox,
) {
    let (colors, painter) = (UiColors::of(ui), ui.painter());
    let link = |rect: Rect, name: &str, about: &str| {
        let response = scroll_to_if_focused(ui.interact(rect, id.with(about), Sense::click()));
        response.widget_info(|| WidgetInfo::labeled(WidgetType::Link, true, name));
        if response.hovered() {
            painter.hline(rect.x_range(), rect.bottom(), Stroke::new(1.0, colors.muted));
        }
        response.on_hover_cursor(CursorIcon::PointingHand).explained(about).clicked()
    };
    let time = paint_note(ui, row.with_max_y(row.top() + ROW), Align2::LEFT_CENTER, time);
    if link(time, &line.at, &format!("Jump to {}", line.at)) {
        out.extend([Intent::Pause, Intent::Seek { secs: line.secs }]);
    }
    let dot = row.min + vec2(indent - MARK / 2.0, ROW / 2.0);
    painter.vline(dot.x, row.y_range(), Stroke::new(2.0, colors.line));
    if line.mark == Mark::Job {
        painter.circle_filled(dot, 4.0, colors.faint);
    } else {
        painter.circle_filled(dot, 10.0, colors.panel);
        paint_mark(painter, Rect::from_center_size(dot, Vec2::splat(14.0)), line.mark, colors);
    }
    let text = Rect::from_min_size(row.min + vec2(indent, 5.0), words.size());
    painter.galley(text.min, words, colors.text);
    if line.thing.is_none() {
        ui.interact(text, id, Sense::hover()).reads(|| line.words.clone());
    } else if link(text, &line.words, "Select the affected object") {
        out.push(Intent::Select(line.thing));
    }
}

pub(crate) fn filter_ui(ui: &mut Ui, chosen: EventFilter, out: &mut Outbox) {
    let all = EventFilter::ALL;
    let pressed = segmented(ui, &all.map(EventFilter::name), all.iter().position(|filter| *filter == chosen));
    out.extend(pressed.map(|index| Intent::FilterEvents(all[index])));
}
