//! The range and the ticks of one axis.

const DAY: f64 = 86_400.0;
/// Keeps an absurd range from taking forever.
const MOST_TICKS: u32 = 200;

/// The range of an axis, and the values that may get a tick. Ticks without enough room are left out when it is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    min: f64,
    max: f64,
    is_logarithmic: bool,
    pub(crate) ticks: Vec<(f64, String)>,
}

impl Axis {
    /// A linear axis with these ticks and labels, in ascending order.
    pub const fn linear(min: f64, max: f64, ticks: Vec<(f64, String)>) -> Axis {
        Axis { min, max, is_logarithmic: false, ticks }
    }

    /// A logarithmic axis with these ticks and labels. Values must be positive.
    pub const fn logarithmic(min: f64, max: f64, ticks: Vec<(f64, String)>) -> Axis {
        Axis { min, max, is_logarithmic: true, ticks }
    }

    /// A linear axis with a tick at each multiple of `step`.
    pub fn stepped(min: f64, max: f64, step: f64, label: &dyn Fn(f64) -> String) -> Axis {
        let first = libm::ceil(min / step - 1e-9);
        let values = (0..MOST_TICKS).map(|index| (first + f64::from(index)) * step);
        let ticks = values.take_while(|value| *value <= max + step * 1e-9).map(|value| (value, label(value)));
        Axis::linear(min, max, ticks.collect())
    }

    /// A linear axis with up to six ticks on round whole numbers, each followed by `unit`.
    pub fn numbers(min: f64, max: f64, unit: &str) -> Axis {
        Axis::stepped(min, max, round_step((max - min) / 5.9).max(1.0), &|value| format!("{value:.0}{unit}"))
    }

    /// A linear axis from zero to a round number of at least `most`, with up to five ticks that are at least `finest` apart.
    pub fn from_zero(most: f64, finest: f64, label: &dyn Fn(f64) -> String) -> Axis {
        let most = if most.is_finite() { most.max(finest).max(f64::MIN_POSITIVE) } else { 1.0 };
        let step = round_step(most / 4.0).max(finest);
        Axis::stepped(0.0, libm::ceil(most / step - 1e-9).clamp(1.0, 4.0) * step, step, label)
    }

    /// An axis from 0% to 100%.
    pub fn percent() -> Axis {
        Axis::stepped(0.0, 100.0, 25.0, &|value| format!("{value}%"))
    }

    /// An axis in seconds, with ticks on round numbers of seconds, minutes, hours or days.
    pub fn duration(min: f64, max: f64) -> Axis {
        let step = time_step((max - min) / 7.0);
        let units = [(DAY, "d"), (3_600.0, "h"), (60.0, "min")];
        let (unit, symbol) = units.into_iter().find(|(unit, _)| step >= *unit).unwrap_or((1.0, "s"));
        Axis::stepped(min, max, step, &|secs| {
            if secs > 0.0 { format!("{:.0} {symbol}", secs / unit) } else { "0".to_owned() }
        })
    }

    /// The same ticks on an axis from 0 to 1, for values that are already fractions.
    pub fn normalized(&self) -> Axis {
        Axis::linear(
            0.0,
            1.0,
            self.ticks.iter().map(|(value, label)| (self.fraction(*value), label.clone())).collect(),
        )
    }

    /// How far along the axis `value` is, from 0 to 1.
    pub(crate) fn fraction(&self, value: f64) -> f64 {
        let scaled = |value: f64| if self.is_logarithmic { libm::log(value) } else { value };
        let fraction = (scaled(value) - scaled(self.min)) / (scaled(self.max) - scaled(self.min));
        if fraction.is_nan() { 0.0 } else { fraction.clamp(0.0, 1.0) }
    }

    /// The inverse of [`Axis::fraction`].
    pub(crate) fn value(&self, fraction: f64) -> f64 {
        let fraction = if fraction.is_nan() { 0.0 } else { fraction.clamp(0.0, 1.0) };
        if self.is_logarithmic {
            self.min * libm::pow(self.max / self.min, fraction)
        } else {
            self.min + fraction * (self.max - self.min)
        }
    }
}

/// The smallest round number that is at least `least`.
fn round_step(least: f64) -> f64 {
    let magnitude = libm::pow(10.0, libm::floor(libm::log10(least)));
    [1.0, 2.0, 4.0, 5.0, 10.0]
        .into_iter()
        .map(|factor| factor * magnitude)
        .find(|step| *step >= least)
        .unwrap_or(least)
}

/// The shortest round duration of at least `least` seconds, in seconds.
pub fn time_step(least: f64) -> f64 {
    const STEPS: [u32; 16] =
        [1, 5, 10, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 14_400, 21_600, 43_200, 86_400];
    STEPS
        .into_iter()
        .map(f64::from)
        .find(|step| *step >= least)
        .unwrap_or_else(|| round_step(least / DAY) * DAY)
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
    fn ticks_are_round_and_few() {
        assert_eq!(labels(&Axis::numbers(0.0, 100.0, "")), ["0", "20", "40", "60", "80", "100"]);
        assert_eq!(labels(&Axis::numbers(31.0, 146.0, "%")), ["40%", "60%", "80%", "100%", "120%", "140%"]);
        assert_eq!(labels(&Axis::numbers(0.0, 1.05, "")), ["0", "1"]);
        assert_eq!(labels(&Axis::duration(0.0, 14_400.0)), ["0", "1 h", "2 h", "3 h", "4 h"]);
        assert_eq!(labels(&Axis::duration(0.0, 365.0 * DAY)), ["0", "100 d", "200 d", "300 d"]);
        assert!(labels(&Axis::duration(0.0, f64::NAN)).is_empty());
    }
}
