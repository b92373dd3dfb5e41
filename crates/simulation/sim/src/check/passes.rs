//! Notices a scheduler that keeps asking for another pass at the same instant.

use switchyard_model::SimTime;

use super::{Findings, Invariant};

/// One instant can need a pass for each job, as in a chain of jobs that wait for each other's start.
const PASSES_PER_JOB: usize = 10;
const SPARE_PASSES: usize = 100;

#[derive(Clone, Debug, Default)]
pub(super) struct PassCount {
    at: SimTime,
    passes: usize,
    /// The most jobs that any of these passes saw.
    jobs: usize,
}

impl PassCount {
    /// Returns whether the pass is within the limit.
    pub(super) fn add(&mut self, jobs: usize, findings: &mut Findings) -> bool {
        if self.at != findings.now {
            *self = PassCount { at: findings.now, ..PassCount::default() };
        }
        (self.passes, self.jobs) = (self.passes + 1, self.jobs.max(jobs));
        let is_allowed = self.passes <= SPARE_PASSES + PASSES_PER_JOB * self.jobs;
        if !is_allowed {
            findings.broken(Invariant::ClockMoves, || {
                format!("It asked for {} passes over {} jobs.", self.passes, self.jobs)
            });
        }
        is_allowed
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn too_many_passes_are_a_violation_until_the_clock_moves() {
        let (mut count, mut findings) = (PassCount::default(), Findings::default());
        assert_eq!((0..1_000).take_while(|_| count.add(4, &mut findings)).count(), 140);
        findings.now = SimTime::from_micros(1);
        assert!(count.add(4, &mut findings));
        assert_eq!(
            Vec::from_iter(findings.violations.iter().map(|seen| seen.invariant)),
            [Invariant::ClockMoves]
        );
    }
}
