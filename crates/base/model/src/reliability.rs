//! Settings for node failures, repairs, hot spares and checkpoints, and the theoretical predictions for them.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::{FailureCause, JobSpec, NodeId, Progress, SimDuration, SimTime, Site};

/// The seconds in 1,000 node-days, the unit of failure rates.
pub(crate) const RATE_UNIT_SECS: f64 = 1_000.0 * 86_400.0;
const MAX_FAILURES_PER_REPAIR: f64 = 10_000.0;
/// At this rate, every node fails about four times an hour.
const MAX_RATE: f64 = 100_000.0;
const MAX_LEMON_FACTOR: f64 = 1_000.0;
const MAX_DURATION: SimDuration = SimDuration::from_secs(365 * 86_400);

/// Repair times follow a Weibull distribution with this shape. With a median of 20 h, it has a mean of 129 h and a 90th
/// percentile of 326 h. The InfiniteHBD trace (Shou et al., arXiv 2502.03885) has 20 h, 133 h and 311 h.
const REPAIR_SHAPE: f64 = 0.43;
const TYPICAL_REPAIR: SimDuration = SimDuration::from_secs(20 * 3_600);

/// How nodes fail and how jobs protect themselves. The default has no failures and no checkpoints.
///
/// ```
/// use switchyard_model::{Reliability, SimDuration};
///
/// let mut reliability = Reliability::default();
/// reliability.failure_rate = Reliability::RSC1_RATE;
/// reliability.checkpoint = Some(SimDuration::from_secs(3_600));
/// reliability.checkpoint_write = SimDuration::from_secs(300);
/// reliability.restart = SimDuration::from_secs(600);
/// assert_eq!(format!("{:.3}", reliability.expected_ettr(2_048).unwrap()), "0.614");
/// ```
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "reliability"))]
#[serde(default, deny_unknown_fields)]
pub struct Reliability {
    /// Random failures per 1,000 node-days, drawn from `seed`.
    ///
    /// This is the rate of nodes that are not lemons.
    #[cfg_attr(feature = "schemars", schemars(range(min = 0, max = 100_000)))]
    pub failure_rate: f64,
    /// Recorded faults in place of random ones, each with `node` (from 0), `start_micros`, `end_micros` and an optional
    /// `cause`.
    ///
    /// Faults of nodes that the cluster doesn't have are ignored.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub fault_trace: Vec<RecordedFault>,
    /// `"typical"` (the default), `{"fixed_secs": 1800}` or `{"median_secs": 1800}`.
    pub repair: Repair,
    /// The share of nodes that fail more often, as in `--lemons`.
    #[cfg_attr(feature = "schemars", schemars(range(min = 0, max = 1)))]
    pub lemon_share: f64,
    /// How many times as often those nodes fail.
    #[cfg_attr(feature = "schemars", schemars(range(min = 1, max = 1_000)))]
    pub lemon_factor: f64,
    /// Nodes that are set aside as hot spares.
    pub spares: u32,
    /// The time between checkpoints.
    ///
    /// Only the time that a job computes counts.
    #[serde(rename = "checkpoint_secs", with = "optional_seconds", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schemars", schemars(with = "f64", range(min = 1)))]
    pub checkpoint: Option<SimDuration>,
    /// The time to write a checkpoint. Default: 60.
    ///
    /// The job is blocked meanwhile.
    #[serde(rename = "checkpoint_write_secs", with = "seconds")]
    #[cfg_attr(feature = "schemars", schemars(with = "f64", range(min = 0)))]
    pub checkpoint_write: SimDuration,
    /// The time to restart after an interruption. Default: 600 with failures, checkpoints or spares, and otherwise 0.
    ///
    /// The job holds its new nodes meanwhile.
    #[serde(rename = "restart_secs", with = "seconds")]
    #[cfg_attr(feature = "schemars", schemars(with = "f64", range(min = 0)))]
    pub restart: SimDuration,
}

