//! The line chart: lines and shaded areas on a plot.

use crate::shape::Geometry;
use crate::{Canvas, Color, Dash, Plot, Point, Swatch, point};

/// Which points of a line get a dot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Dots {
    None,
    Last,
    All,
}

/// One line of a chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// Its name in the legend.
    pub name: String,
    /// Its color, whose name also highlights it in an article.
    pub color: Color,
    /// The `(x, y)` values, in ascending order of x. The line has a gap wherever y is NaN.
    pub points: Vec<(f64, f64)>,
    /// The line's dash pattern.
    pub dash: Dash,
    /// Its width in pixels.
    pub width: f64,
    /// Which points get a dot.
    pub dots: Dots,
}

impl Line {
    /// A solid line without dots.
    pub fn new(name: &str, color: Color, points: Vec<(f64, f64)>) -> Line {
        Line { name: name.to_owned(), color, points, dash: Dash::Solid, width: 2.0, dots: Dots::None }
    }

    /// The dashed blue line that the other lines are compared with.
    pub fn baseline(name: &str, points: Vec<(f64, f64)>) -> Line {
        Line { dash: Dash::Dashed, width: 1.75, ..Line::new(name, Color::Baseline, points) }
    }

    /// Where the drawn line is at the value `x`, unless it has a gap there or doesn't reach that far.
    pub fn at(&self, plot: &Plot, x: f64) -> Option<Point> {
        let next = self.points.partition_point(|(own, _)| *own <= x);
        let known = |index: usize| self.points.get(index).copied().filter(|(_, y)| !y.is_nan());
        let (before, x) = (plot.point(known(next.checked_sub(1)?)?), plot.x(x));
        if x - before.x < 1e-6 {
            return Some(before);
        }
        let after = plot.point(known(next)?);
        Some(point(x, before.y + (after.y - before.y) * (x - before.x) / (after.x - before.x)))
    }

    fn draw(&self, canvas: &mut Canvas, key: &str, plot: &Plot) {
        let parts = self.points.split(|(_, y)| y.is_nan()).map(|part| simplified(plot, part));
        let line = canvas.add(key, Geometry::Lines(parts.collect()));
        line.stroke(self.color, self.width, 1.0).dash(self.dash).tag(self.color.name());
        let (count, radius) = match self.dots {
            Dots::None => return,
            Dots::Last => (1, self.width + 1.75),
            Dots::All => (self.points.len(), 3.0),
        };
        for (index, values) in self.points.iter().rev().filter(|(_, y)| !y.is_nan()).take(count).enumerate() {
            canvas
                .circle(&format!("{key}.{index}"), plot.point(*values), radius)
                .fill(self.color, 1.0)
                .tag(self.color.name());
        }
    }
}

/// The corners of a line that holds each value until the next point.
pub fn steps(points: impl IntoIterator<Item = (f64, f64)>) -> Vec<(f64, f64)> {
    let mut corners: Vec<(f64, f64)> = Vec::new();
    for (x, y) in points {
        corners.extend(corners.last().map(|(_, before)| (x, *before)));
        corners.push((x, y));
    }
    corners
}

/// A shaded part of a chart. The word `gap` highlights it in an article.
#[derive(Clone, Debug, PartialEq)]
pub struct Area {
    color: Color,
    opacity: f64,
    /// Each x with its upper and lower y.
    edges: Vec<[f64; 3]>,
}

impl Area {
    /// The area between a line and zero.
    pub fn under(line: &[(f64, f64)], color: Color, opacity: f64) -> Area {
        Area { color, opacity, edges: line.iter().map(|(x, y)| [*x, *y, 0.0]).collect() }
    }

    /// The area between two lines with the same x values, but only where `upper` is the higher one.
    pub fn between(upper: &[(f64, f64)], lower: &[(f64, f64)], color: Color, opacity: f64) -> Area {
        let (mut edges, mut previous) = (Vec::new(), None);
        for (&(x, high), &(_, low)) in upper.iter().zip(lower) {
            let gap = high - low;
            if let Some((last_x, last_low, last_gap)) = previous.replace((x, low, gap))
                && gap * last_gap < 0.0
            {
                let part = last_gap / (last_gap - gap);
                let y = last_low + part * (low - last_low);
                edges.push([last_x + part * (x - last_x), y, y]);
            }
            edges.push([x, high.max(low), low]);
        }
        Area { color, opacity, edges }
    }
}

/// Lines and shaded areas on the same axes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LineChart {
    /// Later lines are drawn on top.
    pub lines: Vec<Line>,
    /// The shaded areas, which are drawn behind the lines.
    pub areas: Vec<Area>,
}

