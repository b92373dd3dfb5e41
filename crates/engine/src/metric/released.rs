//! The keys and row labels of released output, and which metric each one holds.
//!
//! Several of them switch definitions when a replay has failures, checkpoints, spares or a restart time. Scripts rely on their values, so they stay
//! as they are, and every result says which metric it reported.
//!
//! # Where the older keys appear
//!
//! In the full text tables, the older rows follow these keys, and a metric that isn't the usual one gets a second
//! row under its own name. The one-screen summary, the page and the HTML report show the metric's own name.

use super::Metric::{self, *};
use crate::trial::Trial;

/// A key of JSON and CSV output, with its label in text tables.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReleasedKey {
    pub key: &'static str,
    pub label: &'static str,
    /// The metric that the label names, which the key holds if no job was interrupted.
    pub usual: Metric,
    /// The metric that the key holds after interruptions: first in a plain replay, then in one that [combines
    /// attempts](Trial::combines_attempts).
    pub(crate) after_interruptions: [Metric; 2],
}

const fn fixed(key: &'static str, label: &'static str, metric: Metric) -> ReleasedKey {
    varying(key, label, metric, [metric; 2])
}

const fn varying(
    key: &'static str,
    label: &'static str,
    usual: Metric,
    after_interruptions: [Metric; 2],
) -> ReleasedKey {
    ReleasedKey { key, label, usual, after_interruptions }
}

impl ReleasedKey {
    pub const MEAN_WAIT: Self = varying("mean_wait_s", "mean wait", MeanWait, [MeanWait, MeanPending]);
    pub const MEDIAN_WAIT: Self =
        varying("median_wait_s", "median wait", MedianWait, [MedianWait, MedianPending]);
    pub const P95_WAIT: Self = varying("p95_wait_s", "95th percentile wait", P95Wait, [P95Wait, P95Pending]);
    pub const MAX_WAIT: Self = varying("max_wait_s", "maximum wait", MaxWait, [MaxWait, MaxPending]);
    pub const SLOWDOWN: Self =
        varying("mean_bounded_slowdown", "bounded slowdown", Slowdown, [Slowdown, OverallSlowdown]);
    pub const CPUS: Self =
        varying("utilisation", "utilisation", CpuUtilization, [EffectiveCpuUtilization, CpuUtilization]);
    pub const GPUS: Self = varying(
        "gpu_utilisation",
        "GPU utilisation",
        GpuUtilization,
        [EffectiveGpuUtilization, GpuUtilization],
    );
    pub const INTERRUPTED: Self = fixed("lost_gpu_h", "work lost", Interrupted);
    pub const UTILIZATION: Self = fixed("utilization", "utilization", Utilization);
    pub const TRAINING_ETTR: Self = fixed("training_ettr", "training ETTR", TrainingEfficiency);
    pub const LIVE_WAIT: Self = fixed("mean_wait_s", "mean wait", MeanWaitPerStart);

    /// The keys in the summary of every replay.
    pub const SUMMARY: [Self; 7] = [
        Self::MEAN_WAIT,
        Self::MEDIAN_WAIT,
        Self::P95_WAIT,
        Self::MAX_WAIT,
        Self::SLOWDOWN,
        Self::CPUS,
        Self::GPUS,
    ];

    /// The keys that aren't simply the ID of their metric.
    pub const ALL: [Self; 11] = [
        Self::MEAN_WAIT,
        Self::MEDIAN_WAIT,
        Self::P95_WAIT,
        Self::MAX_WAIT,
        Self::SLOWDOWN,
        Self::CPUS,
        Self::GPUS,
        Self::INTERRUPTED,
        Self::UTILIZATION,
        Self::TRAINING_ETTR,
        Self::LIVE_WAIT,
    ];

    /// The key under which released output reports a metric.
    pub fn of(metric: Metric) -> ReleasedKey {
        let listed = Self::ALL.into_iter().find(|key| key.can_hold(metric));
        listed.unwrap_or(fixed(metric.id(), metric.name(), metric))
    }

    pub(super) fn can_hold(&self, metric: Metric) -> bool {
        self.usual == metric || self.after_interruptions.contains(&metric)
    }

    /// The metric that this key holds in a replay.
    pub fn metric(&self, trial: &Trial) -> Metric {
        if trial.has_interruptions {
            self.after_interruptions[usize::from(trial.combines_attempts)]
        } else {
            self.usual
        }
    }

    /// The value that this key holds in a replay, if it has one.
    pub fn of_trial(&self, trial: &Trial) -> Option<f64> {
        self.metric(trial).of(trial)
    }

    /// The label of a metric's own row in a text table whose released rows show something else. Their labels are spelled
    /// "utilisation", and two labels that differ only in spelling must not have different numbers.
    pub fn distinct_label(metric: Metric) -> &'static str {
        match metric {
            CpuUtilization => "CPU utilization with lost work",
            GpuUtilization => "GPU utilization with lost work",
            // These metrics' full names would widen the table's first column.
            P95Completion => "p95 completion time",
            P99Completion => "p99 completion time",
            _ => metric.name(),
        }
    }

    /// The metric that it holds when only these two policies are compared.
    pub fn metric_of_pair(&self, one: &[Trial], other: &[Trial]) -> Metric {
        self.metric_of_all(one.iter().chain(other))
    }

    /// The one or two metrics that it holds when each of the `policies` is compared with the first.
    pub fn metrics_by_pair(&self, policies: &[&[Trial]]) -> Vec<Metric> {
        let overall = self.metric_of_all(policies.iter().copied().flatten());
        let differs = |own: &&[Trial]| {
            own.iter().chain(policies[0]).any(|trial| trial.has_interruptions)
                && self.metric_of_pair(own, policies[0]) != overall
        };
        if policies.iter().skip(1).any(differs) { self.after_interruptions.into() } else { vec![overall] }
    }

    /// The metric that it holds in replays with the same settings. One without interruptions fits either definition.
    pub fn metric_of_all<'a>(&self, trials: impl IntoIterator<Item = &'a Trial>) -> Metric {
        trials
            .into_iter()
            .map(|trial| self.metric(trial))
            .find(|metric| *metric != self.usual)
            .unwrap_or(self.usual)
    }
}
