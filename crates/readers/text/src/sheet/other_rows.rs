//! Helps the readers of tables whose rows aren't jobs.

use switchyard_model::SimTime;

use super::Sheet;
use crate::stamp;

impl Sheet<'_, '_> {
    /// Like [`Sheet::finish`], without the notes that only matter for jobs.
    pub fn into_notes(mut self) -> Vec<String> {
        self.notes.drop_job_notes();
        self.finish()
    }
}

/// The time in a cell that a [`Sheet`] has rewritten.
pub fn moment(cell: &str) -> Option<SimTime> {
    cell.parse().ok().and_then(SimTime::from_secs_f64).or_else(|| stamp(cell))
}
