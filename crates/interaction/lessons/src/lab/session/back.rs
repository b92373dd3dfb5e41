//! Going back a step, without losing the goals that were met or the rounds that were played.

use super::Session;
use crate::lab::exercise::ExerciseSpec;

impl Session {
    pub(super) fn go_back(&mut self) {
        let Some(earlier) = self.earlier.pop() else { return };
        let left = std::mem::replace(&mut self.player, earlier);
        self.player.tries = left.all_tries();
        if left.step().exercise().is_some_and(ExerciseSpec::has_rounds) {
            let start =
                left.path.iter().rposition(|one| one.adjustment().is_none()).map_or(0, |last| last + 1);
            self.left_rounds.insert(left.index, left.path[start..].to_vec());
        }
    }

    /// Repeats the student's moves, if the step that has just begun is one whose rounds they left.
    pub(super) fn resume_rounds(&mut self) -> Result<(), String> {
        let moves = self.left_rounds.remove(&self.player.index).unwrap_or_default();
        moves.into_iter().try_for_each(|one| self.player.make(one))
    }
}
