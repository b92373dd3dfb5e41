//! Formats the durations and numbers in answers.

pub use switchyard_format::{amount, rounded};
use switchyard_model::dollars;

/// `3,817 ($11,451)`, or just `text` without a cost.
pub(super) fn with_dollars(text: String, cost: Option<f64>) -> String {
    match cost {
        Some(cost) => format!("{text} ({})", dollars(cost)),
        None => text,
    }
}
