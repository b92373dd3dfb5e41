//! Carries out the student's choices in an experiment, and judges the run.

use std::sync::Arc;

use switchyard_actions::commands::describe_command;
use switchyard_actions::operations::Check;
use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Command, World};
use switchyard_terminal::checks::{self, Outcome};

use super::{Experiment, SettingOption, Stage};
use crate::lab::goals::{Try, TryKind};
use crate::lab::lookahead::run_to;
use crate::lab::{Adjustment, Player, Text};

/// Returns to the setup from a later stage. An experiment's steps have no buttons of their own.
pub(in crate::lab) const TRY_AGAIN: LabIntent = LabIntent::Press(0);
const CHECK_INTERVAL: SimDuration = SimDuration::from_secs(15);
/// The class page groups the tries of a free run by their first few actions.
const ACTIONS_IN_SUMMARY: usize = 4;

/// The student's current try.
#[derive(Clone, Debug, Default)]
pub(in crate::lab) struct Attempt {
    /// The index of the setup's step.
    pub(in crate::lab) step: usize,
    /// The index of each setting's option.
    pub(super) choices: Vec<usize>,
    /// The world before the run.
    start: Option<Arc<World>>,
    pub(super) alert: Alert,
    /// The world at the run's last pause. From then on, the rows that aren't goals keep its values.
    pub paused: Option<Arc<World>>,
}

/// An alert divides the run in two, and the player enters the run's step once for each part.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Alert {
    #[default]
    None,
    Due(SimTime),
    Raised,
}

impl Experiment {
    fn chosen(&self, attempt: &Attempt) -> Vec<&SettingOption> {
        self.settings
            .iter()
            .zip(&attempt.choices)
            .filter_map(|((_, options), index)| options.get(*index))
            .collect()
    }

    pub(in crate::lab) fn set_up(&self, stage: Stage, player: &mut Player) -> Result<(), String> {
        match stage {
            Stage::Setup => {
                player.attempt = Attempt {
                    step: player.index,
                    choices: vec![0; self.settings.len()],
                    ..Attempt::default()
                };
                Ok(())
            }
            Stage::Run => self.start_run(player),
            Stage::Verdict => Ok(()),
        }
    }

    fn start_run(&self, player: &mut Player) -> Result<(), String> {
        let chosen = self.chosen(&player.attempt);
        let monitor = chosen.iter().find_map(|option| Some((option.check?, &option.intents)));
        if player.awaits_alert() {
            player.attempt.alert = Alert::Raised;
        } else {
            player.attempt.start = Some(Arc::new(player.world.clone()));
            let combination = (self.settings.iter().zip(&player.attempt.choices))
                .fold(0, |index, ((_, options), choice)| index * options.len() + choice);
            if let Some(policy) = self.policies.get(combination)
                && **policy != *player.world.asked_setting().policy
            {
                player.carry_out(&[Intent::Do(Command::SetPolicy(policy.as_str().into()))])?;
            }
            if let Some(((check, intents), end)) = monitor.zip(player.experiment_deadline()) {
                player.carry_out(intents)?;
                player.attempt.alert = first_alert(check, player.world.clone(), end)?;
                return Ok(());
            }
        }
        chosen
            .iter()
            .filter(|option| option.check.is_none())
            .try_for_each(|option| player.carry_out(&option.intents))
    }

    /// Returns whether the move changed a setting.
    pub(in crate::lab) fn choose(&self, attempt: &mut Attempt, adjustment: Option<Adjustment>) -> bool {
        let Some(Adjustment::Place(setting, option)) = adjustment else { return false };
        self.settings.get(setting).is_some_and(|(_, options)| option < options.len())
            && attempt
                .choices
                .get_mut(setting)
                .is_some_and(|choice| std::mem::replace(choice, option) != option)
    }

    /// Why the finished run missed a goal, or `None` if it met them all.
    pub(super) fn miss(&self, player: &Player) -> Option<&Text> {
        let facts = player.facts(&player.world);
        let goal =
            self.goals.iter().find(|goal| goal.when.as_ref().is_some_and(|when| !when.holds(facts)))?;
        self.chosen(&player.attempt)
            .into_iter()
            .find_map(|option| option.missed.as_ref())
            .or(goal.missed.as_ref())
    }

    pub(in crate::lab) fn as_try(&self, player: &Player) -> Try {
        let Player { attempt, world, source, .. } = player;
        let chosen = self.settings.iter().zip(self.chosen(attempt));
        let mut parts: Vec<_> =
            chosen.map(|((name, _), option)| format!("{name}: {}", option.text)).collect();
        if parts.is_empty() {
            let earlier = attempt.start.as_ref().map_or(0, |start| start.interventions().len());
            let actions = world.interventions().iter().skip(earlier);
            for action in
                actions.filter(|one| !source.scenario.interventions.contains(one)).take(ACTIONS_IN_SUMMARY)
            {
                let row = describe_command(world.fleet(), world.names(), &action.command);
                parts.push(row.predicate.trim_end_matches('.').to_owned());
            }
        }
        let words = if parts.is_empty() { "no moves".to_owned() } else { parts.join(", ") };
        Try { step: attempt.step, is_won: self.miss(player).is_none(), kind: TryKind::Board(words) }
    }
}

fn first_alert(check: Check, mut world: World, end: SimTime) -> Result<Alert, String> {
    while world.now() + CHECK_INTERVAL < end {
        let at = world.now() + CHECK_INTERVAL;
        run_to(&mut world, at)?;
        if !matches!(checks::run(check, &world), Outcome::Passes | Outcome::Late | Outcome::Pending) {
            return Ok(Alert::Due(at));
        }
    }
    Ok(Alert::None)
}

impl Player {
    pub(in crate::lab) const fn awaits_alert(&self) -> bool {
        matches!(self.attempt.alert, Alert::Due(_))
    }

    /// When the current part of an experiment's run ends.
    pub(in crate::lab) fn experiment_deadline(&self) -> Option<SimTime> {
        let run = self.step().stage().and(self.step().run.as_ref())?;
        match self.attempt.alert {
            Alert::Due(at) => Some(at),
            Alert::None | Alert::Raised => Some(self.attempt.start.as_ref()?.now() + run.lasts),
        }
    }

    /// Rewinds the world to the setup, and keeps the choices.
    pub(in crate::lab) fn try_again(&mut self) {
        let Some(start) = self.attempt.start.take() else { return };
        (self.index, self.deadline, self.attempt.alert) = (self.attempt.step, start.now(), Alert::None);
        (self.world, self.ahead, self.attempt.paused) = (World::clone(&start), None, None);
        self.visits[self.index] += 1;
        self.pauses.clear();
    }
}