// `validate` refuses NaN, the only value that is not equal to itself.
impl Eq for Reliability {}

impl Default for Reliability {
    fn default() -> Self {
        Reliability {
            failure_rate: 0.0,
            fault_trace: Vec::new(),
            repair: Repair::Typical,
            lemon_share: 0.0,
            lemon_factor: 10.0,
            spares: 0,
            checkpoint: None,
            checkpoint_write: SimDuration::ZERO,
            restart: SimDuration::ZERO,
        }
    }
}

/// How long a failed node stays out of service.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
pub enum Repair {
    /// As in production: a median of 20 hours, with a long tail. A recorded fault lasts as long as it did.
    #[default]
    #[serde(rename = "typical")]
    Typical,
    /// Always this long. Zero means that a failed node is replaced at once.
    #[serde(rename = "fixed_secs", with = "seconds")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Seconds"))]
    Fixed(SimDuration),
    /// The typical distribution, scaled to this median.
    #[serde(rename = "median_secs", with = "seconds")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Seconds"))]
    Median(SimDuration),
}

impl Repair {
    /// The mean repair time of random failures.
    pub fn mean(self) -> SimDuration {
        self.scaled(libm::tgamma(1.0 + 1.0 / REPAIR_SHAPE))
    }

    /// The repair time that belongs to a draw from the standard exponential distribution.
    pub(crate) fn draw(self, exponential: f64) -> SimDuration {
        self.scaled(libm::pow(exponential, 1.0 / REPAIR_SHAPE))
    }

    /// `factor` times the scale parameter of the distribution.
    fn scaled(self, factor: f64) -> SimDuration {
        let median = match self {
            Repair::Fixed(time) => return time,
            Repair::Typical => TYPICAL_REPAIR,
            Repair::Median(median) => median,
        };
        let scale = median.as_secs_f64() / libm::pow(std::f64::consts::LN_2, 1.0 / REPAIR_SHAPE);
        SimDuration::from_secs_f64(scale * factor).unwrap_or(SimDuration::MAX)
    }
}

/// One row of a fault trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct RecordedFault {
    /// The node that failed.
    pub node: NodeId,
    /// When it failed.
    #[serde(rename = "start_micros")]
    pub start: SimTime,
    /// When it returned to service.
    #[serde(rename = "end_micros")]
    pub end: SimTime,
    /// Why it failed.
    #[serde(default)]
    pub cause: FailureCause,
}

impl RecordedFault {
    /// A fault that keeps `node` out of service from `start` to `end`.
    pub const fn new(node: NodeId, start: SimTime, end: SimTime, cause: FailureCause) -> Self {
        RecordedFault { node, start, end, cause }
    }
}

/// An invalid setting in a [`Reliability`].
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{field} {problem}")]
pub struct ReliabilityError {
    /// The field's name in JSON.
    pub field: &'static str,
    /// What is wrong, worded to follow the field's name or label.
    pub problem: String,
}

impl Reliability {
    /// The failure rate of Llama 3's training: 419 interruptions in 54 days on 2,048 nodes (arXiv 2407.21783).
    pub const LLAMA3_RATE: f64 = 3.79;
    /// The failure rate of Meta's RSC-1 cluster (arXiv 2410.21680).
    pub const RSC1_RATE: f64 = 6.5;

    /// Whether these settings have no effect on a run.
    pub fn is_off(&self) -> bool {
        !self.has_restarts() && self.restart.is_zero()
    }

    /// The time to write a checkpoint, unless one is given.
    pub const USUAL_WRITE: SimDuration = SimDuration::from_secs(60);
    /// The time to restart if nothing else is given, in a run that [has restarts](Self::has_restarts).
    pub const USUAL_RESTART: SimDuration = SimDuration::from_secs(600);

    /// Whether the run is about failures or checkpoints, so that a restart can't be assumed to be free.
    pub fn has_restarts(&self) -> bool {
        self.has_failures() || self.checkpoint.is_some() || self.spares > 0
    }

