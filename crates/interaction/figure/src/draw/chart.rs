//! One value over time, next to its baseline: pending jobs, utilization, the mean wait, or a job's place in the queue.

use switchyard_actions::words::{counted, counted_are, ordinal};
use switchyard_drawing::{Axis, Canvas, Color, Dots, Label, Line, LineChart, Plot, Point, Rect, steps};
use switchyard_engine::metric::live::mean_wait;
use switchyard_format::{capital, long_span};
use switchyard_model::JobId;
use switchyard_sim::JobState;

use super::Scene;
use super::teams::Teams;
use crate::description::Series;
use crate::frame::{Frame, Sentence};
use crate::outlook::{Outcome, attempts};

/// Draws the title and the line for the present, and leaves room for the values: beside the plot, or on a phone below it.
/// The lowest `footer` pixels stay empty.
pub(super) fn frame(
    scene: &Scene<'_>,
    canvas: &mut Canvas,
    title: &str,
    y: Axis,
    legend_rows: f64,
    footer: f64,
) -> Plot {
    let bounds = canvas.bounds;
    let (right, bottom) = if canvas.is_narrow() {
        (8.0, 19.0 * legend_rows + 4.0)
    } else {
        // A value and its name take about as much room as 19 digits.
        (19.0 * canvas.text_width("0", canvas.font, false), 0.0)
    };
    let inner = Rect::between(0.0, 42.0, bounds.width - right, bounds.height - bottom - footer);
    let plot = Plot::fit(canvas, inner, scene.window.axis(if canvas.is_narrow() { 4 } else { 7 }), y);
    canvas.label("title", Label::start(0.0, 8.0).size(canvas.font).bold(title, Color::Muted));
    scene.now_label(canvas, &plot);
    plot.now_line(canvas, scene.world.now().as_secs_f64());
    plot
}

/// A line that ends in a dot at the present. A baseline is dashed.
pub(super) fn line(color: Color, points: Vec<(f64, f64)>) -> Line {
    match color {
        Color::Baseline => Line { dots: Dots::Last, ..Line::baseline("", points) },
        _ => Line { dots: Dots::Last, width: 2.5, ..Line::new("", color, points) },
    }
}

/// The end of one line, with its value and name.
pub(super) struct LineEnd<'a> {
    pub(super) at: Point,
    pub(super) value: String,
    pub(super) name: &'a str,
    pub(super) color: Color,
}

/// Labels the end of each line, and returns the y coordinate below the labels.
pub(super) fn ends(scene: &Scene<'_>, canvas: &mut Canvas, plot: &Plot, ends: &mut [LineEnd<'_>]) -> f64 {
    let now = plot.x(scene.world.now().as_secs_f64());
    if !canvas.is_narrow()
        && ends.first().zip(ends.last()).is_some_and(|(first, last)| first.at.y > last.at.y)
    {
        ends.reverse();
    }
    let (size, mut y) = (canvas.font, f64::MIN);
    let lowest = plot.area.bottom() - 17.0 * (ends.len() as f64 - 1.0);
    for (index, end) in ends.iter().enumerate() {
        let x;
        (x, y) = match canvas.is_narrow() {
            true => (canvas.bounds.width / 2.0 * index as f64, plot.area.bottom() + 36.0),
            false => (now + 11.0, end.at.y.min(lowest).max(y + 17.0)),
        };
        let value = Label::start(x, y).size(size).bold(&end.value, end.color).tag(end.color.name());
        canvas.first_label(
            end.color.name(),
            vec![value.clone().plain(&format!(" {}", end.name), end.color), value],
        );
    }
    y + 19.0
}

