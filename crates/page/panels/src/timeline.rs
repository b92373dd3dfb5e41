//! The timeline along the action bar: a line with marks for what happened. Dragging it goes back in time.

use egui::{Context, CornerRadius, Frame, Id, Key, Painter, Rect, Response, Sense, Stroke, Ui, pos2, vec2};
use switchyard_controls::intent::Intent;
use switchyard_view::timeline::TimelineView;

use crate::access;
use crate::control::SMALLEST_TEXT;
use crate::focus::slider_key;
use crate::icons::paint_mark;
use crate::outbox::Outbox;
use crate::page::area_at;
use crate::ui_colors::UiColors;
use crate::widgets::strong_font;

/// An arrow key moves by this fraction of the run.
const STEPS: f32 = 100.0;
/// The height of the bands of terms.
const BAND: f32 = 19.0;
/// The height of the terms and job starts that appear above the line.
const HISTORY: f32 = 34.0;
/// A click this close to a mark goes to that mark.
const SNAP: f32 = 8.0;

/// Draws the timeline along the middle of `line`. If it `expands`, hovering or focusing it shows its history above it.
pub(crate) fn timeline_ui(ctx: &Context, view: &TimelineView, line: Rect, expands: bool, out: &mut Outbox) {
    let memory = Id::new("timeline is expanded");
    let is_expanded =
        expands && !view.counts_steps && ctx.data(|data| data.get_temp(memory)).unwrap_or(false);
    let whole = line.with_min_y(line.top() - if is_expanded { HISTORY } else { 0.0 });
    // It straddles the edge of the action bar, so it lies above its neighbors.
    area_at(
        ctx,
        egui::LayerId::new(egui::Order::Foreground, Id::new("timeline")),
        whole,
        Frame::NONE,
        |ui| {
            let colors = UiColors::of(ui);
            let track = line.shrink2(vec2(7.0, 0.0));
            let history = track.translate(vec2(0.0, -HISTORY)).with_max_y(line.top());
            if is_expanded {
                ui.painter().rect_filled(whole.with_max_y(line.center().y), 0.0, colors.panel);
                paint_history(ui.painter(), history, view, colors);
            }
            paint_line(ui.painter(), track, view, colors);
            let slider = seek_ui(ui, if is_expanded { track.union(history) } else { track }, view, out);
            // Don't expand when the pointer merely crosses the line on its way to a button.
            let rests = is_expanded || ui.input(|input| input.pointer.time_since_last_movement() > 0.2);
            let is_hovered = rests && ui.rect_contains_pointer(whole);
            // `has_focus` locks the context, so it can't be called within `data_mut`.
            let stays_expanded = is_hovered || slider.has_focus() || slider.dragged();
            ui.data_mut(|data| data.insert_temp(memory, stays_expanded));
        },
    );
}

fn paint_line(painter: &Painter, track: Rect, view: &TimelineView, colors: &UiColors) {
    let at = |share: f32| track.lerp_inside(vec2(share, 0.5));
    let left = at(0.0) - vec2(7.0, 0.0);
    painter.line_segment([left, at(1.0) + vec2(7.0, 0.0)], Stroke::new(3.0, colors.line));
    for (until, color) in [(view.reached, colors.line_strong), (view.shown, colors.faint)] {
        painter.line_segment([left, at(until)], Stroke::new(3.0, color));
    }
    // Skip the run's initial election. Of marks that are close together, draw only the first: the action, not its effects.
    let mut earlier = f32::NEG_INFINITY;
    for mark in view.marks.iter().filter(|mark| mark.at > 0.02) {
        if (mark.at - earlier) * track.width() >= 12.0 {
            earlier = mark.at;
            painter.circle_filled(at(mark.at), 8.0, colors.panel);
            paint_mark(painter, Rect::from_center_size(at(mark.at), vec2(11.0, 11.0)), mark.mark, colors);
        }
    }
    painter.circle_filled(at(view.shown), 6.0, if view.live { colors.text } else { colors.info });
}

