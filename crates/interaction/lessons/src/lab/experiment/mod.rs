//! Experiments: goals that the student meets in a scene, by choosing settings before a run or by acting during it.
//!
//! An experiment is played as three steps, one for each [`Stage`]. Every choice becomes a command to the lab's own world,
//! so links and submissions replay it like any other step.

mod play;
#[cfg(test)]
mod tests;
mod trial;
mod view;

use std::sync::Arc;

use serde::Deserialize;
use switchyard_actions::operations::Check;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::Scene;
use switchyard_model::SimDuration;

pub(super) use self::play::{Attempt, TRY_AGAIN};
pub use self::view::{ExperimentView, Gauge};
use super::activity::Activity;
use super::file::Step;
use super::{Condition, Lab, Text, Variable};

/// The time of an alert is found within one frame, so the run has to be short.
const LONGEST_WITH_CHECK: SimDuration = SimDuration::from_secs(900);
const MOST_SETTINGS: usize = 4;
const MOST_OPTIONS: usize = 8;
const MOST_GOALS: usize = 6;

#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "experiment"))]
#[serde(deny_unknown_fields)]
pub(super) struct Experiment {
    /// Up to 4 pairs of a name and its 2 to 8 options. The first option is the default.
    #[serde(default)]
    settings: Vec<(String, Vec<SettingOption>)>,
    /// A policy for each combination of options, in order, with the last setting changing fastest.
    #[serde(default)]
    policies: Vec<String>,
    /// Up to 6 goals, which are judged when the run ends.
    goals: Vec<Target>,
    /// Pairs of object and label, for the run and the verdict.
    #[serde(default)]
    point: Vec<(Thing, Text)>,
    /// The caption during the run.
    running: Text,
    /// The caption once the chosen `check` has failed.
    alerted: Option<Text>,
    /// The caption when every goal is met.
    met: Text,
}

#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
struct SettingOption {
    /// The label.
    text: String,
    /// The intents to run when the run starts.
    #[serde(default, rename = "do")]
    #[cfg_attr(feature = "schemars", schemars(with = "Vec<super::intents::LabIntent>"))]
    intents: Vec<Intent>,
    /// A health check that runs every 15 seconds. The other settings' intents wait until it fails.
    check: Option<Check>,
    /// The caption when a try with this option misses a goal.
    missed: Option<Text>,
}

#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
struct Target {
    /// The label, in which `{limit}` stands for the first value in `when`.
    text: String,
    /// The condition to meet. Without one, the row only shows its metric.
    when: Option<Condition>,
    /// The metric to show beside the label.
    shows: Option<Variable>,
    /// The caption when this is the first goal that is missed.
    missed: Option<Text>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    Setup,
    Run,
    Verdict,
}

/// The scenes that can describe a lab's own run.
#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub(super) enum LabScene {
    Operations,
    Quotas,
}

impl From<LabScene> for Scene {
    fn from(scene: LabScene) -> Scene {
        match scene {
            LabScene::Operations => Scene::Operations,
            LabScene::Quotas => Scene::Quotas,
        }
    }
}

impl Experiment {
    fn options(&self) -> impl Iterator<Item = &SettingOption> {
        self.settings.iter().flat_map(|(_, options)| options)
    }

    fn check(&self, step: &Step, is_last: bool) -> Result<(), &'static str> {
        let run = step.run.as_ref().ok_or("an \"experiment\" needs a \"run\" in the same step")?;
        let sizes = || self.settings.iter().map(|(_, options)| options.len());
        let has_check = self.options().any(|option| option.check.is_some());
        Err(
            if is_last || !(step.activities.is_empty() && step.answers.is_empty() && step.buttons.is_empty())
            {
                "an \"experiment\" can't come last, or share its step with answers, buttons or another activity"
            } else if self.settings.len() > MOST_SETTINGS
                || sizes().any(|size| !(2..=MOST_OPTIONS).contains(&size))
            {
                "an \"experiment\" can have up to 4 settings, with 2 to 8 options each"
            } else if self.settings.is_empty() != run.free {
                "an \"experiment\" needs either \"settings\" or a run with \"free\": true"
            } else if !self.policies.is_empty() && self.policies.len() != sizes().product::<usize>() {
                "\"policies\" needs one entry for each combination of options"
            } else if self.goals.len() > MOST_GOALS || self.goals.iter().all(|goal| goal.when.is_none()) {
                "an \"experiment\" needs 1 to 6 goals, and at least one with \"when\""
            } else if self.goals.iter().any(|goal| goal.when.is_some() != goal.missed.is_some()) {
                "a goal needs both \"when\" and \"missed\", or neither"
            } else if has_check && (run.until.is_some() || run.lasts > LONGEST_WITH_CHECK) {
                "with a \"check\", the run can't have \"until\" or last over 15 minutes"
            } else {
                return Ok(());
            },
        )
    }
}

impl Lab {
    /// Follows each step that has an experiment with the steps for its run and its verdict.
    pub(super) fn expand_experiments(&mut self) -> Result<(), String> {
        let count = self.steps.len();
        for (index, mut setup) in std::mem::take(&mut self.steps).into_iter().enumerate() {
            let Some(spec) = setup.experiment.take().map(Arc::new) else {
                self.steps.push(setup);
                continue;
            };
            spec.check(&setup, index + 1 == count).map_err(|problem| setup.error(problem))?;
            let activities = |stage| vec![Activity::Experiment(Arc::clone(&spec), stage)];
            let later = |suffix: &str, text: &Text, stage| {
                let mut step = Step::default();
                (step.id, step.text) = (format!("{}-{suffix}", setup.id), text.clone());
                (step.diagram, step.sides, step.frame) =
                    (setup.diagram.clone(), setup.sides.clone(), setup.frame);
                (step.activities, step.point, step.number) =
                    (activities(stage), spec.point.clone(), setup.number);
                step
            };
            let mut run = later("run", &spec.running, Stage::Run);
            let mut verdict = later("result", &spec.met, Stage::Verdict);
            run.run = setup.run.take();
            (verdict.then, verdict.branches) = (setup.then.take(), std::mem::take(&mut setup.branches));
            setup.activities = activities(Stage::Setup);
            self.steps.extend([setup, run, verdict]);
        }
        Ok(())
    }
}

impl Step {
    pub(super) fn stage(&self) -> Option<Stage> {
        let [Activity::Experiment(_, stage)] = self.activities[..] else { return None };
        Some(stage)
    }

    /// Every intent that the step, its answers, its buttons and its experiment can send.
    pub(super) fn all_intents(&self) -> impl Iterator<Item = &Intent> {
        let options = match &self.activities[..] {
            [Activity::Experiment(spec, Stage::Setup)] => Some(spec.options()),
            _ => None,
        };
        let of_buttons = self.answers.iter().chain(&self.buttons).flat_map(|button| &button.intents);
        of_buttons
            .chain(&self.intents)
            .chain(options.into_iter().flatten().flat_map(|option| &option.intents))
    }
}
