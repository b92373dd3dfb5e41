//! The metric registry: the ID, name, unit and definition of each result that commands, reports and the page show.
//!
//! A [`Metric`] always means the same thing, and so does its key. The detailed statistics of `--metrics` are defined in [`switchyard_scheduler::metrics::definition`].

pub mod live;
mod registry;
#[cfg(test)]
mod tests;
mod unit;

pub use registry::Metric;
use serde::Serialize;
use switchyard_format::{amount, capital, rounded};

use crate::trial::Trial;
pub use unit::MetricUnit;

/// A list of metrics in the output. A metric's row in the registry says which lists it is in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The JSON of every replay, and the CSV of a comparison.
    Export,
    /// The JSON and the sweep table of a run with services.
    Services,
    /// The text table of `replay`, after the summary.
    ReplayTable,
    /// Comparisons in every front end, after the summary.
    Comparison,
    /// The last columns of every sweep table.
    Sweep,
    /// Every What if answer in which the metric gets worse. Earlier positions are preferred as the trade-off.
    WhatIf,
    /// A What if answer in which the metric gets much worse.
    MuchWorse,
}

/// What a key of a JSON result means.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Meaning {
    pub metric_id: Metric,
    pub name: &'static str,
    pub unit: &'static str,
    pub definition: &'static str,
}

impl Metric {
    /// The metrics in the summary of every replay, which has them under their [keys](Self::key).
    pub const SUMMARY: [Metric; 7] = [
        Metric::MeanWait,
        Metric::MedianWait,
        Metric::P95Wait,
        Metric::MaxWait,
        Metric::Slowdown,
        Metric::CpuUtilization,
        Metric::GpuUtilization,
    ];

    /// The metrics that appear in `place`, in their order there.
    pub fn shown_in(place: Place) -> Vec<Metric> {
        let at = |position| {
            Metric::ALL.iter().copied().find(|metric| metric.places().contains(&(place, position)))
        };
        (1..).map_while(at).collect()
    }

    /// The metrics that a replay's JSON has under their IDs, where they apply.
    pub fn in_json() -> impl Iterator<Item = Metric> {
        [Place::Export, Place::Services].into_iter().flat_map(Metric::shown_in)
    }

    /// The metric's name as a heading.
    pub fn title(self) -> String {
        capital(self.name())
    }

    /// A value with its unit, as precise as a sentence needs it.
    pub fn text(self, value: f64) -> String {
        match self.unit() {
            MetricUnit::Seconds => rounded(value),
            // Checkpoint intervals are chosen by differences of less than one point.
            MetricUnit::Share if self == Metric::TrainingEfficiency => format!("{:.1}%", value * 100.0),
            MetricUnit::Share if self == Metric::Served => served(value),
            MetricUnit::Share if self == Metric::Down && value > 0.0 && value < 0.0005 => {
                "less than 0.1%".to_owned()
            }
            MetricUnit::Share if self == Metric::Down => format!("{}%", amount(value * 100.0)),
            MetricUnit::Share => format!("{:.0}%", value * 100.0),
            _ => amount(value),
        }
    }

    pub const fn meaning(self) -> Meaning {
        Meaning {
            metric_id: self,
            name: self.name(),
            unit: self.unit().name(),
            definition: self.definition(),
        }
    }

    /// Its key in summaries and sweeps. For most metrics, that is the ID.
    pub const fn key(self) -> &'static str {
        match self {
            Metric::MeanWait => "mean_wait_s",
            Metric::MedianWait => "median_wait_s",
            Metric::P95Wait => "p95_wait_s",
            Metric::MaxWait => "max_wait_s",
            Metric::Slowdown => "mean_bounded_slowdown",
            Metric::Utilization => "utilization",
            Metric::CpuUtilization => "cpu_utilization",
            Metric::GpuUtilization => "gpu_utilization",
            Metric::Interrupted => "lost_gpu_h",
            Metric::TrainingEfficiency => "training_ettr",
            _ => self.id(),
        }
    }

    /// The label of its row in text tables, which scripts may match. For most metrics, that is the name.
    pub const fn label(self) -> &'static str {
        match self {
            Metric::Interrupted => "work lost",
            Metric::TrainingEfficiency => "training ETTR",
            Metric::P95Completion => "p95 completion time",
            Metric::P99Completion => "p99 completion time",
            _ => self.name(),
        }
    }

    /// Whether a table shows this metric. Effective utilization equals utilization unless work was interrupted.
    pub fn needs_row(self, trial: &Trial) -> bool {
        match self {
            Metric::EffectiveCpuUtilization | Metric::EffectiveGpuUtilization => trial.has_interruptions,
            _ => true,
        }
    }
}

/// A share of demand. It is rounded down, so that a service that misses 99.9% never seems to meet it.
fn served(share: f64) -> String {
    format!("{}%", (share * 10_000.0 + 1e-6).floor() / 100.0)
}
