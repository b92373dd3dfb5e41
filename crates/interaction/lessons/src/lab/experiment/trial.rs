//! Tries every combination of an experiment's settings, so that its author knows whether the goals can be met and missed.

use switchyard_controls::intent::LabIntent;

use super::{Experiment, Stage};
use crate::lab::activity::Activity;
use crate::lab::goals::name_of;
use crate::lab::{Lab, Move, Player, StepError};

/// Each takes a whole run.
const MOST_COMBINATIONS: usize = 64;

impl Lab {
    /// A sentence for each experiment that no choice of settings wins, or that every choice wins.
    ///
    /// # Errors
    /// When a step can't be run.
    pub fn try_experiments(self) -> Result<Vec<String>, StepError> {
        let mut warnings = Vec::new();
        self.click_through(&mut |player| {
            if let [Activity::Experiment(spec, Stage::Setup)] = &player.step().activities[..]
                && player.visits[player.index] == 1
                && !spec.settings.is_empty()
                && let Some(problem) = spec.try_all(player)?
            {
                warnings.push(format!("“{}”: {problem}", name_of(player.step())));
            }
            Ok(())
        })?;
        Ok(warnings)
    }
}

impl Experiment {
    fn try_all(&self, setup: &Player) -> Result<Option<&'static str>, StepError> {
        let count: usize = self.settings.iter().map(|(_, options)| options.len()).product();
        if count > MOST_COMBINATIONS {
            return Ok(Some(
                "There are too many combinations of settings to try, so check that its goals can be met.",
            ));
        }
        let (mut can_win, mut can_lose) = (false, false);
        for mut combination in 0..count {
            let mut player = setup.clone();
            for (choice, (_, options)) in player.attempt.choices.iter_mut().zip(&self.settings) {
                (*choice, combination) = (combination % options.len(), combination / options.len());
            }
            while player.step().stage() != Some(Stage::Verdict) {
                player.make(Move::Press(LabIntent::Next)).map_err(StepError::Invalid)?;
            }
            let is_won = self.miss(&player).is_none();
            (can_win, can_lose) = (can_win || is_won, can_lose || !is_won);
            if can_win && can_lose {
                return Ok(None);
            }
        }
        Ok(Some(if can_win {
            "Every combination of settings meets the goals, so students can't get it wrong."
        } else {
            "No combination of settings meets the goals, so students can't earn its point."
        }))
    }
}
