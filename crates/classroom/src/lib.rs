//! What a teacher needs besides the labs, without a server: assignments, submissions and recorded labs. See `docs/tasks/teaching.md`.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

mod assignment;
mod check;
mod class;
mod export;
mod gradebook;
mod hand_in;
mod pasted;
mod recording;
mod replays;
mod report;
mod roster;
mod score;

pub use assignment::{Assigned, Assignment, VERSION, lab_link};
pub use check::{Checked, Checker};
pub use class::{Bar, Chart, Class, LabSummary, Student};
pub use export::{Export, Format};
pub use gradebook::{COLUMNS, Gradebook, Row, Status};
pub use hand_in::{HEAD_BYTES, HandIn, MOST_BYTES, Solution, Work, is_hand_in, work_in_link, work_link};
pub use recording::{Listed, Recorded, Recording, Stop, check_start};
pub use replays::Replays;
pub use score::{Kind, Standing};

/// Said wherever submissions are written or checked.
pub const DISCLAIMER: &str =
    "Checking a submission verifies its runs, not who made them or whether they had help.";
