//! Lanes over time: what ran, what may run on, what is planned and kept; of nodes or of jobs.

mod busy;
mod jobs;
mod nodes;

use egui::{Align2, Color32, CornerRadius, Painter, Rect, Sense, Shape, Stroke, StrokeKind, Ui, pos2, vec2};
use switchyard_view::gantt::{GanttView, Kind, LaneOf, Lanes};
use switchyard_view::intent::Intent;
use switchyard_view::mark::Mark;
use switchyard_view::scene_state::Thing;

use crate::charts::{time_of, time_step};
use crate::marks::paint_mark;
use crate::outbox::Outbox;
use crate::style::mix;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, small};

/// Room for the times below the lanes.
const AXIS: f32 = 16.0;
/// Height of the strip above the lanes, with the gap to them.
const STRIP: f32 = 26.0;
const GAP: f32 = 4.0;
/// With less height than this the lanes need all of it.
const ROOM_FOR_STRIP: f32 = 110.0;

/// Where in the picture a moment is.
struct Scale {
    lanes: Rect,
    window: (f64, f64),
}

impl Scale {
    fn x(&self, hours: f64) -> f32 {
        let (from, to) = self.window;
        self.lanes.left() + self.lanes.width() * ((hours - from) / (to - from)) as f32
    }

    fn hours(&self, x: f32) -> f64 {
        let (from, to) = self.window;
        from + (to - from) * f64::from((x - self.lanes.left()) / self.lanes.width())
    }
}

/// The lanes, `with_strip` under the share that is busy; a click selects the job under the pointer.
pub(crate) fn gantt_ui(
    ui: &mut Ui,
    view: &GanttView,
    selected: Option<Thing>,
    with_strip: bool,
    out: &mut Outbox,
) {
    let size = vec2(ui.available_width(), ui.available_height().max(80.0));
    let (rect, _) = ui.allocate_exact_size(size, Sense::hover());
    let colours = UiColours::of(ui);
    let names = match &view.lanes {
        Lanes::Nodes(_) => nodes::NAMES,
        Lanes::Jobs(_) => jobs::NAMES,
    };
    let strip = if !with_strip || rect.height() < ROOM_FOR_STRIP { 0.0 } else { STRIP };
    let lanes = Rect::from_min_max(rect.min + vec2(names, strip), rect.max - vec2(4.0, AXIS));
    let scale = Scale { lanes, window: view.window };
    let painter = ui.painter_at(rect);
    painter.rect_filled(lanes, CornerRadius::ZERO, colours.panel_alt);
    axis(&painter, &scale, view, colours);
    if strip > 0.0 {
        let strip =
            Rect::from_min_max(pos2(lanes.left(), rect.top()), pos2(lanes.right(), lanes.top() - GAP));
        busy::busy_ui(ui, &view.busy, &scale, strip);
    }
    match &view.lanes {
        Lanes::Nodes(of) => nodes::lanes_ui(ui, of, &scale, selected, out),
        Lanes::Jobs(of) => jobs::lanes_ui(ui, of, &scale, selected, out),
    }
    let whole = Rect::from_min_max(pos2(lanes.left(), rect.top()), lanes.max);
    ui.painter_at(whole).vline(scale.x(view.now), whole.y_range(), Stroke::new(1.5, colours.accent));
    if let Some((at, _)) = view.shadow {
        let line = [pos2(scale.x(at), lanes.top()), pos2(scale.x(at), lanes.bottom())];
        ui.painter_at(lanes).extend(Shape::dashed_line(&line, Stroke::new(1.3, colours.text), 4.0, 3.0));
    }
}

/// Whose lanes are shown; from the right.
pub(crate) fn lanes_switch(ui: &mut Ui, view: &GanttView, out: &mut Outbox) {
    for lane in LaneOf::ALL.into_iter().rev() {
        let about = match lane {
            LaneOf::Node => "A lane for each node: what is busy, and with what",
            LaneOf::Job => "A lane for each job, by start; then those that wait, in queue order",
        };
        if ui.selectable_label(view.lane() == lane, lane.name()).on_hover_text(about).clicked() {
            out.send(Intent::GanttBy(lane));
        }
    }
}

/// What the colours and outlines mean; from the right.
pub(crate) fn gantt_legend(ui: &mut Ui, view: &GanttView) {
    let colours = UiColours::of(ui);
    let (rect, response) = mark_of(ui);
    paint_mark(ui.painter(), rect, Mark::Backfilled, colours);
    response.on_hover_text(
        "Backfilled: it started past a job that waits before it, which still starts by its promised time",
    );
    let entries = [
        (
            "kept",
            Kind::Reserved,
            "Kept for the first in line; the dashed line is its shadow time, when its reservation begins",
        ),
        (
            "plan",
            Kind::Planned,
            "When it starts if all jobs run to their time limits and nothing else arrives",
        ),
        ("until its limit", Kind::UntilLimit, "It may run on until then; most jobs end before"),
        ("runs", Kind::Runs, "Runs now"),
        ("ran", Kind::Ran, "Has ended"),
    ];
    for (words, kind, about) in entries {
        if kind == Kind::Planned && !view.has_plan() {
            continue;
        }
        ui.label(small(ui, words)).on_hover_text(about);
        let (rect, _) = ui.allocate_exact_size(vec2(16.0, 9.0), Sense::hover());
        block(ui.painter(), rect, kind, colours.account(0), colours);
    }
    if let Lanes::Nodes(lanes) = &view.lanes
        && !lanes.left_out.is_empty()
    {
        ui.label(small(ui, &lanes.left_out));
    }
}

