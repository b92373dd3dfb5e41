//! The Schedule tab: past, running and planned jobs over time, by node or by job.

mod jobs;
mod nodes;

use egui::{
    Color32, CornerRadius, FontId, Painter, Rangef, Rect, Sense, Shape, Stroke, StrokeKind, Ui, WidgetInfo,
    WidgetType, pos2, vec2,
};
use switchyard_actions::mark::Mark;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{Intent, LaneOf};
use switchyard_drawing::time_step;
use switchyard_view::gantt::{GanttView, Kind, Lanes};

use crate::charts::{time_marks, time_of};
use crate::control::{Control, Look, take_bottom, take_right};
use crate::details::column_in;
use crate::icons::paint_mark;
use crate::outbox::Outbox;
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, muted, segmented};

/// Height of the time axis.
const AXIS: f32 = 24.0;
/// Height of the row of marks above the chart.
const MARKS: f32 = 15.0;

/// Maps times to x coordinates.
struct Scale {
    lanes: Rect,
    window: (f64, f64),
    now: f64,
    /// When the first job's reservation begins.
    shadow: Option<f64>,
}

impl Scale {
    /// The lines for the present and for the start of the reservation.
    fn paint_lines(&self, painter: &Painter, colors: &UiColors) {
        painter.vline(self.x(self.now), self.lanes.y_range(), Stroke::new(2.0, colors.accent));
        if let Some(at) = self.shadow {
            let line = [self.lanes.top(), self.lanes.bottom()].map(|y| pos2(self.x(at), y));
            painter.extend(Shape::dashed_line(&line, Stroke::new(1.3, colors.text), 4.0, 3.0));
        }
    }

    fn x(&self, hours: f64) -> f32 {
        let (from, to) = self.window;
        self.lanes.left() + self.lanes.width() * ((hours - from) / (to - from)) as f32
    }

    fn hours(&self, x: f32) -> f64 {
        let (from, to) = self.window;
        from + (to - from) * f64::from((x - self.lanes.left()) / self.lanes.width())
    }
}

/// A click selects the job under the pointer.
pub(crate) fn gantt_ui(ui: &mut Ui, view: &GanttView, selected: Option<Thing>, out: &mut Outbox) {
    if let Lanes::Nodes(lanes) = &view.lanes
        && !lanes.left_out.is_empty()
    {
        ui.label(muted(ui, &lanes.left_out));
    }
    let (colors, mut rect) = (UiColors::of(ui), ui.available_rect_before_wrap());
    let lines = if rect.width() >= 490.0 { 1.0 } else { 2.0 };
    let legend = (rect.height() >= 270.0).then(|| take_bottom(&mut rect, 8.0 + 20.0 * lines));
    let names = match &view.lanes {
        Lanes::Nodes(_) => nodes::NAMES,
        Lanes::Jobs(_) => jobs::NAMES,
    };
    let lanes = Rect::from_min_size(
        rect.min + vec2(names, MARKS),
        (rect.size() - vec2(names, MARKS + AXIS)).max(vec2(1.0, 1.0)),
    );
    let scale = Scale { lanes, window: view.window, now: view.now, shadow: view.shadow.map(|(at, _)| at) };
    axis(&ui.painter_at(rect), &scale, view, colors);
    time_marks(ui, &view.marks, lanes.with_min_y(rect.top()), 1, |hours| scale.x(hours));
    match &view.lanes {
        Lanes::Nodes(of) => nodes::lanes_ui(ui, of, &scale, selected, out),
        Lanes::Jobs(of) => {
            scale.paint_lines(&ui.painter_at(lanes), colors);
            jobs::lanes_ui(ui, of, &scale, selected, out);
        }
    }
    if let Some(place) = legend {
        legend_ui(&mut column_in(ui, "legend", place.shrink2(vec2(0.0, 4.0))), view);
    }
}

pub(crate) fn tools_ui(ui: &mut Ui, mut row: Rect, view: &GanttView, can_reserve: bool, out: &mut Outbox) {
    let chosen = LaneOf::ALL.iter().position(|lane| *lane == view.lane());
    let pressed = segmented(&mut column_in(ui, "tools", row), &LaneOf::ALL.map(LaneOf::name), chosen);
    out.extend(pressed.map(|index| Intent::GanttBy(LaneOf::ALL[index])));
    if can_reserve {
        let reserve = Control::new("Reserve nodes", Look::Raised).size(14.0);
        reserve.sends(ui, take_right(&mut row, reserve.width(ui)), Intent::ShowNewReservation(true), "", out);
    }
}

