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
use switchyard_model::SharedSort;
pub use unit::MetricUnit;

/// A list of metrics in the output. A metric's row in the registry says which lists it is in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The JSON of every replay, and the CSV of a comparison.
    Export,
    /// The JSON and the sweep table of a run with services.
    Services,
    /// The text table of `replay`, after the released rows.
    ReplayTable,
    /// Comparisons in every front end, after the released rows.
    Comparison,
    /// The last columns of every sweep table.
    Sweep,
    /// Every What if answer in which the metric gets worse. Earlier positions are preferred as the trade-off.
    WhatIf,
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

    /// The keys other than its ID under which released output can report it.
    pub fn released_keys(self) -> Vec<&'static str> {
        let holders = ReleasedKey::ALL.iter().filter(|key| key.can_hold(self) && key.key != self.id());
        let mut keys: Vec<&str> = holders.map(|key| key.key).collect();
        keys.shared_sort();
        keys.dedup();
        keys
    }
}

/// A share of demand. It is rounded down, so that a service that misses 99.9% never seems to meet it.
fn served(share: f64) -> String {
    format!("{}%", (share * 10_000.0 + 1e-6).floor() / 100.0)
}
