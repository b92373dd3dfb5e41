//! Replays an attempt at a lab, and notes its questions, answers and results.

use std::sync::Arc;

use switchyard_actions::timeline::is_flooded;
use switchyard_controls::intent::LabIntent;
use switchyard_sim::{Intervention, Progress};

use super::goals::Try;
use super::lookahead::MOST_EVENTS_ON_COURSE;
use super::{Lab, LabView, Move, Phrase, Player, RunCache, Task};

/// The moves come from a file, so the events of one attempt are limited: a late start, and then about a day on 32 nodes.
const MOST_EVENTS: u64 = MOST_EVENTS_ON_COURSE + 5_000_000;
const TOO_LONG: &str = "it needs too many simulation events";

#[derive(Clone, Debug, PartialEq)]
pub struct Transcript {
    moves: Vec<Move>,
    pub questions: Vec<Question>,
    /// Each goal, and the last table that the student saw, as lines of text.
    pub results: Vec<String>,
    /// The challenges for which the student ran a script, each with the last one.
    pub scripts: Vec<Task>,
    pub(super) tries: Vec<Try>,
    pub is_finished: bool,
    /// Whether the student skipped a goal other than a script's.
    pub skips_goal: bool,
    /// Of the run at the last step.
    pub digest: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// The id of its step.
    pub step: String,
    pub text: String,
    pub answers: Vec<Answer>,
    /// Whether it is the lab's closing question.
    pub is_closing: bool,
    /// None if it was skipped.
    pub chosen: Option<usize>,
    /// The index of the move that answered it.
    position: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub text: String,
    pub reply: String,
    is_correct: bool,
    /// Whether choosing it neither acts on the run nor branches.
    is_passive: bool,
}

impl Answer {
    pub const fn is_correct(&self) -> bool {
        self.is_correct
    }
}

impl Question {
    pub fn answer(&self) -> Option<&Answer> {
        self.answers.get(self.chosen?)
    }

    /// Some questions only ask what to try next.
    pub fn is_graded(&self) -> bool {
        self.answers.iter().any(Answer::is_correct)
    }
}

impl Transcript {
    /// # Errors
    /// When the lab doesn't allow these moves.
    pub fn replay(lab: Arc<Lab>, moves: &[Move]) -> Result<Self, String> {
        Self::replay_with(&mut RunCache::new(lab), moves)
    }

    /// Like [`Transcript::replay`], without repeating the simulations of earlier attempts.
    ///
    /// # Errors
    /// When the lab doesn't allow these moves.
    pub fn replay_with(cache: &mut RunCache, moves: &[Move]) -> Result<Self, String> {
        Self::replay_counting(cache, moves, &mut 0)
    }

    /// How many of the moves, counting from the first, can be replayed.
    pub fn valid_moves(cache: &mut RunCache, moves: &[Move]) -> usize {
        let mut valid = 0;
        Self::replay_counting(cache, moves, &mut valid).map_or(valid, |_| moves.len())
    }

    fn replay_counting(cache: &mut RunCache, moves: &[Move], valid: &mut usize) -> Result<Self, String> {
        let mut player = cache.player()?;
        let mut skips_goal = false;
        let (mut questions, mut goals, mut table) = (Vec::new(), Vec::<(String, bool)>::new(), Vec::new());
        let (mut budget, mut events, mut is_finished) = (MOST_EVENTS, 0, false);
        let mut scripts = Vec::<Task>::new();
        for position in 0..=moves.len() {
            cache.prepare(&mut player)?;
            let steps = player.world.steps();
            // A step that restarts the run has simulated all of its events again.
            let spent = steps.checked_sub(std::mem::replace(&mut events, steps)).unwrap_or(steps);
            budget = budget.checked_sub(spent).filter(|_| !is_flooded(&player.world)).ok_or(TOO_LONG)?;
            *valid = position;
            // A board's view takes a replay, and only its last one matters.
            if let Some(next @ Move::Press(LabIntent::Set(..))) = moves.get(position)
                && player.step().has_board()
            {
                player.make(next.clone())?;
                continue;
            }
            let view = player.view();
            let is_skip = player.would_skip_goal(&view);
            is_finished |= view.is_last;
            if let Some(task) = view.task.filter(|task| task.is_own) {
                scripts.retain(|earlier| earlier.step != task.step);
                scripts.push(task);
            }
            for (goal, is_met) in view.goals {
                match goals.iter_mut().find(|(known, _)| *known == goal) {
                    Some((_, was_met)) => *was_met |= is_met,
                    None => goals.push((goal, is_met)),
                }
            }
            // The rows after a closing question only repeat the answer, which `for_same_run` may change.
            let is_answer = view.is_last && player.lab.question_index().is_some();
            if !view.rows.is_empty() && view.progress.is_none() && !is_answer {
                table = view.rows.iter().map(|row| row_text(row, &view.columns)).collect();
            }
            let Some(next) = moves.get(position) else { break };
            skips_goal |= is_skip && *next == Move::Press(LabIntent::Next);
            let chosen = match next {
                Move::Press(LabIntent::Answer(number)) if *number >= view.answers.len() => {
                    return Err(format!("step \"{}\" has no answer {number}", view.step));
                }
                Move::Press(LabIntent::Answer(number)) => Some(*number),
                Move::Wait(at) | Move::Act(Intervention { at, .. }) => {
                    // A step with `"free": true` can need more events than `Player::make` allows for one move.
                    if player.world.run_until(*at, budget) == Progress::OutOfBudget {
                        return Err(TOO_LONG.to_owned());
                    }
                    None
                }
                _ => None,
            };
            if !view.answers.is_empty()
                && (chosen.is_some() || matches!(next, Move::Press(LabIntent::Next) | Move::EndStep))
            {
                questions.push(Question {
                    step: view.step,
                    text: view.text,
                    answers: player.answers(),
                    is_closing: player.lab.question_index() == Some(player.index),
                    chosen,
                    position,
                });
            }
            player.make(next.clone())?;
        }
        let goals = goals
            .iter()
            .map(|(goal, is_met)| format!("Goal {}: {goal}", if *is_met { "met" } else { "not met" }));
        Ok(Transcript {
            moves: moves.to_vec(),
            questions,
            results: goals.chain(table).collect(),
            scripts,
            tries: player.all_tries(),
            is_finished,
            skips_goal,
            digest: player.world.digest().to_string(),
        })
    }

