//! A bar of each team's usage, and below it the running jobs and the queue at the scale of the cluster.

use switchyard_drawing::{Align, Bar, BarStyle, Canvas, Color, Rect};
use switchyard_view::diagram::gpus::Pod;
use switchyard_view::diagram::shares::SharesView;

/// The queue has room for this many clusters full of jobs.
const QUEUE_ROWS: usize = 3;

pub(super) fn draw(canvas: &mut Canvas, view: &SharesView) {
    let (teams, size) = (&view.teams[..view.teams.len().min(8)], canvas.text_size());
    let heading = (canvas.line_height() + 12.0).min(canvas.bounds.height / 9.0);
    let rows = (teams.len() + 1 + QUEUE_ROWS) as f64;
    let mut rect = canvas.bounds.limit_height(3.0 * heading + 54.0 * rows);
    let height = (rect.height - 3.0 * heading) / rows;
    canvas.note(rect.take_top(heading), Align::Left, "Usage so far");
    let most = teams.iter().map(|team| team.hours).fold(f64::from(view.capacity), f64::max);
    for team in teams {
        let mut row = rect.take_top(height);
        canvas.text(row.take_left(5.0 * size), Align::Left, &team.name, Color::Ink);
        let length = (team.hours / most * (row.width - 7.5 * size)).max(3.0);
        let bar = row.take_left(length).limit_height(0.55 * height);
        Bar::new(bar, Color::Account(team.color), BarStyle::Solid).draw(canvas, "usage");
        row.take_left(8.0);
        canvas.text(row, Align::Left, &team.text, Color::Ink);
    }
    let unit = rect.width / f64::from(view.capacity.max(1));
    let draw_job = |canvas: &mut Canvas, row: &mut Rect, job: &Pod, style| {
        let place = row.take_left(unit * f64::from(job.gpus)).inset(2.0, (0.08 * height).min(3.0));
        let bar = Bar::new(place, Color::Account(job.color), style);
        bar.draw(canvas, "job");
        let team = teams.iter().find(|team| team.color == job.color).map_or("Job", |team| &team.name);
        let texts =
            [&*format!("{team}, job {}", job.job), &format!("{team} {}", job.job), &job.job.to_string()];
        canvas.fit_text(place.inset(0.5, 0.0), Align::Center, &texts, size, bar.ink());
    };
    canvas.note(rect.take_top(heading), Align::Left, "Running");
    let mut row = rect.take_top(height);
    canvas.rect("cluster", row, 4.0).fill(Color::Surface, 1.0);
    view.running.iter().for_each(|job| draw_job(canvas, &mut row, job, BarStyle::Solid));
    let header = rect.take_top(heading);
    let title =
        if view.queue.is_empty() { "The queue is empty" } else { "Queue, starting with the next job" };
    canvas.note(header, Align::Left, title);
    let mut queue = view.queue.iter().peekable();
    for _ in 0..QUEUE_ROWS {
        let mut row = rect.take_top(height);
        while let Some(job) = queue.next_if(|job| unit * f64::from(job.gpus) <= row.width + 0.5) {
            draw_job(canvas, &mut row, job, BarStyle::Outlined);
        }
    }
    if queue.len() > 0 {
        canvas.note(header, Align::Right, &format!("and {} more", queue.len()));
    }
}
