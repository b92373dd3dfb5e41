//! What a student does within a step. The keys of a lab file become an [`Activity`] when the file is read.
//!
//! A step rarely has more than one, but the format allows some combinations, such as a slider next to a tuning exercise.
//! An activity only holds its rules. The student's progress is in the [`Player`], since later steps can use it.

use std::sync::Arc;

use switchyard_controls::intent::{Intent, LabIntent, Tab};
use switchyard_sim::World;

use super::board::{BoardSpec, ShownDecisions};
use super::exercise::ExerciseSpec;
use super::experiment::{Experiment, Stage};
use super::file::Step;
use super::goals::Try;
use super::tuning::Tuning;
use super::{Adjustment, Challenge, Lab, LabView, Move, Player};

#[derive(Debug)]
pub(super) enum Activity {
    Board(BoardSpec),
    /// Carries out the choices on the latest board, shows them, or both.
    BoardReview {
        applies: bool,
        shown: Option<ShownDecisions>,
    },
    Exercise(ExerciseSpec),
    Challenge(Arc<Challenge>),
    Tuning(Tuning),
    Experiment(Arc<Experiment>, Stage),
    /// The student tries the values of the lab's sweep.
    Slider,
}

impl Activity {
    /// Checks the activity's own settings, and that it can share `step` with everything else there.
    pub(super) fn check(&self, lab: &Lab, step: &Step, is_last: bool) -> Result<(), String> {
        let problem = match self {
            Self::Exercise(exercise)
                if step.board().is_some()
                    || step.reviews_board()
                    || exercise.has_buttons() && (!step.buttons.is_empty() || is_last) =>
            {
                "an \"exercise\" can't share its step with a board, and only a solution can have buttons or come last"
            }
            Self::Board(_) | Self::Exercise(_)
                if step.run.is_some()
                    || !step.answers.is_empty()
                    || step.has(|other| matches!(other, Self::Challenge(_) | Self::Tuning(_))) =>
            {
                "a step with a \"board\" or an \"exercise\" can't have \"run\", \"challenge\", \"tuning\" or answers"
            }
            Self::Challenge(_) if step.run.is_some() || is_last => {
                "a step with \"challenge\" can't have \"run\" or be the last step"
            }
            Self::Challenge(challenge) => return challenge.check(lab),
            Self::Tuning(tuning) => return tuning.check(),
            Self::Board(_)
            | Self::BoardReview { .. }
            | Self::Exercise(_)
            | Self::Experiment(..)
            | Self::Slider => return Ok(()),
        };
        Err(problem.to_owned())
    }

    /// Prepares the activity once the world has reached the step's start.
    pub(super) fn set_up(&self, player: &mut Player) -> Result<(), String> {
        match self {
            Self::Board(spec) => player.open_board(spec)?,
            Self::BoardReview { applies, .. } => player.review_board(*applies)?,
            Self::Challenge(_) => player.outbox.push(Intent::OpenTab(Tab::Script)),
            Self::Tuning(tuning) => {
                let first = tuning.first_trial()?;
                player.trials = Some((first.clone(), first));
            }
            Self::Experiment(spec, stage) => spec.set_up(*stage, player)?,
            // An exercise needs no world, so it starts as soon as its step is entered.
            Self::Exercise(_) | Self::Slider => {}
        }
        Ok(())
    }

    /// Makes a move within the step, and returns whether the activity accepted it.
    pub(super) fn apply(&self, player: &mut Player, intent: &LabIntent) -> Result<bool, String> {
        let adjustment = Adjustment::of(intent);
        match self {
            Self::Board(spec) => adjustment.map_or(Ok(false), |made| player.move_on_board(spec, made)),
            Self::Exercise(_) => Ok(player
                .exercise
                .as_mut()
                .zip(adjustment)
                .is_some_and(|(exercise, made)| exercise.apply(made))),
            Self::Challenge(_) => {
                let LabIntent::Script(script) = intent else { return Ok(false) };
                player.scripts[player.index] = Some(Arc::clone(script));
                Ok(true)
            }
            Self::Tuning(tuning) => match (adjustment, &mut player.trials) {
                (Some(Adjustment::Tune(setting, option)), Some((trial, _))) => {
                    tuning.choose(trial, setting, option)
                }
                _ => Ok(false),
            },
            Self::Experiment(spec, stage) => {
                Ok(*stage == Stage::Setup && spec.choose(&mut player.attempt, adjustment))
            }
            // The player moves the slider, because a step that shows the whole curve has one too.
            Self::BoardReview { .. } | Self::Slider => Ok(false),
        }
    }

