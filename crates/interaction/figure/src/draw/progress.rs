//! How much work the reader's job has done over time, and where the rest of the time went.

use switchyard_drawing::{Area, Axis, Canvas, Color, Dash, Label, LineChart, Plot, Point, point};
use switchyard_format::{long_span, short_span};
use switchyard_model::{Outcome, SimDuration, SimTime};
use switchyard_sim::{JobState, Stretch, StretchKind};

use super::Scene;
use super::chart::{LineEnd, ends, frame, line};
use crate::frame::{Frame, Sentence};

/// Checkpoints that are closer than this many pixels get no dots.
const DOT_ROOM: f64 = 12.0;

/// A job's work over time. Work is in seconds.
#[derive(Debug, Default)]
struct History {
    line: Vec<(SimTime, f64)>,
    checkpoints: Vec<(SimTime, f64)>,
    /// When work was lost, how much had been done by then, and how long the job had worked in vain.
    losses: Vec<(SimTime, f64, SimDuration)>,
    work: f64,
    lost: f64,
    pending: f64,
    restarting: f64,
    saving: f64,
}

impl History {
    fn of(stretches: &[Stretch], now: SimTime) -> History {
        let mut history = History::default();
        history.line.extend(stretches.first().map(|first| (first.from, 0.0)));
        for stretch in stretches.iter().filter(|stretch| stretch.from < now) {
            let until = stretch.until.min(now);
            let length = until.since(stretch.from);
            let secs = length.as_secs_f64();
            match stretch.kind {
                StretchKind::Saved | StretchKind::Unsaved => history.work += secs,
                StretchKind::Lost => {
                    history.line.push((until, history.work + secs));
                    history.losses.push((until, history.work + secs, length));
                    history.lost += secs;
                }
                StretchKind::Checkpoint => {
                    history.checkpoints.extend((until < now).then_some((until, history.work)));
                    history.saving += secs;
                }
                StretchKind::Restart => history.restarting += secs,
                _ => history.pending += secs,
            }
            history.line.push((until, history.work));
        }
        history
    }
}

pub(super) fn draw(scene: &Scene<'_>, canvas: &mut Canvas) -> Frame {
    let (world, yours) = (scene.world, scene.names.yours.and_then(|job| scene.world.job(job)));
    let submitted = yours.map_or(SimTime::ZERO, |job| job.spec.submit);
    let stretches = yours
        .and_then(|job| world.progress_strip(job.spec.id))
        .map(|strip| strip.stretches)
        .unwrap_or_default();
    let history = History::of(&stretches, world.now());
    let end = history.line.last().map_or(world.now(), |(at, _)| *at);
    let elapsed = end.since(submitted).as_secs_f64();

    let longest = scene.window.until.since(submitted).as_secs_f64();
    let (unit, symbol) = if longest > 3.0 * 3_600.0 { (3_600.0, "h") } else { (60.0, "min") };
    let amount =
        |secs: f64| format!("{:.digits$} {symbol}", secs / unit, digits = usize::from(symbol == "h"));
    let y = Axis::from_zero(longest / unit, 1.0, &|value| {
        if value > 0.0 { format!("{value} {symbol}") } else { "0".to_owned() }
    });
    let plot = frame(scene, canvas, "Work completed", y, 3.0, 0.0);
    let at = |(time, work): (SimTime, f64)| plot.point((time.as_secs_f64(), work / unit));
    let own: Vec<_> = history.line.iter().map(|(time, work)| (time.as_secs_f64(), work / unit)).collect();
    let start = scene.window.from.as_secs_f64();
    let ideal: Vec<_> =
        own.iter().map(|(secs, _)| (*secs, (secs.max(start) - submitted.as_secs_f64()) / unit)).collect();
    let areas = vec![Area::between(&ideal, &own, Color::Failed, 0.13)];
    LineChart { lines: vec![line(Color::Baseline, ideal), line(Color::Yours, own)], areas }
        .draw(canvas, &plot);
    if let Some(last) = history.line.last() {
        let marks = &mut [
            LineEnd {
                at: at((end, elapsed)),
                value: amount(elapsed),
                name: "baseline",
                color: Color::Baseline,
            },
            LineEnd { at: at(*last), value: amount(history.work), name: "your job", color: Color::Yours },
        ];
        let below = ends(scene, canvas, &plot, marks);
        breakdown(scene, canvas, &plot, &history, below, &amount);
    }
    for (index, (time, work, length)) in history.losses.iter().enumerate().rev() {
        let (key, top) = (format!("loss{index}"), at((*time, *work)));
        let y = (at((*time, time.since(submitted).as_secs_f64())).y - 20.0).max(plot.area.top - 2.0);
        canvas
            .line(&key, &[top, point(top.x, y + 8.0)])
            .stroke(Color::Failed, 1.25, 1.0)
            .dash(Dash::Dotted)
            .tag("failed");
        canvas.cross(&format!("{key}.cross"), point(top.x, y), 4.0);
        let lost = format!("{} lost", short_span(*length));
        let node = scene.failures().find(|(at, _)| *at <= *time && time.since(*at) <= *length);
        let named = node.map(|(_, node)| format!("{} fails: {lost}", scene.node_name(node)));
        let room = plot.area.inset(0.0, -12.0);
        let label = |text| {
            Label::end(top.x - 10.0, y)
                .size(canvas.font)
                .bold(text, Color::Failed)
                .within(room)
                .halo()
                .tag("failed")
        };
        let labels = named.iter().chain([&lost]).map(|text| label(text.as_str())).collect();
        canvas.first_label(&key, labels);
    }
    let dots: Vec<Point> = history.checkpoints.iter().copied().map(at).collect();
    if dots.windows(2).all(|pair| pair[1].x - pair[0].x >= DOT_ROOM) {
        for (index, dot) in dots.iter().enumerate() {
            let shape = canvas.circle(&format!("checkpoint{index}"), *dot, 3.75);
            shape.fill(Color::Surface, 1.0).stroke(Color::Yours, 1.75, 1.0).tag("yours checkpoint");
        }
        let label = |dot: &Point| {
            Label::start(dot.x, dot.y + 17.0)
                .plain("Checkpoint", Color::Muted)
                .within(plot.area)
                .halo()
                .tag("checkpoint")
        };
        canvas.first_label("checkpoint", dots.iter().take(2).map(label).collect());
    }
    let alt = format!(
        "A line chart of your job’s work over time. It has lost {} to failures and spent {} on checkpoints.",
        amount(history.lost),
        amount(history.saving)
    );
    Frame {
        sentence: sentence(scene, &history, end.since(submitted)),
        alt,
        plot: Some(plot),
        ..Frame::default()
    }
}

