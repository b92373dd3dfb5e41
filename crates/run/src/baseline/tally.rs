//! What the daemons have cost and saved, next to the baseline.

use switchyard_actions::words::grouped;
use switchyard_sim::operations::Tally;

use crate::baseline::Row;

/// One metric of a tally, next to the same metric of the baseline.
pub fn tally_row(
    name: &str,
    about: &'static str,
    value: fn(&Tally) -> u64,
    shown: &Tally,
    other: Option<&Tally>,
) -> Row {
    let other = other.map(|other| grouped(value(other))).unwrap_or_default();
    Row { name: name.to_owned(), about, shown: grouped(value(shown)), other }
}

/// The rows of a tally, beside those of another course.
pub fn tally_rows(shown: &Tally, other: Option<&Tally>) -> Vec<Row> {
    let row = |name, about, value| tally_row(name, about, value, shown, other);
    vec![
        row(
            "GPU-hours wasted",
            "GPU time lost when jobs stalled, slowed down, or were killed by a bad GPU or a daemon.",
            |tally| (tally.wasted + 1_800) / 3_600,
        ),
        row(
            "GPU-hours drained",
            "Unused GPU time on nodes that a daemon has drained. Daemons never resume a node.",
            |tally| (tally.drained + 1_800) / 3_600,
        ),
        row(
            "Healthy jobs affected",
            "Healthy jobs that the reaper canceled, or whose nodes it drained.",
            |tally| tally.healthy_jobs_hurt.len() as u64,
        ),
        row(
            "Checks without data",
            "Checks where a daemon's reading was missing, stale or unreadable.",
            |tally| tally.blind_checks,
        ),
    ]
}
