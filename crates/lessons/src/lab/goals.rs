//! The goals that earn points in an assignment, and a student's tries at them.
//!
//! Submissions are scored by these rules, so a change to the points of any released lab needs a new submission version.

use super::exercise::{ExerciseSpec, ROUNDS, WINS_TO_PASS};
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
    /// The round's index within its set.
    Round(usize),
}

/// How a student did on one goal, over all attempts.
#[derive(Debug, Default)]
pub struct GoalResult<'a> {
    pub step: &'a str,
    /// The step's headline, without its final punctuation.
    pub name: String,
    pub has_rounds: bool,
    pub is_tried: bool,
    /// The first try at each round: the index of its attempt, and whether it won.
    rounds: [Option<(usize, bool)>; ROUNDS],
    /// The index of the first attempt that met it.
    pub met_in: Option<usize>,
    /// The first board that missed it before then.
    pub mistake: Option<&'a str>,
}

impl GoalResult<'_> {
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
    pub fn goal_results<'a>(&'a self, attempts: &'a [Transcript]) -> Vec<GoalResult<'a>> {
        let goals = self.steps.iter().enumerate().filter_map(|(index, step)| {
            let is_goal = step.activities.iter().any(|one| one.is_scored(&self.steps[index + 1..]));
            is_goal.then(|| GoalResult {
                step: &step.id,
                name: name_of(step),
                has_rounds: step.exercise().is_some_and(ExerciseSpec::has_rounds),
                ..result_of(index, attempts)
            })
        });
        goals.collect()
    }
}

fn name_of(step: &Step) -> String {
    let view = LabView { text: step.text.without_values(), ..LabView::default() };
    view.caption().0.trim_end_matches(['.', '?', '!', '。']).to_owned()
}

fn result_of(step: usize, attempts: &[Transcript]) -> GoalResult<'_> {
    let mut result = GoalResult::default();
    for (index, attempt) in attempts.iter().enumerate() {
        for one in attempt.tries.iter().filter(|one| one.step == step) {
            result.is_tried = true;
            let is_met = match &one.kind {
                TryKind::Board(_) if one.is_won => true,
                TryKind::Board(choices) => {
                    result.mistake.get_or_insert(choices);
                    false
                }
                &TryKind::Round(round) => {
                    // Only the first try at each round counts, because guessing would pass sooner or later.
                    result.rounds[round].get_or_insert((index, one.is_won));
                    result.tally()[0] >= WINS_TO_PASS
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
