//! Job completion time (JCT): from a job's submission to the end of its last attempt.

use switchyard_model::{Outcome, SimTime};

use super::attempts::{Attempts, delivers};
use super::statistics::{TimeStats, percentile_index};
use crate::{Run, Span};

/// The completion times of the jobs that finished, which means that they completed, timed out, or failed on their own.
#[derive(Clone, Copy, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
pub struct CompletionTimes {
    /// The jobs that started but didn't finish. Like those that never started, they have no completion time.
    pub unfinished: usize,
    /// The mean, in seconds.
    pub mean_secs: f64,
    /// The 95th percentile by [`P95_RULE`](super::P95_RULE), in seconds.
    pub p95_secs: f64,
    /// The 99th percentile by the same method, in seconds.
    pub p99_secs: f64,
}

impl CompletionTimes {
    /// Returns `None` if no job finished. A job that timed out hasn't.
    pub fn of(run: &Run) -> Option<CompletionTimes> {
        let attempts = Attempts::of(&run.spans);
        let time = |job: &[&Span]| {
            let last = job.last().filter(|span| {
                delivers(span) && span.outcome != Outcome::TimeLimit && span.end != SimTime::MAX
            })?;
            Some(last.end.since(job.first()?.submit))
        };
        let mut times: Vec<_> = attempts.by_job().filter_map(time).collect();
        times.sort_unstable();
        let p99_secs = times.get(percentile_index(99, times.len() as u64) as usize)?.as_secs_f64();
        let unfinished = attempts.by_job().count() - times.len();
        let TimeStats { mean_secs, p95_secs, .. } = TimeStats::of(times);
        Some(CompletionTimes { unfinished, mean_secs, p95_secs, p99_secs })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::super::testing::{fleet, near, preempted, run, span};
    use super::*;

    fn of(spans: Vec<Span>) -> Option<CompletionTimes> {
        CompletionTimes::of(&run(&fleet(&[(1, 4, 4)], 0), spans))
    }

    /// Job 1 takes 300 s over two attempts, and job 2 takes 90 s. Job 3 is preempted and never runs again.
    #[test]
    fn a_job_counts_once_and_only_if_it_finished() {
        let lost = preempted(3, 0, 0, 5, 5, &[]);
        let again = Span { attempt: 2, ..span(1, 0, 100, 300, &[]) };
        let spans = vec![preempted(1, 0, 0, 10, 10, &[]), span(2, 10, 10, 100, &[]), again, lost.clone()];
        let times = of(spans).unwrap();
        near(times.mean_secs, 195.0);
        assert_eq!(times.unfinished, 1);
        assert_eq!(of(vec![lost]), None);
    }

    #[test]
    fn the_tail_of_two_hundred_jobs() {
        let times = of((1..=200).map(|job| span(job, 0, 0, job, &[])).collect()).unwrap();
        near(times.p95_secs, 190.0);
        near(times.p99_secs, 198.0);
    }
}
