//! What a teacher needs besides the labs, without a server: assignments, submissions and recorded labs. See `docs/tasks/teaching.md`.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

mod assignment;
mod gradebook;
mod hand_in;
mod recording;
mod replays;
mod report;

pub use assignment::{Assigned, Assignment, lab_link};
pub use gradebook::{COLUMNS, Gradebook, Row, Status};
pub use hand_in::{HandIn, MOST_BYTES, Work, is_hand_in};
pub use recording::{Stop, record};

/// Said wherever submissions are written or checked.
pub const DISCLAIMER: &str =
    "Checking a submission verifies its runs, not who made them or whether they had help.";
