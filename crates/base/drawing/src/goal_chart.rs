//! Durations against a goal: a scatter plot of attempts, and a histogram.

use crate::{Axis, Canvas, Color, Dash, Label, Plot, Point, Rect, point};

/// The most that a duration may be, in seconds, with its label.
pub type Goal<'a> = Option<(f64, &'a str)>;

/// How far an attempt may stretch each axis. The goal has to stay large enough to aim at.
const MAX_STRETCH: [f64; 2] = [2.0, 6.0];

/// A scatter plot of pairs of durations, with the goal in its lower left corner.
pub struct GoalChart {
    plot: Plot,
    /// The last value of each axis. An attempt beyond it is placed on the edge.
    pub ends: [f64; 2],
    /// The area that meets the goal.
    pub goal: Rect,
    /// Where each attempt is. The caller draws their markers, because they can be clicked.
    pub points: Vec<Point>,
}

impl GoalChart {
    /// Draws the axes, the goal, and a diamond for each named reference.
    pub fn draw(
        canvas: &mut Canvas,
        goals: [Goal<'_>; 2],
        references: &[(&str, [f64; 2])],
        attempts: &[[f64; 2]],
    ) -> GoalChart {
        let ends = [0, 1].map(|axis| {
            let fixed = references.iter().map(|(_, values)| values[axis]);
            let least = fixed.chain(goals[axis].map(|(secs, _)| 1.15 * secs)).fold(60.0, f64::max);
            let shown = |secs| if secs <= MAX_STRETCH[axis] * least { secs } else { 1.4 * least };
            1.12 * attempts.iter().map(|values| shown(values[axis])).fold(least, f64::max)
        });
        let [x, y] = ends.map(|end| Axis::duration(0.0, end));
        let Rect { left, top, width, height } = canvas.bounds;
        let plot = Plot::new(Rect::new(left + 54.0, top + 18.0, width - 66.0, height - 42.0), x, y)
            .with_font(canvas.tick_font);
        for (goal, label) in goals.into_iter().zip([Plot::x_label, Plot::y_label]) {
            if let Some((secs, text)) = goal {
                canvas.label("goal", label(&plot, secs).bold(text, Color::Good));
            }
        }
        plot.draw_axes(canvas);
        let corner = plot.point(goals.map(|goal| goal.map_or(f64::MAX, |(secs, _)| secs)).into());
        let goal = Rect::between(plot.area.left, corner.y, corner.x, plot.area.bottom());
        canvas.rect("goal", goal, 0.0).fill(Color::Good, 0.13).stroke(Color::Good, 1.5, 1.0);

        let points: Vec<Point> = attempts.iter().map(|values| plot.point((*values).into())).collect();
        points.iter().for_each(|at| canvas.reserve(Rect::around(*at, 15.0)));
        let references = references.iter().map(|(name, values)| (name, plot.point((*values).into())));
        for (name, at @ Point { x, y }) in references.clone() {
            let diamond = [point(x - 7.0, y), point(x, y - 7.0), point(x + 7.0, y), point(x, y + 7.0)];
            canvas.line(name, &diamond).fill(Color::Baseline, 1.0);
            canvas.reserve(Rect::around(at, 7.0));
        }
        for (name, at) in references {
            canvas.label_near(at, 11.0, name, Color::Baseline);
        }
        GoalChart { plot, ends, goal, points }
    }

    /// Names the goal in a free corner of its area, with the hint if that fits too.
    pub fn label_goal(&self, canvas: &mut Canvas, name: &str, hint: &str) {
        let inner = self.goal.inset(10.0, (self.goal.height / 2.0).min(16.0));
        let corners =
            [inner.bottom(), inner.top].map(|y| [Label::end(inner.right(), y), Label::start(inner.left, y)]);
        let named = corners.into_iter().flatten().map(|label| label.size(16.0).bold(name, Color::Good));
        let hinted = named.clone().map(|label| label.plain(hint, Color::Good).within(self.goal));
        canvas.first_label("goal", hinted.chain(named.map(Label::shrinking)).collect());
    }

    /// Joins a point to the goal that it misses.
    pub fn mark_miss(&self, canvas: &mut Canvas, at: Point, text: &str) {
        let edge = self.goal.nearest(at);
        canvas.line("miss", &[at, edge]).stroke(Color::Failed, 2.0, 1.0).dash(Dash::Dotted);
        let between = Rect::between(edge.x - 1.0, at.y - 1.0, at.x + 1.0, edge.y + 1.0);
        canvas.reserve(between);
        canvas.label_near(between.center(), 12.0, text, Color::Failed);
    }

    /// Finds an empty part of the plot for a card about the point `at`, and draws a line to it.
    pub fn place_card(&self, canvas: &mut Canvas, at: Point, [width, height]: [f64; 2]) -> Option<Rect> {
        let area = self.plot.area;
        let offsets = |room: f64| (0..(room / 12.0) as u32).map(|step| 12.0 * f64::from(step));
        let card = |x: f64, y: f64| Rect::new(area.right() - width - x, area.top + y, width, height);
        let place = offsets(area.width - width)
            .flat_map(|x| offsets(area.height - height).map(move |y| card(x, y)))
            .find(|place| canvas.is_free(place) && !place.overlaps(&self.goal))?;
        canvas.line("card", &[at, place.nearest(at)]).stroke(Color::Muted, 1.0, 0.7).dash(Dash::Dashed);
        Some(place)
    }
}

/// Draws a bar of `step` seconds for each count. `longest` labels the last one that isn't empty.
pub fn histogram(canvas: &mut Canvas, title: &str, step: f64, counts: &[u32], goal: Goal<'_>, longest: &str) {
    let (bounds, most) = (canvas.bounds, counts.iter().max().copied().unwrap_or(1));
    let area = Rect::new(
        bounds.left,
        bounds.top + 18.0,
        bounds.width - 1.0,
        bounds.height - 28.0 - canvas.tick_font,
    );
    let x = Axis::duration(0.0, step * counts.len() as f64);
    let plot = Plot::new(area, x, Axis::linear(0.0, most.into(), Vec::new())).with_font(canvas.tick_font);
    let (last, y) = (counts.iter().rposition(|count| *count > 0), bounds.top + 8.0);
    for (index, count) in counts.iter().enumerate().filter(|(_, count)| **count > 0) {
        let [from, middle, to] = [0.0, 0.5, 1.0].map(|part| (index as f64 + part) * step);
        let color = if goal.is_some_and(|(secs, _)| middle > secs) { Color::Failed } else { Color::Muted };
        let top = plot.y((*count).into()).min(area.bottom() - 3.0);
        let bar = Rect::between(plot.x(from) + 1.0, top, plot.x(to) - 1.0, area.bottom());
        canvas.rect("bar", bar, 1.5).fill(color, 0.85);
        let label = Label::middle(plot.x(middle), y).size(canvas.tick_font).bold(longest, color).nudged();
        if last == Some(index) && canvas.label("longest", label).is_some() {
            canvas
                .line("longest", &[area.top, top].map(|y| point(plot.x(middle), y)))
                .stroke(color, 1.0, 1.0);
        }
    }
    if let Some((secs, text)) = goal {
        plot.rule(canvas, "goal", secs).stroke(Color::Good, 1.5, 1.0).dash(Dash::Dashed);
        canvas.label("goal", plot.x_label(secs).bold(text, Color::Good));
    }
    let corners = [Label::start(area.left, y), Label::end(area.right(), y)];
    canvas.first_label(
        "title",
        corners.map(|label| label.size(canvas.tick_font).plain(title, Color::Muted)).into(),
    );
    plot.draw_axes(canvas);
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::svg;

    const GOALS: [Goal<'_>; 2] = [Some((1_200.0, "20 min")), Some((10_800.0, "3 h"))];

    #[test]
    fn an_outlier_leaves_the_goal_large_and_the_card_covers_nothing() {
        let mut canvas = svg::canvas(700.0, 450.0);
        let chart = GoalChart::draw(
            &mut canvas,
            GOALS,
            &[("FCFS", [3_000.0, 9_000.0])],
            &[[900.0, 9_000.0], [1e6, 1e7]],
        );
        let [met, outlier] = [0, 1].map(|index| Rect::around(chart.points[index], 1.0));
        assert!(chart.goal.contains(&met) && !chart.goal.overlaps(&outlier) && chart.goal.width > 100.0);
        let card = chart.place_card(&mut canvas, chart.points[1], [300.0, 150.0]).unwrap();
        assert!(!card.overlaps(&chart.goal) && !card.overlaps(&outlier));
        assert_eq!(chart.place_card(&mut canvas, chart.points[1], [600.0, 380.0]), None);
    }

    #[test]
    fn only_the_bars_beyond_the_goal_are_red() {
        let mut canvas = svg::canvas(280.0, 90.0);
        histogram(&mut canvas, "", 600.0, &[9, 2, 0, 1], GOALS[0], "");
        let fills: Vec<_> = canvas.finish().iter().filter_map(|shape| Some(shape.fill?.0)).collect();
        assert_eq!(fills, [Color::Muted, Color::Muted, Color::Failed]);
    }
}
