//! Ends a run in which a scheduler keeps itself busy forever, with wake-ups or with preemptions.
//!
//! A trace has only so many arrivals and ends, so only the calls that a scheduler causes itself are limited.

use std::collections::BTreeMap;

use switchyard_model::{JobId, SimDuration};

use super::CustomError;
use super::decisions::{Holder, Status};
use super::turn_limit::most_turns;
use crate::Cluster;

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
    /// For a textbook policy, which uses no operations: its calls since a job last arrived or ended.
    turns: Option<u64>,
    /// How many jobs have arrived, as far as the passes can tell.
    arrived: usize,
    spent: i64,
    /// The number of pending and running jobs, and the sum of their IDs.
    census: (usize, u64),
    /// For each preempted job, the work that it had saved, and how many preemptions in a row found it unchanged.
    preempted: BTreeMap<JobId, (SimDuration, u32)>,
}

impl Allowance {
    pub(super) fn of_textbook() -> Allowance {
        Allowance { turns: Some(0), ..Allowance::default() }
    }

    /// Returns whether a job has arrived or ended since the last pass, and refills the operation budget if so.
    pub(super) fn refill(&mut self, cluster: &Cluster) -> bool {
        let jobs = cluster.pending().map(|job| job.spec.id).chain(cluster.running().map(|job| job.spec.id));
        // A textbook policy's pass must not walk the queue, so only the number of its jobs counts.
        let sum = if self.turns.is_some() { 0 } else { jobs.fold(0, |sum, job| job.0.wrapping_add(sum)) };
        let census = (cluster.waiting() + cluster.running().len(), sum);
        self.arrived += census.0.saturating_sub(self.census.0);
        if std::mem::replace(&mut self.census, census) == census {
            return false;
        }
        self.turns = self.turns.and(Some(0));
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
        victims: impl Iterator<Item = &'a Holder>,
    ) -> Result<(), CustomError> {
        match &mut self.turns {
            Some(turns) => *turns += 1,
            None => self.spent += operations.max(CALL),
        }
        // The turns were counted before the run, but a job that is slowed down or stalled needs more.
        if self.turns > Some(2 * most_turns(self.arrived)) {
            return Err(CustomError::new(
                "round robin takes too many turns without finishing a job; use a longer quantum",
            ));
        }
        let is_spent = self.spent > RESERVE;
        for Holder { id, job, status, .. } in victims {
            // A suspended job also gets ahead in turns that it spends on a restart or a checkpoint write.
            let progress =
                if matches!(status, Status::Suspended) { job.history.ran } else { job.history.saved };
            let (saved, count) = self.preempted.entry(*id).or_default();
            *count = if *saved == progress { *count + 1 } else { 1 };
            *saved = progress;
            if *count >= FRUITLESS_PREEMPTIONS {
                return Err(match self.turns {
                    Some(_) => {
                        CustomError::new(format!("the policy keeps suspending job {id} before it can run"))
                    }
                    None => preempts_forever(*id, *count),
                });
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
