//! What the charts and estimates of one day have in common: its time axis, and the visitor's kills in a form that a replay takes.

use switchyard_actions::words::{day, minute};
use switchyard_drawing::{Axis, Canvas, Color, Label, Plot, Rect, Swatch, legend};
use switchyard_model::{FailureCause, RecordedFault, SimDuration, SimTime};
use switchyard_scheduler::metrics::Window;
use switchyard_sim::{Command, Intervention};

pub(crate) const DAY: SimDuration = SimDuration::from_secs(86_400);

/// From the midnight before `at` to the one after it.
pub(crate) fn around(at: SimTime) -> Window {
    let from = SimTime::ZERO + DAY.saturating_mul(day(at) - 1);
    Window { from, to: from + DAY }
}

/// `today`, or `on day 2`.
pub(crate) fn name(at: SimTime) -> String {
    match day(at) {
        1 => "today".to_owned(),
        day => format!("on day {day}"),
    }
}

/// The time axis of a day. Its values are seconds since the start of the run.
pub(crate) fn axis(day: Window) -> Axis {
    let from = day.from.as_secs_f64();
    Axis::stepped(from, day.to.as_secs_f64(), 10_800.0, &|secs| {
        format!("{:02.0}:00", (secs - from) / 3_600.0)
    })
}

/// Draws the title and the key in the top row, and returns the room below it. Where only one of them fits, that is the key.
pub(crate) fn draw_heading(canvas: &mut Canvas, title: &str, key: &[(Swatch, &str)]) -> Rect {
    let (bounds, size) = (canvas.bounds, canvas.font + 2.0);
    let spacing = if canvas.is_narrow() { 28.0 } else { 43.0 };
    let width: f64 = key.iter().map(|(_, name)| canvas.text_width(name, canvas.font, false) + spacing).sum();
    let mut row = Rect { height: 20.0, ..bounds };
    if canvas.text_width(title, size, true) + 16.0 + width <= bounds.width {
        canvas.label("title", Label::start(row.left, row.top + 9.0).size(size).bold(title, Color::Ink));
        (row.left, row.width) = (row.right() - width + 8.0, width - 8.0);
    }
    legend(canvas, row, key);
    Rect::between(bounds.left, bounds.top + 24.0, bounds.right(), bounds.bottom())
}

/// Labels the current time. Call this before drawing the axis, so that it replaces the tick labels in its way.
pub(crate) fn label_now(canvas: &mut Canvas, plot: &Plot, now: SimTime) {
    canvas.label(
        "now",
        plot.x_label(now.as_secs_f64()).bold(&format!("Now, {}", minute(now, now)), Color::Leader),
    );
}

/// Whether [`kills`] accounts for this action.
pub(crate) const fn is_kill_or_restart(action: &Intervention) -> bool {
    matches!(action.command, Command::CrashNode(_) | Command::RestartNode(_))
}

/// Each node that these actions kill, until they restart it.
pub(crate) fn kills(actions: &[Intervention]) -> Vec<RecordedFault> {
    let mut faults = Vec::new();
    for (index, action) in actions.iter().enumerate() {
        if let Command::CrashNode(node) = action.command {
            let restart = actions[index..].iter().find(|later| later.command == Command::RestartNode(node));
            let end = restart.map_or(SimTime::MAX, |restart| restart.at);
            faults.push(RecordedFault::new(node, action.at, end, FailureCause::Other));
        }
    }
    faults
}
