//! A step in which the visitor writes a scheduler script, and how that script is scored.
//!
//! A player only stores scripts. Scoring takes a replay, which the page leaves to a worker.

use std::sync::Arc;

use serde::Deserialize;
use switchyard_engine::compare::Subject;
use switchyard_engine::compare::scoreboard::{Entry, METRICS, RIVALS, Score, Scorer, Scores};
use switchyard_runs::run_source::RunSource;
use switchyard_scheduler::{CustomError, CustomScheduler as _, Script};
use switchyard_sim::{Policies, WorkloadSource};

use super::Phrase;
use super::file::Lab;
use super::player::Player;
use super::view::LabView;

/// The gradebook adds these to the seed of the lab's jobs.
const HIDDEN_SEEDS: [u64; 5] = [1_001, 1_002, 1_003, 1_004, 1_005];

/// The goals for a script. Each is a multiple of what a built-in policy achieves on the same jobs, so it holds for any seed.
#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "challenge"))]
#[serde(deny_unknown_fields)]
pub struct Challenge {
    /// The lines of the script that the editor starts with.
    pub script: Vec<String>,
    /// `true` starts with the visitor's script from an earlier challenge, if there is one.
    #[serde(default)]
    pub keeps_script: bool,
    /// The policy that the goals are relative to: `fcfs`, `easy-machine` or `slurm`.
    #[cfg_attr(feature = "schemars", schemars(extend("pattern" = "^(fcfs|easy-machine|slurm)$", "examples" = ["fcfs"])))]
    pub against: String,
    /// The goal for the mean wait, as a multiple of that under `against`. This or `max_wait` is required.
    #[cfg_attr(feature = "schemars", schemars(extend("exclusiveMinimum" = 0)))]
    pub mean_wait: Option<f64>,
    /// The goal for the maximum wait, as a multiple of that under `against`.
    #[cfg_attr(feature = "schemars", schemars(extend("exclusiveMinimum" = 0)))]
    pub max_wait: Option<f64>,
    /// `true` requires a `schedule` function.
    #[serde(default)]
    pub needs_schedule: bool,
    /// `true` tests that `schedule` backfills without delaying the first pending job.
    #[serde(default)]
    pub needs_reservation: bool,
    /// Hints, revealed one at a time. Backticks mark code.
    #[serde(default)]
    pub hints: Vec<String>,
}

/// A challenge as one visitor meets it.
#[derive(Clone, Debug, PartialEq)]
pub struct Task {
    /// The ID of its step.
    pub step: String,
    pub challenge: Arc<Challenge>,
    /// What the editor shows.
    pub script: Arc<str>,
    /// Whether the visitor has run `script` in this step.
    pub is_own: bool,
}

/// The result of a script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grade {
    pub is_met: bool,
    /// Each goal with its result, or the script's error.
    pub text: String,
    /// The warnings about the script, and what it printed.
    pub notes: Vec<String>,
}

impl Challenge {
    pub(super) fn check(&self, lab: &Lab) -> Result<(), String> {
        let ratios = || self.mean_wait.iter().chain(&self.max_wait);
        let problem = if RIVALS.iter().all(|(name, _)| *name != self.against) {
            format!("\"against\" must be one of {}", RIVALS.map(|(name, _)| name).join(", "))
        } else if ratios().next().is_none() || ratios().any(|ratio| *ratio <= 0.0) {
            "it needs \"mean_wait\" or \"max_wait\", as a number above zero".to_owned()
        } else if !matches!(lab.source().scenario.workload, WorkloadSource::Generate { .. }) {
            "the scenario must generate its jobs, so that scripts can be scored on other seeds".to_owned()
        } else if let Err(error) = Script::compile(&self.starter()) {
            format!("the script has an error: {error}")
        } else {
            return Ok(());
        };
        Err(format!("challenge: {problem}"))
    }

    fn starter(&self) -> String {
        self.script.join("\n")
    }

    /// For each goal, the index of its metric and the most that it may be.
    pub fn bounds(&self, rivals: &[Score]) -> Vec<(usize, f64)> {
        let rival = RIVALS.iter().zip(rivals).find(|((name, _), _)| *name == self.against);
        let ratios = [self.mean_wait, self.max_wait].into_iter().enumerate();
        ratios.filter_map(|(index, ratio)| Some((index, ratio? * rival?.1[index]))).collect()
    }

    /// What to achieve on the jobs that have these scores, such as "a mean wait of at most 20 min".
    pub fn goal(&self, scores: &Scores) -> String {
        let bound = |(index, most): (usize, f64)| {
            format!("a {} of at most {}", METRICS[index].name(), METRICS[index].text(most))
        };
        let bounds: Vec<String> = self.bounds(&scores.rivals).into_iter().map(bound).collect();
        let how = if self.needs_schedule { ", using `schedule`" } else { "" };
        format!("{}{how}", bounds.join(" and "))
    }

    /// How a script fails to keep a reservation, if it has to. This takes two small replays.
    pub fn reservation_mistake(&self, script: &Script) -> Option<String> {
        (self.needs_reservation && script.hooks().schedule).then(|| super::reservation::mistake(script))?
    }

