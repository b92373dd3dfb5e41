//! How close guesses came to the real starts.
//!
//! # What is scored
//!
//! The *naive guess* is that a job waits as long as the median of the last 100 jobs that started, and no longer
//! than the longest of them. Its range runs from the 10th to the 90th percentile of their waits. It is never
//! earlier than the moment itself.
//!
//! A job counts once for each moment at which it is pending, so long waits weigh more. Both scores cover only the
//! jobs for which the forecast gave a time. It gives none if the job can't start on the simulated cluster, lies
//! beyond the end of the forecast, or has been pending for five minutes although it could start immediately.
//!
//! In JSON, `forecast` and `naive` each have the fields of a score, and `with_range` counts the jobs that have a
//! range.

use serde::Serialize;
use switchyard_model::{JobId, SharedSort, SimTime};

use super::CalibratedRange;

/// One pending job at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sample {
    pub job: JobId,
    pub at: SimTime,
    /// The job's real start time.
    pub started: SimTime,
    pub forecast: Guess,
    pub naive: Guess,
}

/// A job's expected start, its latest start and its 80% range, where there is one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Guess {
    pub about: Option<SimTime>,
    pub latest: Option<SimTime>,
    pub range: Option<CalibratedRange>,
}

/// The accuracy of a set of guesses. Errors are in seconds, and shares are fractions from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Score {
    pub median_error_secs: u64,
    pub mean_error_secs: u64,
    pub p90_error_secs: u64,
    /// The median of the expected start minus the real one. It is negative if guesses are early.
    pub bias_secs: i64,
    pub within_15_minutes: f64,
    pub within_an_hour: f64,
    /// The fraction of jobs that started by their predicted latest start. A job without a latest start counts as a miss.
    pub latest_held: f64,
    /// The median time from the moment of the guess to its latest start. A bound holds more easily if it is far away.
    pub median_latest_secs: u64,
    /// How often the job started within its 80% range. This and the next three cover only the guesses with a range.
    pub range_held: Option<f64>,
    pub median_range_secs: Option<u64>,
    /// How often the job started by its 90% bound.
    pub p90_held: Option<f64>,
    /// The median time from the moment of the guess to its 90% bound.
    pub median_p90_secs: Option<u64>,
}

impl Score {
    /// The scores of the forecast and of the naive guess, both on the samples for which the forecast gave a time.
    pub fn of(samples: &[Sample]) -> Option<[Score; 2]> {
        let answered: Vec<&Sample> =
            samples.iter().filter(|sample| sample.forecast.about.is_some()).collect();
        Some([
            Score::of_one(&answered, |sample| sample.forecast)?,
            Score::of_one(&answered, |sample| sample.naive)?,
        ])
    }

    fn of_one(samples: &[&Sample], guess: fn(&Sample) -> Guess) -> Option<Score> {
        let secs = |time: SimTime| (time.as_micros() / 1_000_000) as i64;
        let mut signed: Vec<i64> =
            samples.iter().filter_map(|one| Some(secs(guess(one).about?) - secs(one.started))).collect();
        let mut errors: Vec<u64> = signed.iter().map(|error| error.unsigned_abs()).collect();
        let mut bounds: Vec<u64> =
            samples.iter().filter_map(|one| Some(secs(guess(one).latest?).abs_diff(secs(one.at)))).collect();
        let share = |count: usize| count as f64 / samples.len() as f64;
        let held = samples.iter().filter(|one| guess(one).latest.is_some_and(|latest| one.started <= latest));
        let ranged: Vec<_> = samples.iter().filter_map(|one| Some((*one, guess(one).range?))).collect();
        let share_of_ranged = |holds: fn(SimTime, CalibratedRange) -> bool| {
            let count = ranged.iter().filter(|(one, range)| holds(one.started, *range)).count();
            (!ranged.is_empty()).then(|| count as f64 / ranged.len() as f64)
        };
        let (mut widths, mut distances): (Vec<u64>, Vec<u64>) = ranged
            .iter()
            .map(|(one, range)| [range.p10, one.at].map(|from| secs(range.p90).abs_diff(secs(from))))
            .map(|[width, distance]| (width, distance))
            .unzip();
        Some(Score {
            median_error_secs: percentile(&mut errors, 50)?,
            mean_error_secs: errors.iter().sum::<u64>() / errors.len() as u64,
            p90_error_secs: percentile(&mut errors, 90)?,
            bias_secs: percentile(&mut signed, 50)?,
            within_15_minutes: share(errors.iter().filter(|error| **error <= 900).count()),
            within_an_hour: share(errors.iter().filter(|error| **error <= 3_600).count()),
            latest_held: share(held.count()),
            median_latest_secs: percentile(&mut bounds, 50).unwrap_or(0),
            range_held: share_of_ranged(|started, range| (range.p10..=range.p90).contains(&started)),
            median_range_secs: percentile(&mut widths, 50),
            p90_held: share_of_ranged(|started, range| started <= range.p90),
            median_p90_secs: percentile(&mut distances, 50),
        })
    }
}

/// A percentile of `values`, by the nearest-rank method.
fn percentile<T: Ord + Copy>(values: &mut [T], percent: usize) -> Option<T> {
    values.shared_sort();
    values.get((values.len() * percent).div_ceil(100).checked_sub(1)?).copied()
}