pub(super) fn draw(scene: &Scene<'_>, series: Series, canvas: &mut Canvas) -> Frame {
    let (outlook, now) = (scene.outlook, scene.world.now().as_secs_f64());
    let baseline = outlook.baseline.as_ref();
    let all = outlook.own.steps.iter().chain(baseline.into_iter().flat_map(|(other, _)| &other.steps));
    let most = all.map(|(_, value)| *value).fold(0.0, f64::max);
    let text = |value: f64| match (series, libm::round(value) as u64) {
        (Series::Position, 0) => "Started".to_owned(),
        (Series::Position, place) => ordinal(place),
        (Series::Utilization, percent) => format!("{percent}%"),
        (Series::Wait, _) => minutes(value),
        (_, count) => count.to_string(),
    };
    let (title, y, color, name) = match series {
        Series::Position => {
            ("Place in the queue", Axis::from_zero(most.max(4.0), 1.0, &text), Color::Yours, "your job")
        }
        Series::Utilization => ("GPU utilization", Axis::percent(), Color::Backfilled, "in use"),
        Series::Wait => {
            ("Mean wait so far", Axis::from_zero(most, 1.0, &text), Color::Backfilled, "mean wait")
        }
        _ => ("Pending jobs", Axis::from_zero(most, 1.0, &text), Color::Backfilled, "pending"),
    };
    let teams = (series == Series::Position).then(|| Teams::of(scene, canvas)).flatten();
    let plot = frame(scene, canvas, title, y, 1.0, if teams.is_some() { Teams::HEIGHT } else { 0.0 });
    let usage = teams.map(|teams| teams.draw(canvas)).unwrap_or_default();
    let value =
        |outcome: &Outcome| outcome.steps.iter().rev().find(|(at, _)| *at <= now).map(|(_, value)| *value);
    let (mut chart, mut marks) = (LineChart::default(), Vec::new());
    let lines = baseline.map(|(other, name)| (other, *name, Color::Baseline)).into_iter().chain([(
        &outlook.own,
        name,
        color,
    )]);
    for (outcome, name, color) in lines {
        let Some(value) = value(outcome) else { continue };
        let past = outcome.steps.iter().copied().take_while(|(at, _)| *at <= now);
        chart.lines.push(line(color, steps(past.chain([(now, value)]))));
        let at = plot.point((now, value));
        let name = if series == Series::Position && color == Color::Baseline { "baseline" } else { name };
        marks.push(match series {
            Series::Position if value < 1.0 => LineEnd { at, value: capital(name), name: "started", color },
            _ => LineEnd { at, value: text(value), name, color },
        });
    }
    chart.draw(canvas, &plot);
    ends(scene, canvas, &plot, &mut marks);

    let own = value(&outlook.own).unwrap_or(0.0);
    let would = baseline.and_then(|(other, change)| {
        Some(format!("{}, it would be {}.", capital(change), text(value(other)?)))
    });
    let sentence = match series {
        Series::Position => position(scene, own as u64),
        Series::Utilization => Sentence::new(
            format!("GPU utilization is {}.", text(own)),
            would.unwrap_or_else(|| scene.counts()),
        ),
        Series::Wait => {
            Sentence::new(format!("The mean wait is {}.", text(own)), would.unwrap_or_else(|| scene.counts()))
        }
        _ if scene.world.now() == scene.window.until && own < 1.0 => final_waits(scene),
        _ => Sentence::new(format!("{} pending.", counted_are(own as u64, "job")), would.unwrap_or_default()),
    };
    Frame {
        sentence,
        alt: format!("A line chart over time. {title}: at most {}.{usage}", text(most)),
        plot: Some(plot),
        ..Frame::default()
    }
}

fn minutes(value: f64) -> String {
    format!("{} min", libm::round(10.0 * value) / 10.0)
}

/// Once the queue has emptied, its length no longer tells two runs apart.
fn final_waits(scene: &Scene<'_>) -> Sentence {
    let wait =
        |outcome: &Outcome| minutes(mean_wait(&outcome.world).unwrap_or_default().as_secs_f64() / 60.0);
    let baseline = scene.outlook.baseline.as_ref();
    let would = baseline.map(|(other, change)| format!("{}, it would be {}.", capital(change), wait(other)));
    Sentence::new(format!("The mean wait was {}.", wait(&scene.outlook.own)), would.unwrap_or_default())
}

fn position(scene: &Scene<'_>, place: u64) -> Sentence {
    let Some(job) = scene.yours() else { return Sentence::new(scene.counts(), String::new()) };
    let (id, submitted) = (job.spec.id, job.spec.submit);
    let name = scene.names.job_title(id);
    let is_later = |other: JobId| scene.job(other).is_some_and(|other| other.spec.submit > submitted);
    let start = scene.outlook.own.start(id).filter(|_| job.state != JobState::Pending);
    let started_first = attempts(scene.world)
        .filter(|attempt| is_later(attempt.job) && start.is_none_or(|own| attempt.from < own));
    let queued_first =
        crate::outlook::queue(scene.world).into_iter().take_while(|other| *other != id && start.is_none());
    let passed = (started_first.count() + queued_first.filter(|other| is_later(*other)).count()) as u64;
    let Some(start) = start else {
        let detail = match passed {
            0 => "No newer job has passed it.".to_owned(),
            1 => "1 newer job has passed it.".to_owned(),
            _ => format!("{} have passed it.", counted(passed, "newer job")),
        };
        return Sentence::new(format!("{name} is {} in the queue.", ordinal(place.max(1))), detail);
    };
    let wait = |start: switchyard_model::SimTime| long_span(start.since(submitted));
    let baseline =
        scene.outlook.baseline.as_ref().and_then(|(other, change)| Some((other.start(id)?, change)));
    let detail =
        baseline.map(|(other, change)| format!("{}, it would have waited {}.", capital(change), wait(other)));
    Sentence::new(format!("{name} started after {}.", wait(start)), detail.unwrap_or_default())
}
