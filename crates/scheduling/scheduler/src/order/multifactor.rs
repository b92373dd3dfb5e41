//! The settings of multifactor priority: weights, usage decay and the recalculation period.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::demo::LAB_ACCOUNTS;
use switchyard_model::{SimDuration, SimTime};
use thiserror::Error;

use super::PriorityOptions;

const DAY: SimDuration = SimDuration::from_secs(24 * 3600);

/// The settings of multifactor priority (Slurm: `priority/multifactor`).
///
/// Priority = age·A + fairshare·F + job_size·Z + partition·P + qos·Q + Σ tres·T - nice, with each factor in [0, 1]:
/// - A: the time since the job became eligible, divided by `max_age` and capped at 1.
/// - F: the fair-share factor of the job's account and user, from usage in CPU-seconds ([`FairShare`]).
/// - Z: the job's size ([`SizeRule`]).
/// - P: the `job_factor` of its partition, divided by the largest of any partition.
/// - Q: the priority of its QOS divided by the highest of any QOS, or the job's own value if the site doesn't list its
///   QOS.
/// - T: the job's request for a resource, divided by its partition's total.
///
/// Jobs are ordered by partition tier, then by descending priority, then by arrival and job ID. A job's priority is
/// calculated when it arrives and then once every `calc_period`.
///
/// Omitted fields default to the values in the first version of slurm-scheduler-lab. [`Multifactor::slurm`] has Slurm's
/// own defaults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(
    feature = "schemars",
    derive(schemars::JsonSchema),
    schemars(
        rename = "multifactor",
        description = "Slurm's multifactor priority. Durations are microseconds."
    )
)]
#[serde(deny_unknown_fields)]
pub struct Multifactor {
    /// The weight of each factor.
    pub weights: Weights,
    /// The age at which the age factor reaches its maximum (`PriorityMaxAge`).
    pub max_age: SimDuration,
    /// How the size of a job is measured.
    #[serde(default)]
    pub size: SizeRule,
    /// Whether smaller jobs get the larger size factor (`PriorityFavorSmall`).
    #[serde(default)]
    pub favour_small: bool,
    /// Whether priorities are rounded down to integers from 1 to 2^32 - 1, as in Slurm. Otherwise they aren't rounded.
    #[serde(default)]
    pub integer: bool,
    /// The algorithm that turns usage into a fair-share factor.
    #[serde(default)]
    pub fair_share: FairShare,
    /// The half-life of recorded usage. Zero means no decay (`PriorityDecayHalfLife`).
    pub half_life: SimDuration,
    /// When usage is reset to zero (`PriorityUsageResetPeriod`).
    #[serde(default)]
    pub usage_reset: UsageReset,
    /// The time from a Sunday at 00:00 to the start of the run, which fixes when usage is reset. For resets that depend
    /// on months, that Sunday is January 1, 1967.
    ///
    /// [`Policy::beginning_at`](crate::Policy::beginning_at) sets it from a date.
    #[serde(default)]
    pub calendar_offset: SimDuration,
    /// The interval between recalculations of usage and priorities, counted from the first submission. Zero
    /// recalculates at every event (`PriorityCalcPeriod`).
    #[serde(default)]
    pub calc_period: SimDuration,
    /// When an account is charged.
    pub charge: Charge,
    /// The shares of top-level accounts, in addition to those that the site lists. Any other account has one share. If
    /// this map isn't empty, the users of an account share one factor unless the site lists them, as in
    /// slurm-scheduler-lab. Otherwise each user has a separate factor.
    #[serde(default)]
    pub shares: BTreeMap<Arc<str>, u32>,
    /// Billing weights, flags and other less common settings.
    #[serde(default, skip_serializing_if = "PriorityOptions::is_default")]
    pub options: Arc<PriorityOptions>,
}

/// The weight of each priority factor (Slurm: `PriorityWeight…`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(default, deny_unknown_fields)]
pub struct Weights {
    /// The weight of the age factor.
    pub age: u32,
    /// The weight of the fair-share factor.
    pub fairshare: u32,
    /// The weight of the job size factor.
    pub job_size: u32,
    /// The weight of the partition factor.
    pub partition: u32,
    /// The weight of the QOS factor.
    pub qos: u32,
    /// The weights of the requested resources.
    pub tres: TresWeights,
}

