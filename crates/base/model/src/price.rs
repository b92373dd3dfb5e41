//! The price of a GPU-hour, and how dollars are written next to GPU-hours.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use thiserror::Error;

const MICROS: f64 = 1e6;

/// What one GPU-hour costs, in dollars. It only affects how results are reported, never a schedule or a digest.
///
/// ```
/// use switchyard_model::{Price, with_cost};
///
/// let price: Price = "$3".parse()?;
/// assert_eq!(price.cost(3_817.0), 11_451.0);
/// assert_eq!(with_cost("3,817 GPU-hours", 3_817.0, Some(price)), "3,817 GPU-hours ($11,451)");
/// assert_eq!(with_cost("3,817 GPU-hours", 3_817.0, None), "3,817 GPU-hours");
/// # Ok::<(), switchyard_model::PriceError>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "f64", try_from = "f64")]
pub struct Price {
    microdollars: u64,
}

/// A price that isn't a number, or is out of range.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("expected a price in dollars per GPU-hour between 0.001 and 10,000, such as 2.50")]
pub struct PriceError;

impl Price {
    /// The price in dollars per GPU-hour.
    pub fn per_gpu_hour(self) -> f64 {
        self.microdollars as f64 / MICROS
    }

    /// What these GPU-hours cost, in dollars.
    pub fn cost(self, gpu_hours: f64) -> f64 {
        gpu_hours * self.per_gpu_hour()
    }

    /// The cost of these GPU-hours as text, such as `$11,451`. See [`dollars`].
    pub fn cost_text(self, gpu_hours: f64) -> String {
        dollars(self.cost(gpu_hours))
    }
}

/// An amount of money: `$7.25` below $100, and whole dollars such as `$11,451` from there on.
pub fn dollars(amount: f64) -> String {
    let cents = (amount.abs() * 100.0).round() as u64;
    let sign = if amount < 0.0 && cents > 0 { "-" } else { "" };
    if cents < 10_000 {
        return format!("{sign}${}.{:02}", cents / 100, cents % 100);
    }
    let mut digits = (amount.abs().round() as u64).to_string();
    for place in (1..digits.len().saturating_sub(2)).rev().step_by(3) {
        digits.insert(place, ',');
    }
    format!("{sign}${digits}")
}

/// `text`, which states `gpu_hours`, followed by their cost in parentheses. Without a price, it is just `text`.
pub fn with_cost(text: &str, gpu_hours: f64, price: Option<Price>) -> String {
    match price {
        Some(price) => format!("{text} ({})", price.cost_text(gpu_hours)),
        None => text.to_owned(),
    }
}

impl TryFrom<f64> for Price {
    type Error = PriceError;

    fn try_from(dollars: f64) -> Result<Price, PriceError> {
        let is_valid = (0.001..=10_000.0).contains(&dollars);
        is_valid.then(|| Price { microdollars: (dollars * MICROS).round() as u64 }).ok_or(PriceError)
    }
}

impl From<Price> for f64 {
    fn from(price: Price) -> f64 {
        price.per_gpu_hour()
    }
}

/// Reads `2.50` or `$2.50`.
impl FromStr for Price {
    type Err = PriceError;

    fn from_str(text: &str) -> Result<Price, PriceError> {
        let text = text.trim();
        text.strip_prefix('$').unwrap_or(text).trim().parse::<f64>().map_err(|_| PriceError)?.try_into()
    }
}

/// Without a currency sign, and with cents unless it is whole: `3`, `2.50` or `0.125`.
impl fmt::Display for Price {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (whole, fraction) = (self.microdollars / 1_000_000, self.microdollars % 1_000_000);
        if fraction == 0 {
            return write!(f, "{whole}");
        }
        write!(f, "{whole}.{:0<2}", format!("{fraction:06}").trim_end_matches('0'))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_price_prints_as_it_is_usually_written() {
        for (text, printed) in [("3", "3"), (" $2.5", "2.50"), ("0.125", "0.125"), ("1.05", "1.05")] {
            assert_eq!(text.parse::<Price>().map(|price| price.to_string()).as_deref(), Ok(printed));
        }
        for text in ["", "$", "0", "-1", "NaN", "inf", "2,50", "10001", "$$3"] {
            assert_eq!(text.parse::<Price>(), Err(PriceError), "{text}");
        }
    }

    #[test]
    fn small_amounts_have_cents_and_large_ones_have_commas() {
        assert_eq!(
            [0.0, -0.001, 7.254, 99.99, 99.996, 999.5, 11_451.2, -123_456.0, 1_234_567.0].map(dollars),
            ["$0.00", "$0.00", "$7.25", "$99.99", "$100", "$1,000", "$11,451", "-$123,456", "$1,234,567"]
        );
    }
}