    /// Adds the activity to a card that already has the step's text and buttons.
    pub(super) fn view(&self, player: &Player, world: &World, view: &mut LabView) {
        match self {
            Self::Board(_) => player.add_board(ShownDecisions::Yours, world, view),
            Self::BoardReview { shown, .. } => {
                if let Some(shown) = shown.filter(|_| view.board.is_none()) {
                    player.add_board(shown, world, view);
                }
            }
            Self::Exercise(_) => {
                if let Some(exercise) = &player.exercise {
                    exercise.add_to(view);
                }
            }
            Self::Challenge(_) => view.task = player.task(),
            Self::Tuning(tuning) => {
                if let Some((now, first)) = &player.trials {
                    tuning.add_to(now, first, view);
                }
            }
            Self::Experiment(spec, stage) => spec.add_to(*stage, player, world, view),
            Self::Slider => player.add_tries(view),
        }
    }

    /// The activity's entry in the card's list of goals, and whether it is met.
    pub(super) fn listed_goal(&self, player: &Player) -> Option<(String, bool)> {
        let Self::Tuning(tuning) = self else { return None };
        player.trials.as_ref().map(|(trial, _)| tuning.goal(trial))
    }

    /// Whether the step's default button skips a challenge. The other activities replace that button in [`Activity::view`].
    pub(super) fn is_unsolved(&self, goals: &[(String, bool)]) -> bool {
        match self {
            Self::Challenge(_) => true,
            Self::Tuning(_) => goals.iter().any(|(_, is_met)| !is_met),
            Self::Board(_)
            | Self::BoardReview { .. }
            | Self::Exercise(_)
            | Self::Experiment(..)
            | Self::Slider => false,
        }
    }

    /// Whether an assignment gives a point for it. A board needs its own goal, or `"goal_met": true` before the next board.
    pub(super) fn is_scored(&self, later: &[Step]) -> bool {
        match self {
            Self::Board(spec) => {
                let mut verdicts = later.iter().take_while(|step| step.board().is_none());
                spec.stands_alone() || verdicts.any(|step| step.goal_met == Some(true))
            }
            Self::Exercise(spec) => spec.has_rounds(),
            Self::Experiment(_, stage) => *stage == Stage::Setup,
            // A script is graded separately, by replaying it.
            Self::BoardReview { .. } | Self::Challenge(_) | Self::Tuning(_) | Self::Slider => false,
        }
    }

    /// The try that has just been decided, or that the student gives up with the `next` move.
    pub(super) fn score(&self, player: &Player, next: Option<&Move>) -> Option<Try> {
        match self {
            Self::Board(spec) => {
                let board = player.board.as_ref().filter(|board| board.is_touched())?;
                let gives_up =
                    next.and_then(Move::adjustment).is_none_or(|next| next == Adjustment::StartOver);
                // On other boards, the following steps decide whether the try missed.
                let is_missed =
                    spec.stands_alone() && (gives_up || board.verdict().is_some()) || board.is_stuck();
                let is_won = board.meets_own_goal();
                (is_won || is_missed).then(|| board.as_try(is_won))
            }
            Self::Exercise(_) => player.exercise.as_ref()?.judged_round(player.index),
            Self::Experiment(spec, stage) => (*stage == Stage::Verdict).then(|| spec.as_try(player)),
            Self::BoardReview { .. } | Self::Challenge(_) | Self::Tuning(_) | Self::Slider => None,
        }
    }
}

impl Step {
    fn has(&self, is_wanted: fn(&Activity) -> bool) -> bool {
        self.activities.iter().any(is_wanted)
    }

    pub(super) fn board(&self) -> Option<&BoardSpec> {
        self.activities.iter().find_map(|one| if let Activity::Board(spec) = one { Some(spec) } else { None })
    }

    pub(super) fn exercise(&self) -> Option<ExerciseSpec> {
        self.activities
            .iter()
            .find_map(|one| if let Activity::Exercise(spec) = one { Some(*spec) } else { None })
    }

    pub(super) fn challenge(&self) -> Option<&Arc<Challenge>> {
        self.activities
            .iter()
            .find_map(|one| if let Activity::Challenge(spec) = one { Some(spec) } else { None })
    }

    /// Whether the student makes moves within the step that leave the lab's run alone.
    pub(super) fn has_board(&self) -> bool {
        self.has(|one| matches!(one, Activity::Board(_) | Activity::Exercise(_)))
    }

    /// Whether it shows the result of the latest board.
    pub(super) fn reviews_board(&self) -> bool {
        self.has(|one| matches!(one, Activity::BoardReview { shown: Some(_), .. }))
    }

    pub(super) fn has_slider(&self) -> bool {
        self.has(|one| matches!(one, Activity::Slider))
    }

    pub(super) fn has_own_goal(&self) -> bool {
        self.board().is_some_and(BoardSpec::stands_alone)
    }

    /// Whether the step doesn't depend on the page's run, so that the student is free to play with the scene.
    pub(super) fn ignores_scene(&self) -> bool {
        self.has_board() || self.challenge().is_some()
    }
}

impl Player {
    /// Offers a move to the step's activities, and returns whether one accepted it.
    pub(super) fn apply(&mut self, intent: &LabIntent) -> Result<bool, String> {
        let lab = Arc::clone(&self.lab);
        for activity in &lab.steps[self.index].activities {
            if activity.apply(self, intent)? {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