/// The priority weight of each trackable resource (Slurm: `PriorityWeightTRES`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(default, deny_unknown_fields)]
pub struct TresWeights {
    /// CPUs.
    pub cpus: u32,
    /// GPUs.
    pub gpus: u32,
    /// Memory.
    pub memory: u32,
}

/// How the job size factor is computed. The cluster has N nodes and C CPUs, and the factor is capped at 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum SizeRule {
    /// cpus / C, as in the first version of slurm-scheduler-lab.
    #[default]
    Cpus,
    /// (nodes / N + cpus / C) / 2. A job without a node count is treated as a one-node job.
    NodesAndCpus,
    /// The larger of cpus / C and nodes / N, divided by the time limit in minutes, rounded up
    /// (`PriorityFlags=SMALL_RELATIVE_TO_TIME`).
    RelativeToTime,
}

/// The algorithm that turns usage into a fair-share factor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum FairShare {
    /// F = 2^(-U/S), where S is the fraction of all shares and U is the fraction of all usage
    /// (`PriorityFlags=NO_FAIR_TREE`). F is 1 before there is any usage, 0 without shares, and 0.5 when usage exactly
    /// matches the share. Below the root, U also includes part of the siblings' usage. Each recalculation computes F
    /// before it updates usage, so F lags by one period.
    #[default]
    Classic,
    /// Slurm's Fair Tree. Siblings are sorted by shares divided by usage, and users are ranked depth-first in that
    /// order. A user's factor is their rank divided by the number of users. An account without users counts as one
    /// user.
    FairTree,
}

/// When all usage is reset to zero.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "UPPERCASE")]
pub enum UsageReset {
    /// Never.
    #[default]
    None,
    /// Once, as the run begins.
    Now,
    /// Every midnight.
    Daily,
    /// Every Sunday at midnight.
    Weekly,
}

impl UsageReset {
    /// The first time after `now` when usage is reset, if the run began `offset` after a Sunday's midnight.
    pub(super) fn next(self, now: SimTime, offset: SimDuration) -> Option<SimTime> {
        let period = match self {
            UsageReset::None | UsageReset::Now => return None,
            UsageReset::Daily => DAY,
            UsageReset::Weekly => DAY.saturating_mul(7),
        };
        let into = (now + offset).as_micros() % period.as_micros();
        Some(now + (period - SimDuration::from_micros(into)))
    }
}

/// When an account is charged for a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Charge {
    /// Charges the job's whole true runtime when it starts. This leaks the future into priorities, so only a replay can
    /// do it. It exists to reproduce the results of the first version of slurm-scheduler-lab.
    AtDispatch,
    /// Charges the job's runtime when it ends.
    AtEnd,
    /// Charges running jobs at every priority recalculation, and charges the remainder when a job ends, as Slurm does.
    Periodic,
}

/// The reason that multifactor settings are invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum PriorityError {
    /// Usage never decays and is never reset, so it would grow without bound.
    #[error(
        "usage never decays (half_life is 0) and is never reset (usage_reset is NONE); set one of the two, for example a half_life of 7 days"
    )]
    NeverForgets,
    /// The recalculation period is shorter than one second.
    #[error("a calc_period of {period} is too short; use at least 1 s, or 0 to recalculate at every event")]
    ShortPeriod {
        /// The requested period.
        period: SimDuration,
    },
}

impl Multifactor {
    /// The shortest nonzero calculation period.
    pub(crate) const SHORTEST_PERIOD: SimDuration = SimDuration::from_secs(1);

    /// Slurm's defaults: Fair Tree, a maximum age and half-life of 7 days, and recalculation every 5 minutes. All
    /// weights are zero, so jobs are ordered by arrival.
    pub fn slurm() -> Multifactor {
        Multifactor {
            weights: Weights::default(),
            max_age: DAY.saturating_mul(7),
            size: SizeRule::NodesAndCpus,
            favour_small: false,
            integer: true,
            fair_share: FairShare::FairTree,
            half_life: DAY.saturating_mul(7),
            usage_reset: UsageReset::None,
            calendar_offset: SimDuration::ZERO,
            calc_period: SimDuration::from_secs(300),
            charge: Charge::Periodic,
            shares: BTreeMap::new(),
            options: Arc::default(),
        }
    }

