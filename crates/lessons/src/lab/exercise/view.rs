//! An exercise's board, caption and buttons.

use switchyard_actions::intent::{BoardIntent, LabIntent};

use super::problem::{Handle, Positions};
use super::{BarKind, Exercise, Lane, Mode, Picture, ROUNDS, Strip, WINS_TO_PASS};
use crate::lab::{Adjustment, BoardContent, BoardView, Control, LabView, Phrase};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExerciseView {
    pub facts: Vec<Fact>,
    pub picture: Picture,
    pub handles: &'static [Handle],
    pub positions: [u32; 2],
    /// Whether the handles can't be moved.
    pub is_locked: bool,
    /// The heading of the rounds, or of the practice.
    pub status: String,
    pub rounds: Vec<RoundView>,
    /// The number of the current round, or 0 in practice.
    pub round: usize,
    pub last_round: Option<LastRound>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LastRound {
    pub headline: String,
    /// One lane of its result.
    pub strip: Strip,
    pub averages: Vec<(BarKind, [String; 3])>,
}

/// A number that the student is given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    pub label: &'static str,
    pub value: String,
    /// Its value in the previous round, if that was different.
    pub before: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoundView {
    pub is_current: bool,
    /// Whether it was won, and the student's answer next to the rule's.
    pub result: Option<(bool, String)>,
}

impl Exercise {
    pub(in crate::lab) fn add_to(&self, view: &mut LabView) {
        let problem = self.problem();
        let earlier = self.problems[self.round.saturating_sub(1)].facts();
        let facts = problem.facts().into_iter().zip(earlier).map(|((label, value), (_, before))| Fact {
            label,
            before: (before != value).then_some(before),
            value,
        });
        let exercise = Box::new(ExerciseView {
            facts: facts.collect(),
            picture: self.result.clone().unwrap_or_else(|| problem.plan(self.positions)),
            handles: problem.handles(),
            positions: self.positions,
            is_locked: self.is_locked(),
            status: self.status(),
            round: self.round,
            last_round: self.last_round(),
            rounds: (1..self.problems.len()).map(|round| self.round_view(round)).collect(),
        });
        view.board = Some(BoardView { is_open: true, content: BoardContent::Exercise(exercise) });
        if self.spec.mode != Mode::Solution {
            self.add_caption(view);
            self.add_buttons(view);
        }
    }

    fn status(&self) -> String {
        match (self.spec.mode, self.wins()) {
            (Mode::Practice, _) => "Practice: try as often as you like".to_owned(),
            (Mode::Solution, _) => "The rule at work".to_owned(),
            (Mode::Rounds, wins) if self.is_retry => format!("Practice: you have won {wins} of {ROUNDS}"),
            (Mode::Rounds, wins @ WINS_TO_PASS..) => format!("You have won {wins} of {ROUNDS} rounds"),
            (Mode::Rounds, wins) if self.answers.len() == ROUNDS => {
                format!("You won {wins}, but passing takes {WINS_TO_PASS}")
            }
            (Mode::Rounds, _) => format!("Win {WINS_TO_PASS} of {ROUNDS} rounds to pass"),
        }
    }

    fn last_round(&self) -> Option<LastRound> {
        let (result, (strip, lane)) = (self.last_result.as_ref()?, self.problem().key_lane());
        let strip = &result.strips[strip];
        let lanes = vec![Lane { handle: None, weight: 1, ..strip.lanes[lane].clone() }];
        Some(LastRound {
            headline: result.verdict.0.clone(),
            averages: result.averages.clone(),
            strip: Strip { lanes, ..strip.clone() },
        })
    }

    fn round_view(&self, round: usize) -> RoundView {
        let problem = &self.problems[round];
        let text = |[first, second]: Positions| match problem.handles() {
            [_, last] => format!("{first} and {}", last.text(second)),
            handles => handles[0].text(first),
        };
        let result = self.answers.get(round - 1).map(|answer| {
            (
                problem.wins(*answer),
                format!("You: {}. By the rule: {}.", text(*answer), text(problem.solution())),
            )
        });
        RoundView { is_current: round == self.round, result }
    }

    fn add_caption(&self, view: &mut LabView) {
        if let Some(Picture { verdict: (headline, hint), .. }) = &self.result {
            view.goal_met = Some(self.problem().wins(self.positions));
            view.text = match self.round {
                0 if self.needs_answer => format!("{headline} Drag a handle to try another answer."),
                0 => format!("{headline} {hint}"),
                ROUNDS => format!("{headline} {} {}.", self.problem().explanation(), self.status()),
                _ => format!("{headline} {}", self.problem().explanation()),
            };
        } else if self.needs_answer {
            view.lead_with(Some(&"Drag a handle to your answer first.".to_owned()));
        } else if self.spec.mode == Mode::Rounds {
            let name = if self.is_retry { "Practice round" } else { "Round" };
            view.lead_with(Some(&format!("{name} {} of {ROUNDS}: new numbers, and one try.", self.round)));
        }
    }

    /// The step has one button so far, which leads to the next step.
    fn add_buttons(&self, view: &mut LabView) {
        let (is_practice, is_over) = (self.spec.mode == Mode::Practice, self.answers.len() == ROUNDS);
        if !self.earlier_positions.is_empty() && !self.is_locked() {
            view.tools = vec![Control {
                leads_on: false,
                ..Control::saying(Phrase::Undo, LabIntent::Board(BoardIntent::Undo))
            }];
        }
        if !self.is_complete {
            // An assignment counts a skipped challenge as unfinished work, and practice is optional.
            view.buttons = vec![if is_practice {
                Control::saying(Phrase::SkipPractice, LabIntent::Next)
            } else {
                Control::saying(Phrase::SkipChallenge, LabIntent::Next)
            }];
        } else if !is_practice
            && !is_over
            && view.buttons.iter().any(|button| button.phrase == Some(Phrase::Next))
        {
            // Next would be mistaken for Next round.
            view.buttons = vec![Control::saying(Phrase::SkipAhead, LabIntent::Next)];
        }
        let own = if is_practice || !self.has_run {
            Control::saying(Phrase::RunIt, LabIntent::Board(BoardIntent::Drop))
        } else if is_over {
            Control::saying(Phrase::NewNumbers, Adjustment::NewRounds(self.seed.wrapping_add(1)).intent())
        } else {
            Control::saying(Phrase::NextRound, Adjustment::NextRound.intent())
        };
        let is_done = if is_practice {
            self.is_complete && self.has_run
        } else {
            is_over && self.wins() >= WINS_TO_PASS
        };
        for button in &mut view.buttons {
            button.is_main = is_done;
        }
        view.buttons.insert(0, Control { is_main: !is_done, leads_on: false, ..own });
    }
}
