//! What the last action has cost so far. It leads the metrics.

use switchyard_model::SimTime;

use crate::captions::{Tone, whole_minutes};

#[derive(Clone, Debug, PartialEq)]
pub struct Cost {
    pub label: &'static str,
    pub value: String,
    pub unit: String,
    /// How the number is calculated.
    pub detail: String,
    /// The metric's definition.
    pub about: &'static str,
    pub tone: Tone,
    pub chart: Option<CostChart>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum CostChart {
    /// The total over time. Both coordinates go from 0 to 1, and `begin` labels the left end.
    Total { points: Vec<(f64, f64)>, begin: String },
    /// A time without commits, between the replica that led before it and the one that leads now.
    Outage { before: Option<char>, after: Option<char> },
}

impl CostChart {
    /// The chart of a total that had these values over time.
    pub(crate) fn total(values: &[(SimTime, f64)]) -> Option<Self> {
        let (begin, end) = (values.first()?.0, values.last()?.0);
        let (low, high) = values
            .iter()
            .fold((0.0, 0.05), |(low, high): (f64, f64), (_, value)| (low.min(*value), high.max(*value)));
        let secs = end.since(begin).as_secs_f64().max(1e-6);
        let points = values
            .iter()
            .map(|(at, value)| (at.since(begin).as_secs_f64() / secs, (value - low) / (high - low)));
        Some(CostChart::Total {
            points: points.collect(),
            begin: format!("{} ago", whole_minutes(end.since(begin))),
        })
    }
}
