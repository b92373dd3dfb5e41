//! The tape along the bottom: what happened, painted; dragging it goes back in time.

use egui::{
    Align2, Color32, CornerRadius, EventFilter, Key, Painter, Rect, Response, Sense, Stroke, Ui, pos2, vec2,
};
use switchyard_view::intent::Intent;
use switchyard_view::tape::TapeView;

use crate::access;
use crate::marks::paint_mark;
use crate::outbox::Outbox;
use crate::past::{self, past_ui};
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, strong_font, tooltip};

/// Room for the button that returns to now.
const LIVE: f32 = 66.0;
/// Room for the button that chooses a branch.
const BRANCHES: f32 = 190.0;
/// An arrow key goes this part of the run.
const STEPS: f32 = 100.0;
/// Height of the bands of terms.
const BAND: f32 = 11.0;

/// The tape, over the whole width that there is.
pub(crate) fn tape_ui(ui: &mut Ui, view: &TapeView, out: &mut Outbox) {
    let colours = UiColours::of(ui);
    let (all, _) = ui.allocate_exact_size(ui.available_size(), Sense::hover());
    let branches = if view.branches.len() > 1 { BRANCHES.min(all.width() / 4.0) } else { 0.0 };
    let tape =
        Rect::from_min_max(all.min + vec2(12.0, 0.0), all.max - vec2(LIVE + past::WIDTH + branches, 0.0));
    paint(ui.painter(), tape, view, colours);
    seek_ui(ui, tape, view, out);
    let button = Rect::from_min_size(pos2(all.right() - LIVE, all.top()), vec2(LIVE, all.height()));
    live_ui(ui, button, view, out);
    let past =
        Rect::from_min_size(pos2(button.left() - past::WIDTH, all.top()), vec2(past::WIDTH, all.height()));
    past_ui(ui, past.shrink2(vec2(2.0, 4.0)), &view.past, out);
    if branches > 0.0 {
        let rect = Rect::from_min_max(pos2(tape.right(), all.top()), pos2(past.left(), all.bottom()));
        branches_ui(ui, rect.shrink2(vec2(6.0, 3.0)), view, out);
    }
}

/// The tape of a figure: a line with a knob, and marks for what happened.
pub(crate) fn slim_tape_ui(ui: &Ui, tape: Rect, view: &TapeView, out: &mut Outbox) {
    let (colours, painter) = (UiColours::of(ui), ui.painter());
    let at = |share: f32| tape.lerp_inside(vec2(share, 0.5));
    for (until, colour) in
        [(1.0, colours.raised), (view.reached, colours.line_strong), (view.shown, colours.info)]
    {
        painter.rect_filled(Rect::from_min_max(at(0.0), at(until)).expand(2.0), 2.0, colour);
    }
    // Not the election with which every run begins, and of close neighbours only the last.
    let mut later = f32::INFINITY;
    for mark in view.marks.iter().rev().filter(|mark| mark.at > 0.02) {
        if [later, view.shown].iter().any(|other| (other - mark.at).abs() * tape.width() < 11.0) {
            continue;
        }
        later = mark.at;
        painter.circle_filled(at(mark.at), 7.0, colours.panel);
        paint_mark(painter, Rect::from_center_size(at(mark.at), vec2(9.0, 9.0)), mark.mark, colours);
    }
    painter.circle(at(view.shown), 5.5, colours.text, Stroke::new(1.5, colours.panel));
    seek_ui(ui, tape, view, out);
}

/// What pointer, keys and screen readers do with a tape.
fn seek_ui(ui: &Ui, tape: Rect, view: &TapeView, out: &mut Outbox) {
    let colours = UiColours::of(ui);
    let response = ui.interact(tape, ui.id().with("tape"), Sense::click_and_drag());
    let words = format!("The run up to now, {} of it shown", if view.live { "all" } else { "a part" });
    response.widget_info(|| egui::WidgetInfo::slider(true, view.secs_at(view.shown), &words));
    let step = f64::from(view.shown / view.reached.max(f32::EPSILON) * STEPS);
    let spoken = || if view.live { "now".to_owned() } else { view.clock_at(view.shown) };
    if let Some(step) = access::slider(&response, step, 0.0..=f64::from(STEPS), spoken) {
        out.send(go_to(view, step as f32 / STEPS * view.reached));
    }
    let share = |x: f32| (x - tape.left()) / tape.width();
    if let Some(pointer) =
        response.interact_pointer_pos().filter(|_| response.dragged() || response.clicked())
    {
        out.send(Intent::Seek { secs: view.secs_at(share(pointer.x)) });
    }
    keys(ui, &response, view, out);
    if response.has_focus() {
        let edge = Stroke::new(1.0, colours.info);
        ui.painter().rect_stroke(tape, CornerRadius::same(2), edge, egui::StrokeKind::Outside);
    }
    if let Some(pointer) = response.hover_pos() {
        let at = share(pointer.x);
        let near = view.marks.iter().find(|mark| (mark.at - at).abs() * tape.width() < 7.0);
        ui.painter().vline(pointer.x, tape.y_range(), Stroke::new(1.0, colours.muted));
        response.on_hover_ui_at_pointer(|ui| {
            ui.label(match near {
                Some(mark) => mark.words.clone(),
                None => format!("{}: drag to go there", view.clock_at(at)),
            });
        });
    }
}

