//! Turns a simulated start into an 80% range, based on how far off the forecasts of the previous 60 days were.
//!
//! 1. Forecast the queue at 48 moments spread over the previous 60 days, with one sample of runtimes each. Large
//!    clusters use as few as 8 moments to limit the work, and `--effort` raises that limit. If the queues were short,
//!    up to 144 moments are used.
//! 2. Score each of those forecasts as *r* = (*y* + *c*) / (*p* + *a* + *c*). Here *y* is the real remaining wait, *p*
//!    the forecast remaining wait, *a* the time already waited, and *c* is 10 minutes. At least 100 of the jobs must
//!    have started since.
//! 3. Take the 10th and 90th percentiles of *r*. A job that is still pending gives only a lower bound for its score, so
//!    these are Kaplan–Meier estimates. Dropping such jobs would drop the longest waits. If a percentile isn't reached,
//!    the highest score is used.
//! 4. For each percentile *q*, a job's remaining wait is *q* × (*p* + *a* + *c*) − *c*, or zero if that is negative.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobSpec, SimDuration, SimTime};

use super::job_log::{JobLog, ascending};
use super::past;
use crate::answer::Findings;
use crate::budget::Budget;
use crate::change::Case;
use crate::forecaster::pending_jobs;
use crate::play::{never_starting, play};
use crate::words::{counted, grouped};
use crate::{ForecastError, LiveCluster, Question};

/// How far back calibration looks for past forecasts.
pub(super) const WINDOW: SimDuration = SimDuration::from_secs(60 * 86_400);
/// A range needs this many past forecasts whose jobs have started.
pub const REQUIRED_FORECASTS: usize = 100;
/// Seconds added to both the real and the predicted wait, so that very short waits don't produce huge ratios.
const SMOOTHING_SECS: u64 = 600;
/// Scores are in millionths.
const ONE: u64 = 1_000_000;

/// Past forecasts are made at multiples of this interval. Doubling it never gives whole days, so even a coarser spacing covers
/// all times of day.
const GRID_SECS: u64 = 2_800;
/// The widest spacing of past forecasts is `GRID_SECS` times 2 to this power, which is longer than `WINDOW`.
const COARSEST: u32 = 11;
/// The number of past times at which to forecast the queue, unless the work budget is spent first.
pub(crate) const MOMENTS: usize = 48;
/// The minimum number of past times at which to forecast the queue, even if the work budget is spent.
const MIN_MOMENTS: usize = 8;
/// The work budget for all past forecasts together, in the units of [`switchyard_scheduler::Work`].
const WORK: u64 = 400_000_000;
/// Multiplies `MOMENTS` and `WORK` while fewer than twice `REQUIRED_FORECASTS` forecasts have been scored.
const IF_SCARCE: usize = 3;
/// What it costs to rebuild the queue, for each job in the log and each node.
const REBUILDING: u64 = 30;

/// The 10th and 90th percentiles of a job's start. Together they are the 80% range, and `p90` alone is the 90% bound.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CalibratedRange {
    pub p10: SimTime,
    pub p90: SimTime,
}

impl CalibratedRange {
    /// Formats `p10` rounded down to a minute, and `p90` rounded up.
    pub fn ends(self, live: &LiveCluster) -> [String; 2] {
        let first = if self.p10 <= live.initial.at { "now".to_owned() } else { live.time(self.p10) };
        [first, live.time(self.p90 + SimDuration::from_micros(59_999_999))]
    }

    /// Formats the range, as in `14:05 to Wed 09:30`.
    pub fn words(self, live: &LiveCluster) -> String {
        self.ends(live).join(" to ")
    }

    /// The rest of a sentence that starts with "Job 4711".
    pub fn sentence(self, live: &LiveCluster) -> String {
        let [first, last] = self.ends(live);
        format!("has a 90% chance of starting by {last} (80% range: {first} to {last})")
    }
}

/// The distribution of the errors of past forecasts, which turns a simulated start time into a range.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Calibration {
    /// The number of past forecasts whose jobs have started.
    pub(crate) scored: usize,
    /// The 10th and 90th percentiles of the scores, if there are enough.
    quantiles: Option<[u64; 2]>,
}

impl Calibration {
    /// The range for a job that is pending `at`, and that the simulation starts at `about`.
    pub(crate) fn range(&self, spec: &JobSpec, at: SimTime, about: SimTime) -> Option<CalibratedRange> {
        let [low, high] = self.quantiles?.map(|score| score.saturating_mul(scale(spec, about)));
        let after =
            |secs: u64| at + SimDuration::from_secs(1).saturating_mul(secs.saturating_sub(SMOOTHING_SECS));
        Some(CalibratedRange { p10: after(low / ONE), p90: after(high.div_ceil(ONE)) })
    }

