//! Checks and applies a change to the rate at which jobs arrive.

use std::sync::Arc;

use switchyard_model::SimDuration;

use super::World;
use crate::CommandError;

pub(super) fn check(percent: u32) -> Result<(), CommandError> {
    match percent {
        10..=1_000 => Ok(()),
        _ => Err(CommandError::ArrivalRate(percent)),
    }
}

impl World {
    /// How fast the remaining jobs arrive, as a percentage of the workload's own rate.
    pub const fn arrival_rate(&self) -> u32 {
        self.arrival_rate
    }

    /// Stretches or compresses the time until each arrival. The jobs stay the same, so a baseline can still be compared.
    pub(super) fn set_arrival_rate(&mut self, percent: u32) {
        let (now, before) = (self.now(), std::mem::replace(&mut self.arrival_rate, percent));
        for jobs in [&mut self.jobs, &mut self.original_jobs] {
            for job in Arc::make_mut(jobs).iter_mut().skip(self.submitted as usize) {
                let micros = job
                    .spec
                    .submit
                    .since(now)
                    .as_micros()
                    .saturating_mul(before.into())
                    .div_ceil(percent.into());
                Arc::make_mut(&mut job.spec).submit = now + SimDuration::from_micros(micros);
            }
        }
        self.schedule_submission();
    }
}