    /// Whether nodes fail.
    pub fn has_failures(&self) -> bool {
        self.failure_rate > 0.0 || !self.fault_trace.is_empty()
    }

    /// Checks the settings for a cluster of `nodes` nodes.
    ///
    /// # Errors
    /// Returns an error that names the first invalid field.
    pub fn validate(&self, nodes: u32) -> Result<(), ReliabilityError> {
        let refuse = |field, problem: &str| Err(ReliabilityError { field, problem: problem.to_owned() });
        if !(0.0..=MAX_RATE).contains(&self.failure_rate) {
            return refuse("failure_rate", "must be between 0 and 100,000 failures per 1,000 node-days");
        }
        if self.failure_rate > 0.0 && !self.fault_trace.is_empty() {
            return refuse("fault_trace", "can't be combined with a failure rate");
        }
        if let Some(fault) = self.fault_trace.iter().find(|fault| fault.end < fault.start) {
            let problem = format!("has a fault on node {} that ends before it starts", fault.node);
            return refuse("fault_trace", &problem);
        }
        if !(0.0..=1.0).contains(&self.lemon_share) {
            return refuse("lemon_share", "must be between 0 and 1 (0% to 100% of the nodes)");
        }
        if !(1.0..=MAX_LEMON_FACTOR).contains(&self.lemon_factor) {
            return refuse("lemon_factor", "must be between 1 and 1,000");
        }
        if self.spares > 0 && self.spares >= nodes {
            return refuse("spares", &format!("must be less than the number of nodes, which is {nodes}"));
        }
        if self.checkpoint.is_some_and(|interval| interval < SimDuration::from_secs(1)) {
            return refuse("checkpoint_secs", "must be at least 1 second; leave it out for no checkpoints");
        }
        let repair = match self.repair {
            Repair::Typical => TYPICAL_REPAIR,
            Repair::Fixed(time) | Repair::Median(time) => time,
        };
        // Failures during a repair are drawn and then discarded, so their number has to be bounded.
        let lemons = if self.lemon_share > 0.0 { self.lemon_factor } else { 1.0 };
        if self.failure_rate / 1_000.0 * lemons * self.repair.mean().as_secs_f64() / 86_400.0
            > MAX_FAILURES_PER_REPAIR
        {
            return refuse(
                "failure_rate",
                "is so high for this repair time that nodes would almost never be up",
            );
        }
        let durations = [
            ("repair", repair),
            ("checkpoint_secs", self.checkpoint.unwrap_or_default()),
            ("checkpoint_write_secs", self.checkpoint_write),
            ("restart_secs", self.restart),
        ];
        match durations.into_iter().find(|(_, time)| *time > MAX_DURATION) {
            Some((field, _)) => refuse(field, "must be at most 365 days"),
            None => Ok(()),
        }
    }

    /// The progress of an attempt that starts at `start`, of a job whose earlier attempts saved `saved` of its `runtime`.
    pub fn progress(
        &self,
        start: SimTime,
        runtime: SimDuration,
        saved: SimDuration,
        is_restart: bool,
    ) -> Progress {
        Progress::resume(start, runtime, saved)
            .with_checkpoints(self.checkpoint.unwrap_or_default(), self.checkpoint_write)
            .with_restart(if is_restart { self.restart } else { SimDuration::ZERO })
    }

    /// A time limit plus the checkpoint writes that fall within it.
    pub fn padded_limit(&self, limit: SimDuration) -> SimDuration {
        self.progress(SimTime::ZERO, limit, SimDuration::ZERO, false).ends_at().since(SimTime::ZERO)
    }

