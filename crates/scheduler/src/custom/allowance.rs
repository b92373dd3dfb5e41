//! Ends a run in which a scheduler keeps itself busy forever, with wake-ups or with preemptions.
//!
//! A trace has only so many arrivals and ends, so only the calls that a scheduler causes itself are limited.

use std::collections::BTreeMap;

use switchyard_model::{JobId, SimDuration};

use super::CustomError;
use crate::{Cluster, Running};

/// The budget of operations for the `schedule` calls that a scheduler's own wake-ups and preemptions trigger, and how
/// much of it each arrival or end of a job restores.
const RESERVE: i64 = 100_000_000;
const REFILL: i64 = 1_000_000;
/// The minimum number of operations charged for a `schedule` call. It is higher on an idle cluster, so that a stalled
/// run ends sooner.
const CALL: i64 = 100;
const IDLE_CALL: i64 = 1_000;
/// It is an error to preempt a job this many times in a row if the job saves no work in between.
const FRUITLESS_PREEMPTIONS: u32 = 20;

#[derive(Clone, Debug, Default)]
pub(super) struct Allowance {
    spent: i64,
    /// The number of pending and running jobs, and the sum of their IDs.
    census: (usize, u64),
    /// For each preempted job, the work that it had saved, and how many preemptions in a row found it unchanged.
    preempted: BTreeMap<JobId, (SimDuration, u32)>,
}

impl Allowance {
    /// Returns whether a job has arrived or ended since the last pass, and refills the operation budget if so.
    pub(super) fn refill(&mut self, cluster: &Cluster) -> bool {
        let jobs = cluster.pending().map(|job| job.spec.id).chain(cluster.running().map(|job| job.spec.id));
        let census = jobs.fold((0, 0), |(count, sum), job| (count + 1, job.0.wrapping_add(sum)));
        if std::mem::replace(&mut self.census, census) == census {
            return false;
        }
        self.spent = (self.spent - REFILL).max(0);
        if self.preempted.len() > 2 * census.0 {
            self.preempted
                .retain(|&job, _| cluster.pending_job(job).is_some() || cluster.running_job(job).is_some());
        }
        true
    }

    /// Charges for a call on an idle cluster, and returns whether the budget allows another.
    pub(super) fn pay_while_idle(&mut self, operations: i64) -> bool {
        self.spent += operations.max(IDLE_CALL);
        self.spent < RESERVE
    }

    /// Charges for a call on a busy cluster. `victims` are the jobs that the call preempted.
    pub(super) fn pay<'a>(
        &mut self,
        operations: i64,
        victims: impl Iterator<Item = &'a Running>,
    ) -> Result<(), CustomError> {
        self.spent += operations.max(CALL);
        let is_spent = self.spent > RESERVE;
        for victim in victims {
            let (saved, count) = self.preempted.entry(victim.spec.id).or_default();
            *count = if *saved == victim.history.saved { *count + 1 } else { 1 };
            *saved = victim.history.saved;
            if *count >= FRUITLESS_PREEMPTIONS {
                return Err(preempts_forever(victim.spec.id, *count));
            }
        }
        if !is_spent {
            return Ok(());
        }
        // With a long queue, the budget runs out before any job reaches `FRUITLESS_PREEMPTIONS`, so use a lower threshold.
        let worst = self.preempted.iter().map(|(&job, &(_, count))| (count, job)).max();
        Err(match worst {
            Some((count @ 3.., job)) => preempts_forever(job, count),
            _ => CustomError::new(
                "schedule wakes up or preempts too often between the arrivals and ends of jobs; give wake_in a longer time, or round robin a longer quantum",
            ),
        })
    }
}

fn preempts_forever(job: JobId, count: u32) -> CustomError {
    CustomError::new(format!(
        "schedule seems to preempt forever, because job {job} was preempted {count} times in a row without saving any work; \
         use cluster.suspend(job) to keep a job's work, or checkpoint more often than you preempt"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reserve_lasts_for_a_million_cheap_calls_or_a_hundred_expensive_ones() {
        for (operations, calls) in [(0, 1_000_000), (1_000_000, 100)] {
            let mut allowance = Allowance::default();
            let paid = (0..2 * calls).take_while(|_| allowance.pay(operations, std::iter::empty()).is_ok());
            assert_eq!(paid.count(), calls);
        }
    }
}
