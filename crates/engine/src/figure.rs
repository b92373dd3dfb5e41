//! A metric as a row of a comparison: its key, its label, and how its values are written.

use switchyard_model::{Price, dollars};
use switchyard_scheduler::SlowdownRule;
use switchyard_scheduler::metrics::{Better, Unit};

use crate::cost::Cost;
use crate::metric::{Metric, ReleasedKey};
use crate::trial::Trial;

/// A row of a comparison.
pub struct Figure {
    /// The key in JSON, as `replay --json` has it.
    pub key: String,
    /// The label in text tables, which scripts may match.
    pub name: String,
    pub unit: FigureUnit,
    /// `None` if neither direction is better in itself.
    pub better: Option<Better>,
    /// What it means, in words.
    pub definition: String,
    /// Differences up to this are too small to matter.
    pub floor: f64,
    pub value: Value,
}

/// Where a row's values come from.
pub enum Value {
    /// A stored table, not a trial.
    Stored,
    Registry(Metric),
    /// The detailed metric at this index of [`Trial::metrics`].
    Detailed(usize),
    Cost(Cost),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FigureUnit {
    Seconds,
    Minutes,
    Hours,
    Ratio,
    /// A fraction of 1. It is shown as a percentage, and its differences in percentage points.
    Share,
    Dollars,
    /// Something that is counted: jobs, attempts, hours of a resource.
    Counted(&'static str),
}

impl FigureUnit {
    pub const fn name(self) -> &'static str {
        match self {
            FigureUnit::Seconds => "s",
            FigureUnit::Minutes => "min",
            FigureUnit::Hours => "h",
            FigureUnit::Ratio => "ratio",
            FigureUnit::Share => "share",
            FigureUnit::Dollars => "USD",
            FigureUnit::Counted(what) => what,
        }
    }

    /// What follows the label in a table.
    pub fn head(self) -> String {
        match self {
            FigureUnit::Ratio | FigureUnit::Dollars => String::new(),
            FigureUnit::Share => ", %".to_owned(),
            // The label already names the resource.
            FigureUnit::Counted("resource h") => ", h".to_owned(),
            unit => format!(", {}", unit.name()),
        }
    }

    /// A unit that keeps numbers short, given the largest of them.
    pub fn for_people(self, largest: f64) -> FigureUnit {
        match self {
            FigureUnit::Seconds if largest >= 60_000.0 * 60.0 => FigureUnit::Hours,
            FigureUnit::Seconds if largest >= 6_000.0 => FigureUnit::Minutes,
            unit => unit,
        }
    }

    /// The value, which is in the figure's own unit, as tables show it.
    pub fn shown(self, value: f64) -> String {
        if self == FigureUnit::Dollars {
            return dollars(value);
        }
        let (value, decimals) = self.scaled(value);
        format!("{value:.decimals$}")
    }

    /// The value in the unit that is shown, and its number of decimals.
    fn scaled(self, value: f64) -> (f64, usize) {
        match self {
            FigureUnit::Seconds => (value, 1),
            FigureUnit::Minutes => (value / 60.0, 1),
            FigureUnit::Hours => (value / 3600.0, 1),
            FigureUnit::Ratio | FigureUnit::Dollars => (value, 2),
            FigureUnit::Share => (value * 100.0, 2),
            FigureUnit::Counted(_) => (value, 1),
        }
    }

    /// A difference, with its sign and at most four digits.
    pub fn signed(self, value: f64) -> String {
        let (value, most) = self.scaled(value);
        let decimals = match value.abs() {
            size if size >= 999.5 => 0,
            size if size >= 99.95 => 1.min(most),
            _ => most,
        };
        let shown = if self == FigureUnit::Dollars { dollars(value) } else { format!("{value:.decimals$}") };
        let nothing = !shown.bytes().any(|byte| matches!(byte, b'1'..=b'9'));
        match shown.strip_prefix('-') {
            Some(rest) if nothing => rest.to_owned(),
            Some(rest) => format!("\u{2212}{rest}"),
            None if nothing => shown,
            None => format!("+{shown}"),
        }
    }
}

/// The rows that a comparison of these replays was released with, each with the definition that its values have.
pub fn released(trials: &[&Trial], slowdown: SlowdownRule) -> Vec<Figure> {
    let has_gpus = trials.iter().any(|trial| trial.gpu_utilisation.is_some());
    let mut keys = vec![
        ReleasedKey::MEAN_WAIT,
        ReleasedKey::P95_WAIT,
        ReleasedKey::SLOWDOWN,
        ReleasedKey::CPUS,
        ReleasedKey::GPUS,
    ];
    if has_gpus && trials.iter().any(|trial| trial.pod_hours.is_by_pod) {
        keys.extend([Metric::Stranded, Metric::Interrupted].map(ReleasedKey::of));
    }
    let of_conditions = [
        Metric::Ettr,
        Metric::Goodput,
        Metric::Interruptions,
        Metric::LostWork,
        Metric::PlacementSlowdown,
        Metric::Energy,
    ];
    keys.extend(of_conditions.map(ReleasedKey::of));
    let figure = |key: ReleasedKey| {
        let mut figure = Figure::of_metric(key.metric_of_all(trials.iter().copied()));
        figure.key = key.key.to_owned();
        figure.name = key.label.to_owned();
        if key == ReleasedKey::SLOWDOWN {
            figure.definition += &format!(" The rule is the {}.", slowdown.definition());
        }
        if figure.unit == FigureUnit::Counted("GPU-h") && !has_gpus {
            figure.unit = FigureUnit::Counted("CPU-h");
        }
        figure
    };
    keys.into_iter().map(figure).collect()
}

/// The rows that follow the `released` ones: utilization, where those hold effective utilization instead, fragmentation,
/// and the results of services.
pub fn additional(released: &[Figure]) -> Vec<Figure> {
    let is_missing = |metric: &Metric| released.iter().all(|figure| figure.metric() != Some(*metric));
    let wanted = [Metric::CpuUtilization, Metric::GpuUtilization, Metric::Fragmentation];
    let of_services =
        [Metric::Served, Metric::MinutesShort, Metric::GainedByTraining, Metric::LostByTraining];
    wanted.into_iter().filter(is_missing).chain(of_services).map(Figure::of_metric).collect()
}

/// The rows that a price adds: the cost of the cluster, and of each of the `shown` metrics that is in GPU-hours.
pub fn costs(shown: impl Iterator<Item = Metric>, price: Price) -> Vec<Figure> {
    let metrics = shown.filter(|metric| metric.is_gpu_hours());
    let figure = |cost: Cost| {
        let better = if let Cost::Of(metric) = cost { metric.better() } else { Better::Lower };
        let figure = Figure::new(
            &cost.key(),
            &cost.name(),
            FigureUnit::Dollars,
            Some(better),
            &cost.definition(price),
        );
        Figure { value: Value::Cost(cost), ..figure }
    };
    [Cost::Capacity].into_iter().chain(metrics.map(Cost::Of)).map(figure).collect()
}

/// The rows of `--metrics`, in the order in which `replay` lists them.
pub fn detailed(trial: &Trial) -> Vec<Figure> {
    let figure = |(index, row): (usize, &switchyard_scheduler::metrics::Row)| Figure {
        key: row.key(),
        name: row.key(),
        unit: match row.definition.unit {
            Unit::Seconds => FigureUnit::Seconds,
            Unit::Share => FigureUnit::Share,
            Unit::Ratio => FigureUnit::Ratio,
            other => FigureUnit::Counted(other.symbol()),
        },
        better: row.definition.better(),
        definition: trial.formula(row.definition).to_owned(),
        floor: 0.0,
        value: Value::Detailed(index),
    };
    trial.metrics.iter().enumerate().map(figure).collect()
}

impl Figure {
    pub fn new(key: &str, name: &str, unit: FigureUnit, better: Option<Better>, definition: &str) -> Figure {
        let [key, name, definition] = [key, name, definition].map(str::to_owned);
        Figure { key, name, unit, better, definition, floor: 0.0, value: Value::Stored }
    }

