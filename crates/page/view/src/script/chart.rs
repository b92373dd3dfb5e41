//! Draws a challenge's charts for `web/shell/script/chart.mjs`, which has the stored attempts and knows the sizes.

use serde::Deserialize;
use serde_json::json;
use switchyard_drawing::{Canvas, Color, GoalChart, Rect, histogram, svg};
use switchyard_format::rounded;

/// The width of the page's condensed font, relative to Helvetica.
const STRETCH: f64 = 0.92;

/// A request for a chart. Each pair of waits has the mean and the longest, in seconds.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Request {
    size: [f64; 2],
    /// If set, draws the scene's compact plot against this one of the rivals.
    baseline: Option<usize>,
    goals: [Option<f64>; 2],
    rivals: Vec<(String, [f64; 2])>,
    attempts: Vec<[f64; 2]>,
    /// The index of the attempt that is selected.
    current: Option<usize>,
    /// The lab's own script, while that is the last one that was scored.
    starting: Option<[f64; 2]>,
    /// The size of the histogram's card, if it may float over the plot.
    card: Option<[f64; 2]>,
    /// If set, draws a histogram instead of the plot, from the seconds per bar, the counts, and the job that waits longest.
    histogram: Option<(f64, Vec<u32>, Option<String>)>,
}

/// Returns JSON with the SVG markup, the position of each script, and that of the card if it has room.
pub fn draw_chart(request: &str) -> Option<String> {
    let request: Request = serde_json::from_str(request).ok()?;
    let mut canvas = Canvas::new(Rect::new(0.0, 0.0, request.size[0], request.size[1]), STRETCH);
    (canvas.font, canvas.tick_font) = (14.0, 14.0);
    if let Some(baseline) = request.baseline {
        let (goal, rival) = ([request.goals[0]?, request.goals[1]?], request.rivals.get(baseline)?);
        let points = super::goal_plot::draw(&mut canvas, goal, rival, &request.attempts, request.current);
        let points: Vec<_> = points.iter().map(|at| [at.x, at.y]).collect();
        return Some(json!({ "svg": svg::markup(&canvas.finish()), "points": points }).to_string());
    }
    let labels = request.goals.map(|goal| goal.map(rounded));
    let goals = [0, 1].map(|axis| request.goals[axis].zip(labels[axis].as_deref()));
    if let Some((step, counts, job)) = &request.histogram {
        let job = job.as_ref().map(|job| format!("Job {job}")).unwrap_or_default();
        histogram(&mut canvas, "Jobs by wait", *step, counts, goals[1], &job);
        return Some(json!({ "svg": svg::markup(&canvas.finish()) }).to_string());
    }

    let rivals: Vec<_> = request.rivals.iter().map(|(name, waits)| (name.as_str(), *waits)).collect();
    let scripts = [&request.attempts, request.starting.as_slice()].concat();
    let chart = GoalChart::draw(&mut canvas, goals, &rivals, &scripts);
    let (attempts, starting) = chart.points.split_at(request.attempts.len());
    canvas.line("attempts", attempts).stroke(Color::Muted, 1.5, 0.7);
    for (waits, at) in scripts.iter().zip(&chart.points) {
        let beyond =
            [(0, "mean"), (1, "longest")].into_iter().filter(|(axis, _)| waits[*axis] > chart.ends[*axis]);
        let beyond: Vec<_> = beyond.map(|(axis, name)| format!("{name} {}", rounded(waits[axis]))).collect();
        if !beyond.is_empty() {
            canvas.label_near(*at, 20.0, &format!("Off the chart: {}", beyond.join(", ")), Color::Ink);
        }
    }
    chart.label_goal(&mut canvas, "Goal", ": land anywhere in here");
    let current = request.current.and_then(|index| attempts.get(index).zip(scripts.get(index)));
    if let Some((at, waits)) = current {
        let excess = |axis: usize| Some(waits[axis] - request.goals[axis]?).filter(|excess| *excess > 0.0);
        if let Some(excess) = excess(1).or(excess(0)) {
            canvas.reserve(chart.goal);
            chart.mark_miss(&mut canvas, *at, &format!("{} over the goal", rounded(excess.ceil())));
        }
    } else if let [at] = starting {
        canvas.label_near(*at, 20.0, "Starting script", Color::Ink);
    }
    let subject = current.map(|(at, _)| at).or(starting.first());
    let card = subject.zip(request.card).and_then(|(at, size)| chart.place_card(&mut canvas, *at, size));
    let points: Vec<_> = chart.points.iter().map(|at| [at.x, at.y]).collect();
    let card = card.map(|card| [card.left, card.top]);
    Some(json!({ "svg": svg::markup(&canvas.finish()), "points": points, "card": card }).to_string())
}
