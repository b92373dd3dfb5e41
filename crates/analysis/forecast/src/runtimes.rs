//! How much of their time limits jobs have used at a site, and runtimes drawn from that.
//!
//! # Sampling
//!
//! - **Runtimes:** A job uses the same share of its limit as a random past job, from the same user if that user has
//!   at least 20. A running job samples only from jobs that used a larger share than it has so far. An array's
//!   tasks share a sample.
//! - **No history:** Any end before the limit is equally likely. The same applies to a job that has outlasted all
//!   but four past jobs.

use std::collections::BTreeMap;
use std::sync::Arc;

use rand::Rng as _;
use serde::{Deserialize, Serialize};
use switchyard_model::{JobSpec, SharedSort, SimDuration, stream};
use switchyard_workload::{Recorded, Status};

use super::words::counted;

/// The value that the file readers use for "no time limit".
pub(super) const UNLIMITED: SimDuration = SimDuration::from_secs(365 * 86_400);
/// Fractions of a time limit are in millionths.
const WHOLE: u64 = 1_000_000;
/// The minimum number of finished jobs for a distribution, whether of one user or of the site.
const ENOUGH: usize = 20;
/// To sample a running job's runtime, at least this many past jobs must have used a larger fraction of their time limits than
/// it has so far.
const ENOUGH_LONGER: usize = 5;
/// Longer lists are evenly downsampled to at most this size.
const QUANTILES: usize = 1_000;

/// The fractions of their time limits that finished jobs used. Each list is in ascending order.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct LimitUse {
    jobs: usize,
    all: Vec<u64>,
    by_user: BTreeMap<Arc<str>, Vec<u64>>,
}

impl LimitUse {
    /// Builds the distributions from finished jobs and their runtimes. They are empty if there are too few
    /// jobs.
    pub(super) fn of(ended: &[(Arc<JobSpec>, SimDuration)]) -> Self {
        let mut used = LimitUse::default();
        if ended.len() < ENOUGH {
            return used;
        }
        for (spec, runtime) in ended {
            let share = share(*runtime, spec.limit).max(1);
            used.all.push(share);
            used.by_user.entry(Arc::clone(&spec.user)).or_default().push(share);
        }
        used.jobs = ended.len();
        for shares in used.by_user.values_mut().chain([&mut used.all]) {
            shares.shared_sort();
            let step = shares.len().div_ceil(QUANTILES);
            *shares = shares.iter().skip(step / 2).step_by(step).copied().collect();
        }
        used
    }

    pub(super) const fn has_history(&self) -> bool {
        !self.all.is_empty()
    }

    /// Samples the runtime of a job that has run for `elapsed`, in whole seconds. Jobs are independent,
    /// except that an array's tasks share a random number, because they usually do the same work.
    pub(super) fn draw(&self, spec: &JobSpec, elapsed: SimDuration, seed: u64, draw: usize) -> SimDuration {
        let job = spec.terms.array.map_or(spec.id, |task| task.array);
        let luck = u64::from(stream(seed, &format!("runtime {draw} of {job}")).next_u32());
        let below = |count: u64| (luck * count) >> 32;
        let used = share(elapsed, spec.limit);
        let pick = |shares: &Vec<u64>| {
            let longer = shares.get(shares.partition_point(|share| *share <= used)..)?;
            let is_enough = shares.len() >= ENOUGH && longer.len() >= ENOUGH_LONGER;
            longer.get(below(longer.len() as u64) as usize).copied().filter(|_| is_enough)
        };
        let share = self.by_user.get(&spec.user).and_then(pick).or_else(|| pick(&self.all));
        let share = share.unwrap_or_else(|| WHOLE - below(WHOLE - used));
        let secs = (spec.limit.as_micros() / 1_000_000).saturating_mul(share).div_ceil(WHOLE);
        SimDuration::from_secs(secs).max(elapsed + SimDuration::from_secs(1)).min(spec.limit)
    }

    /// Describes where the runtimes come from. Ends the sentence "The simulated times come from 16 runs based on".
    pub(super) fn source(&self) -> String {
        match self.all.get(self.all.len() / 2) {
            Some(median) => format!(
                "the share of the time limit that past jobs used on this cluster (median {}% over {})",
                (median + 5_000) / 10_000,
                counted(self.jobs, "job")
            ),
            None => {
                "the assumption that a job can end at any time up to its limit, because there is no sacct history"
                    .to_owned()
            }
        }
    }

    pub(super) fn assumption(&self) -> String {
        if !self.has_history() {
            return format!(
                "The history has fewer than {ENOUGH} finished jobs with time limits, so each job is equally \
                 likely to end at any time between now and its limit. Add a sacct dump for better estimates."
            );
        }
        format!(
            "Runtimes are sampled from the ratio of runtime to time limit for {}. Per-user history is used \
             for {} with at least {ENOUGH} finished jobs. A running job's runtime is sampled only from jobs that \
             used more of their time limit than it has so far.",
            counted(self.jobs, "finished job"),
            counted(self.by_user.values().filter(|shares| shares.len() >= ENOUGH).count(), "user")
        )
    }
}

/// Whether a finished job counts in the statistics of runtime over time limit: it had a limit, and wasn't preempted or ended
/// by a node failure.
pub(super) fn needs_row(spec: &JobSpec, recorded: Recorded) -> bool {
    let was_cut_short = matches!(recorded.status, Status::Preempted | Status::NodeFailed);
    !recorded.limit_assumed && spec.limit < UNLIMITED && !was_cut_short
}

fn share(part: SimDuration, limit: SimDuration) -> u64 {
    (part.as_micros() / (limit.as_micros() / WHOLE).max(1)).min(WHOLE)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use switchyard_model::{JobId, Resources, Shape, SimTime};

    use super::*;

    fn job(user: &str) -> Arc<JobSpec> {
        let shape = Shape::Tasks { tasks: 1, per_task: Resources::cpus(1) };
        let spec = JobSpec::new(JobId(1), SimTime::ZERO, SimDuration::from_secs(1_000), shape);
        Arc::new(JobSpec { user: user.into(), ..spec })
    }

    #[test]
    fn runtimes_are_sampled_from_the_user_then_the_site_then_uniformly() {
        let ended = |user, secs, count| vec![(job(user), SimDuration::from_secs(secs)); count];
        let used = LimitUse::of(&[ended("ann", 100, 20), ended("bob", 600, 19)].concat());
        let drawn = |user, elapsed| -> BTreeSet<u64> {
            let runtime = |draw| used.draw(&job(user), SimDuration::from_secs(elapsed), 0, draw);
            (0..40).map(|draw| runtime(draw).as_micros() / 1_000_000).collect()
        };
        assert_eq!(drawn("ann", 0), [100].into());
        assert_eq!(drawn("bob", 0), [100, 600].into());
        assert_eq!(drawn("ann", 100), [600].into());
        assert_eq!(drawn("ann", 997), [998, 999, 1_000].into());
        assert_eq!(drawn("ann", 2_000), [1_000].into());
    }
}
