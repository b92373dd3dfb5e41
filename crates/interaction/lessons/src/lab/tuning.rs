//! A tuning exercise: the student sets policy parameters to meet a wait time goal, which a replay checks.

use std::sync::Arc;

use serde::Deserialize;
use switchyard_model::SimDuration;
use switchyard_scheduler::{Policy, ReplayOptions, replay};
use switchyard_sim::scenario_syntax;
use switchyard_workload::{Recipe, fleet_for};

use super::variable::Unit;
use super::{Adjustment, Control, LabView};

/// Keeps a replay short enough to run between two frames.
const MOST_JOBS: u32 = 500;

#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "tuning"))]
#[serde(deny_unknown_fields)]
pub(super) struct Tuning {
    /// The name of the workload's generator.
    generator: String,
    /// The number of jobs, up to 500.
    #[cfg_attr(feature = "schemars", schemars(range(min = 1, max = 500)))]
    jobs: u32,
    /// The workload's seed.
    seed: u64,
    /// A [named policy](reference/settings.md#policies).
    policy: String,
    /// Pairs of label and options: `["Age", [["off", "PriorityWeightAge=0"], ["default", ""]]]`. The empty option
    /// starts selected.
    settings: Vec<(String, Vec<(String, String)>)>,
    /// The goal.
    #[serde(with = "scenario_syntax::duration")]
    #[cfg_attr(feature = "schemars", schemars(with = "switchyard_sim::schema::Time"))]
    mean_wait_under: SimDuration,
    /// The smallest node count of a large job.
    large_from_nodes: u32,
}

/// The selected options and their results.
#[derive(Clone, Debug)]
pub(super) struct Trial {
    chosen: Vec<usize>,
    /// Mean waits of all, of small and of large jobs, in microseconds.
    waits: [Option<u64>; 3],
}

impl Tuning {
    pub(super) fn check(&self) -> Result<(), String> {
        if !(1..=MOST_JOBS).contains(&self.jobs) {
            return Err(format!("tuning.jobs must be between 1 and {MOST_JOBS}"));
        }
        let mut options = self.settings.iter().flat_map(|(_, options)| options);
        options.try_for_each(|(_, parameters)| self.policy_with(parameters).map(drop))
    }

    fn policy_with(&self, parameters: &str) -> Result<Policy, String> {
        let mut policy = Policy::named(&self.policy).map_err(|error| error.to_string())?;
        for parameter in parameters.split_whitespace() {
            let (key, value) = parameter
                .split_once('=')
                .ok_or_else(|| format!("invalid parameter \"{parameter}\"; expected KEY=VALUE"))?;
            policy.set(key, value).map_err(|error| error.to_string())?;
        }
        policy.check().map_err(|error| error.to_string())?;
        Ok(policy)
    }

    pub(super) fn first_trial(&self) -> Result<Trial, String> {
        let plain =
            self.settings.iter().map(|(_, options)| options.iter().position(|option| option.1.is_empty()));
        self.trial(plain.map(Option::unwrap_or_default).collect())
    }

    /// Reruns the trial with another option, and returns whether that option exists.
    pub(super) fn choose(&self, trial: &mut Trial, setting: usize, option: usize) -> Result<bool, String> {
        let exists = self.settings.get(setting).is_some_and(|(_, options)| option < options.len());
        if exists {
            let mut chosen = trial.chosen.clone();
            chosen[setting] = option;
            *trial = self.trial(chosen)?;
        }
        Ok(exists)
    }

    fn trial(&self, chosen: Vec<usize>) -> Result<Trial, String> {
        let waits = self.waits(&chosen).map_err(|error| error.to_string())?;
        Ok(Trial { chosen, waits })
    }

    fn waits(&self, chosen: &[usize]) -> Result<[Option<u64>; 3], Box<dyn std::error::Error>> {
        let options =
            self.settings.iter().zip(chosen).filter_map(|((_, options), index)| options.get(*index));
        let policy =
            self.policy_with(&options.map(|option| option.1.as_str()).collect::<Vec<_>>().join(" "))?;
        let workload = Recipe::new(self.generator.parse()?, self.jobs, self.seed).generate(None)?;
        let fleet = Arc::new(fleet_for(&workload).build()?);
        let mut sums = [(0u64, 0); 3];
        for span in replay(fleet, &workload.jobs, &policy, ReplayOptions::default())?.spans {
            let job = workload.jobs.iter().find(|job| job.spec.id == span.job);
            let is_large = job.is_some_and(|job| job.spec.shape.parts().0 >= self.large_from_nodes);
            for group in [0, 1 + usize::from(is_large)] {
                sums[group].0 += span.start.since(span.submit).as_micros();
                sums[group].1 += 1;
            }
        }
        Ok(sums.map(|(sum, jobs)| sum.checked_div(jobs)))
    }

    /// The goal in words, and whether it is met.
    pub(super) fn goal(&self, trial: &Trial) -> (String, bool) {
        let bound = self.mean_wait_under.as_micros();
        (format!("Mean wait under {}", self.mean_wait_under), trial.waits[0].is_some_and(|wait| wait < bound))
    }

    /// Adds the settings and their results to the card.
    pub(super) fn add_to(&self, now: &Trial, first: &Trial, view: &mut LabView) {
        for (setting, (label, options)) in self.settings.iter().enumerate() {
            let controls = options.iter().enumerate().map(|(option, (text, _))| Control {
                is_main: now.chosen[setting] == option,
                leads_on: false,
                ..Control::new(text, Adjustment::Tune(setting, option).intent())
            });
            view.settings.push((label.clone(), controls.collect()));
        }
        view.columns = vec!["Your settings".to_owned(), "Defaults".to_owned()];
        view.rows = self.table(now, first);
    }

    /// The mean waits by job size, for the current and the initial settings.
    fn table(&self, now: &Trial, first: &Trial) -> Vec<Vec<String>> {
        let labels = [
            "All jobs".to_owned(),
            "Small jobs".to_owned(),
            format!("Large jobs ({}+ nodes)", self.large_from_nodes),
        ];
        let words =
            |wait: Option<u64>| wait.map_or_else(|| "none".to_owned(), |wait| Unit::Duration.words(wait));
        let waits = now.waits.into_iter().zip(first.waits);
        labels
            .into_iter()
            .zip(waits)
            .map(|(label, (now, first))| vec![label, words(now), words(first)])
            .collect()
    }
}