    /// The job as the scheduler should see it: with a [padded limit](Self::padded_limit), so that backfill allows for the writes.
    ///
    /// The padding stops at any maximum of `site` that the original limit respects, so it never gets a job rejected.
    /// A job gets none if it would no longer fit into its advance reservation.
    pub fn planned(&self, site: &Site, mut spec: Arc<JobSpec>) -> Arc<JobSpec> {
        let padded = self.padded_limit(spec.limit);
        let reservation =
            site.reservations.iter().find(|one| spec.terms.reservation.as_ref() == Some(&one.name));
        let fits = reservation.is_none_or(|one| one.start.max(spec.submit) + padded <= one.deadline());
        if padded > spec.limit && fits {
            let partitions = site.partitions.iter().map(|partition| partition.max_time);
            let qos = site.qos.iter().map(|qos| qos.limits.wall);
            let associations = site.associations.iter().map(|association| association.limits.wall);
            let maxima = partitions.chain(qos).chain(associations).flatten();
            let limit = maxima.filter(|most| *most >= spec.limit).fold(padded, SimDuration::min);
            Arc::make_mut(&mut spec).limit = limit;
        }
        spec
    }

    /// Failures per second on `nodes` nodes, with their share of lemons.
    fn failures_per_sec(&self, nodes: u32) -> f64 {
        let lemons = 1.0 + self.lemon_share * (self.lemon_factor - 1.0);
        f64::from(nodes) * self.failure_rate * lemons / RATE_UNIT_SECS
    }

    /// The mean time to failure of a job on `nodes` nodes. `None` without a failure rate.
    pub fn mean_time_to_failure(&self, nodes: u32) -> Option<SimDuration> {
        SimDuration::from_secs_f64(1.0 / self.failures_per_sec(nodes))
    }

    /// How many of `nodes` nodes are under repair on average, in the long run.
    pub fn mean_nodes_down(&self, nodes: u32) -> f64 {
        let down_per_up = self.failures_per_sec(1) * self.repair.mean().as_secs_f64();
        f64::from(nodes) * down_per_up / (1.0 + down_per_up)
    }

    /// The exact effective training time ratio (ETTR) of a long job on `nodes` nodes. Returns `None` without checkpoints.
    pub fn expected_ettr(&self, nodes: u32) -> Option<f64> {
        let interval = self.checkpoint?.as_secs_f64();
        let cycle = interval + self.checkpoint_write.as_secs_f64();
        let rate = self.failures_per_sec(nodes);
        if rate <= 0.0 {
            return Some(interval / cycle);
        }
        Some(interval * rate / (libm::exp(self.restart.as_secs_f64() * rate) * libm::expm1(cycle * rate)))
    }

    /// Young's estimate of the best checkpoint interval for a job on `nodes` nodes. `None` without a failure rate.
    pub fn young_interval(&self, nodes: u32) -> Option<SimDuration> {
        let mean = self.mean_time_to_failure(nodes)?.as_secs_f64();
        SimDuration::from_secs_f64((2.0 * self.checkpoint_write.as_secs_f64() * mean).sqrt())
    }
}

/// A duration that is stored as a number of seconds.
mod seconds {
    use serde::de::Error as _;
    use serde::{Deserialize, Deserializer, Serializer};

    use crate::SimDuration;

    pub(super) fn serialize<S: Serializer>(time: &SimDuration, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_f64(time.as_secs_f64())
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SimDuration, D::Error> {
        let secs = f64::deserialize(deserializer)?;
        SimDuration::from_secs_f64(secs)
            .ok_or_else(|| D::Error::custom(format_args!("{secs} is not a valid number of seconds")))
    }
}

/// Like [`seconds`], for a duration that may be absent.
mod optional_seconds {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use crate::SimDuration;

    #[derive(Serialize, Deserialize)]
    struct Seconds(#[serde(with = "super::seconds")] SimDuration);

    pub(super) fn serialize<S: Serializer>(
        time: &Option<SimDuration>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        time.map(Seconds).serialize(serializer)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Option<SimDuration>, D::Error> {
        Ok(Option::<Seconds>::deserialize(deserializer)?.map(|seconds| seconds.0))
    }
}
