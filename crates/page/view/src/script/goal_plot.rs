//! The plot of Write a scheduler: each attempt's mean and maximum wait, and the corner that meets the goal.

use switchyard_drawing::{Axis, Canvas, Color, Label, Plot, Point, Rect, point};
use switchyard_format::rounded;

const TEXT: f64 = 14.0;
/// The possible ticks, in minutes. The maximum waits of two attempts can differ a hundredfold, so their axis is logarithmic.
const MINUTES: [f64; 12] = [1.0, 3.0, 10.0, 30.0, 60.0, 180.0, 600.0, 1_800.0, 6e3, 18e3, 6e4, 18e4];
/// An attempt whose mean wait is more than this many times the rival's is drawn on the edge, so that the goal stays large.
const MAX_STRETCH: f64 = 4.0;

/// Each pair has a mean and a maximum wait, in seconds. Returns where the attempts' dots go.
pub(super) fn draw(
    canvas: &mut Canvas,
    goal: [f64; 2],
    (name, rival): &(String, [f64; 2]),
    attempts: &[[f64; 2]],
    current: Option<usize>,
) -> Vec<Point> {
    let bounds = canvas.bounds;
    let area = Rect::between(52.0, 14.0, bounds.right() - 14.0, bounds.bottom() - 26.0);
    let values = |axis: usize| attempts.iter().chain([&goal, rival]).map(move |waits| waits[axis].max(60.0));
    let right = 1.25 * values(0).fold(0.0, f64::max).min(MAX_STRETCH * rival[0].max(60.0));
    let low = values(1).fold(f64::MAX, f64::min) / 2.5;
    let high = (1.3 * values(1).fold(0.0, f64::max)).max(16.0 * low);
    let plot =
        Plot::new(area, Axis::linear(0.0, right, Vec::new()), Axis::logarithmic(low, high, Vec::new()));
    let (x, y) = (|secs: f64| plot.x(secs.min(right)), |secs: f64| plot.y(secs.max(low)));
    let x_label = |secs| Label::middle(x(secs), area.bottom() + 16.0).size(TEXT);
    let y_label = |secs| Label::end(area.left - 8.0, y(secs)).size(TEXT).nudged();

    canvas.label("goal", x_label(goal[0]).bold(&rounded(goal[0]), Color::Good));
    canvas.label("goal", y_label(goal[1]).bold(&rounded(goal[1]), Color::Good));
    canvas.label(
        "axis",
        Label::end(bounds.right(), area.bottom() + 16.0).size(TEXT).plain("Mean wait", Color::Muted),
    );
    canvas.label("tick", x_label(0.0).plain("0", Color::Muted));
    for secs in MINUTES.map(|minutes| 60.0 * minutes) {
        if (right / 6.0..right).contains(&secs) {
            canvas.label("tick", x_label(secs).plain(&rounded(secs), Color::Muted));
        }
        if (low..high).contains(&secs)
            && canvas.label("tick", y_label(secs).plain(&rounded(secs), Color::Muted)).is_some()
        {
            canvas.line("grid", &[area.left, area.right()].map(|x| point(x, y(secs)))).stroke(
                Color::Muted,
                1.0,
                0.15,
            );
        }
    }
    canvas.line("axis", &[area.left, area.right()].map(|x| point(x, area.bottom()))).stroke(
        Color::Muted,
        1.0,
        0.3,
    );
    let target = Rect::between(area.left, y(goal[1]), x(goal[0]), area.bottom());
    canvas.rect("goal", target, 0.0).fill(Color::Good, 0.12).stroke(Color::Good, 1.5, 1.0);

    let points: Vec<_> = attempts.iter().map(|waits| point(x(waits[0]), y(waits[1]))).collect();
    canvas.line("attempts", &points).stroke(Color::Muted, 1.5, 0.7);
    points.iter().for_each(|at| canvas.reserve(Rect::around(*at, 14.0)));
    let places = [
        Label::middle(target.center().x, target.center().y),
        Label::start(target.left + 8.0, target.center().y),
    ];
    canvas.first_label("goal", places.map(|label| label.size(16.0).bold("Goal", Color::Good)).into());
    canvas.reserve(target);
    let at = point(x(rival[0]), y(rival[1]));
    canvas.circle("rival", at, 5.0).fill(Color::Baseline, 1.0);
    canvas.reserve(Rect::around(at, 5.0));
    canvas.font = TEXT - 1.0;
    canvas.label_near(at, 10.0, name, Color::Baseline);
    if let Some((at, waits)) = current.and_then(|index| points.get(index).zip(attempts.get(index))) {
        canvas.label_near(
            *at,
            20.0,
            if waits[0] > right { "Off the chart" } else { "This attempt" },
            Color::Ink,
        );
    }
    points
}