/// What the pointer, keys and screen readers do with the timeline.
fn seek_ui(ui: &Ui, timeline: Rect, view: &TimelineView, out: &mut Outbox) -> Response {
    let colors = UiColors::of(ui);
    let response = ui.interact(timeline, ui.id().with("tape"), Sense::click_and_drag());
    response.widget_info(|| egui::WidgetInfo::slider(true, view.secs_at(view.shown), "Timeline"));
    let step = f64::from(view.shown / view.reached.max(f32::EPSILON) * STEPS);
    let spoken = || if view.live { "now".to_owned() } else { view.clock_at(view.shown) };
    if let Some(step) = access::slider(&response, step, 0.0..=f64::from(STEPS), spoken) {
        out.push(go_to(view, step as f32 / STEPS * view.reached));
    }
    let share = |x: f32| (x - timeline.left()) / timeline.width();
    let near = |at: f32| view.marks.iter().find(|mark| (mark.at - at).abs() * timeline.width() < SNAP);
    if let Some(pointer) =
        response.interact_pointer_pos().filter(|_| response.dragged() || response.clicked())
    {
        // A little after the mark, so that its caption is the one that is shown.
        let mark = near(share(pointer.x)).filter(|_| response.clicked());
        let secs = mark.map_or(view.secs_at(share(pointer.x)), |mark| view.secs_at(mark.at) + 0.05);
        out.push(Intent::Seek { secs });
    }
    keys(ui, &response, view, out);
    if let Some(pointer) = response.hover_pos() {
        let at = share(pointer.x);
        ui.painter().vline(pointer.x, timeline.y_range(), Stroke::new(1.0, colors.muted));
        response.clone().on_hover_ui_at_pointer(|ui| {
            ui.label(match near(at) {
                Some(mark) => mark.words.clone(),
                None => view.clock_at(at),
            });
        });
    }
    response
}

/// Handles keys for the focused timeline. Arrows move by 1% of the run, Home goes to the start and End goes live.
fn keys(ui: &Ui, timeline: &Response, view: &TimelineView, out: &mut Outbox) {
    let step = if view.counts_steps { 1.0 / view.end_secs as f32 } else { view.reached / STEPS };
    let to = match slider_key(ui, timeline) {
        Some(Key::ArrowLeft) => view.shown - step,
        Some(Key::ArrowRight) => view.shown + step,
        Some(Key::Home) => 0.0,
        Some(Key::End) => view.reached,
        _ => return,
    };
    out.push(go_to(view, to));
}

fn go_to(view: &TimelineView, to: f32) -> Intent {
    match to >= view.reached {
        true => Intent::GoLive,
        false => Intent::Seek { secs: view.secs_at(to) },
    }
}

/// The terms of the leaders, and below them how many jobs started when.
fn paint_history(painter: &Painter, timeline: Rect, view: &TimelineView, colors: &UiColors) {
    let x = |share: f32| timeline.left() + share * timeline.width();
    let (top, below) = (timeline.top(), timeline.top() + BAND);
    let span =
        |from: f32, to: f32| Rect::from_min_max(pos2(x(from), top), pos2(x(to).max(x(from) + 1.0), below));
    painter.rect_filled(span(0.0, 1.0), CornerRadius::same(2), colors.panel_alt);
    for band in &view.bands {
        let rect = span(band.from, band.to);
        let Some(term) = band.term else {
            // There was no leader, so a red line replaces the band.
            painter.hline(rect.x_range(), rect.center().y, Stroke::new(1.5, colors.bad));
            continue;
        };
        painter.rect_filled(rect, CornerRadius::ZERO, colors.term(term));
        let name = painter.layout_no_wrap(format!("term {term}"), strong_font(SMALLEST_TEXT), colors.on_term);
        if name.size().x + 8.0 < rect.width() {
            let at = pos2(rect.left() + 4.0, rect.center().y - name.size().y / 2.0);
            painter.galley(at, name, colors.on_term);
        }
    }
    let part = timeline.width() / view.starts.len().max(1) as f32;
    for (place, share) in view.starts.iter().enumerate().filter(|(_, share)| **share > 0.0) {
        let left = timeline.left() + place as f32 * part;
        let height = 2.0 + share * (timeline.bottom() - below - 5.0);
        let bar = Rect::from_min_size(pos2(left, below + 1.0), vec2((part - 1.0).max(1.0), height));
        painter.rect_filled(bar, CornerRadius::ZERO, colors.line_strong);
    }
    if let Some(left) = view.left {
        let ends = [pos2(x(left), timeline.top()), pos2(x(left), timeline.bottom())];
        painter.extend(egui::Shape::dashed_line(&ends, Stroke::new(1.0, colors.muted), 3.0, 3.0));
    }
}
