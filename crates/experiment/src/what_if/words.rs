//! Formats the durations and numbers in answers.

pub use crate::text::{amount, rounded};
use crate::text::{counted, grouped};

/// `1,024 nodes`.
pub fn count(number: u32, noun: &str) -> String {
    counted(grouped(number.into()), noun)
}
