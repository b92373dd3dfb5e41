//! An exercise's board, caption and buttons.

use std::ops::Range;

use switchyard_controls::intent::{BoardIntent, LabIntent};

use super::problem::{Handle, SITUATIONS};
use super::{BarKind, Exercise, Lane, Mode, Picture, ROUNDS, STREAK, Strip, WINS_TO_PASS};
use crate::lab::{Adjustment, BoardContent, BoardView, Control, LabView, Phrase};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExerciseView {
    pub facts: Vec<Fact>,
    pub formula: Option<&'static str>,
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
    pub number: usize,
    pub is_current: bool,
    /// Whether it was won, and the student's answer next to the rule's.
    pub result: Option<(bool, String)>,
}

impl Exercise {
    pub(in crate::lab) fn add_to(&self, view: &mut LabView) {
        let problem = self.problem();
        // A different situation has different facts, so there is nothing to compare.
        let earlier =
            if self.spec.is_varied() { problem } else { &*self.problems[self.round.saturating_sub(1)] }
                .facts();
        let facts = problem.facts().into_iter().zip(earlier).map(|((label, value), (_, before))| Fact {
            label,
            before: (before != value).then_some(before),
            value,
        });
        let exercise = Box::new(ExerciseView {
            facts: facts.collect(),
            formula: problem.formula().filter(|_| self.spec.mode != Mode::Practice),
            picture: self.picture(),
            handles: problem.handles(),
            positions: self.positions,
            is_locked: self.is_locked(),
            status: self.status(),
            round: self.round,
            last_round: self.last_round(),
            rounds: self.listed_rounds().map(|round| self.round_view(round)).collect(),
        });
        view.board = Some(BoardView { is_open: true, content: BoardContent::Exercise(exercise) });
        if self.spec.mode != Mode::Solution {
            self.add_caption(view);
            self.add_buttons(view);
        }
    }

    fn picture(&self) -> Picture {
        let problem = self.problem();
        let mut picture = self.result.clone().unwrap_or_else(|| problem.plan(self.positions));
        if self.spec.is_varied() && self.tries.is_empty() {
            picture.hide_guides();
        }
        // A set of rounds needs the room for the previous round.
        if self.spec.mode != Mode::Rounds {
            let shows_curve = self.is_locked() || self.tries.iter().any(|answer| problem.wins(*answer));
            if let Some(plot) = problem.plot(&self.tries, shows_curve) {
                picture.strips[0].lanes.insert(0, plot);
            }
        }
        picture
    }

    /// The numbers of a set's rounds, or of those that would make a streak.
    fn listed_rounds(&self) -> Range<usize> {
        match self.spec.mode {
            Mode::Rounds => 1..ROUNDS + 1,
            Mode::Streak => {
                let earlier = (1..self.round).rev().take(STREAK - 1);
                let first = self.round
                    - earlier.take_while(|round| self.problems[*round].wins(self.answers[round - 1])).count();
                first..first + STREAK
            }
            Mode::Practice | Mode::Solution | Mode::WarmUp => 0..0,
        }
    }