    /// The transcript of other moves in the same lab, if they make the same run. Most predictions don't affect the run, so a
    /// class needs far fewer replays than it has attempts.
    pub fn for_same_run(&self, moves: &[Move]) -> Option<Self> {
        if moves.len() != self.moves.len() {
            return None;
        }
        let mut changed = Vec::new();
        for (position, (own, other)) in self.moves.iter().zip(moves).enumerate() {
            if own == other || own.is_slide() && other.is_slide() {
                continue;
            }
            let (Move::Press(LabIntent::Answer(own)), Move::Press(LabIntent::Answer(other))) = (own, other)
            else {
                return None;
            };
            let index = self.questions.iter().position(|question| question.position == position)?;
            let answers = &self.questions[index].answers;
            changed.push(
                (answers.get(*own)?.is_passive && answers.get(*other)?.is_passive)
                    .then_some((index, *other))?,
            );
        }
        let mut same = Transcript { moves: moves.to_vec(), ..self.clone() };
        for (index, answer) in changed {
            same.questions[index].chosen = Some(answer);
        }
        Some(same)
    }
}

impl Lab {
    /// The closing question as it is before anyone has reached it.
    pub fn closing_question(&self) -> Option<Question> {
        let step = &self.steps[self.question_index()?];
        let answers = step.answers.iter().map(|answer| Answer {
            text: answer.text.without_values(),
            reply: String::new(),
            is_correct: answer.is_correct(),
            is_passive: true,
        });
        Some(Question {
            step: step.id.clone(),
            text: step.text.without_values(),
            answers: answers.collect(),
            is_closing: true,
            chosen: None,
            position: 0,
        })
    }

    pub const fn has_closing_question(&self) -> bool {
        self.question_index().is_some()
    }
}

impl Player {
    /// Whether Next would skip a goal. Scripts are scored separately, Backfill's rounds are optional, and a slider only has to be tried.
    pub(super) fn would_skip_goal(&self, view: &LabView) -> bool {
        if self.lab.requires_slider(self.step()) {
            return !self.path.iter().any(Move::is_slide);
        }
        view.task.is_none()
            && self.round_seed().is_none()
            && view.buttons.iter().any(|button| button.phrase == Some(Phrase::SkipChallenge))
    }

    fn answers(&self) -> Vec<Answer> {
        let facts = self.facts(&self.world);
        let answers = self.step().answers.iter().map(|answer| Answer {
            text: answer.text.fill(facts),
            reply: answer.reply.as_ref().map(|reply| reply.fill(facts)).unwrap_or_default(),
            is_correct: answer.is_correct(),
            is_passive: answer.is_passive(),
        });
        answers.collect()
    }
}

/// `Mean wait: 4 min (With backfill), 20 min (Without)`.
fn row_text(row: &[String], columns: &[String]) -> String {
    let Some((label, values)) = row.split_first() else { return String::new() };
    let cell = |(index, value): (usize, &String)| {
        columns.get(index).map_or_else(|| value.clone(), |column| format!("{value} ({column})"))
    };
    format!("{label}: {}", values.iter().enumerate().map(cell).collect::<Vec<_>>().join(", "))
}
