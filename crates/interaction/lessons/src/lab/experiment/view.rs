//! Adds an experiment's settings, goals and verdict to the lab's card.

use switchyard_controls::intent::LabIntent;
use switchyard_model::SimTime;
use switchyard_sim::World;

use super::play::Alert;
use super::{Experiment, Stage, TRY_AGAIN, Target};
use crate::lab::variable::Facts;
use crate::lab::{Condition, Control, LabView, Phrase, Player, Unit, Variable, place_piece};

#[derive(Clone, Debug, PartialEq)]
pub struct ExperimentView {
    pub stage: Stage,
    /// Whether the student is acting with the scene's own controls.
    pub is_hands_on: bool,
    pub gauges: Vec<Gauge>,
    /// Every gauge as the run left it, for the command's table. In `gauges`, a metric may be from a pause instead.
    pub results: Vec<Gauge>,
    /// The time that the gauges describe.
    at: SimTime,
}

/// A goal, or just a metric that helps to explain the result.
#[derive(Clone, Debug, PartialEq)]
pub struct Gauge {
    pub label: String,
    pub is_goal: bool,
    /// `None` until the run has been judged.
    pub is_met: Option<bool>,
    pub value: String,
    /// The value on the other side, if there are two.
    pub baseline: String,
    /// The value as a percentage of the goal's limit.
    pub percent: Option<u64>,
    metric: Option<Variable>,
}

fn value_text(metric: Option<&Variable>, facts: Facts<'_>) -> String {
    match metric.and_then(|metric| Some((metric.unit, metric.value(facts)?))) {
        // Rounding to minutes would show a short time as having reached its limit too soon.
        Some((Unit::Duration, micros @ ..600_000_000)) => format!("{} s", micros / 1_000_000),
        Some((unit, value)) => unit.words(value),
        None => String::new(),
    }
}

impl Target {
    fn gauge(&self, stage: Stage, facts: Facts<'_>) -> Gauge {
        let metric = self.shows.as_ref().filter(|_| stage != Stage::Setup);
        let value = metric.and_then(|metric| metric.value(facts)).unwrap_or(0);
        let limit =
            self.when.as_ref().zip(self.shows.as_ref()).and_then(|(when, shown)| when.limit_of(shown));
        let label = self
            .when
            .as_ref()
            .and_then(Condition::limit_in_words)
            .map(|limit| self.text.replace("{limit}", &limit));
        Gauge {
            label: label.unwrap_or_else(|| self.text.clone()),
            is_goal: self.when.is_some(),
            is_met: self.when.as_ref().filter(|_| stage == Stage::Verdict).map(|when| when.holds(facts)),
            value: value_text(metric, facts),
            baseline: String::new(),
            percent: limit.and_then(|limit| value.saturating_mul(100).checked_div(limit)),
            metric: metric.cloned(),
        }
    }
}

impl Experiment {
    pub(in crate::lab) fn add_to(&self, stage: Stage, player: &Player, world: &World, view: &mut LabView) {
        let facts = player.facts(world);
        for (setting, ((name, options), choice)) in
            self.settings.iter().zip(&player.attempt.choices).enumerate()
        {
            let controls = options.iter().enumerate().map(|(index, option)| Control {
                is_main: index == *choice,
                ..Control::staying(&option.text, place_piece(setting, index))
            });
            view.settings.push((name.clone(), controls.collect()));
        }
        let goals = self.goals.iter().filter(|goal| goal.when.is_some() || stage != Stage::Setup);
        let paused = player.attempt.paused.as_deref().filter(|paused| paused.now() < world.now());
        let gauge = |goal: &Target| match paused.filter(|_| goal.when.is_none()) {
            Some(paused) => Gauge {
                label: format!("{} at {}", goal.text, Unit::Moment.words(paused.now().as_micros())),
                metric: None,
                ..goal.gauge(stage, player.facts(paused))
            },
            None => goal.gauge(stage, facts),
        };
        let is_blank = |gauge: &Gauge| stage == Stage::Verdict && !gauge.is_goal && gauge.value.is_empty();
        let results =
            goals.clone().filter(|_| stage == Stage::Verdict).map(|goal| goal.gauge(stage, facts)).collect();
        let gauges = goals.map(gauge).filter(|gauge| !is_blank(gauge)).collect();
        view.experiment = Some(ExperimentView {
            stage,
            is_hands_on: player.step().is_free(),
            gauges,
            results,
            at: world.now(),
        });
        match stage {
            Stage::Setup => {
                let phrase = if self.settings.is_empty() { Phrase::StartClock } else { Phrase::RunIt };
                view.buttons = vec![Control { is_main: true, ..Control::saying(phrase, LabIntent::Next) }];
            }
            Stage::Run => {
                if let (Alert::Raised, Some(text)) = (player.attempt.alert, &self.alerted) {
                    view.text = text.fill(facts);
                }
            }
            Stage::Verdict => {
                let miss = self.miss(player);
                if let Some(reason) = miss {
                    view.text = reason.fill(facts);
                    view.buttons = vec![Control::saying(Phrase::SkipChallenge, LabIntent::Next)];
                }
                view.goal_met = Some(miss.is_none());
                view.buttons.insert(
                    0,
                    Control {
                        is_main: miss.is_some(),
                        is_retry: true,
                        ..Control::saying(Phrase::TryAgain, TRY_AGAIN)
                    },
                );
            }
        }
    }
}

impl LabView {
    /// Whether the action bar has the scene's controls instead of the lab's buttons.
    pub fn is_hands_on(&self) -> bool {
        self.experiment.as_ref().is_some_and(|experiment| experiment.is_hands_on)
    }

    /// Adds the other side's values to the gauges, if it is at the same instant.
    pub fn compare_with(&mut self, world: &World) {
        if let Some(experiment) = self.experiment.as_mut().filter(|experiment| experiment.at == world.now()) {
            for gauge in &mut experiment.gauges {
                gauge.baseline = value_text(gauge.metric.as_ref(), Facts { world, visits: 1 });
            }
        }
    }
}
