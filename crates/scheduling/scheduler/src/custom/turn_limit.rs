//! Refuses a round robin quantum that needs too many turns, before the run begins.

use switchyard_model::{Job, Oracle, SimDuration, SimTime, duration};

use super::{CustomError, Textbook};
use crate::{Overrun, Policy};

/// Every turn is an attempt that a run keeps in memory, so their number is limited.
pub(super) const fn most_turns(jobs: usize) -> u64 {
    1_000_000 + 200 * jobs as u64
}

impl Textbook {
    /// The round quanta with which jobs of these lengths stay within the limit on turns, shortest first.
    pub fn allowed_quanta(lengths: &[SimDuration]) -> impl Iterator<Item = SimDuration> {
        let millis = [1, 2, 5, 10, 20, 50, 100, 200, 500].map(SimDuration::from_millis);
        let secs = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1_800].map(SimDuration::from_secs);
        let hours = (0..32).map(|power| SimDuration::from_secs(3_600 << power));
        millis.into_iter().chain(secs).chain(hours).skip_while(|&quantum| !is_allowed(lengths, quantum))
    }
}

fn is_allowed(lengths: &[SimDuration], quantum: SimDuration) -> bool {
    let turns = lengths.iter().map(|length| length.as_micros().div_ceil(quantum.as_micros()));
    turns.fold(0, u64::saturating_add) <= most_turns(lengths.len())
}

impl Policy {
    /// Checks that round robin can run `jobs` up to `until`. Any other policy passes.
    ///
    /// # Errors
    /// When the jobs need more than a million turns, plus 200 for each job.
    pub fn check_turns(
        &self,
        jobs: &[Job],
        overrun: Overrun,
        until: Option<SimTime>,
    ) -> Result<(), CustomError> {
        let Some(Textbook::RoundRobin { quantum }) = self.textbook() else { return Ok(()) };
        let length = |Job { spec, truth }: &Job| {
            let runtime = Oracle::new().runtime(truth).min(until.unwrap_or(SimTime::MAX).since(spec.submit));
            if overrun == Overrun::Extend || spec.limit.is_zero() { runtime } else { runtime.min(spec.limit) }
        };
        let lengths: Vec<SimDuration> = jobs.iter().map(length).collect();
        if is_allowed(&lengths, quantum) {
            return Ok(());
        }
        let longer = Textbook::allowed_quanta(&lengths).next().unwrap_or(SimDuration::MAX);
        let message = format!(
            "a quantum of {quantum} needs too many turns; round robin allows 1,000,000, plus 200 for each job, so use \
             quantum={} or longer",
            duration::print(longer)
        );
        Err(CustomError { is_built_in: true, ..CustomError::new(message) })
    }
}
