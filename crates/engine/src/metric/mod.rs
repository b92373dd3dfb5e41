//! The metric registry: the ID, name, unit and definition of each result that commands, reports and the page show.
//!
//! A [`Metric`] always means the same thing. Some keys of released output don't, so a [`ReleasedKey`] says which metric it holds
//! in a given run. The detailed statistics of `--metrics` are defined in [`switchyard_scheduler::metrics::definition`].

mod registry;
mod released;
#[cfg(test)]
mod tests;
mod unit;

pub use registry::Metric;
pub use released::ReleasedKey;
use serde::Serialize;
use switchyard_format::{amount, capital, rounded};
pub use unit::MetricUnit;

/// What a key of a JSON result means.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Meaning {
    pub metric_id: Metric,
    pub name: &'static str,
    pub unit: &'static str,
    pub definition: &'static str,
}

impl Metric {
    /// The metrics that every replay reports under their IDs, next to the released keys.
    pub const REPORTED: [Metric; 15] = [
        Metric::MeanWait,
        Metric::MedianWait,
        Metric::P95Wait,
        Metric::MaxWait,
        Metric::MeanPending,
        Metric::MedianPending,
        Metric::P95Pending,
        Metric::MaxPending,
        Metric::Slowdown,
        Metric::OverallSlowdown,
        Metric::CpuUtilization,
        Metric::GpuUtilization,
        Metric::EffectiveCpuUtilization,
        Metric::EffectiveGpuUtilization,
        Metric::Fragmentation,
    ];

    /// The metrics of a run with services.
    pub const OF_SERVICES: [Metric; 7] = [
        Metric::Served,
        Metric::MinutesShort,
        Metric::ServingTime,
        Metric::LoadingTime,
        Metric::GainedByTraining,
        Metric::LostByTraining,
        Metric::ServiceEvictions,
    ];

    /// Its name as a heading.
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

    /// The keys other than its ID under which released output can report it.
    pub fn released_keys(self) -> Vec<&'static str> {
        let holders = ReleasedKey::ALL.iter().filter(|key| key.can_hold(self) && key.key != self.id());
        let mut keys: Vec<&str> = holders.map(|key| key.key).collect();
        keys.sort_unstable();
        keys.dedup();
        keys
    }
}

/// A share of demand. It is rounded down, so that a service that misses 99.9% never seems to meet it.
fn served(share: f64) -> String {
    format!("{}%", (share * 10_000.0 + 1e-6).floor() / 100.0)
}
