//! The Gantt chart: past, running and planned jobs over time, by node or by job.

mod busy;
mod jobs;
mod nodes;

use egui::{
    Color32, CornerRadius, Painter, Rangef, Rect, Sense, Shape, Stroke, StrokeKind, Ui, WidgetInfo,
    WidgetType, pos2, vec2,
};
use switchyard_actions::intent::{Intent, LaneOf};
use switchyard_actions::mark::Mark;
use switchyard_actions::thing::Thing;
use switchyard_drawing::time_step;
use switchyard_view::gantt::{GanttView, Kind, Lanes};

use crate::charts::time_of;
use crate::marks::paint_mark;
use crate::outbox::Outbox;
use crate::panel_layout::MIDDLE;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted};

/// Height of the time axis.
const AXIS: f32 = 19.0;
/// Height of the utilization strip, including the gap below it.
const STRIP: f32 = 26.0;
const GAP: f32 = 4.0;
/// Minimum chart height for showing the utilization strip.
const ROOM_FOR_STRIP: f32 = 110.0;

/// Maps times to x coordinates.
struct Scale {
    lanes: Rect,
    window: (f64, f64),
    /// When the first job's reservation begins.
    shadow: Option<f64>,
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

/// Draws the Gantt chart, with a utilization strip if `with_strip` is set. A click selects the job under the pointer.
pub(crate) fn gantt_ui(
    ui: &mut Ui,
    view: &GanttView,
    selected: Option<Thing>,
    with_strip: bool,
    out: &mut Outbox,
) {
    // A narrow panel's toolbar has no room for the legend.
    if with_strip && ui.available_width() < MIDDLE {
        wrapped_legend(ui, view);
    }
    let size = vec2(ui.available_width(), ui.available_height().max(80.0));
    let (rect, _) = ui.allocate_exact_size(size, Sense::hover());
    let colours = UiColours::of(ui);
    let names = match &view.lanes {
        Lanes::Nodes(_) => nodes::NAMES,
        Lanes::Jobs(_) => jobs::NAMES,
    };
    let strip = if !with_strip || rect.height() < ROOM_FOR_STRIP { 0.0 } else { STRIP };
    let lanes = Rect::from_min_max(rect.min + vec2(names, strip), rect.max - vec2(4.0, AXIS));
    let scale = Scale { lanes, window: view.window, shadow: view.shadow.map(|(at, _)| at) };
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

/// Draws the switch between node and job rows, in a right-to-left layout.
pub(crate) fn lanes_switch(ui: &mut Ui, view: &GanttView, out: &mut Outbox) {
    for lane in LaneOf::ALL.into_iter().rev() {
        let about = match lane {
            LaneOf::Node => "One row per node, showing the jobs that run on it",
            LaneOf::Job => "One row per job: started jobs by start time, then pending jobs in queue order",
        };
        if ui.selectable_label(view.lane() == lane, lane.name()).on_hover_text(about).clicked() {
            out.push(Intent::GanttBy(lane));
        }
    }
}

const BACKFILLED: &str = "Started ahead of an earlier job without delaying that job's reservation";

/// The kinds of bars in this chart, each with its label and tooltip.
fn legend_entries(
    view: &GanttView,
) -> impl DoubleEndedIterator<Item = (Option<Kind>, &'static str, &'static str)> {
    let has_plan = view.has_plan();
    [
        (Some(Kind::Ran), "Ended", "The job completed, failed, timed out or was canceled"),
        (Some(Kind::Runs), "Running", "The job is running now"),
        (Some(Kind::UntilLimit), "Time limit", "The job may run until its time limit, but most jobs finish earlier"),
        (Some(Kind::Planned), "Expected", "When the job would run if every job used its full time limit and no new jobs arrived"),
        (Some(Kind::Reserved), "Reserved", "Reserved for the first job in the queue. The dashed line marks the start of its reservation (the shadow time)"),
        (None, "Backfilled", BACKFILLED),
    ]
    .into_iter()
    .filter(move |(kind, ..)| has_plan || *kind != Some(Kind::Planned))
}

/// One entry is one widget, so that a line never breaks between a sample and its label.
fn legend_entry(ui: &mut Ui, (kind, words, about): (Option<Kind>, &str, &str)) {
    let colours = UiColours::of(ui);
    let label = ui.painter().layout_no_wrap(words.to_owned(), medium_font(12.0), colours.muted);
    let (rect, response) = ui.allocate_exact_size(label.size() + vec2(22.0, 0.0), Sense::hover());
    let sample = |width| Rect::from_center_size(rect.left_center() + vec2(8.0, 0.0), vec2(width, 9.0));
    match kind {
        Some(kind) => block(ui.painter(), sample(16.0), kind, colours.account(0), colours),
        None => paint_mark(ui.painter(), sample(10.0), Mark::Backfilled, colours),
    }
    ui.painter().galley(rect.min + vec2(20.0, 0.0), label, colours.muted);
    response.widget_info(|| WidgetInfo::labeled(WidgetType::Label, true, words));
    response.on_hover_text(about);
}

fn left_out_ui(ui: &mut Ui, view: &GanttView) {
    if let Lanes::Nodes(lanes) = &view.lanes
        && !lanes.left_out.is_empty()
    {
        ui.label(muted(ui, &lanes.left_out));
    }
}

/// The legend in one line, for a wide toolbar that is laid out from the right.
pub(crate) fn gantt_legend(ui: &mut Ui, view: &GanttView) {
    legend_entries(view).rev().for_each(|entry| legend_entry(ui, entry));
    left_out_ui(ui, view);
}

/// The legend in as many lines as a narrow panel requires.
fn wrapped_legend(ui: &mut Ui, view: &GanttView) {
    ui.scope(|ui| {
        (ui.spacing_mut().interact_size.y, ui.spacing_mut().item_spacing.y) = (16.0, 2.0);
        ui.horizontal_wrapped(|ui| {
            legend_entries(view).for_each(|entry| legend_entry(ui, entry));
            left_out_ui(ui, view);
        });
    });
}

/// What a bar stands for, in words.
const fn told(kind: Kind, backfilled: bool) -> &'static str {
    match kind {
        Kind::Ran if backfilled => "Ran (backfilled)",
        Kind::Ran => "Ran",
        Kind::Runs if backfilled => "Running (backfilled)",
        Kind::Runs => "Running",
        Kind::UntilLimit => "May keep running",
        Kind::Planned => "Expected to run",
        Kind::Reserved => "Reserved",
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
            let edge = Stroke::new(2.4, colour.lerp_to_gamma(colours.text, 0.35));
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

/// A text color that is readable on this background.
fn words_on(colour: Color32) -> Color32 {
    let [r, g, b, _] = colour.to_array().map(f32::from);
    if 0.3 * r + 0.6 * g + 0.1 * b > 140.0 { Color32::from_rgb(0x10, 0x15, 0x1D) } else { Color32::WHITE }
}

fn axis(painter: &Painter, scale: &Scale, view: &GanttView, colours: &UiColours) {
    let ((from, to), lanes) = (view.window, scale.lanes);
    let now = scale.x(view.now);
    let shadow = view.shadow.map(|(at, _)| (scale.x(at), at)).filter(|(x, _)| *x < lanes.right());
    let below = lanes.bottom() + 3.0;
    // Labels stay inside the chart, and one that would touch an earlier one is left out.
    let mut taken: Vec<Rangef> = Vec::new();
    let mut write = |x: f32, words: String, colour, may_shift: bool| {
        let words = painter.layout_no_wrap(words, medium_font(12.0), colour);
        let (width, centered) = (words.size().x, x - words.size().x / 2.0);
        let left = centered.min(lanes.right() - width).max(painter.clip_rect().left());
        let room = Rangef::new(left, left + width);
        let is_free = taken.iter().all(|other| !other.expand(8.0).intersects(room));
        if is_free && (may_shift || (left - centered).abs() < 0.5) {
            painter.galley(pos2(left, below), words, colour);
            taken.push(room);
        }
    };
    let range = 0.0..=(to - from);
    write(now, format!("now {}", time_of(view.now, &(view.now..=view.now))), colours.accent, true);
    if let Some((x, at)) = shadow {
        // The time is rounded up to the minute, as in the scene and the queue.
        let at = (at * 60.0).ceil() / 60.0;
        write(x, format!("reservation {}", time_of(at, &(0.0..=1.0))), colours.text, true);
    }
    let step = time_step((to - from) * 3_600.0 / f64::from((lanes.width() / 90.0).max(2.0))) / 3_600.0;
    let mut at = (from / step).ceil() * step;
    while at < to {
        let x = scale.x(at);
        painter.vline(x, lanes.y_range(), Stroke::new(1.0, colours.line));
        write(x, time_of(at, &range), colours.muted, false);
        at += step;
    }
}