    pub(crate) const fn has_ranges(&self) -> bool {
        self.quantiles.is_some()
    }

    pub(crate) fn sentence(&self) -> String {
        if self.has_ranges() {
            return format!(
                "The 80% range and the 90% bound allow for later submissions. They are calibrated on the errors of {} \
                 replayed from this cluster's history.",
                counted(self.scored, "forecast")
            );
        }
        format!(
            "There is too little history for a calibrated range. It needs {REQUIRED_FORECASTS} past forecasts from the \
             last 60 days to check against real starts, and this history provides {}.",
            grouped(self.scored)
        )
    }
}

/// A score's denominator. The time waited and the predicted remaining wait add up to the predicted total wait.
fn scale(spec: &JobSpec, about: SimTime) -> u64 {
    secs(about.since(spec.submit.max(spec.terms.begin))) + SMOOTHING_SECS
}

const fn secs(duration: SimDuration) -> u64 {
    duration.as_micros() / 1_000_000
}

/// The forecasts that were made at one past moment.
#[derive(Debug, Default)]
struct PastForecasts {
    /// Each pending job's [`scale`] and real start time, which may be later than the time of the forecast being calibrated.
    jobs: Vec<(u64, SimTime)>,
    work: u64,
}

pub(crate) enum Progress {
    /// Calibration is in progress, with this many past moments forecast so far.
    Working(usize),
    Done(Calibration),
}

/// Makes the past forecasts one at a time, and caches them for later calibrations on the same job log.
#[derive(Debug, Default)]
pub(crate) struct Calibrator {
    /// The seed, run and effort of the kept forecasts.
    setting: (u64, usize, u32),
    kept: BTreeMap<SimTime, PastForecasts>,
}

impl Calibrator {
    /// Forecasts the queue at one more past time, or returns the calibration once there are enough forecasts. Only `seed`,
    /// `draws` and `effort` are read from `settings`.
    pub(crate) fn step(&mut self, log: &JobLog, now: SimTime, settings: &Question) -> Progress {
        // One run with sampled runtimes stands in for the median of many. In run 0, every job runs to its time limit.
        let setting = (settings.seed, usize::from(settings.draws != Some(0)), settings.effort.max(1));
        if std::mem::replace(&mut self.setting, setting) != setting {
            self.kept.clear();
        }
        let (mut scores, mut scored, mut work) = (Vec::new(), 0, 0);
        for (done, at) in moments(log, now).into_iter().enumerate() {
            let stretch = if scored < 2 * REQUIRED_FORECASTS { IF_SCARCE } else { 1 };
            let is_spent = work >= WORK * u64::from(setting.2) * stretch as u64;
            if done >= MOMENTS * stretch || done >= MIN_MOMENTS && is_spent {
                break;
            }
            let Some(forecasts) = self.kept.get(&at) else {
                // A past queue that can't be simulated gives no scores. It must not prevent today's forecast.
                self.kept.insert(at, forecast(log, at, setting).unwrap_or_default());
                return Progress::Working(done + 1);
            };
            for &(scale, start) in &forecasts.jobs {
                let real = secs(start.min(now).since(at));
                scores.push(Score { ratio: (real + SMOOTHING_SECS) * ONE / scale, is_censored: start > now });
                scored += usize::from(start <= now);
            }
            work += forecasts.work;
        }
        let quantiles = (scored >= REQUIRED_FORECASTS).then(|| kaplan_meier(&scores, [0.1, 0.9]));
        Progress::Done(Calibration { scored, quantiles })
    }
}

/// The past times at which to forecast the queue. The list starts with widely spaced times and keeps halving the spacing, so
/// that any prefix is spread over the whole calibration window.
fn moments(log: &JobLog, now: SimTime) -> Vec<SimTime> {
    // The queue is incomplete at the beginning of a log.
    let submitted = log.submitted_by(now);
    let Some(warmed_up) = submitted.get(submitted.len() / 20).map(|job| job.submit) else {
        return Vec::new();
    };
    let in_secs = |at: SimTime| secs(at.since(SimTime::ZERO));
    let first = in_secs(warmed_up).max(in_secs(now).saturating_sub(secs(WINDOW))).div_ceil(GRID_SECS);
    let end = in_secs(now.min(log.complete_until)).div_ceil(GRID_SECS);
    let mut moments = Vec::new();
    for grid in (0..=COARSEST).rev() {
        let steps = (first..end).rev().filter(|step| step.trailing_zeros().min(COARSEST) == grid);
        moments.extend(steps.map(|step| SimTime::from_secs(step * GRID_SECS)));
    }
    moments
}

