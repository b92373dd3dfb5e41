//! Exercises, in which the student drags handles on a timeline: first to practice, and then in rounds with one try each.
//!
//! A formula decides whether an answer wins, so checking a submission takes no simulation. The result that the student
//! sees comes from simulating the answer, and the tests check that the two agree.
//!
//! Links and submissions store only seeds and answers, so a topic's draws, handles and winning answers must not change.
//! To change them, add a topic under a new name.

mod checkpoints;
mod fair_share;
mod gaps;
mod inference;
mod leases;
mod mornings;
mod picture;
mod play;
mod problem;
#[cfg(test)]
mod streak_tests;
#[cfg(test)]
mod tests;
mod time_limits;
mod view;

use std::sync::Arc;

pub use picture::{Bar, BarKind, Goal, Lane, NodeGroup, Picture, Plot, Score, Strip};
pub use problem::Handle;
use serde::Deserialize;
pub use view::{ExerciseView, Fact, LastRound, RoundView};

use self::problem::{Positions, Problem, Topic};
use super::Adjustment;
use super::goals::{Round, Try, TryKind};

pub(super) const ROUNDS: usize = 3;
pub(super) const WINS_TO_PASS: usize = 2;
/// How many wins in a row pass. With fewer, a student could pass by guessing for long enough.
pub(super) const STREAK: usize = 4;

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
    /// A set of three rounds, in which two wins pass.
    Rounds,
    /// Practice on problems like those of a streak.
    WarmUp,
    /// Rounds in varied situations and without guides, until four in a row are won.
    Streak,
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
    /// The answers that were run on the current problem.
    tries: Vec<Positions>,
    /// How many of the latest rounds were won in a row.
    streak: usize,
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
    /// Whether the student has solved a practice problem, has won a streak, or has passed or finished a set of rounds.
    is_complete: bool,
    /// Whether the student pressed Run it without moving anything.
    needs_answer: bool,
    /// The handle whose typed value was just refused.
    refused: Option<usize>,
    /// Whether to ignore the next Run it, which may be the click that completed that value.
    skips_run: bool,
    /// Whether these rounds follow a finished set, so that an assignment no longer grades them.
    is_retry: bool,
}

impl Exercise {
    pub(super) fn new(spec: ExerciseSpec, seed: u32) -> Self {
        let mut problems = vec![spec.topic.practice()];
        if spec.mode == Mode::Rounds {
            problems.extend(spec.topic.rounds(seed));
        }
        problems.extend(spec.varied(seed, 0));
        let round = usize::from(problems.len() > 1);
        let is_solved = spec.mode == Mode::Solution;
        let positions = if is_solved { problems[round].solution() } else { problems[round].start() };
        Exercise {
            spec,
            seed,
            positions,
            problems,
            round,
            answers: Vec::new(),
            tries: if is_solved { vec![positions] } else { Vec::new() },
            streak: 0,
            has_run: is_solved,
            result: None,
            last_result: None,
            earlier_positions: Vec::new(),
            held: None,
            is_complete: is_solved,
            needs_answer: false,
            refused: None,
            skips_run: false,
            is_retry: false,
        }
    }

    /// A solution keeps the tries of the practice right before it, to plot them.
    pub(super) fn after(mut self, previous: Option<Exercise>) -> Self {
        if let Some(Exercise { spec, tries, .. }) = previous
            && (spec.topic, spec.mode, self.spec.mode) == (self.spec.topic, Mode::Practice, Mode::Solution)
        {
            self.tries = [tries, self.tries].concat();
        }
        self
    }

    fn problem(&self) -> &(dyn Problem + 'static) {
        &*self.problems[self.round]
    }

    fn is_locked(&self) -> bool {
        self.has_run && !self.spec.is_practice()
    }

    fn is_set_over(&self) -> bool {
        self.spec.mode == Mode::Rounds && self.answers.len() == ROUNDS
    }

    fn has_next_round(&self) -> bool {
        self.spec.mode == Mode::WarmUp || self.spec.has_rounds() && self.has_run && !self.is_set_over()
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
            kind: TryKind::Round(Round {
                seed: self.seed,
                index: self.round - 1,
                is_in_set: self.spec.mode == Mode::Rounds,
                streak: self.streak,
                answers: self.problem().compare(self.positions),
                mistake: self.problem().mistake(self.positions),
            }),
        })
    }

    /// Makes a move, and returns whether it was allowed.
    pub(super) fn apply(&mut self, adjustment: Adjustment) -> bool {
        let has_rounds = self.spec.has_rounds();
        (self.refused, self.skips_run) = (None, false);
        match adjustment {
            Adjustment::Run(answer) if !self.is_locked() && self.problem().allows(answer) => {
                (self.positions, self.has_run, self.result) = (answer, true, None);
                (self.held, self.earlier_positions) = (None, Vec::new());
                let is_won = self.problem().wins(answer);
                self.tries.push(answer);
                if has_rounds {
                    self.answers.push(answer);
                    self.streak = if is_won { self.streak + 1 } else { 0 };
                }
                self.is_complete |= match self.spec.mode {
                    Mode::Rounds => self.round == ROUNDS || self.wins() >= WINS_TO_PASS,
                    Mode::Streak => self.streak >= STREAK,
                    Mode::Practice | Mode::Solution | Mode::WarmUp => is_won,
                };
            }
            Adjustment::NextRound if self.has_next_round() => {
                self.problems.extend(self.spec.varied(self.seed, self.round));
                (self.tries, self.earlier_positions) = (Vec::new(), Vec::new());
                (self.held, self.needs_answer) = (None, false);
                self.round += 1;
                (self.positions, self.has_run, self.last_result) =
                    (self.problem().start(), false, self.result.take());
            }
            Adjustment::NewRounds(seed) if has_rounds => {
                *self = Exercise {
                    is_complete: self.is_complete,
                    is_retry: self.is_retry || self.is_set_over(),
                    streak: if self.is_set_over() { self.streak } else { 0 },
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
        matches!(self.mode, Mode::Rounds | Mode::Streak)
    }

    pub(super) fn has_sets(self) -> bool {
        self.mode == Mode::Rounds
    }

    const fn is_practice(self) -> bool {
        matches!(self.mode, Mode::Practice | Mode::WarmUp)
    }

    const fn is_varied(self) -> bool {
        matches!(self.mode, Mode::WarmUp | Mode::Streak)
    }

    /// Practice has its own series of problems, so it doesn't give away those of the streak.
    fn varied(self, seed: u32, index: usize) -> Option<Arc<dyn Problem>> {
        let series = if self.is_practice() { "warm-up" } else { "streak" };
        self.is_varied().then(|| self.topic.varied(seed, series, index))
    }

    /// Whether the exercise provides the step's buttons.
    pub(super) fn has_buttons(self) -> bool {
        self.mode != Mode::Solution
    }
}