    /// slurm-scheduler-lab as it is now: Slurm's defaults with the lab's demo weights and three accounts with equal shares.
    pub(crate) fn seed_lab() -> Multifactor {
        Multifactor { weights: DEMO_WEIGHTS, shares: demo_shares(), ..Multifactor::slurm() }
    }

    /// slurm-scheduler-lab's first version: the same weights and shares, usage with a half-life of 5 days charged at dispatch,
    /// everything calculated at every event and nothing rounded.
    pub(crate) fn seed_lab_v01() -> Multifactor {
        Multifactor {
            weights: Weights { partition: 0, ..DEMO_WEIGHTS },
            size: SizeRule::Cpus,
            integer: false,
            fair_share: FairShare::Classic,
            half_life: DAY.saturating_mul(5),
            calc_period: SimDuration::ZERO,
            charge: Charge::AtDispatch,
            ..Multifactor::seed_lab()
        }
    }

    /// Validates the settings.
    ///
    /// # Errors
    /// When usage would grow without bound, or the recalculation period is shorter than one second.
    pub fn check(&self) -> Result<(), PriorityError> {
        if self.half_life.is_zero() && self.usage_reset == UsageReset::None {
            return Err(PriorityError::NeverForgets);
        }
        if !self.calc_period.is_zero() && self.calc_period < Multifactor::SHORTEST_PERIOD {
            return Err(PriorityError::ShortPeriod { period: self.calc_period });
        }
        Ok(())
    }
}

/// The weights of slurm-scheduler-lab's demonstrations.
const DEMO_WEIGHTS: Weights = Weights {
    age: 1_000,
    fairshare: 10_000,
    job_size: 10_000,
    partition: 1_000,
    qos: 10_000,
    tres: TresWeights { cpus: 0, gpus: 0, memory: 0 },
};

pub(super) fn demo_shares() -> BTreeMap<Arc<str>, u32> {
    LAB_ACCOUNTS.map(|(account, _)| (account.into(), 1)).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn usage_is_reset_at_midnight_or_on_sunday() {
        let next = |reset: UsageReset, now, offset| {
            reset.next(SimTime::from_secs(now), SimDuration::from_secs(offset)).map(SimTime::as_secs_f64)
        };
        assert_eq!(next(UsageReset::Daily, 0, 0), Some(86_400.0));
        assert_eq!(next(UsageReset::Daily, 86_400, 0), Some(172_800.0));
        // The run begins on a Monday at one o'clock.
        assert_eq!(next(UsageReset::Daily, 10, 90_000), Some(82_800.0));
        assert_eq!(next(UsageReset::Weekly, 10, 90_000), Some(514_800.0));
        assert_eq!((next(UsageReset::Now, 0, 0), next(UsageReset::None, 0, 0)), (None, None));
    }

    #[test]
    fn usage_without_decay_or_reset_is_refused() {
        let mut multifactor = Multifactor::seed_lab();
        assert_eq!(multifactor.check(), Ok(()));
        multifactor.half_life = SimDuration::ZERO;
        let refused = multifactor.check().map_err(|error| error.to_string());
        assert_eq!(
            refused,
            Err("usage never decays (half_life is 0) and is never reset (usage_reset is NONE); set one of the two, for \
                 example a half_life of 7 days"
                .to_owned())
        );
        multifactor.usage_reset = UsageReset::Weekly;
        assert_eq!(multifactor.check(), Ok(()));
        multifactor.calc_period = SimDuration::from_millis(10);
        let period = multifactor.calc_period;
        assert_eq!(multifactor.check(), Err(PriorityError::ShortPeriod { period }));
        multifactor.calc_period = SimDuration::ZERO;
        assert_eq!(multifactor.check(), Ok(()));
    }
}
