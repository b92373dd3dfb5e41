//! The timeline along the action bar: a line with marks for what happened. Dragging it goes back in time.

use egui::{Color32, Context, Id, Key, Painter, Rect, Response, Sense, Stroke, Ui, vec2};
use switchyard_controls::intent::Intent;
use switchyard_view::timeline::TimelineView;

use crate::access;
use crate::focus::slider_key;
use crate::html::{Element, group, painted_area, place_over_scene, text};
use crate::icons::paint_mark;
use crate::outbox::Outbox;
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;

/// An arrow key moves by this fraction of the run.
const STEPS: f32 = 100.0;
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
    painted_area(
        ctx,
        egui::LayerId::new(egui::Order::Foreground, Id::new("timeline")),
        whole,
        Color32::TRANSPARENT,
        |ui| {
            let colors = UiColors::of(ui);
            let track = line.shrink2(vec2(7.0, 0.0));
            let history = track.translate(vec2(0.0, -HISTORY)).with_max_y(line.top());
            if is_expanded {
                ui.painter().rect_filled(whole.with_max_y(line.center().y), 0.0, colors.panel);
                place_over_scene(ctx, whole.with_max_y(line.top()), terms_and_starts(view, colors));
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
        response
            .clone()
            .lazy_tooltip(|| near(at).map_or_else(|| view.clock_at(at), |mark| mark.words.clone()));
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
fn terms_and_starts(view: &TimelineView, colors: &UiColors) -> Element {
    let bands = view.bands.iter().map(|band| {
        let element = match band.term {
            Some(term) => {
                group("b", [text("span", format!("term {term}"))]).set("--color", colors.term(term).to_hex())
            }
            None => text("b.leaderless", ""),
        };
        element.set("--from", format_args!("{:.4}", band.from)).set("--to", format_args!("{:.4}", band.to))
    });
    let left = view.left.map(|left| text("b.branch", "").set("--from", left).set("--to", left));
    let starts = view.starts.iter().map(|share| text("i", "").set("--share", format_args!("{share:.2}")));
    group("div.run-history", [group("div", bands).with(left), group("div", starts)])
        .set("--on-term", colors.on_term.to_hex())
        .set("aria-hidden", true)
        .set("data-key", "history")
}
