//! A metric as a row of a comparison: its key, its label, and how its values are written.

use switchyard_model::Price;
use switchyard_scheduler::SlowdownRule;
use switchyard_scheduler::metrics::{Better, Unit};

use crate::cost::Cost;
use crate::metric::{Metric, MetricUnit, Place};
use crate::trial::Trial;
use crate::verdict::Side;

/// A metric, a cost or a detailed statistic, as a row of a comparison.
pub struct Quantity {
    /// The key in JSON, as `replay --json` has it.
    pub key: String,
    /// The label in text tables, which scripts may match.
    pub name: String,
    pub unit: MetricUnit,
    /// `None` if neither direction is better in itself.
    pub better: Option<Better>,
    /// A description of what the quantity measures.
    pub definition: String,
    pub value: Value,
}

/// Where a row's values come from.
pub enum Value {
    Registry(Metric),
    /// The detailed metric at this index of [`Trial::metrics`].
    Detailed(usize),
    Cost(Cost),
}

/// The first rows of a comparison of these replays, under their [keys](Metric::key).
pub fn main(trials: &[&Trial], slowdown: SlowdownRule) -> Vec<Quantity> {
    use Metric::*;
    let has_gpus = trials.iter().any(|trial| trial.allocated.gpus.is_some());
    let mut metrics = vec![MeanWait, P95Wait, Slowdown, CpuUtilization, GpuUtilization];
    if has_gpus && trials.iter().any(|trial| trial.pod_hours.is_by_pod) {
        metrics.extend([Stranded, Interrupted]);
    }
    metrics.extend([Ettr, Goodput, Interruptions, LostWork, PlacementSlowdown, Energy]);
    let quantity = |metric: Metric| {
        let mut quantity = Quantity { key: metric.key().to_owned(), ..Quantity::of_metric(metric) };
        if metric == Slowdown {
            quantity.definition += &format!(" The rule is the {}.", slowdown.definition());
        }
        if quantity.unit == MetricUnit::Counted("GPU-h") && !has_gpus {
            quantity.unit = MetricUnit::Counted("CPU-h");
        }
        quantity
    };
    metrics.into_iter().map(quantity).collect()
}

/// The groups of a comparison's rows, each of which is a list in its JSON.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RowGroup {
    General,
    Completion,
    Response,
}

/// The rows that follow the [`main`] ones.
pub fn additional(trials: &[&Trial]) -> Vec<Quantity> {
    let needs_row = |metric: &Metric| trials.iter().any(|trial| metric.needs_row(trial));
    Metric::shown_in(Place::Comparison).into_iter().filter(needs_row).map(Quantity::of_metric).collect()
}

/// The rows that a price adds: the cost of the cluster, and of each of the `shown` metrics that is in GPU-hours.
pub fn costs(shown: impl Iterator<Item = Metric>, price: Price) -> Vec<Quantity> {
    let metrics = shown.filter(|metric| metric.is_gpu_hours());
    let quantity = |cost: Cost| {
        let better = if let Cost::Of(metric) = cost { metric.better() } else { Better::Lower };
        Quantity {
            key: cost.key(),
            name: cost.name(),
            unit: MetricUnit::Dollars,
            better: Some(better),
            definition: cost.definition(price),
            value: Value::Cost(cost),
        }
    };
    [Cost::Capacity].into_iter().chain(metrics.map(Cost::Of)).map(quantity).collect()
}

/// The rows of `--metrics`, in the order in which `replay` lists them.
pub fn detailed(trial: &Trial) -> Vec<Quantity> {
    let quantity = |(index, row): (usize, &switchyard_scheduler::metrics::Row)| Quantity {
        key: row.key(),
        name: row.key(),
        unit: match row.definition.unit {
            Unit::Seconds => MetricUnit::Seconds,
            Unit::Share => MetricUnit::Share,
            Unit::Ratio => MetricUnit::Ratio,
            other => MetricUnit::Counted(other.symbol()),
        },
        better: row.definition.better(),
        definition: row.definition.formula.to_owned(),
        value: Value::Detailed(index),
    };
    trial.metrics.iter().enumerate().map(quantity).collect()
}

impl Quantity {
    pub(crate) fn of_metric(metric: Metric) -> Quantity {
        Quantity {
            key: metric.id().to_owned(),
            name: metric.label().to_owned(),
            unit: metric.unit(),
            better: (metric != Metric::SizeWaitCorrelation).then(|| metric.better()),
            definition: metric.definition().to_owned(),
            value: Value::Registry(metric),
        }
    }

    /// The entry of the registry that it shows, if it has one.
    pub const fn metric(&self) -> Option<Metric> {
        if let Value::Registry(metric) = self.value { Some(metric) } else { None }
    }

    /// The group of rows that it belongs to.
    pub const fn group(&self) -> RowGroup {
        match self.metric() {
            Some(Metric::MeanCompletion | Metric::P95Completion | Metric::P99Completion) => {
                RowGroup::Completion
            }
            Some(Metric::MeanResponse) => RowGroup::Response,
            _ => RowGroup::General,
        }
    }

    /// The entry of the registry next to which it is listed.
    pub(crate) const fn place(&self) -> Option<Metric> {
        match self.value {
            Value::Cost(Cost::Capacity) => Some(Metric::Makespan),
            Value::Cost(Cost::Of(metric)) => Some(metric),
            _ => self.metric(),
        }
    }

    /// The name for the page and the HTML report. Text tables keep [`Quantity::name`].
    pub fn title(&self) -> &str {
        self.metric().map_or(&self.name, |metric| metric.name())
    }

    /// Its value in each of the `own` replays.
    pub fn side<'a>(&self, own: &'a [Trial]) -> Side<'a> {
        let of = |value: &dyn Fn(&Trial) -> Option<f64>| own.iter().map(value).collect();
        let values = match self.value {
            Value::Cost(cost) => of(&|trial| cost.of(trial)),
            Value::Registry(metric) => of(&|trial| metric.of(trial)),
            Value::Detailed(index) => of(&|trial| trial.metrics.get(index)?.value),
        };
        Side { values, terms: Trial::terms_of(own) }
    }
}
