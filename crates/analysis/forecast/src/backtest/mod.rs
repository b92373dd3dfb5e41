//! How good forecasts would have been on a site's own history: at many past moments, rebuild the queue, forecast, and
//! compare with the real starts.
//!
//! `past` is the only code that builds a forecast's input, and it uses nothing that happened after its moment.
//! `calibration` turns the errors of past forecasts into ranges, both here and for a snapshot with a history.

mod calibration;
mod job_log;
mod past;
mod score;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

pub use calibration::{CalibratedRange, REQUIRED_FORECASTS};
pub(crate) use calibration::{Calibration, Calibrator, MOMENTS, Progress};
pub(crate) use job_log::JobLog;
use job_log::LoggedJob;
pub use score::{Guess, Sample, Score};
use switchyard_inputs::site_files::{SiteFiles, dated};
use switchyard_model::{CollectTree, Fleet, JobId, LocalClock, SharedSort, SimDuration, SimTime};
use switchyard_scheduler::Policy;
use switchyard_workload::{Report, Workload, fit_terms, fleet_for};

use super::read::usual_policy;
use super::{ForecastError, Forecaster, Question};

/// How many of the most recently started jobs the naive baseline takes its wait times from.
const RECENT_STARTS: usize = 100;

/// Tests forecasts against the real start times in a cluster's job history.
pub struct Backtest {
    history: Workload,
    log: JobLog,
    /// Caches the past forecasts used for calibration, most of which are the same for nearby test times.
    calibrator: RefCell<Calibrator>,
    /// What is assumed, a sentence each.
    pub assumptions: Vec<String>,
}

/// The forecasts made at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Moment {
    /// One for each job that was pending and eligible.
    pub samples: Vec<Sample>,
    /// How many running jobs were left out because the cluster had no room for them.
    pub unplaced: usize,
}

impl Backtest {
    /// Without nodes in `files`, the cluster is derived from the history.
    pub fn new(mut history: Workload, files: SiteFiles) -> Result<Self, ForecastError> {
        let waits = (0..history.jobs.len()).filter_map(|index| history.recorded(index).wait);
        if waits.max().is_none_or(SimDuration::is_zero) {
            return Err(ForecastError(format!(
                "{} has no job that waited, so there is nothing to test; use sacct output with the Submit and Start columns",
                history.name
            )));
        }
        let mut assumptions = vec![
            "The job history doesn't record priorities, fair share, reservations or nodes that were down, so the forecasts don't account for them. \
             Jobs that were canceled while pending are missing from the queue."
                .to_owned(),
        ];
        if files.fleet.is_none() {
            let sentence = "The cluster's size is derived from the whole history. Add slurm.conf for the real nodes and partitions.";
            assumptions.push(sentence.to_owned());
        }
        let fleet_spec = files.fleet.clone().unwrap_or_else(|| fleet_for(&history));
        let fleet = fleet_spec.build().map_err(ForecastError::of)?;
        let (site, site_notes) = files.site(&fleet, files.fleet.is_none()).map_err(ForecastError::of)?;
        let policy = files.policy.map_or_else(|| usual_policy(false, &mut assumptions), Ok)?;
        let mut report = Report::default();
        fit_terms(&mut history, &fleet, &site, &mut report);
        assumptions.append(&mut report.notes);
        assumptions.extend(site_notes.into_iter().chain(files.notes));
        let policy = dated(policy.without_foresight(), &history);
        let origin = history.origin.as_micros() / 1_000_000;
        let log = JobLog {
            name: Arc::clone(&history.name),
            jobs: LoggedJob::all_of(&history).collect(),
            complete_until: SimTime::MAX,
            fleet_spec,
            fleet: Arc::new(fleet),
            site: Arc::new(site),
            policy,
            clock: LocalClock::new(history.unix_start.unwrap_or(0).saturating_add(origin), 0),
        };
        Ok(Backtest { history, log, calibrator: RefCell::default(), assumptions })
    }

    pub fn history(&self) -> &Workload {
        &self.history
    }

    pub fn fleet(&self) -> &Fleet {
        &self.log.fleet
    }

    pub fn policy(&self) -> &Policy {
        &self.log.policy
    }

    /// The history's own clock. One without dates begins in 1970.
    pub fn clock(&self) -> LocalClock {
        self.log.clock
    }

    /// Evenly spaced moments. They skip the first and last twentieth of the submissions, where a history's queue is incomplete.
    pub fn moments(&self, count: usize) -> Vec<SimTime> {
        let jobs = &self.history.jobs;
        let secs = |index: usize| jobs.get(index).map_or(0, |job| job.spec.submit.as_micros() / 1_000_000);
        let (first, last) = (secs(jobs.len() / 20), secs(jobs.len().saturating_sub(1 + jobs.len() / 20)));
        let moment =
            |step: u64| SimTime::from_secs(first + (last - first) * (2 * step + 1) / (2 * count as u64));
        let mut moments: Vec<SimTime> = (0..count as u64).map(moment).collect();
        moments.dedup();
        moments
    }

    /// Forecasts every job that was pending at time `at`. Only `seed`, `draws` and `effort` are read from `settings`.
    pub fn at(&self, at: SimTime, settings: &Question) -> Result<Moment, ForecastError> {
        let past::Past { live, pending, unplaced } = past::rebuild(&self.log, at);
        let mut moment = Moment { samples: Vec::new(), unplaced };
        if pending.is_empty() {
            return Ok(moment);
        }
        let Question { seed, draws, effort, .. } = *settings;
        let question = Question { seed, draws, effort, rows: usize::MAX, ..Question::default() };
        let live = Arc::new(live);
        let answer = Forecaster::new(Arc::clone(&live))?.answer(&question)?;
        let calibration = loop {
            if let Progress::Done(calibration) = self.calibrator.borrow_mut().step(&self.log, at, &question) {
                break calibration;
            }
        };
        let starts: BTreeMap<JobId, _> = answer.rows.iter().map(|row| (row.job, row.start)).collect_tree();
        let waits = self.recent_waits(at);
        for (spec, job) in live.waiting().zip(pending) {
            let start = starts.get(&job.id);
            let about = start.and_then(|start| start.about.at());
            let range = about.and_then(|about| calibration.range(spec, at, about));
            let after = |percent: usize| {
                let wait = waits.get(waits.len() * percent / 100).or(waits.last());
                (job.submit + wait.copied().unwrap_or_default()).max(at)
            };
            moment.samples.push(Sample {
                job: job.id,
                at,
                started: job.start,
                forecast: Guess { about, latest: start.and_then(|start| start.latest.at()), range },
                naive: Guess {
                    about: Some(after(50)),
                    latest: Some(after(100)),
                    range: range.map(|_| CalibratedRange { p10: after(10), p90: after(90) }),
                },
            });
        }
        Ok(moment)
    }

    /// The waits of the jobs that started last, shortest first.
    fn recent_waits(&self, at: SimTime) -> Vec<SimDuration> {
        let started = self.log.submitted_by(at).iter().filter(|job| job.start <= at);
        let mut started: Vec<_> = started.map(|job| (job.start, job.start.since(job.submit))).collect();
        started.shared_sort();
        let mut waits: Vec<_> = started.iter().rev().take(RECENT_STARTS).map(|(_, wait)| *wait).collect();
        waits.shared_sort();
        waits
    }
}