    fn status(&self) -> String {
        match (self.spec.mode, self.wins()) {
            (Mode::Practice, _) => "Practice: try as often as you like".to_owned(),
            (Mode::WarmUp, _) => {
                format!("Practice: situation {} of {SITUATIONS}", (self.round - 1) % SITUATIONS + 1)
            }
            (Mode::Streak, _) if self.is_complete => format!("You passed with {STREAK} wins in a row"),
            (Mode::Streak, _) if self.streak > 0 => {
                format!("You have won {} of {STREAK} in a row", self.streak)
            }
            (Mode::Streak, _) if self.has_run => "The next round starts a new streak".to_owned(),
            (Mode::Streak, _) => format!("Win {STREAK} rounds in a row to pass"),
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
        let result = self.last_result.as_ref().filter(|_| !self.spec.is_varied())?;
        let (strip, lane) = self.problem().key_lane()?;
        let strip = &result.strips[strip];
        let lanes = vec![Lane { handle: None, weight: 1, ..strip.lanes[lane].clone() }];
        Some(LastRound {
            headline: result.verdict.0.clone(),
            averages: result.averages.clone(),
            strip: Strip { lanes, ..strip.clone() },
        })
    }

    fn round_view(&self, round: usize) -> RoundView {
        let is_current = round == self.round;
        let result = self.answers.get(round - 1).map(|answer| {
            let problem = &self.problems[round];
            let [own, rule] = problem.compare(*answer);
            let has_room = is_current || !self.spec.is_varied();
            (
                problem.wins(*answer),
                if has_room { format!("You: {own}. By the rule: {rule}.") } else { String::new() },
            )
        });
        RoundView { number: round, is_current, result }
    }

    fn add_caption(&self, view: &mut LabView) {
        if self.spec.is_varied() {
            view.text = format!("{} {}", view.text, self.problem().task());
        }
        if let Some(index) = self.refused {
            let Handle { min, max, .. } = self.problem().handles()[index];
            view.lead_with(Some(&format!("Enter a whole number from {min} to {max}.")));
        } else if let Some(Picture { verdict: (headline, hint), .. }) = &self.result {
            let (is_won, explanation) = (self.problem().wins(self.positions), self.problem().explanation());
            view.goal_met = Some(is_won);
            view.text = match self.spec.mode {
                Mode::Practice | Mode::WarmUp if self.needs_answer => {
                    format!("{headline} Drag a handle to try another answer.")
                }
                Mode::Practice => format!("{headline} {hint}"),
                Mode::WarmUp if !is_won && self.tries.len() == 1 => format!("{headline} {hint}"),
                mode if mode == Mode::Streak || self.is_set_over() => {
                    format!("{headline} {explanation} {}.", self.status())
                }
                _ => format!("{headline} {explanation}"),
            };
        } else if self.needs_answer {
            view.lead_with(Some(&"Drag a handle to your answer first.".to_owned()));
        } else if self.spec.mode == Mode::Rounds {
            let name = if self.is_retry { "Practice round" } else { "Round" };
            view.lead_with(Some(&format!("{name} {} of {ROUNDS}: new numbers, and one try.", self.round)));
        }
    }

    /// The main button leads through each situation once, and then on to the rounds.
    fn add_warm_up_buttons(&self, view: &mut LabView) {
        let (is_won, is_last) =
            (self.has_run && self.problem().wins(self.positions), self.round >= SITUATIONS);
        let staying =
            |phrase, intent, is_main| Control { is_main, leads_on: false, ..Control::saying(phrase, intent) };
        let onward = if is_last { Phrase::StartRounds } else { Phrase::SkipPractice };
        view.buttons = vec![
            if is_won {
                staying(Phrase::NextProblem, Adjustment::NextRound.intent(), !is_last)
            } else {
                Control {
                    is_retry: !self.has_new_answer(),
                    ..staying(Phrase::RunIt, LabIntent::Board(BoardIntent::Drop), true)
                }
            },
            Control { is_main: is_won && is_last, ..Control::saying(onward, LabIntent::Next) },
        ];
    }

    /// The step has one button so far, which leads to the next step.
    fn add_buttons(&self, view: &mut LabView) {
        let (is_practice, is_over) = (self.spec.is_practice(), self.is_set_over());
        if !self.earlier_positions.is_empty() && !self.is_locked() {
            view.tools = vec![Control {
                leads_on: false,
                ..Control::saying(Phrase::Undo, LabIntent::Board(BoardIntent::Undo))
            }];
        }
        if self.spec.mode == Mode::WarmUp {
            return self.add_warm_up_buttons(view);
        }
        if !self.is_complete {
            // An assignment counts a skipped challenge as unfinished work, and practice is optional.
            view.buttons = vec![if is_practice {
                Control::saying(Phrase::SkipPractice, LabIntent::Next)
            } else {
                Control::saying(Phrase::SkipChallenge, LabIntent::Next)
            }];
        } else if self.spec.mode == Mode::Streak {
            // The point is earned, so the only button left leads on.
            return;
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
        let has_won_round = !is_practice && !is_over && self.has_run && self.problem().wins(self.positions);
        let is_retry = !self.has_new_answer() && !has_won_round;
        view.buttons.insert(0, Control { is_main: !is_done, leads_on: false, is_retry, ..own });
    }
}
