//! The units and ticks of axes.

/// How time is written on an axis.
pub struct Clock {
    unit: &'static str,
    pub symbol: &'static str,
    pub secs: f64,
}

impl Clock {
    /// The unit that gives a handful of ticks or more.
    pub const fn of(secs: f64) -> Clock {
        match secs {
            secs if secs >= 4.0 * 86_400.0 => Clock { unit: "days", symbol: "d", secs: 86_400.0 },
            secs if secs >= 2.0 * 3_600.0 => Clock { unit: "hours", symbol: "h", secs: 3_600.0 },
            _ => Clock { unit: "minutes", symbol: "min", secs: 60.0 },
        }
    }

    pub fn title(&self) -> String {
        format!("{} after the first submission", self.unit)
    }
}

/// A number on an axis, without what binary fractions leave behind.
pub fn tick(value: f64) -> String {
    let text = format!("{value:.3}");
    let short = text.trim_end_matches('0').trim_end_matches('.');
    if short == "-0" { "0".to_owned() } else { short.to_owned() }
}

/// At most `most` round values from 0 up to `top`, at least `finest` apart, which is a power of ten.
pub fn ticks(top: f64, most: u32, finest: f64) -> impl Iterator<Item = f64> {
    let powers = std::iter::successors(Some(finest), |power| Some(power * 10.0)).take(24);
    let mut steps = powers.flat_map(|power| [power, power * 2.0, power * 5.0]);
    let step = steps.find(|step| step * f64::from(most) > top).unwrap_or(top);
    (0..most).map(move |index| f64::from(index) * step).filter(move |value| *value <= top)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ticks_are_round_and_few() {
        let said = |top, most, finest| ticks(top, most, finest).map(tick).collect::<Vec<_>>().join(" ");
        assert_eq!(said(100.0, 6, 1.0), "0 20 40 60 80 100");
        assert_eq!(said(146.0, 6, 1.0), "0 50 100");
        assert_eq!(said(1.05, 6, 1.0), "0 1");
        assert_eq!(said(1.0, 9, 0.1), "0 0.2 0.4 0.6 0.8 1");
    }
}
