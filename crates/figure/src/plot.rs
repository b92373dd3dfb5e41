//! The axes of a chart: where a value goes, and which ticks have room for a label.

use crate::geometry::{Point, Rect, point, text_width};

/// The font size of tick labels, which the margins are made for.
pub const TICK_SIZE: f64 = 12.0;
/// The height below the plot that its tick labels need.
const X_LABELS: f64 = 22.0;

/// The range of an axis, and the values that may get a tick.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    min: f64,
    max: f64,
    is_logarithmic: bool,
    ticks: Vec<(f64, String)>,
}

impl Axis {
    /// A linear axis with these ticks and labels, in ascending order. Ticks without enough room are left out.
    pub const fn linear(min: f64, max: f64, ticks: Vec<(f64, String)>) -> Axis {
        Axis { min, max, is_logarithmic: false, ticks }
    }

    /// The same on a logarithmic scale, for positive values.
    pub const fn logarithmic(min: f64, max: f64, ticks: Vec<(f64, String)>) -> Axis {
        Axis { min, max, is_logarithmic: true, ticks }
    }

    /// A linear axis from zero to a round number of at least `most`, with up to five ticks that are at least `finest` apart.
    pub fn from_zero(most: f64, finest: f64, label: &dyn Fn(f64) -> String) -> Axis {
        let most = if most.is_finite() { most.max(finest).max(f64::MIN_POSITIVE) } else { 1.0 };
        let magnitude = libm::pow(10.0, libm::floor(libm::log10(most / 4.0)));
        let steps = [1.0, 2.0, 4.0, 5.0, 10.0].map(|factor| factor * magnitude);
        let step = steps.into_iter().find(|step| step * 4.0 >= most).unwrap_or(most).max(finest);
        let count = libm::ceil(most / step - 1e-9).clamp(1.0, 4.0) as u32;
        let ticks = (0..=count).map(|index| f64::from(index) * step).map(|value| (value, label(value)));
        Axis::linear(0.0, f64::from(count) * step, ticks.collect())
    }

    /// How far along the axis `value` is, from 0 to 1.
    pub fn fraction(&self, value: f64) -> f64 {
        let scaled = |value: f64| if self.is_logarithmic { libm::log(value) } else { value };
        let fraction = (scaled(value) - scaled(self.min)) / (scaled(self.max) - scaled(self.min));
        if fraction.is_nan() { 0.0 } else { fraction.clamp(0.0, 1.0) }
    }
}

/// A labeled position on an axis.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Tick {
    /// The x or y coordinate.
    pub at: f64,
    /// The text.
    pub label: String,
}

/// Two axes, fitted into a rectangle together with their labels.
#[derive(Clone, Debug, PartialEq)]
pub struct Plot {
    /// Where the data goes.
    pub area: Rect,
    /// Center each label 13 pixels below the area.
    pub x_ticks: Vec<Tick>,
    /// End each label 8 pixels to the left of the area.
    pub y_ticks: Vec<Tick>,
    x: Axis,
    y: Axis,
}

impl Plot {
    /// Lays out the axes inside `bounds`. `stretch` is how much wider the font is than [`text_width`] assumes.
    pub fn new(bounds: Rect, x: Axis, y: Axis, stretch: f64) -> Plot {
        let width = |(_, label): &(f64, String)| text_width(label, TICK_SIZE) * stretch;
        let widest = |axis: &Axis| axis.ticks.iter().map(width).fold(0.0, f64::max);
        let overhang = x.ticks.first().map_or(0.0, width) / 2.0;
        let left = bounds.left + (widest(&y) + 10.0).max(overhang);
        let area = Rect::between(left, bounds.top, bounds.right(), bounds.bottom() - X_LABELS);
        let x_ticks = thinned(&x, widest(&x) + 14.0, &|fraction| area.left + fraction * area.width);
        let y_ticks = thinned(&y, TICK_SIZE + 4.0, &|fraction| area.bottom() - fraction * area.height);
        Plot { area, x_ticks, y_ticks, x, y }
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
}

/// Every nth tick, for the smallest n that leaves `room` between them.
fn thinned(axis: &Axis, room: f64, position: &dyn Fn(f64) -> f64) -> Vec<Tick> {
    let every = |stride: usize| -> Vec<Tick> {
        let tick = |(value, label): &(f64, String)| Tick {
            at: position(axis.fraction(*value)),
            label: label.clone(),
        };
        axis.ticks.iter().step_by(stride).map(tick).collect()
    };
    let has_room = |ticks: &Vec<Tick>| ticks.windows(2).all(|pair| (pair[1].at - pair[0].at).abs() >= room);
    (1..=axis.ticks.len()).map(every).find(has_room).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn labels(axis: &Axis) -> Vec<&str> {
        axis.ticks.iter().map(|(_, label)| label.as_str()).collect()
    }

    #[test]
    fn an_axis_from_zero_ends_on_a_round_number() {
        let axis = |most, finest| Axis::from_zero(most, finest, &|value| value.to_string());
        assert_eq!(labels(&axis(11.0, 0.0)), ["0", "4", "8", "12"]);
        assert_eq!(labels(&axis(2.0, 1.0)), ["0", "1", "2"]);
        assert_eq!(labels(&axis(0.0, 1.0)), ["0", "1"]);
        assert_eq!(labels(&axis(f64::NAN, 1.0)), ["0", "1"]);
    }

    #[test]
    fn crowded_ticks_are_thinned_evenly() {
        let x =
            Axis::linear(0.0, 8.0, (0..=8).map(|hour| (f64::from(hour), format!("0{hour}:00"))).collect());
        let plot = Plot::new(Rect::new(0.0, 0.0, 240.0, 100.0), x, Axis::linear(0.0, 1.0, Vec::new()), 1.0);
        let kept: Vec<_> = plot.x_ticks.iter().map(|tick| tick.label.as_str()).collect();
        assert_eq!(kept, ["00:00", "02:00", "04:00", "06:00", "08:00"]);
    }
}
