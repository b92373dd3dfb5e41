//! Compares a replay with the waits that its trace recorded, and calibrates it.
//!
//! A [`History`] holds what a trace recorded. [`History::check`] puts a replay's [`Waits`] next to it, and [`History::verify`]
//! decides whether the replay fits better with a [`Calibration`]. docs/evidence/predictions.md has the results.

mod calibration;
mod ceilings;
mod check;
mod history;
mod occupancy;
mod sample;
#[cfg(test)]
mod tests;
mod words;

pub use calibration::{Calibration, Stop};
pub use ceilings::enforce;
pub use ceilings::{Capped, Ceiling, Scope};
pub use check::{Calibrated, Check, Fit, Missing, Row, TOLERANCE};
pub use history::{History, Replay, Verified, Waits, has_waits, is_guess};
pub use sample::is_sample;
pub use words::{Gap, Verdict, signed_percent};

/// What a worker reports to the page about a replay check.
#[derive(Clone, Debug, serde::Serialize, serde::Deserialize)]
pub struct CheckReport {
    pub check: Check,
    /// All inferred outages, including those that the visitor has excluded.
    pub outages: Vec<Stop>,
    /// The cluster's capacity, such as `1,024 GPUs`.
    pub capacity: String,
}
