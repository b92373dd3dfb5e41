//! A bar of each team's usage, and below it the running jobs and the queue at the scale of the cluster.

use egui::{Align2, Rect, vec2};
use switchyard_view::diagram::gpus::Pod;
use switchyard_view::diagram::shares::SharesView;

use super::pen::{Pen, Style, at_most, label};
use crate::control::{take_left, take_top};
use crate::ui_colours::ink_on;

/// The queue has room for this many clusters full of jobs.
const QUEUE_ROWS: usize = 3;

pub(super) fn shares_ui(pen: &Pen<'_>, rect: Rect, view: &SharesView) {
    let teams = &view.teams[..view.teams.len().min(8)];
    let (heading, rows) =
        ((pen.line() + 12.0).min(rect.height() / 9.0), (teams.len() + 1 + QUEUE_ROWS) as f32);
    let mut rect = at_most(rect, 3.0 * heading + 54.0 * rows);
    let height = (rect.height() - 3.0 * heading) / rows;
    let title = |rect: &mut Rect, text| _ = pen.note(take_top(rect, heading), Align2::LEFT_CENTER, text);
    title(&mut rect, "Usage so far");
    let most = teams.iter().map(|team| team.hours).fold(f64::from(view.capacity), f64::max);
    for team in teams {
        let mut row = take_top(&mut rect, height);
        pen.text(take_left(&mut row, 5.0 * pen.size), Align2::LEFT_CENTER, &team.name, pen.colors.text);
        let length = ((team.hours / most) as f32 * (row.width() - 7.5 * pen.size)).max(3.0);
        pen.fill(
            at_most(take_left(&mut row, length), 0.55 * height),
            Style::Solid(pen.colors.account(team.color)),
        );
        pen.text(row.with_min_x(row.left() + 8.0), Align2::LEFT_CENTER, &team.text, pen.colors.text);
    }
    let unit = rect.width() / view.capacity.max(1) as f32;
    let block = |row: &mut Rect, job: &Pod, is_running: bool| {
        let place = take_left(row, unit * job.gpus as f32).shrink2(vec2(1.5, (0.08 * height).min(3.0)));
        let color = pen.colors.account(job.color);
        if is_running {
            pen.fill(place, Style::Solid(color));
        } else {
            pen.frame(place, color, 0.25);
        }
        let team = teams.iter().find(|team| team.color == job.color).map_or("Job", |team| &team.name);
        let texts =
            [&*format!("{team}, job {}", job.job), &format!("{team} {}", job.job), &job.job.to_string()];
        label(
            pen.painter,
            place.shrink2(vec2(1.0, 0.0)),
            Align2::CENTER_CENTER,
            &texts,
            pen.size,
            if is_running { ink_on(color) } else { pen.colors.text },
        );
    };
    title(&mut rect, "Running");
    let mut row = take_top(&mut rect, height);
    pen.fill(row, Style::Solid(pen.colors.panel));
    view.running.iter().for_each(|job| block(&mut row, job, true));
    let header = take_top(&mut rect, heading);
    pen.note(
        header,
        Align2::LEFT_CENTER,
        if view.queue.is_empty() { "The queue is empty" } else { "Queue, starting with the next job" },
    );
    let mut queue = view.queue.iter().peekable();
    for _ in 0..QUEUE_ROWS {
        let mut row = take_top(&mut rect, height);
        while let Some(job) = queue.next_if(|job| unit * job.gpus as f32 <= row.width() + 0.5) {
            block(&mut row, job, false);
        }
    }
    if queue.len() > 0 {
        pen.note(header, Align2::RIGHT_CENTER, &format!("and {} more", queue.len()));
    }
}
