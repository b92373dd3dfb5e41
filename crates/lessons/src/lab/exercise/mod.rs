//! Exercises, in which the student drags handles on a timeline: first to practice, and then in three rounds with one try each.
//!
//! A formula decides whether an answer wins, so checking a submission takes no simulation. The result that the student
//! sees comes from simulating the answer, and the tests check that the two agree.
//!
//! Links and submissions store only seeds and answers, so a topic's draws, handles and winning answers must not change.
//! To change them, add a topic under a new name.

mod checkpoints;
mod fair_share;
mod inference;
mod leases;
mod picture;
mod play;
mod problem;
#[cfg(test)]
mod tests;
mod time_limits;
mod view;

use std::sync::Arc;

pub use picture::{Bar, BarKind, Goal, Lane, NodeGroup, Picture, Score, Strip};
pub use problem::Handle;
use serde::Deserialize;
pub use view::{ExerciseView, Fact, LastRound, RoundView};

use self::problem::{Positions, Problem, Topic};
use super::Adjustment;
use super::goals::{Try, TryKind};

pub(super) const ROUNDS: usize = 3;
pub(super) const WINS_TO_PASS: usize = 2;

#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub(super) struct ExerciseSpec {
    topic: Topic,
    mode: Mode,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
enum Mode {
    Practice,
    /// Shows the practice problem, solved by the lab's rule.
    Solution,
    Rounds,
}

#[derive(Clone, Debug)]
pub(super) struct Exercise {
    spec: ExerciseSpec,
    seed: u32,
    /// The practice problem, and then one for each round.
    problems: Vec<Arc<dyn Problem>>,
    /// An index into `problems`.
    round: usize,
    /// The answers to the rounds so far.
    answers: Vec<Positions>,
    /// Moving a handle isn't recorded. Only running an answer is.
    positions: Positions,
    /// The positions before each drag since the last run, for Undo.
    earlier_positions: Vec<Positions>,
    /// The handle that is being moved. All of that movement is one step for Undo.
    held: Option<usize>,
    has_run: bool,
    /// The simulation of `positions`, once the page has asked for it.
    result: Option<Picture>,
    /// Likewise for the previous round.
    last_result: Option<Picture>,
    /// Whether the student has solved the practice problem, or has ever passed or finished a set of rounds.
    is_complete: bool,
    /// Whether the student pressed Run it without moving anything.
    needs_answer: bool,
    /// Whether these rounds follow a finished set, so that an assignment no longer grades them.
    is_retry: bool,
}

impl Exercise {
    pub(super) fn new(spec: ExerciseSpec, seed: u32) -> Self {
        let (mut problems, round) = (vec![spec.topic.practice()], usize::from(spec.mode == Mode::Rounds));
        if spec.mode == Mode::Rounds {
            problems.extend(spec.topic.rounds(seed));
        }
        let is_solved = spec.mode == Mode::Solution;
        Exercise {
            spec,
            seed,
            positions: if is_solved { problems[round].solution() } else { problems[round].start() },
            problems,
            round,
            answers: Vec::new(),
            has_run: is_solved,
            result: None,
            last_result: None,
            earlier_positions: Vec::new(),
            held: None,
            is_complete: is_solved,
            needs_answer: false,
            is_retry: false,
        }
    }

    fn problem(&self) -> &(dyn Problem + 'static) {
        &*self.problems[self.round]
    }

    fn is_locked(&self) -> bool {
        self.has_run && self.spec.mode != Mode::Practice
    }

    fn wins(&self) -> usize {
        self.problems[1..]
            .iter()
            .zip(&self.answers)
            .filter(|(problem, answer)| problem.wins(**answer))
            .count()
    }

    /// The current round, once it has been answered.
    pub(super) fn judged_round(&self, step: usize) -> Option<Try> {
        (self.spec.has_rounds() && self.has_run).then(|| Try {
            step,
            is_won: self.problem().wins(self.positions),
            kind: TryKind::Round(self.round - 1),
        })
    }

    /// Makes a move, and returns whether it was allowed.
    pub(super) fn apply(&mut self, adjustment: Adjustment) -> bool {
        let has_rounds = self.spec.has_rounds();
        match adjustment {
            Adjustment::Run(answer) if !self.is_locked() && self.problem().allows(answer) => {
                (self.positions, self.has_run, self.result) = (answer, true, None);
                (self.held, self.earlier_positions) = (None, Vec::new());
                self.is_complete |= if has_rounds {
                    self.answers.push(answer);
                    self.round == ROUNDS || self.wins() >= WINS_TO_PASS
                } else {
                    self.problem().wins(answer)
                };
            }
            Adjustment::NextRound if has_rounds && self.has_run && self.round < ROUNDS => {
                self.round += 1;
                (self.positions, self.has_run, self.last_result) =
                    (self.problem().start(), false, self.result.take());
            }
            Adjustment::NewRounds(seed) if has_rounds => {
                *self = Exercise {
                    is_complete: self.is_complete,
                    is_retry: self.is_retry || self.answers.len() == ROUNDS,
                    ..Exercise::new(self.spec, seed)
                };
            }
            _ => return false,
        }
        true
    }
}

impl ExerciseSpec {
    pub(super) fn has_rounds(self) -> bool {
        self.mode == Mode::Rounds
    }

    /// Whether the exercise provides the step's buttons.
    pub(super) fn has_buttons(self) -> bool {
        self.mode != Mode::Solution
    }
}
