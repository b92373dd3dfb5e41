//! The moves that stay within a step. Links and submissions store each as the two numbers of a `LabIntent::Set`.

use switchyard_controls::intent::LabIntent;

use super::Move;

const SLIDER: usize = 100;
const REVEAL: usize = 101;
/// The code for Undo, which is the lowest code of a board's moves. `web/shell/classroom/attempts.mjs` also needs it, to merge
/// stored attempts.
const UNDO: usize = 110;
const START_OVER: usize = 111;
const NEW_JOBS: usize = 112;
const RUN: usize = 113;
const NEXT_ROUND: usize = 114;
const NEW_ROUNDS: usize = 115;
/// An answer is stored as the value of its first handle, plus this many times that of its second.
const SECOND_HANDLE: u32 = 1_000;
const FIRST_PIECE: usize = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Adjustment {
    /// Selects an option for one setting of a tuning exercise.
    Tune(usize, usize),
    Slide(usize),
    /// Shows the slider's whole curve.
    Reveal,
    Undo,
    StartOver,
    NewJobs,
    /// Runs an exercise with its handles at these values.
    Run([u32; 2]),
    NextRound,
    /// Starts an exercise's rounds over, with the numbers of this seed.
    NewRounds(u32),
    /// Puts a board's piece in a place.
    Place(usize, usize),
}

impl Adjustment {
    pub(super) const fn of(intent: &LabIntent) -> Option<Self> {
        let LabIntent::Set(number, value) = *intent else { return None };
        Some(Self::decode(number, value))
    }

    pub(super) const fn decode(number: usize, value: usize) -> Self {
        match number {
            SLIDER => Self::Slide(value),
            REVEAL if value == 0 => Self::Reveal,
            UNDO => Self::Undo,
            START_OVER => Self::StartOver,
            NEW_JOBS => Self::NewJobs,
            RUN => Self::Run([value as u32 % SECOND_HANDLE, value as u32 / SECOND_HANDLE]),
            NEXT_ROUND => Self::NextRound,
            NEW_ROUNDS => Self::NewRounds(value as u32),
            FIRST_PIECE.. => Self::Place(number - FIRST_PIECE, value),
            _ => Self::Tune(number, value),
        }
    }

    pub const fn intent(self) -> LabIntent {
        match self {
            Self::Tune(setting, option) => LabIntent::Set(setting, option),
            Self::Slide(value) => LabIntent::Set(SLIDER, value),
            Self::Reveal => LabIntent::Set(REVEAL, 0),
            Self::Undo => LabIntent::Set(UNDO, 0),
            Self::StartOver => LabIntent::Set(START_OVER, 0),
            Self::NewJobs => LabIntent::Set(NEW_JOBS, 0),
            Self::Run([first, second]) => LabIntent::Set(RUN, (first + SECOND_HANDLE * second) as usize),
            Self::NextRound => LabIntent::Set(NEXT_ROUND, 0),
            Self::NewRounds(seed) => LabIntent::Set(NEW_ROUNDS, seed as usize),
            Self::Place(piece, place) => LabIntent::Set(FIRST_PIECE + piece, place),
        }
    }
}

impl Move {
    pub(super) const fn adjustment(&self) -> Option<Adjustment> {
        let Move::Press(intent) = self else { return None };
        Adjustment::of(intent)
    }

    pub(super) const fn is_slide(&self) -> bool {
        matches!(self.adjustment(), Some(Adjustment::Slide(_)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_numbers_keep_their_meaning() {
        use Adjustment::{NewJobs, Place, Reveal, Slide, StartOver, Tune, Undo};
        for (number, value, meaning) in [
            (1, 2, Tune(1, 2)),
            (100, 3, Slide(3)),
            (101, 0, Reveal),
            (110, 0, Undo),
            (111, 0, StartOver),
            (112, 0, NewJobs),
            (113, 85_070, Adjustment::Run([70, 85])),
            (114, 0, Adjustment::NextRound),
            (115, 7, Adjustment::NewRounds(7)),
            (200, 4, Place(0, 4)),
            (203, 0, Place(3, 0)),
        ] {
            assert_eq!(Adjustment::decode(number, value), meaning);
            assert_eq!(meaning.intent(), LabIntent::Set(number, value));
        }
    }
}
