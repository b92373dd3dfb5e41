//! What a run's GPU-hours cost, when there is a price. Every metric in GPU-hours has a cost, so none needs its own entry.

use std::collections::BTreeMap;

use switchyard_model::Price;

use crate::metric::{Metric, MetricUnit};
use crate::trial::Trial;

/// The key of the price itself, in dollars per GPU-hour.
pub const PRICE_KEY: &str = "price_usd";

/// An amount of GPU-hours in dollars.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cost {
    /// All of the cluster's GPU-hours.
    Capacity,
    /// A metric [in GPU-hours](Metric::is_gpu_hours).
    Of(Metric),
}

impl Cost {
    pub fn all() -> impl Iterator<Item = Cost> {
        let priced = Metric::ALL.iter().copied().filter(|metric| metric.is_gpu_hours());
        [Cost::Capacity].into_iter().chain(priced.map(Cost::Of))
    }

    /// The cost's key in JSON and CSV: `wasted_usd` for `wasted_gpu_h`.
    pub fn key(self) -> String {
        let stem = match self {
            Cost::Capacity => "capacity",
            Cost::Of(metric) => metric.id().trim_end_matches("_gpu_h").trim_end_matches("_gpu_hours"),
        };
        format!("{stem}_usd")
    }

    /// Its name within a sentence.
    pub fn name(self) -> String {
        match self {
            Cost::Capacity => "cost of the cluster".to_owned(),
            Cost::Of(Metric::Stranded) => "cost of stranded GPUs".to_owned(),
            Cost::Of(Metric::GainedByTraining) => "value gained by training".to_owned(),
            Cost::Of(Metric::LostByTraining) => "value lost by training".to_owned(),
            Cost::Of(metric) => format!("cost of {}", metric.name()),
        }
    }

    pub fn definition(self, price: Price) -> String {
        let hours = match self {
            Cost::Capacity => {
                "All of the cluster's GPU-hours, busy or not, from the first submission to the last end."
            }
            Cost::Of(metric) => metric.definition(),
        };
        format!("{hours} The price is ${price} per GPU-hour.")
    }

    /// The cost in dollars. `None` without a price, or if the metric doesn't apply.
    pub fn of(self, trial: &Trial) -> Option<f64> {
        let hours = match self {
            Cost::Capacity => trial.capacity_hours,
            Cost::Of(metric) => metric.of(trial)?,
        };
        Some(trial.price?.cost(hours))
    }
}

impl Metric {
    /// Whether the metric is in GPU-hours, so that a price applies to it.
    pub fn is_gpu_hours(self) -> bool {
        self.unit() == MetricUnit::Counted("GPU-h")
    }
}

impl Trial {
    /// Sets or removes the price. A cluster without GPUs has none.
    pub fn set_price(&mut self, price: Option<Price>) {
        self.price = price.filter(|_| self.allocated.gpus.is_some());
        for team in &mut self.teams {
            team.lost_usd = self.price.map(|price| price.cost(team.lost_gpu_h));
        }
    }

    /// The same results with [this price](Self::set_price).
    #[must_use]
    pub fn priced(mut self, price: Option<Price>) -> Trial {
        self.set_price(price);
        self
    }

    /// The price and every cost that applies, by key. Empty without a price.
    pub fn costs(&self) -> BTreeMap<String, f64> {
        let mut costs = BTreeMap::new();
        costs.extend(self.price.map(|price| (PRICE_KEY.to_owned(), price.per_gpu_hour())));
        costs.extend(Cost::all().filter_map(|cost| cost.of(self).map(|value| (cost.key(), value))));
        costs
    }
}

/// The columns that a table of runs gains with a price.
pub fn columns() -> Vec<String> {
    [PRICE_KEY.to_owned()].into_iter().chain(Cost::all().map(Cost::key)).collect()
}

/// The cells for [`columns`].
pub fn cells(trial: &Trial) -> Vec<String> {
    let costs = trial.costs();
    columns().iter().map(|key| costs.get(key).map(f64::to_string).unwrap_or_default()).collect()
}
