//! The timeline along the action bar: a line with marks for what happened. Dragging it goes back in time.

use egui::{
    Align2, Color32, Context, CornerRadius, Frame, Id, Key, Painter, Rect, Response, Sense, Stroke, Ui, pos2,
    vec2,
};
use switchyard_actions::intent::Intent;
use switchyard_view::tape::TapeView;

use crate::access;
use crate::control::take_right;
use crate::focus::slider_key;
use crate::marks::paint_mark;
use crate::outbox::Outbox;
use crate::page::area_at;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, strong_font, tooltip};

/// Room for the button that returns to the present.
const LIVE: f32 = 66.0;
/// Width of the branch selector.
const BRANCHES: f32 = 220.0;
/// An arrow key moves by this fraction of the run.
const STEPS: f32 = 100.0;
/// The height of the bands of terms.
const BAND: f32 = 15.0;
/// The heights of the rows that appear above the line: terms with job starts, and buttons.
const HISTORY: f32 = 30.0;
const BUTTONS: f32 = 30.0;
/// A click this close to a mark goes to that mark.
const SNAP: f32 = 8.0;

/// Draws the timeline along the middle of `line`. If it `expands`, hovering or focusing it shows its history above it.
pub(crate) fn timeline_ui(ctx: &Context, view: &TapeView, line: Rect, expands: bool, out: &mut Outbox) {
    let memory = Id::new("timeline is expanded");
    let is_expanded =
        expands && !view.counts_steps && ctx.data(|data| data.get_temp(memory)).unwrap_or(false);
    let whole = line.with_min_y(line.top() - if is_expanded { HISTORY + BUTTONS } else { 0.0 });
    // It straddles the edge of the action bar, so it lies above its neighbors.
    area_at(
        ctx,
        egui::LayerId::new(egui::Order::Foreground, Id::new("timeline")),
        whole,
        Frame::NONE,
        |ui| {
            let colors = UiColours::of(ui);
            let track = line.shrink2(vec2(7.0, 0.0));
            let history = track.translate(vec2(0.0, -HISTORY)).with_max_y(line.top());
            if is_expanded {
                ui.painter().rect_filled(whole.with_max_y(line.center().y), 0.0, colors.panel);
                paint_history(ui.painter(), history, view, colors);
            }
            paint_line(ui.painter(), track, view, colors);
            let slider = seek_ui(ui, if is_expanded { track.union(history) } else { track }, view, out);
            let mut has_focus = slider.has_focus();
            if is_expanded {
                let buttons = buttons_ui(ui, whole.with_max_y(whole.top() + BUTTONS), view, out);
                has_focus |= buttons.iter().any(|button| {
                    button.has_focus() || egui::Popup::is_id_open(ctx, button.id.with("popup"))
                });
            }
            // Don't expand when the pointer merely crosses the line on its way to a button.
            let rests = is_expanded || ui.input(|input| input.pointer.time_since_last_movement() > 0.2);
            let is_hovered = rests && ui.rect_contains_pointer(whole);
            ui.data_mut(|data| data.insert_temp(memory, is_hovered || has_focus || slider.dragged()));
        },
    );
}

fn buttons_ui(ui: &mut Ui, mut row: Rect, view: &TapeView, out: &mut Outbox) -> Vec<Response> {
    let live = take_right(&mut row, LIVE);

    let mut buttons = Vec::new();
    if view.branches.len() > 1 {
        buttons.push(branches_ui(ui, take_right(&mut row, BRANCHES).shrink2(vec2(6.0, 4.0)), view, out));
    }

    buttons.push(live_ui(ui, live, view, out));
    buttons
}

fn paint_line(painter: &Painter, track: Rect, view: &TapeView, colors: &UiColours) {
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
    painter.circle_filled(at(view.shown), 5.5, if view.live { colors.text } else { colors.info });
}