    fn of_metric(metric: Metric) -> Figure {
        let figure = Figure::new(
            metric.id(),
            metric.name(),
            metric.unit(),
            Some(metric.better()),
            metric.definition(),
        );
        Figure { value: Value::Registry(metric), ..figure }
    }

    /// The entry of the registry that it shows, if it has one.
    pub const fn metric(&self) -> Option<Metric> {
        if let Value::Registry(metric) = self.value { Some(metric) } else { None }
    }

    /// The entry of the registry next to which it is listed.
    pub(crate) const fn place(&self) -> Option<Metric> {
        match self.value {
            Value::Cost(Cost::Capacity) => Some(Metric::Makespan),
            Value::Cost(Cost::Of(metric)) => Some(metric),
            _ => self.metric(),
        }
    }

    /// The name for the page and the HTML report. Text tables keep the released [`Figure::name`].
    pub fn title(&self) -> &str {
        self.metric().map_or(&self.name, |metric| metric.name())
    }

    /// Its value in one replay, if it has one there.
    pub fn of(&self, trial: &Trial) -> Option<f64> {
        match self.value {
            Value::Stored => None,
            Value::Cost(cost) => cost.of(trial),
            Value::Registry(metric) => metric.of(trial),
            Value::Detailed(index) => trial.metrics.get(index)?.value,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn differences_have_four_digits_at_most_and_a_sign() {
        let minutes = |value: f64| FigureUnit::Minutes.signed(value * 60.0);
        assert_eq!(minutes(-1144.94), "\u{2212}1145");
        assert_eq!(minutes(-259.49), "\u{2212}259.5");
        assert_eq!(minutes(0.04), "0.0");
        assert_eq!(FigureUnit::Ratio.signed(-259.49), "\u{2212}259.5");
        assert_eq!(FigureUnit::Ratio.signed(10.004), "+10.00");
        assert_eq!(FigureUnit::Share.signed(0.1673), "+16.73");
    }
}
