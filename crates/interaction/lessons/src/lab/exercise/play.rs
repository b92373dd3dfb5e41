//! The parts of an exercise that only the page needs: dragging, simulating, and new numbers for a second try.

use switchyard_controls::intent::{BoardIntent, LabIntent};

use super::{Exercise, Mode};
use crate::lab::{Adjustment, Move, Player};

impl Exercise {
    /// `Pick` grabs a handle, `Drag` moves it to the value in its column, and `Drop` returns the move that runs the answer.
    pub(in crate::lab) fn hold(&mut self, intent: BoardIntent) -> Option<LabIntent> {
        match intent {
            _ if self.is_locked() => None,
            BoardIntent::Drop if std::mem::take(&mut self.skips_run) => None,
            BoardIntent::Drag(index, cell) => {
                let handle = self.problem().handles().get(index)?;
                let value =
                    cell.and_then(|(value, _)| value.try_into().ok()).filter(|value| handle.allows(*value));
                // A valid value in another field doesn't make up for a refused one.
                if value.is_none() || self.refused == Some(index) {
                    (self.refused, self.skips_run) = (value.is_none().then_some(index), value.is_none());
                }
                let value = value?;
                if self.positions[index] != value {
                    if self.held.replace(index) != Some(index) {
                        self.earlier_positions.push(self.positions);
                    }
                    self.positions[index] = value;
                    (self.has_run, self.result, self.needs_answer) = (false, None, false);
                }
                None
            }
            BoardIntent::Pick(_) => {
                self.held = None;
                None
            }
            BoardIntent::Undo => {
                self.positions = self.earlier_positions.pop()?;
                (self.refused, self.skips_run) = (None, false);
                (self.has_run, self.result, self.needs_answer, self.held) = (false, None, false, None);
                None
            }
            BoardIntent::Drop => {
                // Run it takes the place of Next round, so pressing Enter twice would otherwise forfeit a round.
                (self.needs_answer, self.refused) = (!self.has_new_answer(), None);
                (!self.needs_answer).then(|| Adjustment::Run(self.positions).intent())
            }
            _ => None,
        }
    }

    /// Whether Run it would run anything.
    pub(super) fn has_new_answer(&self) -> bool {
        !self.has_run && (!self.spec.has_rounds() || self.positions != self.problem().start())
    }
}

impl Player {
    /// Whether the step shows the rounds that every visitor starts with, and none has been answered.
    pub(in crate::lab) fn has_default_rounds(&self) -> bool {
        self.exercise.as_ref().is_some_and(|exercise| {
            exercise.spec.has_rounds()
                && exercise.answers.is_empty()
                && exercise.seed == self.source.scenario.seed as u32
        })
    }

    /// Simulates the answer that was just run. `seen_seed` belongs to the last rounds whose results were shown, so that
    /// going back or restarting doesn't bring up the same ones.
    pub(in crate::lab) fn update_exercise(&mut self, seen_seed: &mut Option<u32>) -> Result<(), String> {
        let Some(exercise) = &mut self.exercise else { return Ok(()) };
        if exercise.has_run && exercise.result.is_none() {
            exercise.result = Some(exercise.problem().result(exercise.positions)?);
        }
        if exercise.spec.mode == Mode::Rounds && exercise.round > 1 && exercise.last_result.is_none() {
            exercise.last_result =
                Some(exercise.problems[exercise.round - 1].result(exercise.answers[exercise.round - 2])?);
        }
        if !exercise.answers.is_empty() {
            *seen_seed = Some(exercise.seed);
        } else if let Some(seed) = seen_seed.map(|seed| seed.wrapping_add(1))
            && seed != exercise.seed
            && exercise.spec.has_rounds()
        {
            self.make(Move::Press(Adjustment::NewRounds(seed).intent()))?;
        }
        Ok(())
    }
}