/// What the pointer, keys and screen readers do with the timeline.
fn seek_ui(ui: &Ui, tape: Rect, view: &TapeView, out: &mut Outbox) -> Response {
    let colours = UiColours::of(ui);
    let response = ui.interact(tape, ui.id().with("tape"), Sense::click_and_drag());
    response.widget_info(|| egui::WidgetInfo::slider(true, view.secs_at(view.shown), "Timeline"));
    let step = f64::from(view.shown / view.reached.max(f32::EPSILON) * STEPS);
    let spoken = || if view.live { "now".to_owned() } else { view.clock_at(view.shown) };
    if let Some(step) = access::slider(&response, step, 0.0..=f64::from(STEPS), spoken) {
        out.push(go_to(view, step as f32 / STEPS * view.reached));
    }
    let share = |x: f32| (x - tape.left()) / tape.width();
    let near = |at: f32| view.marks.iter().find(|mark| (mark.at - at).abs() * tape.width() < SNAP);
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
        ui.painter().vline(pointer.x, tape.y_range(), Stroke::new(1.0, colours.muted));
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
fn keys(ui: &Ui, tape: &Response, view: &TapeView, out: &mut Outbox) {
    let step = if view.counts_steps { 1.0 / view.end_secs as f32 } else { view.reached / STEPS };
    let to = match slider_key(ui, tape) {
        Some(Key::ArrowLeft) => view.shown - step,
        Some(Key::ArrowRight) => view.shown + step,
        Some(Key::Home) => 0.0,
        Some(Key::End) => view.reached,
        _ => return,
    };
    out.push(go_to(view, to));
}

fn go_to(view: &TapeView, to: f32) -> Intent {
    match to >= view.reached {
        true => Intent::GoLive,
        false => Intent::Seek { secs: view.secs_at(to) },
    }
}

/// The terms of the leaders, and below them how many jobs started when.
fn paint_history(painter: &Painter, tape: Rect, view: &TapeView, colours: &UiColours) {
    let x = |share: f32| tape.left() + share * tape.width();
    let (top, below) = (tape.top(), tape.top() + BAND);
    let span =
        |from: f32, to: f32| Rect::from_min_max(pos2(x(from), top), pos2(x(to).max(x(from) + 1.0), below));
    painter.rect_filled(span(0.0, 1.0), CornerRadius::same(2), colours.panel_alt);
    for band in &view.bands {
        let rect = span(band.from, band.to);
        let Some(term) = band.term else {
            // There was no leader, so a red line replaces the band.
            painter.hline(rect.x_range(), rect.center().y, Stroke::new(1.5, colours.bad));
            continue;
        };
        painter.rect_filled(rect, CornerRadius::ZERO, colours.term(term));
        let name = painter.layout_no_wrap(format!("term {term}"), strong_font(12.0), colours.on_term);
        if name.size().x + 8.0 < rect.width() {
            let at = pos2(rect.left() + 4.0, rect.center().y - name.size().y / 2.0);
            painter.galley(at, name, colours.on_term);
        }
    }
    let part = tape.width() / view.starts.len().max(1) as f32;
    for (place, share) in view.starts.iter().enumerate().filter(|(_, share)| **share > 0.0) {
        let left = tape.left() + place as f32 * part;
        let height = 2.0 + share * (tape.bottom() - below - 5.0);
        let bar = Rect::from_min_size(pos2(left, below + 1.0), vec2((part - 1.0).max(1.0), height));
        painter.rect_filled(bar, CornerRadius::ZERO, colours.line_strong);
    }
    if let Some(left) = view.left {
        let ends = [pos2(x(left), tape.top()), pos2(x(left), tape.bottom())];
        painter.extend(egui::Shape::dashed_line(&ends, Stroke::new(1.0, colours.muted), 3.0, 3.0));
    }
}

fn live_ui(ui: &Ui, rect: Rect, view: &TapeView, out: &mut Outbox) -> Response {
    let colours = UiColours::of(ui);
    let response = ui.interact(rect, ui.id().with("live"), Sense::click());
    response.widget_info(|| egui::WidgetInfo::labeled(egui::WidgetType::Button, !view.live, "Live"));
    let pill = Rect::from_center_size(rect.center(), vec2(46.0, 18.0));
    let (fill, edge, words) = match view.live {
        true => (Color32::TRANSPARENT, Stroke::new(1.0, colours.line_strong), colours.muted),
        false => (colours.raised, Stroke::new(1.0, colours.info), colours.text),
    };
    let edge = if response.has_focus() { Stroke::new(2.0, colours.info) } else { edge };
    ui.painter().rect(pill, CornerRadius::same(9), fill, edge, egui::StrokeKind::Inside);
    ui.painter().text(pill.center(), Align2::CENTER_CENTER, "Live", strong_font(12.0), words);
    let about = match view.live {
        true => "You are watching live.".to_owned(),
        false => format!(
            "You are viewing the cluster as it was {}. {}",
            view.behind,
            tooltip("Return to the present", &Intent::GoLive)
        ),
    };
    if response.clicked() && !view.live {
        out.push(Intent::GoLive);
    }
    response.on_hover_text(about)
}

fn branches_ui(ui: &Ui, rect: Rect, view: &TapeView, out: &mut Outbox) -> Response {
    let colours = UiColours::of(ui);
    let response = ui.interact(rect, ui.id().with("branches"), Sense::click());
    let name = view.branches.get(view.branch).map_or("", String::as_str);
    response.widget_info(|| {
        egui::WidgetInfo::labeled(egui::WidgetType::ComboBox, true, format!("Timeline: {name}"))
    });
    ui.painter().rect(
        rect,
        CornerRadius::same(4),
        colours.raised,
        Stroke::new(1.0, if response.has_focus() { colours.info } else { colours.line_strong }),
        egui::StrokeKind::Inside,
    );
    let words = match rect.width() > 150.0 {
        true => format!("Timeline {}: {name}", view.branch + 1),
        false => format!("Timeline {}", view.branch + 1),
    };
    let inner = rect.shrink2(vec2(7.0, 0.0));
    ui.painter().with_clip_rect(inner).text(
        inner.left_center(),
        Align2::LEFT_CENTER,
        words,
        medium_font(12.0),
        colours.text,
    );
    egui::Popup::menu(&response).show(|ui| {
        for (place, name) in view.branches.iter().enumerate() {
            if ui.selectable_label(place == view.branch, format!("Timeline {}: {name}", place + 1)).clicked()
            {
                out.push(Intent::SwitchBranch(place));
            }
        }
    });
    response.on_hover_text(
        "Making a change after rewinding, or undoing an action, starts a new timeline. The old ones are kept.",
    )
}