/// The parts of the gap between the job and its baseline.
fn breakdown(
    scene: &Scene<'_>,
    canvas: &mut Canvas,
    plot: &Plot,
    history: &History,
    top: f64,
    amount: &dyn Fn(f64) -> String,
) {
    let parts = [
        (history.lost, "lost work"),
        (history.pending, "pending"),
        (history.restarting, "restarting"),
        (history.saving, "checkpointing"),
    ];
    let parts: Vec<_> = parts.into_iter().filter(|(secs, _)| *secs >= 30.0).collect();
    let (size, pitch) = (canvas.font, 17.0);
    let x = plot.x(scene.world.now().as_secs_f64()) + 11.0;
    let mut y = top + 6.0;
    if !canvas.is_narrow() && !parts.is_empty() {
        // While the lines are low, the list goes above their labels.
        let height = pitch * parts.len() as f64;
        if y + height > plot.area.bottom() {
            y = plot.area.top;
        }
        let total = amount(parts.iter().map(|(secs, _)| secs).sum());
        if canvas
            .label(
                "total",
                Label::start(x, y).size(size).bold(&format!("The gap: {total}"), Color::Ink).tag("gap"),
            )
            .is_none()
        {
            return;
        }
    }
    for (index, (secs, name)) in parts.into_iter().enumerate() {
        let label = match canvas.is_narrow() {
            true => {
                Label::start(canvas.bounds.width / 2.0 * (index % 2) as f64, top + 18.0 * (index / 2) as f64)
            }
            false => Label::start(x, y + pitch * (index + 1) as f64),
        };
        canvas.label(
            name,
            label
                .size(size)
                .bold(&amount(secs), Color::Failed)
                .plain(&format!(" {name}"), Color::Muted)
                .tag("gap"),
        );
    }
}

fn sentence(scene: &Scene<'_>, history: &History, elapsed: SimDuration) -> Sentence {
    let Some(job) = scene.yours() else { return Sentence::new(scene.counts(), String::new()) };
    let span = |span: SimDuration| match span.as_secs_f64() / 3_600.0 {
        hours if hours > 1.05 => format!("{} hours", switchyard_format::tenths(hours)),
        _ => long_span(span),
    };
    let (name, work) =
        (scene.names.job_title(job.spec.id), span(SimDuration::from_secs(history.work as u64)));
    let headline = match job.state {
        JobState::Finished(Outcome::Completed) => {
            format!("{name} finished {work} of work in {}.", span(elapsed))
        }
        JobState::Finished(_) => format!("{name} was stopped after {}.", span(elapsed)),
        _ if history.work < 1.0 && history.lost >= 1.0 => format!("{name} has lost all of its work so far."),
        _ if history.work < 1.0 => format!("{name} hasn’t done any work yet."),
        _ => format!("{name} has done {work} of work in {}.", span(elapsed)),
    };
    let detail = match scene.world.reliability().filter(|settings| settings.checkpoint.is_some()) {
        Some(settings) => format!("Each checkpoint takes {}.", long_span(settings.checkpoint_write)),
        None => "It writes no checkpoints.".to_owned(),
    };
    Sentence::new(headline, detail)
}
