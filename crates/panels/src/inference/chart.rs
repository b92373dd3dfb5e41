//! The chart of one day: training hangs from the top, and the service's model replicas stand on the bottom.

use egui::{Align2, CursorIcon, Id, Key, Pos2, Rect, Sense, Stroke, Ui, WidgetInfo, pos2, vec2};
use switchyard_actions::accounts::TRAINING;
use switchyard_actions::intent::Intent;
use switchyard_actions::words::minute;
use switchyard_drawing::{Area, Axis, BarStyle, Color, Dash, Label, Line, LineChart, Plot, Swatch};
use switchyard_model::SimTime;
use switchyard_view::inference::{DayChart, InferenceView, Stretch, Worst};

use crate::access::{self, Accessible};
use crate::drawing;
use crate::focus::slider_key;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{paint_label, strong_font};

/// An arrow key moves the time by a step of this many seconds.
const STEP_SECS: f64 = 600.0;
const DAY_SECS: f64 = 86_400.0;

pub(super) fn paint_key(ui: &Ui, row: Rect) {
    let items = [
        (Swatch::Bar(Color::Account(TRAINING), BarStyle::Solid), "Training"),
        (Swatch::Line(Color::Baseline, Dash::Dashed), "Needed"),
        (Swatch::Line(Color::Ink, Dash::Solid), "Ready"),
        (Swatch::Bar(Color::Failed, BarStyle::Solid), "Short"),
    ];
    drawing::paint_legend(ui, row, &items);
}

pub(super) fn chart_ui(ui: &Ui, rect: Rect, view: &InferenceView, chart: &DayChart, out: &mut Outbox) {
    let mut canvas = drawing::canvas(ui, rect);
    let hours = Axis::stepped(0.0, DAY_SECS, 7_200.0, &|secs| format!("{:02.0}:00", secs / 3_600.0));
    let plot = Plot::fit(
        &canvas,
        rect.with_min_y(rect.top() + 7.0).into(),
        hours,
        Axis::numbers(0.0, chart.top.into(), ""),
    );
    let (area, secs) = (Rect::from(plot.area), |at: SimTime| at.since(view.day.from).as_secs_f64());
    ui.interact(rect, Id::new("inference chart"), Sense::hover()).picture(|| {
        let worst = chart.worst.as_ref().map(|worst| format!("{}, from {}", worst.title, worst.when));
        format!("Chart of model replicas needed and ready. {}.", worst.as_deref().unwrap_or("No shortfall"))
    });

    let pointed = now_ui(ui, area, view, out);
    let time = pointed.map_or(view.now, |secs| SimTime::from_secs(secs as u64));
    let words =
        if pointed.is_some() { minute(time, time) } else { format!("now {}", minute(time, view.day.from)) };
    let now = pointed.unwrap_or(secs(view.now));
    canvas.label("now", plot.x_label(now).bold(&words, Color::Leader));
    line_chart(chart, view.day.from).draw(&mut canvas, &plot);
    plot.now_line(&mut canvas, now);
    let future = area.with_min_x(plot.x(secs(view.simulated_until)) as f32 + 6.0);
    let note = Label::end(plot.area.right() - 6.0, plot.area.top + 11.0).within(future.into());
    canvas.label("note", note.plain(view.missing.unwrap_or(view.forecast), Color::Ink));
    ui.painter().rect_filled(area, 0.0, UiColours::of(ui).backdrop);
    drawing::paint(ui, canvas);
    if let Some(worst) = &chart.worst {
        paint_worst(ui, area, worst, plot.point((secs(worst.at.0), worst.at.1.into())).into());
    }
}

fn line_chart(chart: &DayChart, midnight: SimTime) -> LineChart {
    let line = |value: &dyn Fn(&Stretch) -> f32| -> Vec<(f64, f64)> {
        let ends = |stretch: &Stretch| {
            [stretch.during.from, stretch.during.to]
                .map(|at| (at.since(midnight).as_secs_f64(), value(stretch).into()))
        };
        chart.stretches.iter().flat_map(ends).collect()
    };
    let (needed, ready) = (line(&|stretch| stretch.needed), line(&|stretch| stretch.ready));
    let (capacity, rest) = (line(&|_| chart.capacity), line(&|stretch| chart.capacity - stretch.training));
    LineChart {
        areas: vec![
            Area::between(&capacity, &rest, Color::Account(TRAINING), 0.62),
            Area::under(&ready, Color::Ink, 0.22),
            Area::between(&needed, &ready, Color::Failed, 1.0),
        ],
        lines: vec![
            Line { width: 1.6, ..Line::new("Ready", Color::Ink, ready) },
            Line::baseline("Needed", needed),
        ],
    }
}

/// A label beside the point, on the left if there is room.
fn paint_worst(ui: &Ui, area: Rect, worst: &Worst, point: Pos2) {
    let (colors, painter) = (UiColours::of(ui), ui.painter());
    let title = painter.layout_no_wrap(worst.title.clone(), strong_font(13.0), colors.bad);
    let size = vec2(title.size().x + 16.0, 38.0);
    let left = if point.x - size.x - 4.0 >= area.left() {
        (point.x - size.x - 40.0).max(area.left() + 2.0)
    } else {
        point.x + 30.0
    };
    let top = (point.y - 50.0).min(area.bottom() - size.y - 4.0).max(area.top() + 4.0);
    let label = Rect::from_min_size(pos2(left, top).round(), size);
    painter.line_segment([label.clamp(point), point], Stroke::new(1.2, colors.bad));
    painter.rect_filled(label, 5.0, colors.panel);
    painter.galley(label.min + vec2(8.0, 3.0), title, colors.bad);
    paint_label(ui, label.min + vec2(8.0, 19.0), Align2::LEFT_TOP, &worst.when);
}

/// Makes the chart a slider for the time. Returns the seconds since midnight that the pointer is holding.
fn now_ui(ui: &Ui, area: Rect, view: &InferenceView, out: &mut Outbox) -> Option<f64> {
    const NAME: &str = "Time of day";
    let (last, step) = (DAY_SECS / STEP_SECS - 1.0, view.now.since(view.day.from).as_secs_f64() / STEP_SECS);
    let response = ui.interact(area, Id::new(NAME), Sense::click_and_drag());
    let response = response.on_hover_and_drag_cursor(CursorIcon::ResizeHorizontal);
    response.widget_info(|| WidgetInfo::slider(true, step, NAME));
    let set = access::slider(&response, step.min(last), 0.0..=last, || minute(view.now, view.day.from));
    // Midnight would belong to the next day.
    let pointed = response.interact_pointer_pos().map(|at| {
        (f64::from((at.x - area.left()) / area.width()) * 1_440.0).round().clamp(0.0, 1_439.0) * 60.0
    });
    let wanted = match slider_key(ui, &response) {
        Some(Key::ArrowLeft) => Some(step.ceil() - 1.0),
        Some(Key::ArrowRight) => Some(step.floor() + 1.0),
        Some(Key::Home) => Some(0.0),
        Some(_) => Some(last),
        None => set,
    };
    let has_moved = response.clicked() || response.drag_stopped() || response.drag_delta().x != 0.0;
    if let Some(secs) = wanted.map(|step| step * STEP_SECS).or(pointed.filter(|_| has_moved)) {
        out.push(Intent::GoTo { secs: (view.day.from.as_secs_f64() + secs).max(0.0) });
    }
    pointed
}
