//! Evidence from a column's cells that resolves its ambiguous ones.

use super::duration::DAY;

/// The serial number of 1970-01-01 in a spreadsheet.
pub(super) const SERIAL_1970: f64 = 25_569.0;
/// The spreadsheet serial numbers of the dates from 1990 to 2050.
pub(super) const SERIALS: std::ops::Range<f64> = 32_874.0..54_789.0;

/// Which of two interpretations some cell has required.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Seen(pub(super) [bool; 2]);

impl Seen {
    pub(super) const BOTH: Seen = Seen([true; 2]);

    pub(super) fn learn(&mut self, [first, second]: [Option<f64>; 2]) {
        self.0[0] |= first.is_some() && second.is_none();
        self.0[1] |= second.is_some() && first.is_none();
    }

    /// This, or `other` if nothing was seen.
    pub(super) fn or(self, other: Seen) -> Seen {
        if self == Seen::default() { other } else { self }
    }

    /// The intended interpretation, if the evidence determines it.
    pub(super) fn choose(self, [first, second]: [Option<f64>; 2]) -> Option<f64> {
        match self.0 {
            _ if first == second || first.is_none() || second.is_none() => first.or(second),
            [true, false] => first,
            [false, true] => second,
            _ => None,
        }
    }
}

/// Evidence for thousands separators. A column with `60` would have `3.6`, so its `3.600` means 3600.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Thousands {
    /// Whether the column has a number like `60`.
    pub(super) has_short_whole: bool,
    /// Whether the column has a number like `3.600`.
    pub(super) has_trailing_zero: bool,
}

impl Thousands {
    pub(super) fn are_suggested(self) -> bool {
        self.has_short_whole && self.has_trailing_zero
    }
}

/// Numbers that may count days, as a spreadsheet keeps dates and durations.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Days {
    /// The minimum and maximum.
    pub(super) range: Option<(f64, f64)>,
    /// The most decimal places in any of the numbers.
    decimals: usize,
    /// Whether some value, read as days, isn't a whole number of seconds.
    pub(super) misses_a_second: bool,
}

impl Days {
    pub(super) fn learn(&mut self, text: &str, days: f64) {
        let (least, most) = self.range.unwrap_or((days, days));
        self.range = Some((least.min(days), most.max(days)));
        let fraction = text.rsplit_once(['.', ',']).map_or("", |(_, fraction)| fraction);
        let decimals = fraction.trim_end_matches('0').bytes().take_while(u8::is_ascii_digit).count();
        self.decimals = self.decimals.max(decimals);
        let last_digit = DAY / 10u64.pow(decimals.min(9) as u32) as f64;
        self.misses_a_second |= (days * DAY - libm::round(days * DAY)).abs() > last_digit;
    }

    /// Whether all are whole seconds when read as days, with at least `decimals` decimals as evidence.
    pub(super) fn are_whole_seconds(self, decimals: usize) -> bool {
        self.decimals >= decimals && !self.misses_a_second
    }

    pub(super) fn are_within(self, bounds: &std::ops::Range<f64>) -> bool {
        self.range.is_some_and(|(least, most)| bounds.contains(&least) && bounds.contains(&most))
    }

    pub(super) fn span(self) -> f64 {
        self.range.map_or(0.0, |(least, most)| most - least)
    }
}
