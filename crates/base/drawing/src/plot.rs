//! Two axes in a rectangle: where a value goes, and which ticks have room for a label.

use crate::canvas::SMALL_TEXT;
use crate::{Axis, Canvas, Color, Label, Point, Rect, Shape, point};

/// The height below the plot that its tick labels need.
const X_LABELS: f64 = 22.0;

/// Converts between values and positions.
#[derive(Clone, Debug, PartialEq)]
pub struct Plot {
    /// Where the data goes.
    pub area: Rect,
    /// The font size of the tick labels.
    pub(crate) font: f64,
    x: Axis,
    y: Axis,
}

impl Plot {
    /// A plot whose data fills `area`. The tick labels are outside it.
    pub const fn new(area: Rect, x: Axis, y: Axis) -> Plot {
        Plot { area, font: SMALL_TEXT, x, y }
    }

    /// A plot that fits into `bounds` together with its tick labels.
    pub fn fit(canvas: &Canvas, bounds: Rect, x: Axis, y: Axis) -> Plot {
        let overhang =
            x.ticks.first().map_or(0.0, |(_, label)| canvas.text_width(label, canvas.tick_font, false)) / 2.0;
        let left = bounds.left + (widest_label(canvas, &y, canvas.tick_font) + 10.0).max(overhang);
        let bottom = bounds.bottom() - (X_LABELS + canvas.tick_font - SMALL_TEXT);
        Plot::new(Rect::between(left, bounds.top, bounds.right(), bottom), x, y).with_font(canvas.tick_font)
    }

    /// Sets the font size of the tick labels.
    pub const fn with_font(mut self, font: f64) -> Plot {
        self.font = font;
        self
    }

    /// The x coordinate of a value, kept inside the area.
    pub fn x(&self, value: f64) -> f64 {
        self.area.left + self.x.fraction(value) * self.area.width
    }

    /// The y coordinate of a value, kept inside the area.
    pub fn y(&self, value: f64) -> f64 {
        self.area.bottom() - self.y.fraction(value) * self.area.height
    }

    /// The position of a pair of values.
    pub fn point(&self, (x, y): (f64, f64)) -> Point {
        point(self.x(x), self.y(y))
    }

    /// The pair of values at a position, such as the pointer's.
    pub fn values(&self, at: Point) -> (f64, f64) {
        let area = self.area;
        (self.x.value((at.x - area.left) / area.width), self.y.value((area.bottom() - at.y) / area.height))
    }

    /// A vertical line across the plot at the value `x`.
    pub fn rule<'a>(&self, canvas: &'a mut Canvas, key: &str, x: f64) -> &'a mut Shape {
        canvas.line(key, &[point(self.x(x), self.area.top - 5.0), point(self.x(x), self.area.bottom() + 3.0)])
    }

    /// The line that marks the present.
    pub fn now_line(&self, canvas: &mut Canvas, x: f64) {
        self.rule(canvas, "now", x).stroke(Color::Now, 2.0, 1.0);
    }

    /// An empty label below the value `x`. Add it before drawing the chart, and it replaces the tick labels in its way.
    pub fn x_label(&self, x: f64) -> Label {
        Label::middle(self.x(x), self.area.bottom() + (8.0 + self.font / 2.0)).size(self.font).nudged()
    }

    /// An empty label above the plot, at the value `x`.
    pub fn top_label(&self, x: f64) -> Label {
        Label::middle(self.x(x), self.area.top - 6.0 - self.font / 2.0).size(self.font).nudged()
    }

    /// Draws the tick labels of both axes, and a grid line for each tick of the y axis.
    pub fn draw_axes(&self, canvas: &mut Canvas) {
        let across = |y: f64| [point(self.area.left, y), point(self.area.right(), y)];
        canvas.line("y", &across(self.area.bottom())).stroke(Color::Ink, 1.0, 0.3);
        for (index, (value, text)) in thinned(&self.y, (self.font + 4.0) / self.area.height).enumerate() {
            let key = format!("y{index}");
            canvas.line(&key, &across(self.y(*value))).stroke(Color::Ink, 1.0, 0.08);
            canvas.label(&key, self.y_label(*value).plain(text, Color::Muted));
        }
        self.draw_x_axis(canvas);
    }

    pub(crate) fn y_label(&self, y: f64) -> Label {
        Label::end(self.area.left - 8.0, self.y(y)).size(self.font)
    }

    pub(crate) fn draw_x_axis(&self, canvas: &mut Canvas) {
        let room = (widest_label(canvas, &self.x, self.font) + 14.0) / self.area.width;
        for (index, (value, text)) in thinned(&self.x, room).enumerate() {
            let (key, x, y) = (format!("x{index}"), self.x(*value), self.area.bottom());
            canvas.line(&key, &[point(x, y + 1.0), point(x, y + 4.0)]).stroke(Color::Ink, 1.0, 0.35);
            canvas.label(&key, self.x_label(*value).plain(text, Color::Muted));
        }
    }
}

fn widest_label(canvas: &Canvas, axis: &Axis, size: f64) -> f64 {
    axis.ticks.iter().map(|(_, label)| canvas.text_width(label, size, false)).fold(0.0, f64::max)
}

/// Every nth tick, for the smallest n that leaves `room` between them. `room` is a fraction of the axis.
fn thinned(axis: &Axis, room: f64) -> impl Iterator<Item = &(f64, String)> {
    let has_room = |stride: &usize| {
        let places = axis.ticks.iter().step_by(*stride).map(|(value, _)| axis.fraction(*value));
        places.clone().zip(places.skip(1)).all(|(one, next)| (next - one).abs() >= room)
    };
    axis.ticks.iter().step_by((1..=axis.ticks.len()).find(has_room).unwrap_or(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn crowded_ticks_are_thinned_evenly() {
        let mut canvas = Canvas::new(Rect::new(0.0, 0.0, 240.0, 100.0), 1.0);
        let x = Axis::stepped(0.0, 8.0, 1.0, &|hour| format!("0{hour}:00"));
        Plot::fit(&canvas, canvas.bounds, x, Axis::linear(0.0, 1.0, Vec::new())).draw_axes(&mut canvas);
        let kept: Vec<_> = canvas.finish().iter().filter_map(|shape| Some(shape.label()?.0)).collect();
        assert_eq!(kept, ["00:00", "02:00", "04:00", "06:00", "08:00"]);
    }

    #[test]
    fn a_position_converts_back_to_its_values() {
        let plot = Plot::new(
            Rect::new(30.0, 10.0, 200.0, 100.0),
            Axis::logarithmic(1.0, 100.0, Vec::new()),
            Axis::percent(),
        );
        let (x, y) = plot.values(plot.point((20.0, 75.0)));
        assert!((x - 20.0).abs() < 1e-9 && (y - 75.0).abs() < 1e-9);
        assert_eq!(plot.values(point(-5.0, -5.0)), (1.0, 100.0));
    }
}
