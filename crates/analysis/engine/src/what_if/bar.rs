//! One metric for the baseline and for the change, and whether they differ.

use serde::{Deserialize, Serialize};
use switchyard_format::capital;
use switchyard_scheduler::metrics::Verdict;

use super::answer::mean;
use super::measure::cost_of;
use super::words::with_dollars;
use crate::metric::Metric;
use crate::trial::Trial;
use crate::verdict::{Side, judge};

/// One metric for the baseline and for the change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Bar {
    /// The metric's [key](Metric::key).
    #[serde(rename = "metric")]
    pub key: String,
    #[serde(rename = "metric_id")]
    pub metric: Metric,
    pub definition: String,
    /// The means over all runs.
    pub values: [f64; 2],
    /// The means in dollars, for GPU-hours with a price.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub values_usd: Option<[f64; 2]>,
    /// The approximate 95% interval of the mean difference.
    pub interval: Option<[f64; 2]>,
    /// Whether the difference stands out from the noise.
    pub is_clear: bool,
    /// Whether there were enough runs to find that the difference doesn't stand out.
    pub is_noise: bool,
}

/// A metric's label in the text of an answer, which scripts may match.
pub(super) fn row_label(metric: Metric) -> String {
    match metric {
        Metric::P95Completion => metric.title(),
        _ => capital(metric.label()) + unit_of(metric),
    }
}

/// What follows the name of a metric whose unit is in neither its name nor its values.
fn unit_of(metric: Metric) -> &'static str {
    match metric {
        Metric::MinutesShort => " (min)",
        Metric::GainedByTraining | Metric::LostByTraining => " (GPU-h)",
        _ => "",
    }
}

impl Bar {
    pub(super) fn of(metric: Metric, baseline: &[Trial], changed: &[Trial]) -> Bar {
        let values = |runs: &[Trial]| runs.iter().map(|run| run.value(metric)).collect::<Vec<_>>();
        let bar = Bar::of_values(metric, &values(baseline), &values(changed), [baseline, changed]);
        let (before, after) =
            (cost_of(metric, bar.values[0], baseline), cost_of(metric, bar.values[1], changed));
        Bar { values_usd: before.zip(after).map(<[f64; 2]>::from), ..bar }
    }

    /// Builds a bar from the metric's value in each run.
    pub(super) fn of_values(metric: Metric, baseline: &[f64], changed: &[f64], runs: [&[Trial]; 2]) -> Bar {
        let side = |values: &[f64], runs| Side {
            values: values.iter().copied().map(Some).collect(),
            terms: Trial::terms_of(runs),
        };
        let (paired, verdict) =
            judge(&side(baseline, runs[0]), &side(changed, runs[1]), Some(metric.better()));
        Bar {
            key: metric.key().to_owned(),
            metric,
            definition: metric.definition().to_owned(),
            values: [baseline, changed].map(|values| mean(values, |value| *value)),
            values_usd: None,
            interval: paired.interval.map(|interval| [interval.low, interval.high]),
            is_clear: verdict.is_clear(),
            is_noise: verdict.is_noise(),
        }
    }

    /// Whether the difference is both clear and large enough to show in the rounded values.
    pub fn matters(&self) -> bool {
        self.is_clear && self.differs()
    }

    /// The bar's heading.
    pub fn title(&self) -> String {
        self.metric.title() + unit_of(self.metric)
    }

    /// Whether the rounded values differ. Their costs don't count, so that a price never changes a finding.
    pub fn differs(&self) -> bool {
        self.metric.text(self.values[0]) != self.metric.text(self.values[1])
    }

    /// The values, with their costs if they have any.
    pub fn texts(&self) -> [String; 2] {
        let text = |side: usize| self.metric.text(self.values[side]);
        [0, 1].map(|side| with_dollars(text(side), self.values_usd.map(|costs| costs[side])))
    }

    pub fn is_better(&self) -> bool {
        self.metric.better().judge(self.values[1] - self.values[0]) == Verdict::Better
    }

    /// Whether it visibly gets worse, and that isn't known to be noise.
    pub fn is_worse(&self) -> bool {
        !self.is_noise && !self.is_better() && self.differs()
    }

    /// Whether it gets worse by at least half of the better value.
    pub(super) fn is_much_worse(&self) -> bool {
        let [before, after] = self.values;
        self.is_worse() && before.max(after) >= 1.5 * before.min(after)
    }

    /// `the mean wait drops from 20 min to 2 min`.
    pub(super) fn movement(&self) -> String {
        let noun = match self.metric {
            Metric::Utilization | Metric::TrainingEfficiency | Metric::CpuUtilization => {
                self.metric.name().to_owned()
            }
            Metric::Served => "the share of demand that is served".to_owned(),
            Metric::MinutesShort => "the number of minutes with too few replicas".to_owned(),
            Metric::GainedByTraining | Metric::LostByTraining => {
                format!("the number of GPU-hours {}", self.metric.name())
            }
            Metric::Wasted => format!("the number of {}", self.metric.name()),
            _ => format!("the {}", self.metric.name()),
        };
        let [from, to] = self.texts();
        let verb = if self.values[1] < self.values[0] { "drops" } else { "rises" };
        if !self.differs() {
            format!("{noun} stays at {from}")
        } else if !self.is_noise {
            format!("{noun} {verb} from {from} to {to}")
        } else {
            format!("the change in {noun} is within the noise")
        }
    }
}
