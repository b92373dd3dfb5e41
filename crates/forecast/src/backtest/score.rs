//! How close guesses came to the real starts.

use serde::Serialize;
use switchyard_model::{JobId, SimTime};

/// One pending job at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Sample {
    pub job: JobId,
    pub at: SimTime,
    /// When it really started.
    pub started: SimTime,
    pub forecast: Guess,
    pub naive: Guess,
}

/// A job's expected start and its latest start, where there is one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Guess {
    pub about: Option<SimTime>,
    pub latest: Option<SimTime>,
}

/// Errors are in seconds, and shares are fractions from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Score {
    pub median_error_secs: u64,
    pub mean_error_secs: u64,
    pub p90_error_secs: u64,
    /// The median of the expected start minus the real one. It is negative if guesses are early.
    pub bias_secs: i64,
    pub within_15_minutes: f64,
    pub within_an_hour: f64,
    /// How often the job started no later than the latest start. A guess without one counts as a miss.
    pub latest_held: f64,
    /// The median time from the moment of the guess to its latest start. A bound holds more easily if it is far away.
    pub median_latest_secs: u64,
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
        Some(Score {
            median_error_secs: percentile(&mut errors, 50)?,
            mean_error_secs: errors.iter().sum::<u64>() / errors.len() as u64,
            p90_error_secs: percentile(&mut errors, 90)?,
            bias_secs: percentile(&mut signed, 50)?,
            within_15_minutes: share(errors.iter().filter(|error| **error <= 900).count()),
            within_an_hour: share(errors.iter().filter(|error| **error <= 3_600).count()),
            latest_held: share(held.count()),
            median_latest_secs: percentile(&mut bounds, 50).unwrap_or(0),
        })
    }
}

/// By nearest rank.
fn percentile<T: Ord + Copy>(values: &mut [T], percent: usize) -> Option<T> {
    values.sort();
    values.get((values.len() * percent).div_ceil(100).checked_sub(1)?).copied()
}