fn forecast(
    log: &JobLog,
    at: SimTime,
    (seed, run, effort): (u64, usize, u32),
) -> Result<PastForecasts, ForecastError> {
    let past::Past { live, pending, .. } = past::rebuild(log, at);
    let work = REBUILDING * (log.submitted_by(at).len() + log.fleet.nodes().len()) as u64;
    if pending.is_empty() {
        return Ok(PastForecasts { jobs: Vec::new(), work });
    }
    let (queue, case, question) = (pending_jobs(&live)?, Case::unchanged(&live), Question::default());
    let never = never_starting(&live, &case)?;
    let runs = [play(&live, (&case, &never), (seed, run), Budget::new(&live, effort), None)?];
    let findings = Findings::new(&live, &queue, &runs, &question);
    let jobs = live
        .waiting()
        .zip(pending)
        .filter_map(|(spec, job)| Some((scale(spec, findings.range(spec.id).about.at()?), job.start)));
    Ok(PastForecasts { jobs: jobs.collect(), work: work + runs[0].spent })
}

#[derive(Clone, Copy)]
struct Score {
    ratio: u64,
    /// Whether the job is still pending, so that its real score is higher.
    is_censored: bool,
}

/// For each share, the lowest score at which the Kaplan-Meier estimate reaches it, or else the highest score.
fn kaplan_meier(scores: &[Score], shares: [f64; 2]) -> [u64; 2] {
    let (mut found, mut highest, mut surviving) = ([None; 2], 0, 1.0);
    // On a tie, a censored score sorts last, because its real value is higher.
    let order = ascending(scores.iter().map(|score| score.ratio * 2 + u64::from(score.is_censored)));
    for (at_risk, index) in (1..=scores.len()).rev().zip(order) {
        highest = scores[index].ratio;
        if !scores[index].is_censored {
            surviving *= 1.0 - 1.0 / at_risk as f64;
        }
        for (quantile, share) in found.iter_mut().zip(shares) {
            if 1.0 - surviving >= share - 1e-9 {
                quantile.get_or_insert(highest);
            }
        }
    }
    found.map(|quantile| quantile.unwrap_or(highest))
}

#[cfg(test)]
mod tests {
    use switchyard_model::{JobId, Resources, Shape};

    use super::*;

    /// A negative number stands for a censored score.
    fn quantiles(scores: &[i64], shares: [f64; 2]) -> [u64; 2] {
        let score = |value: &i64| Score { ratio: value.unsigned_abs(), is_censored: *value < 0 };
        kaplan_meier(&scores.iter().map(score).collect::<Vec<_>>(), shares)
    }

    #[test]
    fn without_censoring_the_quantiles_are_the_nearest_ranks() {
        assert_eq!(quantiles(&[7, 3, 10, 1, 5, 2, 9, 4, 8, 6], [0.1, 0.9]), [1, 9]);
    }

    #[test]
    fn censored_scores_pass_their_weight_on_to_higher_ones() {
        // score      1     2     2+    3+   4      5      6+
        // at risk    7     6     5     4    3      2      1
        // surviving  6/7   5/7              10/21  5/21
        // reached    0.14  0.29             0.52   0.76
        let scores = [4, -2, 1, -6, 2, 5, -3];
        assert_eq!(quantiles(&scores, [0.14, 0.15]), [1, 2]);
        assert_eq!(quantiles(&scores, [0.28, 0.29]), [2, 4]);
        assert_eq!(quantiles(&scores, [0.52, 0.53]), [4, 5]);
        assert_eq!(quantiles(&scores, [0.76, 0.77]), [5, 6]);
    }

    #[test]
    fn a_range_scales_with_the_wait_so_far_plus_the_predicted_wait() {
        let at = SimTime::from_secs;
        let shape = Shape::Tasks { tasks: 1, per_task: Resources::cpus(1) };
        let spec = JobSpec::new(JobId(1), at(1_000), SimDuration::from_secs(60), shape);
        // The job has waited 1,000 s and is predicted to wait 2,400 s more, so the scale is 4,000 s.
        let range = |quantiles| Calibration { scored: 100, quantiles }.range(&spec, at(2_000), at(4_400));
        assert_eq!(
            range(Some([ONE / 4, 3 * ONE])),
            Some(CalibratedRange { p10: at(2_400), p90: at(13_400) })
        );
        assert_eq!(range(Some([ONE / 10, ONE])), Some(CalibratedRange { p10: at(2_000), p90: at(5_400) }));
        assert_eq!(range(None), None);
    }
}
