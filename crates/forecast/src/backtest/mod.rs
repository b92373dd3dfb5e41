//! How good forecasts would have been on a site's own history: at many past moments, rebuild the queue, forecast, and
//! compare with the real starts.
//!
//! [`past`] is the only code that builds a forecast's input, and it uses nothing that happened after its moment.

mod past;
mod score;

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_experiment::site_files::{SiteFiles, dated};
use switchyard_model::{Fleet, FleetSpec, JobId, LocalClock, SimDuration, SimTime, Site};
use switchyard_scheduler::Policy;
use switchyard_workload::{Report, Workload, fit_terms, fleet_for};

use super::read::usual_policy;
use super::{Forecaster, NowError, Question, Step};

pub use score::{Guess, Sample, Score};

/// The naive guess looks at the waits of this many jobs that started last.
const RECENT_STARTS: usize = 100;

/// A history of jobs on its cluster.
pub struct Backtest {
    history: Workload,
    fleet_spec: FleetSpec,
    fleet: Arc<Fleet>,
    site: Arc<Site>,
    policy: Policy,
    /// What is assumed, a sentence each.
    pub assumptions: Vec<String>,
}

/// The forecasts made at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Moment {
    /// One for each job that was pending and eligible.
    pub samples: Vec<Sample>,
    /// How many running jobs were left out because the cluster had no room for them.
    pub unplaced: usize,
}

impl Backtest {
    /// Without nodes in `files`, the cluster is derived from the history.
    pub fn new(mut history: Workload, files: SiteFiles) -> Result<Self, NowError> {
        let waits = (0..history.jobs.len()).filter_map(|index| history.recorded(index).wait);
        if waits.max().is_none_or(SimDuration::is_zero) {
            return Err(NowError(format!(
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
        let fleet = fleet_spec.build().map_err(NowError::of)?;
        let (site, site_notes) = files.site(&fleet, files.fleet.is_none()).map_err(NowError::of)?;
        let policy = files.policy.map_or_else(|| usual_policy(false, &mut assumptions), Ok)?;
        let mut report = Report::default();
        fit_terms(&mut history, &fleet, &site, &mut report);
        assumptions.append(&mut report.notes);
        assumptions.extend(site_notes.into_iter().chain(files.notes));
        let policy = dated(policy.without_foresight(), &history);
        Ok(Backtest {
            history,
            fleet_spec,
            fleet: Arc::new(fleet),
            site: Arc::new(site),
            policy,
            assumptions,
        })
    }

    pub fn history(&self) -> &Workload {
        &self.history
    }

    pub fn fleet(&self) -> &Fleet {
        &self.fleet
    }

    pub fn policy(&self) -> &Policy {
        &self.policy
    }

    /// The history's own clock. One without dates begins in 1970.
    pub fn clock(&self) -> LocalClock {
        let origin = self.history.origin.as_micros() / 1_000_000;
        LocalClock::new(self.history.unix_start.unwrap_or(0).saturating_add(origin), 0)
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

    /// Forecasts every pending job at one moment. Of `settings`, the seed, draws and effort count.
    pub fn at(&self, at: SimTime, settings: &Question) -> Result<Moment, NowError> {
        let past = past::rebuild(self, at);
        let mut moment = Moment { samples: Vec::new(), unplaced: past.unplaced };
        let submits: BTreeMap<JobId, SimTime> =
            past.live.waiting().map(|spec| (spec.id, spec.submit)).collect();
        if submits.is_empty() {
            return Ok(moment);
        }
        let Question { seed, draws, effort, .. } = *settings;
        let question = Question { seed, draws, effort, rows: usize::MAX, ..Question::default() };
        let mut forecaster = Forecaster::new(Arc::new(past.live))?;
        let answer = loop {
            if let Step::Done(answer) = forecaster.step(&question)? {
                break answer;
            }
        };
        let ranges: BTreeMap<JobId, _> = answer.rows.iter().map(|row| (row.job, row.start)).collect();
        let mut waits = past.recent_waits;
        waits.sort();
        let (median, longest) = (waits.get(waits.len() / 2).copied(), waits.last().copied());
        for (index, job) in
            self.history.jobs.iter().enumerate().filter(|(_, job)| submits.contains_key(&job.spec.id))
        {
            let (id, submit, range) = (job.spec.id, job.spec.submit, ranges.get(&job.spec.id));
            let after = |wait: Option<SimDuration>| Some((submit + wait.unwrap_or_default()).max(at));
            moment.samples.push(Sample {
                job: id,
                at,
                started: submit + self.history.recorded(index).wait.unwrap_or_default(),
                forecast: Guess {
                    about: range.and_then(|range| range.about.at()),
                    latest: range.and_then(|range| range.latest.at()),
                },
                naive: Guess { about: after(median), latest: after(longest) },
            });
        }
        Ok(moment)
    }
}
