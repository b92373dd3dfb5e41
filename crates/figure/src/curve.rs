//! A trade-off curve: the result for every value of one setting, with the current value marked.

use crate::geometry::{Point, Rect, point};
use crate::plot::{Axis, Plot};

/// Room above the plot for the title of the y axis and a marker's label.
const HEADROOM: f64 = 26.0;
/// Room to the right of the plot for half of the last tick label.
const OVERHANG: f64 = 24.0;

/// What to draw.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    /// The setting.
    pub x: Axis,
    /// The result.
    pub y: Axis,
    /// The `(x, y)` values of each line, in ascending order of x.
    pub lines: Vec<Vec<(f64, f64)>>,
    /// The setting's current value.
    pub current: f64,
}

/// Where to draw it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct CurveLayout {
    /// The axes, which also place any other marks.
    pub plot: Plot,
    /// The left end of the y axis's title, at the middle of its height.
    pub title: Point,
    /// The points of each line.
    pub lines: Vec<Vec<Point>>,
    /// The x coordinate of the current value.
    pub cursor: f64,
    /// Where the cursor crosses each line, if it does.
    pub markers: Vec<Option<Point>>,
}

impl Curve {
    /// Fits the curve and its labels into `bounds`.
    pub fn layout(&self, bounds: Rect) -> CurveLayout {
        let inner =
            Rect::between(bounds.left, bounds.top + HEADROOM, bounds.right() - OVERHANG, bounds.bottom());
        let plot = Plot::new(inner, self.x.clone(), self.y.clone(), 1.0);
        let place = |line: &Vec<(f64, f64)>| line.iter().map(|values| plot.point(*values)).collect();
        let lines: Vec<Vec<Point>> = self.lines.iter().map(place).collect();
        let cursor = plot.x(self.current);
        let markers = lines.iter().map(|line| crossing(line, cursor)).collect();
        CurveLayout { title: point(bounds.left, bounds.top + 8.0), plot, lines, cursor, markers }
    }
}

/// The point of `line` at `x`.
pub(crate) fn crossing(line: &[Point], x: f64) -> Option<Point> {
    let index = line.iter().position(|at| at.x >= x - 1e-6)?;
    let after = line[index];
    if after.x <= x + 1e-6 {
        return Some(after);
    }
    let before = line[index.checked_sub(1)?];
    Some(point(x, before.y + (after.y - before.y) * (x - before.x) / (after.x - before.x)))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn the_marker_is_on_the_drawn_line() {
        let curve = Curve {
            x: Axis::logarithmic(1.0, 100.0, Vec::new()),
            y: Axis::linear(0.0, 1.0, Vec::new()),
            lines: vec![vec![(1.0, 0.0), (100.0, 1.0)], vec![(50.0, 0.0), (100.0, 0.0)]],
            current: 10.0,
        };
        let layout = curve.layout(Rect::new(0.0, 0.0, 300.0, 200.0));
        let (marker, center) = (layout.markers[0].unwrap(), layout.plot.area.center());
        assert!((marker.x - center.x).abs() < 1e-6 && (marker.y - center.y).abs() < 1e-6);
        assert_eq!(layout.markers[1], None);
    }
}
