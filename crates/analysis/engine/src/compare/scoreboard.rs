//! Scores a scheduler script against built-in policies on the same jobs. The page runs this in a worker.

use serde::{Deserialize, Serialize};
use switchyard_format::count;
use switchyard_inputs::Error;
use switchyard_model::{JobId, SimDuration, SimTime};
pub use switchyard_scheduler::CustomError;
use switchyard_scheduler::{Policy, ReplayError, Run, Span};

use super::{Plan, Subject};
use crate::compare::Compare;
use crate::metric::Metric;
use crate::recorded::Calibration;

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

/// The result of one replay.
#[derive(Debug)]
struct Played {
    jobs: usize,
    score: Score,
    /// Each job with its submit time and its wait.
    waits: Vec<(JobId, SimTime, SimDuration)>,
    run: Run,
    notes: Vec<String>,
}

/// Scores scripts on the jobs of one run.
pub struct Scorer {
    subject: Subject,
    /// For the limit model that was last asked for: the jobs, and the rivals that have been replayed.
    known: Option<(String, Compare, Vec<Played>)>,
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

    fn try_score(&mut self, entry: &Entry) -> Result<Scores, Error> {
        self.known.take_if(|(limits, ..)| *limits != entry.limits);
        let (_, compare, rivals) = match &mut self.known {
            Some(known) => known,
            unknown => {
                let plan = Plan { limits: vec![entry.limits.clone()], ..Plan::single(RIVALS[0].0) };
                unknown.insert((entry.limits.clone(), self.subject.compare(&plan)?, Vec::new()))
            }
        };
        // The script goes first, so that an error in it is reported without delay.
        let own = entry.policy.clone().map(|policy| play(compare, policy)).transpose()?;
        for (name, _) in RIVALS.iter().skip(rivals.len()) {
            rivals.push(play(compare, self.subject.policy(name)?)?);
        }
        let baseline = &rivals[BASELINE];
        let wait_there =
            |job| baseline.waits.iter().find(|(other, ..)| *other == job).map(|(.., wait)| *wait);
        let mut longest = None;
        if let Some(own) = &own {
            // Waits only cover the jobs that started, so a script that starts nothing would otherwise win.
            let more = own.run.never_started.len().saturating_sub(baseline.run.never_started.len());
            if more > 0 {
                let jobs = count(more as u64, "job");
                let mut error = CustomError::new(format!(
                    "{jobs} never started; a script has to start every job that fits, at the latest when the cluster is idle"
                ));
                error.printed = own.notes.join("\n");
                return Err(ReplayError::Custom(error).into());
            }
            longest = own.waits.iter().max_by_key(|(.., wait)| *wait).and_then(|&(job, submit, _)| {
                Some(LongestWait {
                    job,
                    submit,
                    start: own.run.spans.iter().rfind(|span| span.job == job)?.start,
                    baseline_wait: wait_there(job)?.as_secs_f64(),
                })
            });
        }
        Ok(Scores {
            jobs: baseline.jobs,
            waits: own.iter().flat_map(|own| &own.waits).map(|(.., wait)| wait.as_secs_f64()).collect(),
            own: own.as_ref().map(|own| own.score),
            notes: own.map(|own| own.notes).unwrap_or_default(),
            rivals: rivals.iter().map(|rival| rival.score).collect(),
            longest,
        })
    }
}

fn play(Compare { experiment, variants, .. }: &Compare, policy: Policy) -> Result<Played, Error> {
    let variant = switchyard_settings::Variant::new(policy, variants[0].job_changes.clone());
    let (workload, replayed) =
        experiment.replay(&variant, &experiment.replicates[0], &Calibration::default())?;
    let trial = replayed.trial(experiment.slowdown);
    let wait = |span: &Span| (span.job, span.submit, span.start.since(span.submit));
    let waits = replayed.waits().spans.iter().map(wait).collect();
    Ok(Played {
        jobs: workload.jobs.len(),
        score: METRICS.map(|metric| metric.of(&trial).unwrap_or_default()),
        waits,
        notes: trial.script_notes,
        run: replayed.run,
    })
}