fn legend_ui(ui: &mut Ui, view: &GanttView) {
    let colors = UiColors::of(ui);
    let job = |kind| Some((kind, colors.account(0)));
    let has_small_jobs = matches!(&view.lanes, Lanes::Nodes(lanes) if !lanes.shared.is_empty());
    let other = match has_small_jobs {
        true => (
            Some((Kind::Runs, colors.faint)),
            "Small jobs",
            "Jobs that use only a part of a node. Choose By job to see each of them",
        ),
        false if view.has_plan() => (
            job(Kind::Planned),
            "Expected",
            "When the job would run if every job used its full time limit and no new jobs arrived",
        ),
        false => (job(Kind::Ran), "Ended", "The job completed, failed, timed out or was canceled"),
    };
    let entries = [
        (job(Kind::Runs), "Running", "The job is running now. Its bar fades once it has ended"),
        (
            job(Kind::UntilLimit),
            "Time limit",
            "The job may run until its time limit, but most jobs finish earlier",
        ),
        (job(Kind::Reserved), "Reserved", "Reserved for the first job in the queue, from the dashed line on"),
        other,
        (None, "Backfilled", "Started ahead of an earlier job without delaying that job's reservation"),
    ];
    (ui.spacing_mut().interact_size.y, ui.spacing_mut().item_spacing) = (18.0, vec2(14.0, 2.0));
    ui.horizontal_wrapped(|ui| {
        // One entry is one widget, so that a line never breaks between a sample and its label.
        for (bar, name, about) in entries {
            let label =
                ui.painter().layout_no_wrap(name.to_owned(), FontId::proportional(14.0), colors.muted);
            let (rect, response) = ui.allocate_exact_size(label.size() + vec2(20.0, 0.0), Sense::hover());
            let sample = Rect::from_center_size(rect.left_center() + vec2(7.0, 0.0), vec2(14.0, 12.0));
            match bar {
                Some((kind, color)) => block(ui.painter(), sample, kind, color, colors),
                None => paint_mark(ui.painter(), sample, Mark::Backfilled, colors),
            }
            ui.painter().galley(rect.min + vec2(20.0, 0.0), label, colors.muted);
            response.widget_info(|| WidgetInfo::labeled(WidgetType::Label, true, name));
            response.tooltip(about);
        }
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

fn block(painter: &Painter, rect: Rect, kind: Kind, color: Color32, colors: &UiColors) {
    match kind {
        Kind::Ran => {
            painter.rect_filled(rect, 3.0, color.gamma_multiply(0.42));
        }
        Kind::Runs => {
            painter.rect_filled(rect, 3.0, color);
        }
        Kind::UntilLimit => {
            // The fill alone has too little contrast.
            painter.rect(rect, 3.0, color.gamma_multiply(0.22), Stroke::new(1.0, color), StrokeKind::Inside);
        }
        Kind::Planned => {
            painter.rect_stroke(rect, CornerRadius::same(2), Stroke::new(1.2, color), StrokeKind::Inside);
        }
        Kind::Reserved => {
            let edge = Stroke::new(1.8, color.lerp_to_gamma(colors.text, 0.35));
            let fill = colors.panel_alt.gamma_multiply(0.6);
            painter.rect(rect, CornerRadius::same(2), fill, edge, StrokeKind::Inside);
        }
    }
}

/// The double chevron at the start of a bar, where there is room for it.
fn backfilled_mark(painter: &Painter, bar: Rect, colors: &UiColors) {
    if bar.width() > 14.0 && bar.height() >= 4.0 {
        let side = bar.height().min(9.0);
        let corner = pos2(bar.left() + 2.0, bar.center().y - side / 2.0);
        paint_mark(painter, Rect::from_min_size(corner, vec2(side, side)), Mark::Backfilled, colors);
    }
}

fn axis(painter: &Painter, scale: &Scale, view: &GanttView, colors: &UiColors) {
    let ((from, to), lanes) = (view.window, scale.lanes);
    let now = scale.x(view.now);
    let shadow = view.shadow.map(|(at, _)| (scale.x(at), at)).filter(|(x, _)| *x < lanes.right());
    let below = lanes.bottom() + 3.0;
    // Labels stay inside the chart, and one that would touch an earlier one is left out.
    let mut taken: Vec<Rangef> = Vec::new();
    let mut write = |x: f32, words: String, color, may_shift: bool| {
        let words = painter.layout_no_wrap(words, medium_font(14.0), color);
        let (width, centered) = (words.size().x, x - words.size().x / 2.0);
        let left = centered.min(lanes.right() - width).max(painter.clip_rect().left());
        let room = Rangef::new(left, left + width);
        let is_free = taken.iter().all(|other| !other.expand(8.0).intersects(room));
        if is_free && (may_shift || (left - centered).abs() < 0.5) {
            painter.galley(pos2(left, below), words, color);
            taken.push(room);
        }
    };
    let range = 0.0..=(to - from);
    write(now, format!("Now, {}", time_of(view.now, &(0.0..=1.0))), colors.leader_text, true);
    if let Some((x, at)) = shadow {
        // The time is rounded up to the minute, as in the scene and the queue.
        let at = (at * 60.0).ceil() / 60.0;
        write(x, format!("Reserved from {}", time_of(at, &(0.0..=1.0))), colors.text, true);
    }
    let step = time_step((to - from) * 3_600.0 / f64::from((lanes.width() / 90.0).max(2.0))) / 3_600.0;
    let mut at = (from / step).ceil() * step;
    while at < to {
        let x = scale.x(at);
        painter.vline(x, lanes.y_range(), Stroke::new(1.0, colors.line));
        write(x, time_of(at, &range), colors.muted, false);
        at += step;
    }
}
