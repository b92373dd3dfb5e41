//! The chart of one day: training hangs from the top, and the service's model replicas stand on the bottom.

use egui::{
    Align2, CursorIcon, FontId, Id, Key, Mesh, Pos2, Rect, Sense, Shape, Stroke, Ui, WidgetInfo, pos2, vec2,
};
use switchyard_actions::accounts::TRAINING;
use switchyard_actions::intent::Intent;
use switchyard_actions::words::{grouped, minute};
use switchyard_model::SimTime;
use switchyard_view::inference::{DayChart, InferenceView, Worst};

use crate::access::{self, Accessible};
use crate::charts::{round_step, time_step};
use crate::focus::slider_key;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, paint_label, strong_font};

/// An arrow key moves the time by a step of this many seconds.
const STEP_SECS: f64 = 600.0;
const DAY_SECS: f64 = 86_400.0;
const AXIS_WIDTH: f32 = 28.0;

pub(super) fn paint_key(ui: &Ui, row: Rect) {
    let (colors, painter) = (UiColours::of(ui), ui.painter());
    let mut at = row.left_center() + vec2(AXIS_WIDTH, 0.0);
    for (name, color, width, dash) in [
        ("Training", colors.account(TRAINING), 10.0, 14.0),
        ("Needed", colors.info, 1.6, 4.0),
        ("Ready", colors.text, 1.6, 14.0),
        ("Short", colors.bad, 10.0, 14.0),
    ] {
        painter.extend(Shape::dashed_line(&[at, at + vec2(14.0, 0.0)], Stroke::new(width, color), dash, 2.0));
        at.x = painter
            .text(at + vec2(19.0, 0.0), Align2::LEFT_CENTER, name, medium_font(12.0), colors.muted)
            .right()
            + 14.0;
    }
}

pub(super) fn chart_ui(ui: &Ui, rect: Rect, view: &InferenceView, chart: &DayChart, out: &mut Outbox) {
    let (colors, painter) = (UiColours::of(ui), ui.painter());
    let area = Rect::from_min_max(rect.min + vec2(AXIS_WIDTH, 6.0), rect.max - vec2(1.0, 22.0));
    let secs = |at: SimTime| at.since(view.day.from).as_secs_f64().min(DAY_SECS);
    let x_of_secs = |secs: f64| egui::lerp(area.x_range(), (secs / DAY_SECS) as f32);
    let x = |at: SimTime| x_of_secs(secs(at));
    let y = |replicas: f32| area.bottom() - area.height() * (replicas / chart.top).min(1.0);

    painter.rect_filled(area, 0.0, colors.backdrop);
    let (mut fills, mut needed, mut ready) = (Mesh::default(), Vec::new(), Vec::new());
    for stretch in &chart.stretches {
        let (left, right) = (x(stretch.during.from), x(stretch.during.to));
        for (low, high, color) in [
            (
                chart.capacity - stretch.training,
                chart.capacity,
                colors.account(TRAINING).gamma_multiply(0.62),
            ),
            (0.0, stretch.ready, colors.text.gamma_multiply(0.22)),
            (stretch.ready, stretch.needed, colors.bad),
        ] {
            if low < high {
                fills.add_colored_rect(Rect::from_x_y_ranges(left..=right, y(high)..=y(low)), color);
            }
        }
        extend_steps(&mut needed, left, pos2(right, y(stretch.needed)));
        extend_steps(&mut ready, left, pos2(right, y(stretch.ready)));
    }
    painter.add(fills);
    let step = round_step(f64::from(chart.top * (26.0 / area.height()).max(0.14))) as usize;
    for replicas in (0..=chart.top as u64).step_by(step) {
        let at = pos2(area.left() - 6.0, y(replicas as f32));
        paint_label(ui, at, Align2::RIGHT_CENTER, &grouped(replicas));
        painter.hline(area.x_range(), at.y, Stroke::new(1.0, colors.text.gamma_multiply(0.07)));
    }
    painter.add(Shape::line(ready, Stroke::new(1.6, colors.text)));
    painter.extend(Shape::dashed_line(&needed, Stroke::new(1.6, colors.info), 4.0, 3.0));

    let future = area.with_min_x(x(view.simulated_until));
    let note = view.missing.unwrap_or(view.forecast);
    let note = painter.layout_no_wrap(note.to_owned(), FontId::proportional(12.0), colors.text);
    if note.size().x + 12.0 <= future.width() {
        painter.galley((area.right_top() + vec2(-note.size().x - 6.0, 3.0)).round(), note, colors.text);
    }
    ui.interact(rect, Id::new("inference chart"), Sense::hover()).picture(|| {
        let worst = chart.worst.as_ref().map(|worst| format!("{}, from {}", worst.title, worst.when));
        format!("Chart of model replicas needed and ready. {}.", worst.as_deref().unwrap_or("No shortfall"))
    });

    let pointed = now_ui(ui, area, view, out);
    let now = x_of_secs(pointed.unwrap_or(secs(view.now)));
    painter.vline(now, area.top() - 4.0..=area.bottom() + 4.0, Stroke::new(1.5, colors.accent));
    if let Some(worst) = &chart.worst {
        paint_worst(ui, area, worst, pos2(x(worst.at.0), y(worst.at.1)));
    }
    let time = pointed.map_or(view.now, |secs| SimTime::from_secs(secs as u64));
    let words =
        if pointed.is_some() { minute(time, time) } else { format!("now {}", minute(time, view.day.from)) };
    let words = painter.layout_no_wrap(words, strong_font(12.0), colors.leader_text);
    let left = (now - words.size().x / 2.0).min(area.right() - words.size().x).max(rect.left());
    let taken = Rect::from_min_size(pos2(left, area.bottom() + 4.0).round(), words.size());
    painter.galley(taken.min, words, colors.leader_text);
    for hour in (0..=24_u8).step_by(time_step(24.0, f64::from(area.width() / 70.0)).max(1.0) as usize) {
        let middle = x_of_secs(3_600.0 * f64::from(hour)).min(area.right() - 16.0);
        if !taken.x_range().expand(20.0).contains(middle) {
            paint_label(ui, pos2(middle, taken.top()), Align2::CENTER_TOP, &format!("{hour:02}:00"));
        }
    }
}

/// Continues a stepped line from `left` to `end`, without points that would be drawn as joints.
fn extend_steps(points: &mut Vec<Pos2>, left: f32, end: Pos2) {
    match points.last_mut() {
        Some(last) if (last.y - end.y).abs() < 0.5 || end.x - left < 0.2 => last.x = end.x,
        _ if end.x - left < 0.2 => {}
        _ => points.extend([pos2(left, end.y), end]),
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