    /// Judges the script that has these scores.
    pub fn grade(&self, script: &Script, scores: &Scores) -> Grade {
        self.grade_with(script, scores, self.reservation_mistake(script).as_deref())
    }

    /// Like `grade`, for a caller that has kept the script's [`Challenge::reservation_mistake`].
    pub fn grade_with(&self, script: &Script, scores: &Scores, mistake: Option<&str>) -> Grade {
        let Some(own) = scores.own else { return Grade { text: "not run".to_owned(), ..Grade::default() } };
        let bounds = self.bounds(&scores.rivals);
        let result = |&(index, most): &(usize, f64)| {
            let metric = METRICS[index];
            format!("{} {} (goal {})", metric.name(), metric.text(own[index]), metric.text(most))
        };
        let lacks_schedule = self.needs_schedule && !script.hooks().schedule;
        let mut results: Vec<String> = bounds.iter().map(result).collect();
        results.extend(lacks_schedule.then(|| "no schedule function".to_owned()));
        results.extend(mistake.map(str::to_owned));
        results
            .extend(scores.mismatch.map(|mismatch| format!("not comparable because {}", mismatch.reason())));
        Grade {
            is_met: !lacks_schedule
                && mistake.is_none()
                && scores.mismatch.is_none()
                && bounds.iter().all(|&(index, most)| own[index] <= most),
            text: results.join(", "),
            notes: scores.notes.clone(),
        }
    }
}

impl Grade {
    pub const fn verdict(&self) -> &'static str {
        if self.is_met { "met" } else { "not met" }
    }
}

/// A script with backfill as it is set at the start of a run, whatever has been done to the run since.
///
/// # Errors
/// When the run's policies are invalid.
pub fn challenge_entry(source: &RunSource, script: &Script) -> Result<Entry, CustomError> {
    let scenario = &source.scenario;
    let policy = Policies::new(&scenario.policies, &scenario.policy)
        .and_then(|policies| policies.for_script(script.text(), policies.first().backfill))
        .map_err(|error| CustomError::new(error.to_string()))?;
    Ok(Entry { policy: Some(policy), limits: "as-given".to_owned() })
}

impl Task {
    /// Scores the script on the jobs that the lab shows.
    pub fn grade(&self, lab: &Lab) -> Grade {
        self.grade_on(lab, &[0])
    }

    /// Scores the script on jobs that the lab never shows. The goals apply to the means over those workloads.
    pub fn grade_on_hidden_seeds(&self, lab: &Lab) -> Grade {
        self.grade_on(lab, &HIDDEN_SEEDS)
    }

    fn grade_on(&self, lab: &Lab, offsets: &[u64]) -> Grade {
        self.try_grade(lab, offsets).unwrap_or_else(|error| Grade {
            is_met: false,
            text: format!("the script failed ({error})"),
            notes: error.printed.lines().map(str::to_owned).collect(),
        })
    }

    fn try_grade(&self, lab: &Lab, offsets: &[u64]) -> Result<Grade, CustomError> {
        let script = Script::compile(&self.script)?;
        let (mut own, mut notes) = (Score::default(), Vec::new());
        let mut rivals = vec![Score::default(); RIVALS.len()];
        for offset in offsets {
            let mut source = lab.source();
            if let WorkloadSource::Generate { seed, .. } = &mut source.scenario.workload {
                *seed = seed.wrapping_add(*offset);
            }
            let scores = Scorer::new(Subject::of(&source)).score(&challenge_entry(&source, &script)?)?;
            let means = [&mut own].into_iter().chain(&mut rivals);
            for (mean, score) in means.zip(scores.own.iter().chain(&scores.rivals)) {
                for (mean, value) in mean.iter_mut().zip(score) {
                    *mean += value / offsets.len() as f64;
                }
            }
            notes = scores.notes;
        }
        Ok(self.challenge.grade(&script, &Scores { own: Some(own), rivals, notes, ..Scores::default() }))
    }
}

impl Lab {
    /// The IDs of the steps that have a challenge.
    pub fn challenge_steps(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter(|step| step.challenge().is_some()).map(|step| &*step.id)
    }
}

impl Player {
    pub(super) fn task(&self) -> Option<Task> {
        let step = self.step();
        let challenge = Arc::clone(step.challenge()?);
        let own = self.scripts.get(self.index)?.as_ref();
        let earlier =
            self.scripts.iter().take(self.index).flatten().last().filter(|_| challenge.keeps_script);
        let script = own.or(earlier).cloned().unwrap_or_else(|| challenge.starter().into());
        Some(Task { step: step.id.clone(), challenge, script, is_own: own.is_some() })
    }
}

impl LabView {
    /// Suggests going on, because the script meets the step's challenge.
    pub fn meet_challenge(&mut self) {
        if let Some(button) =
            self.buttons.last_mut().filter(|button| button.phrase == Some(Phrase::SkipChallenge))
        {
            (button.text, button.phrase, button.is_main) =
                (Phrase::Next.english().to_owned(), Some(Phrase::Next), true);
        }
    }
}