impl LineChart {
    /// Draws the areas, the axes and the lines.
    pub fn draw(&self, canvas: &mut Canvas, plot: &Plot) {
        for (index, area) in self.areas.iter().enumerate() {
            let pairs =
                area.edges.iter().map(|&[x, high, low]| [plot.point((x, high)), plot.point((x, low))]);
            canvas
                .add(&format!("area{index}"), Geometry::Band(pairs.collect()))
                .fill(area.color, area.opacity)
                .tag("gap");
        }
        plot.draw_axes(canvas);
        for (index, line) in self.lines.iter().enumerate() {
            line.draw(canvas, &format!("line{index}"), plot);
        }
    }

    /// Draws a vertical line at the value `x`, with a marker where it crosses each line.
    pub fn draw_cursor(&self, canvas: &mut Canvas, plot: &Plot, x: f64, color: Color) {
        let key = format!("cursor.{}", color.name());
        plot.rule(canvas, &key, x).stroke(color, 1.5, 1.0);
        for (index, line) in self.lines.iter().enumerate() {
            if let Some(at) = line.at(plot, x) {
                canvas.circle(&format!("{key}.{index}"), at, line.width + 3.0).fill(line.color, 1.0).stroke(
                    Color::Surface,
                    1.5,
                    1.0,
                );
            }
        }
    }

    /// The items for its [`legend`](crate::legend).
    pub fn legend(&self) -> Vec<(Swatch, &str)> {
        self.lines.iter().map(|line| (Swatch::Line(line.color, line.dash), line.name.as_str())).collect()
    }
}

/// The positions of a line, without those that can't be seen. Each column of pixels keeps its first, lowest, highest and
/// last point, so that no peak is lost.
fn simplified(plot: &Plot, values: &[(f64, f64)]) -> Vec<Point> {
    let all: Vec<Point> = values.iter().map(|values| plot.point(*values)).collect();
    let mut kept: Vec<Point> = Vec::new();
    for column in all.chunk_by(|one, next| one.x as i64 == next.x as i64) {
        let by_height = |one: &usize, other: &usize| column[*one].y.total_cmp(&column[*other].y);
        let top = (0..column.len()).min_by(by_height).unwrap_or(0);
        let bottom = (0..column.len()).max_by(by_height).unwrap_or(0);
        for at in [0, top.min(bottom), top.max(bottom), column.len() - 1].map(|index| column[index]) {
            let is_level = |other: &Point| (other.y - at.y).abs() < 0.01;
            match kept.as_mut_slice() {
                [.., before, last] if is_level(before) && is_level(last) => *last = at,
                [.., last] if (last.x - at.x).abs() + (last.y - at.y).abs() < 0.25 => {}
                _ => kept.push(at),
            }
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::{Axis, Rect};

    fn plot(x: Axis) -> Plot {
        Plot::new(Rect::new(0.0, 0.0, 500.0, 100.0), x, Axis::percent())
    }

    #[test]
    fn steps_have_right_angles() {
        let line = steps([(0.0, 0.0), (1.0, 2.0), (3.0, 1.0)]);
        assert_eq!(line, [(0.0, 0.0), (1.0, 0.0), (1.0, 2.0), (3.0, 2.0), (3.0, 1.0)]);
    }

    #[test]
    fn a_dense_line_is_thinned_but_keeps_its_peak() {
        let values = (0..100_000).map(|x| (f64::from(x), if x == 77_777 { 99.0 } else { f64::from(x % 7) }));
        let line = simplified(&plot(Axis::duration(0.0, 1e5)), &steps(values));
        assert!(line.len() <= 500 * 4, "{}", line.len());
        assert!(line.iter().any(|at| at.y < 2.0));
    }

    #[test]
    fn the_marker_is_on_the_drawn_line() {
        let plot = plot(Axis::logarithmic(1.0, 100.0, Vec::new()));
        let marker = |points: &[(f64, f64)]| Line::new("", Color::Ink, points.to_vec()).at(&plot, 10.0);
        let at = marker(&[(1.0, 0.0), (100.0, 100.0)]).unwrap();
        assert!((at.x - 250.0).abs() < 1e-6 && (at.y - 50.0).abs() < 1e-6);
        assert_eq!(marker(&[(50.0, 0.0), (100.0, 0.0)]), None);
        assert_eq!(marker(&[(1.0, 0.0), (20.0, f64::NAN), (100.0, 0.0)]), None);
    }

    #[test]
    fn shading_ends_where_the_lines_cross() {
        let area = Area::between(&[(0.0, 4.0), (4.0, 0.0)], &[(0.0, 1.0), (4.0, 1.0)], Color::Failed, 1.0);
        assert_eq!(area.edges, [[0.0, 4.0, 1.0], [3.0, 1.0, 1.0], [4.0, 1.0, 1.0]]);
    }
}
