//! The one gate for verdicts. Every difference goes through [`judge`], and every search through [`Mismatch::of_search`].
//!
//! Both refuse [unequal terms](Terms) and a replay that fits its trace poorly. A clear difference also needs
//! [enough runs](ENOUGH), and a confidence interval that excludes zero. It depends only on its two sides.

mod pair;
#[cfg(test)]
mod tests;

use serde::{Deserialize, Serialize};
use switchyard_runs::terms::{Mismatch, Terms};
use switchyard_scheduler::metrics::{self, Better, Paired};

pub use self::pair::Pair;

/// The minimum number of workloads for a conclusive result.
pub const ENOUGH: usize = 5;
/// The p-value that matches a 95% interval.
const SIGNIFICANCE: f64 = 0.05;

/// How the second side compares with the first, or why that can't be said.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    Better,
    Worse,
    /// The difference is clear, but neither direction is better.
    Different,
    /// Every run gave the same value on both sides.
    Identical,
    /// The interval includes zero, or the difference is too small to matter.
    NoClearDifference,
    /// Nearly all runs agree on the direction, but the size varies so much that the interval includes zero.
    Uneven,
    TooFewRuns,
    NotComparable(Mismatch),
}

impl Verdict {
    /// Whether the difference stands out from the noise.
    pub const fn is_clear(self) -> bool {
        matches!(self, Verdict::Better | Verdict::Worse | Verdict::Different)
    }

    /// Whether the two sides ran on equal terms.
    pub const fn is_comparable(self) -> bool {
        !matches!(self, Verdict::NotComparable(_))
    }

    /// Whether there were enough runs to find that the difference doesn't stand out.
    pub const fn is_noise(self) -> bool {
        matches!(self, Verdict::Identical | Verdict::NoClearDifference | Verdict::Uneven)
    }

    /// The value of a `verdict` key or column.
    pub const fn name(self) -> Option<&'static str> {
        match self {
            Verdict::Better => Some("better"),
            Verdict::Worse => Some("worse"),
            _ if self.is_noise() => Some("no clear difference"),
            _ => None,
        }
    }
}

/// One side's results, with an item for each run.
#[derive(Debug)]
pub struct Side<'a> {
    pub values: Vec<Option<f64>>,
    pub terms: Vec<&'a Terms>,
}

/// Pairs the runs of two sides by position, and returns their differences and the verdict on `other`.
pub fn judge(baseline: &Side<'_>, other: &Side<'_>, better: Option<Better>) -> (Paired, Verdict) {
    let pairs = baseline.values.iter().zip(&other.values).filter_map(|(before, after)| before.zip(*after));
    let (before, after): (Vec<f64>, Vec<f64>) = pairs.unzip();
    // Where neither direction is better, the signs are never shown.
    let paired = Paired::of(&before, &after, better.unwrap_or(Better::Higher), "");
    let verdict = if let Some(mismatch) = Mismatch::between(&baseline.terms, &other.terms) {
        Verdict::NotComparable(mismatch)
    } else if before.len() < ENOUGH {
        Verdict::TooFewRuns
    } else if paired.better + paired.worse == 0 {
        Verdict::Identical
    } else if paired.difference.mean.abs() < f64::MIN_POSITIVE {
        Verdict::NoClearDifference
    } else if paired.interval.is_some_and(|interval| interval.excludes(0.0)) {
        match better.map(|better| better.judge(paired.difference.mean)) {
            Some(metrics::Verdict::Better) => Verdict::Better,
            Some(_) => Verdict::Worse,
            None => Verdict::Different,
        }
    } else if paired.sign_p.is_some_and(|p| p < SIGNIFICANCE) {
        Verdict::Uneven
    } else {
        Verdict::NoClearDifference
    };
    (paired, verdict)
}
