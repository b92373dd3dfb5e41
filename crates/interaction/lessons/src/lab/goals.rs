//! The goals that earn points in an assignment, and a student's tries at them.
//!
//! Submissions are scored by these rules, so a change must never lower an honest submission's score.

use super::exercise::{ExerciseSpec, ROUNDS, STREAK, WINS_TO_PASS};
use super::file::Step;
use super::{Lab, LabView, Move, Player, Transcript};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Try {
    /// The index of the goal's step.
    pub step: usize,
    pub is_won: bool,
    pub kind: TryKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum TryKind {
    /// The student's choices, in words.
    Board(String),
    Round(Round),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Round {
    pub seed: u32,
    /// Its index among the rounds of that seed.
    pub index: usize,
    /// Whether it belongs to a set of three.
    pub is_in_set: bool,
    /// How many wins in a row end with it.
    pub streak: usize,
    /// The student's answer and the rule's.
    pub answers: [String; 2],
    pub mistake: Option<&'static str>,
}

/// What it takes to pass rounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundRule {
    /// In a set of three, two wins on the first try.
    FirstTries,
    /// A streak in any attempt, so that erasing the other attempts gains nothing.
    Streak,
}

/// How a student did on one goal, over all attempts.
#[derive(Debug, Default)]
pub struct GoalResult<'a> {
    pub step: &'a str,
    /// The step's headline, without its final punctuation.
    pub name: String,
    pub has_rounds: bool,
    /// Whether its rounds come in sets of three.
    pub has_sets: bool,
    pub is_tried: bool,
    /// The first try at each round: the index of its attempt, and whether it won.
    rounds: [Option<(usize, bool)>; ROUNDS],
    /// The index of the first attempt that met it.
    pub met_in: Option<usize>,
    /// Until then: the first board that missed it, or each kind of mistake in its rounds.
    pub mistakes: Vec<&'a str>,
    /// Each different try until then.
    tries: Vec<&'a Try>,
}

impl GoalResult<'_> {
    /// Each try in words, with whether it won.
    pub fn tries(&self) -> Vec<(String, bool)> {
        let words = |one: &Try| match &one.kind {
            TryKind::Board(choices) => choices.clone(),
            TryKind::Round(Round { answers: [own, _], mistake: None, .. }) => own.clone(),
            TryKind::Round(Round { answers: [own, rule], mistake: Some(kind), .. }) => {
                format!("{own} instead of {rule}: {kind}")
            }
        };
        self.tries.iter().map(|one| (words(one), one.is_won)).collect()
    }

    /// How many of the graded rounds the student has won, and how many they have missed.
    pub fn tally(&self) -> [usize; 2] {
        [true, false]
            .map(|wanted| self.rounds.iter().flatten().filter(|(_, is_won)| *is_won == wanted).count())
    }

    /// Whether the student has missed so many rounds that they can't pass anymore.
    pub fn is_lost(&self) -> bool {
        self.tally()[1] > ROUNDS - WINS_TO_PASS
    }

    /// The indexes of the attempts that the result depends on.
    pub fn deciding_attempts(&self) -> impl Iterator<Item = usize> {
        self.rounds.iter().flatten().map(|(attempt, _)| *attempt).chain(self.met_in)
    }
}

impl Lab {
    /// The result of each step that has a scored activity.
    pub fn goal_results<'a>(&'a self, attempts: &'a [Transcript], rule: RoundRule) -> Vec<GoalResult<'a>> {
        let result = |(index, step): (usize, &'a Step)| GoalResult {
            step: &step.id,
            name: name_of(step),
            has_rounds: step.exercise().is_some_and(ExerciseSpec::has_rounds),
            has_sets: step.exercise().is_some_and(ExerciseSpec::has_sets),
            ..result_of(index, attempts.iter().map(|attempt| &*attempt.tries), rule)
        };
        self.goal_steps().map(result).collect()
    }

    fn goal_steps(&self) -> impl Iterator<Item = (usize, &Step)> {
        let steps = self.steps.iter().enumerate();
        steps
            .filter(|(index, step)| step.activities.iter().any(|one| one.is_scored(&self.steps[index + 1..])))
    }
}

pub(super) fn name_of(step: &Step) -> String {
    let view = LabView { text: step.text.without_values(), ..LabView::default() };
    view.caption().0.trim_end_matches(['.', '?', '!', '。']).to_owned()
}

fn result_of<'a>(step: usize, attempts: impl Iterator<Item = &'a [Try]>, rule: RoundRule) -> GoalResult<'a> {
    let mut result = GoalResult::default();
    for (index, tries) in attempts.enumerate() {
        for one in tries.iter().filter(|one| one.step == step) {
            result.is_tried = true;
            // Attempts that branch off from each other share their first tries.
            if !result.tries.contains(&one) {
                result.tries.push(one);
            }
            let is_met = match &one.kind {
                TryKind::Board(_) if one.is_won => true,
                TryKind::Board(choices) => {
                    if result.mistakes.is_empty() {
                        result.mistakes.push(choices);
                    }
                    false
                }
                TryKind::Round(round) => {
                    if let Some(kind) = round.mistake.filter(|kind| !result.mistakes.contains(kind)) {
                        result.mistakes.push(kind);
                    }
                    if round.is_in_set && rule == RoundRule::FirstTries {
                        result.rounds[round.index].get_or_insert((index, one.is_won));
                        result.tally()[0] >= WINS_TO_PASS
                    } else {
                        round.streak >= STREAK
                    }
                }
            };
            if is_met {
                return GoalResult { met_in: Some(index), ..result };
            }
        }
    }
    result
}

impl Player {
    pub(super) fn all_tries(&self) -> Vec<Try> {
        self.tries.iter().cloned().chain(self.judged_try(None)).collect()
    }

    /// Whether the student has met every goal and challenge, and answered the closing question.
    /// Learn only knows this attempt, whereas an assignment combines all of them by the rules of its version.
    pub(super) fn is_complete(&self, has_met_challenge: &dyn Fn(&str) -> bool) -> bool {
        let (lab, tries) = (&self.lab, self.all_tries());
        let is_met = |(index, _)| {
            let rules = [RoundRule::Streak, RoundRule::FirstTries];
            rules.into_iter().any(|rule| result_of(index, [&*tries].into_iter(), rule).met_in.is_some())
        };
        let has_goals = lab.goal_steps().next().is_some();
        (if has_goals { lab.goal_steps().all(is_met) } else { !self.has_skipped })
            && lab.question_index().is_none_or(|index| self.guess.is_some_and(|(step, _)| step == index))
            && lab.challenge_steps().all(has_met_challenge)
    }

    /// The try whose result the current step shows, or that the student gives up with the `next` move.
    pub(super) fn judged_try(&self, next: Option<&Move>) -> Option<Try> {
        let step = self.step();
        step.activities.iter().find_map(|activity| activity.score(self, next)).or_else(|| {
            // Any step can give the verdict on an earlier board.
            let board = self.board.as_ref().filter(|board| !self.lab.steps[board.step].has_own_goal())?;
            Some(board.as_try(step.goal_met?))
        })
    }
}
