//! Clicks through a lab before it is shared, to find the mistakes that reading its file doesn't.

use std::sync::Arc;

use switchyard_controls::intent::{Intent, LabIntent};

use super::board::Board;
use super::{Lab, Move, Player, StepError};

impl Lab {
    /// Returns the text of each step on the way through the lab.
    pub fn rehearse(self) -> Result<Vec<String>, StepError> {
        let mut texts = Vec::new();
        self.click_through(&mut |player| {
            texts.push(player.view().text);
            Ok(())
        })?;
        Ok(texts)
    }

    /// Takes a different way out of a step on each visit, until the lab ends or seems to go in circles.
    pub(super) fn click_through(
        self,
        visit: &mut dyn FnMut(&Player) -> Result<(), StepError>,
    ) -> Result<(), StepError> {
        let mut player = Player::new(Arc::new(self), None).map_err(StepError::Invalid)?;
        // The way through the lab may not pass these boards.
        for step in &player.lab.steps {
            if let Some(board) = step.board().filter(|board| board.stands_alone()) {
                Board::new(board, 0, 0, &player.world)
                    .and_then(|board| board.check_solvable())
                    .map_err(|problem| StepError::Invalid(step.error(&problem)))?;
            }
        }
        for _ in 0..4 * player.lab.steps.len() {
            while !player.prepare()? {}
            visit(&player)?;
            let view = player.view();
            if view.is_last {
                break;
            }
            let ways = view.answers.iter().chain(&view.buttons).filter(|control| control.leads_on);
            let next = match ways
                .cycle()
                .nth(player.visits[player.index] as usize - 1)
                .map(|control| &control.intent)
            {
                // A free step can wait for days.
                Some(Intent::Lab(LabIntent::Next)) if player.step().is_free() => Move::EndStep,
                Some(Intent::Lab(intent)) => Move::Press(intent.clone()),
                _ => Move::EndStep,
            };
            player.make(next).map_err(StepError::Invalid)?;
        }
        Ok(())
    }
}
