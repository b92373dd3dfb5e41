//! Helps the readers of tables whose rows aren't jobs.

use switchyard_model::SimTime;

use super::Sheet;
use crate::report::Report;
use crate::sacct::values::stamp;

impl Sheet<'_, '_> {
    /// Says what was skipped and how values were read.
    pub(crate) fn into_notes(mut self) -> Vec<String> {
        let mut report = Report::default();
        self.notes.drop_job_notes();
        self.finish(&mut report);
        report.notes
    }
}

/// The time in a cell that a [`Sheet`] has rewritten.
pub(crate) fn moment(cell: &str) -> Option<SimTime> {
    cell.parse().ok().and_then(SimTime::from_secs_f64).or_else(|| stamp(cell))
}
