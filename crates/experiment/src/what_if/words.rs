//! Formats the durations and numbers in answers.

use switchyard_model::dollars;

pub use crate::text::{amount, rounded};
use crate::text::{counted, grouped};

/// `3,817 ($11,451)`, or just `text` without a cost.
pub(super) fn with_dollars(text: String, cost: Option<f64>) -> String {
    match cost {
        Some(cost) => format!("{text} ({})", dollars(cost)),
        None => text,
    }
}

/// `1,024 nodes`.
pub fn count(number: u32, noun: &str) -> String {
    counted(grouped(number.into()), noun)
}
