//! What the daemons have cost and saved, next to the baseline.

use switchyard_model::{Price, with_cost};
use switchyard_sim::operations::Tally;

use crate::baseline::Row;
use crate::words::grouped;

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

/// A table row for a metric in GPU-seconds, which is shown in GPU-hours and with its cost.
pub fn tally_hours_row(
    name: &str,
    about: &'static str,
    secs: fn(&Tally) -> u64,
    (shown, other): (&Tally, Option<&Tally>),
    price: Option<Price>,
) -> Row {
    let text =
        |tally| with_cost(&grouped((secs(tally) + 1_800) / 3_600), secs(tally) as f64 / 3_600.0, price);
    Row { name: name.to_owned(), about, shown: text(shown), other: other.map(text).unwrap_or_default() }
}

/// Table rows for a tally, optionally compared with another run's.
pub fn tally_rows(shown: &Tally, other: Option<&Tally>, price: Option<Price>) -> Vec<Row> {
    let row = |name, about, value| tally_row(name, about, value, shown, other);
    let hours = |name, about, secs| tally_hours_row(name, about, secs, (shown, other), price);
    vec![
        hours(
            "GPU-hours wasted",
            "GPU time lost when jobs stalled, slowed down, or were killed by a bad GPU or a daemon.",
            |tally| tally.wasted,
        ),
        hours(
            "GPU-hours drained",
            "Unused GPU time on nodes that a daemon has drained. Daemons never resume a node.",
            |tally| tally.drained,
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