/// Once the tape has the focus, arrows go back and forth a hundredth of the run, Home to its start and End to now.
fn keys(ui: &Ui, tape: &Response, view: &TapeView, out: &mut Outbox) {
    if !tape.has_focus() {
        return;
    }
    let filter = EventFilter { horizontal_arrows: true, ..EventFilter::default() };
    ui.memory_mut(|memory| memory.set_focus_lock_filter(tape.id, filter));
    let pressed = |key| ui.input(|input| input.key_pressed(key));
    let step = view.reached / STEPS;
    let to = match () {
        () if pressed(Key::ArrowLeft) => view.shown - step,
        () if pressed(Key::ArrowRight) => view.shown + step,
        () if pressed(Key::Home) => 0.0,
        () if pressed(Key::End) => view.reached,
        () => return,
    };
    out.send(go_to(view, to));
}

fn go_to(view: &TapeView, to: f32) -> Intent {
    match to >= view.reached {
        true => Intent::GoLive,
        false => Intent::Seek { secs: view.secs_at(to) },
    }
}

fn paint(painter: &Painter, tape: Rect, view: &TapeView, colours: &UiColours) {
    let x = |share: f32| tape.left() + share * tape.width();
    let (top, below) = (tape.top() + 4.0, tape.top() + 4.0 + BAND);
    let span =
        |from: f32, to: f32| Rect::from_min_max(pos2(x(from), top), pos2(x(to).max(x(from) + 1.0), below));
    painter.rect_filled(span(0.0, 1.0), CornerRadius::same(2), colours.panel_alt);
    for band in &view.bands {
        let rect = span(band.from, band.to);
        let Some(term) = band.term else {
            // Nobody led: told by the missing band, and by a line in the colour of trouble.
            painter.hline(rect.x_range(), rect.center().y, Stroke::new(1.5, colours.bad));
            continue;
        };
        painter.rect_filled(rect, CornerRadius::ZERO, colours.term(term));
        let name = painter.layout_no_wrap(format!("term {term}"), strong_font(10.0), colours.on_term);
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
    for mark in &view.marks {
        let square = Rect::from_center_size(pos2(x(mark.at), below + 6.0), vec2(9.0, 9.0));
        paint_mark(painter, square, mark.mark, colours);
    }
    let now = x(view.shown);
    painter.vline(now, tape.y_range(), Stroke::new(2.0, colours.text));
    let flag = [pos2(now - 5.0, tape.top()), pos2(now + 5.0, tape.top()), pos2(now, tape.top() + 6.0)];
    painter.add(egui::Shape::convex_polygon(flag.to_vec(), colours.text, Stroke::NONE));
}

fn live_ui(ui: &mut Ui, rect: Rect, view: &TapeView, out: &mut Outbox) {
    let colours = UiColours::of(ui);
    let response = ui.interact(rect, ui.id().with("live"), Sense::click());
    response.widget_info(|| egui::WidgetInfo::labeled(egui::WidgetType::Button, !view.live, "Live"));
    let pill = Rect::from_center_size(rect.center(), vec2(46.0, 18.0));
    let (fill, edge, words) = match view.live {
        true => (Color32::TRANSPARENT, Stroke::new(1.0, colours.line_strong), colours.muted),
        false => (colours.accent, Stroke::NONE, colours.on_accent),
    };
    let edge = if response.has_focus() { Stroke::new(2.0, colours.info) } else { edge };
    ui.painter().rect(pill, CornerRadius::same(9), fill, edge, egui::StrokeKind::Inside);
    ui.painter().text(pill.center(), Align2::CENTER_CENTER, "Live", strong_font(11.5), words);
    let about = match view.live {
        true => "The newest moment is shown.".to_owned(),
        false => format!("This was {}. {}", view.behind, tooltip("Return to now", &Intent::GoLive)),
    };
    if response.on_hover_text(about).clicked() && !view.live {
        out.send(Intent::GoLive);
    }
}

fn branches_ui(ui: &mut Ui, rect: Rect, view: &TapeView, out: &mut Outbox) {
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
        medium_font(11.5),
        colours.text,
    );
    egui::Popup::menu(&response).show(|ui| {
        for (place, name) in view.branches.iter().enumerate() {
            if ui.selectable_label(place == view.branch, format!("Timeline {}: {name}", place + 1)).clicked()
            {
                out.send(Intent::SwitchBranch(place));
            }
        }
    });
    response.on_hover_text("What was done in the past began another timeline; each is kept.");
}
