//! The units of metrics, and how tables show a value in each.

use switchyard_model::dollars;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MetricUnit {
    Seconds,
    Minutes,
    Hours,
    Ratio,
    /// A fraction of 1. It is shown as a percentage, and its differences in percentage points.
    Share,
    Dollars,
    /// Something that is counted: jobs, attempts, hours of a resource.
    Counted(&'static str),
}

impl MetricUnit {
    pub const fn name(self) -> &'static str {
        match self {
            MetricUnit::Seconds => "s",
            MetricUnit::Minutes => "min",
            MetricUnit::Hours => "h",
            MetricUnit::Ratio => "ratio",
            MetricUnit::Share => "share",
            MetricUnit::Dollars => "USD",
            MetricUnit::Counted(what) => what,
        }
    }

    /// The unit suffix that follows a metric's label in a table.
    pub fn head(self) -> String {
        match self {
            MetricUnit::Ratio | MetricUnit::Dollars => String::new(),
            MetricUnit::Share => ", %".to_owned(),
            // The label already names the resource.
            MetricUnit::Counted("resource h") => ", h".to_owned(),
            unit => format!(", {}", unit.name()),
        }
    }

    /// A unit that keeps numbers short, given the largest of them.
    pub fn for_people(self, largest: f64) -> MetricUnit {
        match self {
            MetricUnit::Seconds if largest >= 60_000.0 * 60.0 => MetricUnit::Hours,
            MetricUnit::Seconds if largest >= 6_000.0 => MetricUnit::Minutes,
            unit => unit,
        }
    }

    /// The value, which is in the metric's own unit, as tables show it.
    pub fn shown(self, value: f64) -> String {
        if self == MetricUnit::Dollars {
            return dollars(value);
        }
        let (value, decimals) = self.scaled(value);
        format!("{value:.decimals$}")
    }

    /// The value in the unit that is shown, and its number of decimals.
    fn scaled(self, value: f64) -> (f64, usize) {
        match self {
            MetricUnit::Seconds => (value, 1),
            MetricUnit::Minutes => (value / 60.0, 1),
            MetricUnit::Hours => (value / 3600.0, 1),
            MetricUnit::Ratio | MetricUnit::Dollars => (value, 2),
            MetricUnit::Share => (value * 100.0, 2),
            MetricUnit::Counted(_) => (value, 1),
        }
    }

    /// A difference, with its sign and at most four digits.
    pub fn signed(self, value: f64) -> String {
        let (value, most) = self.scaled(value);
        let decimals = match value.abs() {
            size if size >= 999.5 => 0,
            size if size >= 99.95 => 1.min(most),
            _ => most,
        };
        let shown = if self == MetricUnit::Dollars { dollars(value) } else { format!("{value:.decimals$}") };
        let nothing = !shown.bytes().any(|byte| matches!(byte, b'1'..=b'9'));
        match shown.strip_prefix('-') {
            Some(rest) if nothing => rest.to_owned(),
            Some(rest) => format!("\u{2212}{rest}"),
            None if nothing => shown,
            None => format!("+{shown}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn differences_have_four_digits_at_most_and_a_sign() {
        let minutes = |value: f64| MetricUnit::Minutes.signed(value * 60.0);
        assert_eq!(minutes(-1144.94), "\u{2212}1145");
        assert_eq!(minutes(-259.49), "\u{2212}259.5");
        assert_eq!(minutes(0.04), "0.0");
        assert_eq!(MetricUnit::Ratio.signed(-259.49), "\u{2212}259.5");
        assert_eq!(MetricUnit::Ratio.signed(10.004), "+10.00");
        assert_eq!(MetricUnit::Share.signed(0.1673), "+16.73");
    }
}
