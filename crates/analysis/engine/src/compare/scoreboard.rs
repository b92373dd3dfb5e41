//! Scores a scheduler script against built-in policies on the same jobs. The page runs this in a worker.

use serde::{Deserialize, Serialize};
use switchyard_format::count;
use switchyard_inputs::{Error, Session};
use switchyard_model::{JobId, SimTime};
use switchyard_runs::recorded::Waits;
use switchyard_runs::terms::Mismatch;
pub use switchyard_scheduler::CustomError;
use switchyard_scheduler::{Policy, ReplayError};
use switchyard_settings::Variant;

use super::{Compare, Keep, Plan, Runs, Subject};
use crate::executor::in_order;
use crate::metric::Metric;
use crate::runner::{Arm, Wanted};
use crate::trial::Trial;

/// The columns of the scoreboard.
pub const METRICS: [Metric; 3] = [Metric::MeanWait, Metric::MaxWait, Metric::Utilization];
/// The policies that a script is compared with, and their titles.
pub const RIVALS: [(&str, &str); 3] =
    [("fcfs", "FCFS"), ("easy-machine", "EASY backfill"), ("slurm", "Slurm backfill")];
/// The index of the rival that the headline compares a script with.
pub const BASELINE: usize = 2;

/// The values of the [`METRICS`].
pub type Score = [f64; METRICS.len()];

/// What to score.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The policy with the script. Without one, only the rivals are scored.
    pub policy: Option<Policy>,
    /// The model of time limits, as `--limits` spells it.
    pub limits: String,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Scores {
    pub jobs: usize,
    pub own: Option<Score>,
    pub rivals: Vec<Score>,
    /// Why the script can't be ranked among the rivals, if it can't.
    pub mismatch: Option<Mismatch>,
    pub longest: Option<LongestWait>,
    /// Each job's wait under the script, in seconds.
    pub waits: Vec<f64>,
    /// The warnings about the script, and what it printed.
    pub notes: Vec<String>,
}

/// The job that waits longest under a script.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct LongestWait {
    pub job: JobId,
    pub submit: SimTime,
    /// Its last start.
    pub start: SimTime,
    /// Its wait under the baseline, in seconds.
    pub baseline_wait: f64,
}

/// Scores scripts on the jobs of one run.
pub struct Scorer {
    subject: Subject,
    /// For the limit model that was last asked for: the rivals, and their results.
    known: Option<(String, Compare, Runs)>,
}

impl Scorer {
    pub const fn new(subject: Subject) -> Scorer {
        Scorer { subject, known: None }
    }

    /// # Errors
    /// When the script fails or leaves jobs pending forever, or the jobs can't be replayed.
    pub fn score(&mut self, entry: &Entry) -> Result<Scores, CustomError> {
        self.try_score(entry).map_err(|error| match error {
            Error::Replay(ReplayError::Custom(error)) => error,
            _ => CustomError::new(error.to_string()),
        })
    }

    fn rivals(subject: &Subject, limits: &str) -> Result<(Compare, Runs), Error> {
        let mut compare =
            subject.compare(&Plan { limits: vec![limits.to_owned()], ..Plan::single(RIVALS[0].0) })?;
        let changes = compare.variants[0].job_changes.clone();
        let rival = |(name, _): (&str, _)| Ok(Variant::new(subject.policy(name)?, changes.clone()));
        compare.variants = RIVALS.into_iter().map(rival).collect::<Result<_, Error>>()?;
        let runs =
            compare.run(Keep { replays: true, ..Keep::default() }, &mut in_order, &mut Session::default())?;
        Ok((compare, runs))
    }

    fn try_score(&mut self, entry: &Entry) -> Result<Scores, Error> {
        self.known.take_if(|(limits, ..)| *limits != entry.limits);
        let (_, Compare { experiment, variants, .. }, Runs { trials, footing, .. }) = match &mut self.known {
            Some(known) => &*known,
            unknown => {
                let (compare, runs) = Self::rivals(&self.subject, &entry.limits)?;
                unknown.insert((entry.limits.clone(), compare, runs))
            }
        };
        let score = |trial: &Trial| METRICS.map(|metric| trial.value(metric));
        let baseline = &trials[BASELINE][0];
        let rivals = Scores {
            jobs: baseline.replay.as_ref().map_or(0, |replay| replay.0.jobs.len()),
            rivals: trials.iter().map(|trials| score(&trials[0])).collect(),
            ..Scores::default()
        };
        let Some(policy) = entry.policy.clone() else { return Ok(rivals) };
        let variant = &Variant::new(policy, variants[0].job_changes.clone());
        let arm = Arm::Policy { experiment, variant, workloads: &experiment.replicates, footing };
        let own = arm.trial(0, Wanted { waits: true, replay: true, ..Wanted::default() })?;
        // Waits only cover the jobs that started, so a script that starts nothing would otherwise win.
        if let more @ 1.. = own.summary.never_started.saturating_sub(baseline.summary.never_started) {
            let jobs = count(more as u64, "job");
            let mut error = CustomError::new(format!(
                "{jobs} never started; a script has to start every job that fits, at the latest when the cluster is idle"
            ));
            error.printed = own.script_notes.join("\n");
            return Err(ReplayError::Custom(error).into());
        }
        Ok(Scores {
            waits: own.waits.jobs.iter().map(|(_, wait)| wait.as_secs_f64()).collect(),
            own: Some(score(&own)),
            mismatch: Mismatch::between(&[&baseline.terms], &[&own.terms]),
            longest: LongestWait::of(&own, baseline),
            notes: own.script_notes,
            ..rivals
        })
    }
}

impl LongestWait {
    fn of(own: &Trial, baseline: &Trial) -> Option<LongestWait> {
        let &(job, _) = own.waits.jobs.iter().max_by_key(|(_, wait)| *wait)?;
        let last = own.replay.as_ref()?.1.run.spans.iter().rfind(|span| span.job == job)?;
        let (_, there) =
            Waits::of(&baseline.replay.as_ref()?.1).jobs.into_iter().find(|(other, _)| *other == job)?;
        Some(LongestWait { job, submit: last.submit, start: last.start, baseline_wait: there.as_secs_f64() })
    }
}