fn mark_of(ui: &mut Ui) -> (Rect, egui::Response) {
    let words = small(ui, "backfilled");
    let label = ui.label(words);
    let (rect, mark) = ui.allocate_exact_size(vec2(10.0, 9.0), Sense::hover());
    (rect, label.union(mark))
}

/// What a bar stands for, in words.
const fn told(kind: Kind, backfilled: bool) -> &'static str {
    match kind {
        Kind::Ran if backfilled => "ran, backfilled",
        Kind::Ran => "ran",
        Kind::Runs if backfilled => "runs, backfilled",
        Kind::Runs => "runs",
        Kind::UntilLimit => "may run until its limit",
        Kind::Planned => "planned for it",
        Kind::Reserved => "kept for it",
    }
}

fn span_of(hours: (f64, f64)) -> String {
    let to = |hours| time_of(hours, &(0.0..=0.0));
    format!("{} to {}", to(hours.0), to(hours.1))
}

fn block(painter: &Painter, rect: Rect, kind: Kind, colour: Color32, colours: &UiColours) {
    match kind {
        Kind::Ran => {
            painter.rect_filled(rect, CornerRadius::ZERO, colour.gamma_multiply(0.42));
        }
        Kind::Runs => {
            painter.rect_filled(rect, CornerRadius::ZERO, colour);
        }
        Kind::UntilLimit => {
            painter.rect_filled(rect, CornerRadius::ZERO, colour.gamma_multiply(0.26));
            painter.vline(rect.right() - 0.5, rect.y_range(), Stroke::new(1.0, colour));
        }
        Kind::Planned => {
            painter.rect_stroke(rect, CornerRadius::same(2), Stroke::new(1.2, colour), StrokeKind::Inside);
        }
        Kind::Reserved => {
            let edge = Stroke::new(2.4, mix(colour, colours.text, 0.35));
            let fill = colours.panel_alt.gamma_multiply(0.6);
            painter.rect(rect, CornerRadius::same(2), fill, edge, StrokeKind::Inside);
        }
    }
}

/// The double chevron at the start of a bar, where there is room for it.
fn backfilled_mark(painter: &Painter, bar: Rect, colours: &UiColours) {
    if bar.width() > 14.0 && bar.height() >= 4.0 {
        let side = bar.height().min(9.0);
        let corner = pos2(bar.left() + 2.0, bar.center().y - side / 2.0);
        paint_mark(painter, Rect::from_min_size(corner, vec2(side, side)), Mark::Backfilled, colours);
    }
}

/// Words that can be read on an account's colour.
fn words_on(colour: Color32) -> Color32 {
    let [r, g, b, _] = colour.to_array().map(f32::from);
    if 0.3 * r + 0.6 * g + 0.1 * b > 140.0 { Color32::from_rgb(0x10, 0x15, 0x1D) } else { Color32::WHITE }
}

fn axis(painter: &Painter, scale: &Scale, view: &GanttView, colours: &UiColours) {
    let ((from, to), lanes) = (view.window, scale.lanes);
    let now = scale.x(view.now);
    let shadow = view.shadow.map(|(at, _)| (scale.x(at), at)).filter(|(x, _)| *x < lanes.right());
    let below = lanes.bottom() + 3.0;
    let write = |x: f32, words: String, colour| {
        painter.text(pos2(x, below), Align2::CENTER_TOP, words, medium_font(11.0), colour).x_range()
    };
    let range = 0.0..=(to - from);
    let mut taken =
        vec![write(now, format!("now {}", time_of(view.now, &(view.now..=view.now))), colours.accent)];
    if let Some((x, at)) = shadow.filter(|(x, _)| (x - now).abs() > 100.0) {
        // Near the edge the words stand beside the line instead of under it.
        let x = x.min(lanes.right() - 42.0);
        taken.push(write(x, format!("promised by {}", time_of(at, &range)), colours.text));
    }
    let step = time_step(to - from, f64::from((lanes.width() / 90.0).max(2.0)));
    let mut at = (from / step).ceil() * step;
    while at < to {
        let x = scale.x(at);
        painter.vline(x, lanes.y_range(), Stroke::new(1.0, colours.line));
        if x < lanes.right() - 12.0 && !taken.iter().any(|other| other.expand(24.0).contains(x)) {
            write(x, time_of(at, &range), colours.muted);
        }
        at += step;
    }
}
