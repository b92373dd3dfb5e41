//! Helps the readers of tables whose rows aren't jobs.

use switchyard_model::SimTime;

use super::Sheet;
use crate::report::Report;
use crate::sacct::values::stamp;

/// These notes matter for submit times and job sizes, but not for samples and events.
const ONLY_FOR_JOBS: [&str; 3] =
    ["dates without seconds", "a time of day without a date", "placeholder for a missing"];

impl Sheet<'_, '_> {
    /// Says what was skipped and how values were read.
    pub(crate) fn into_notes(self) -> Vec<String> {
        let mut report = Report::default();
        self.finish(&mut report);
        report.notes.retain(|note| !ONLY_FOR_JOBS.iter().any(|words| note.contains(words)));
        report.notes.iter().map(|note| note.replace(", not a job", "; skipped")).collect()
    }
}

/// The time in a cell that a [`Sheet`] has rewritten.
pub(crate) fn moment(cell: &str) -> Option<SimTime> {
    cell.parse().ok().and_then(SimTime::from_secs_f64).or_else(|| stamp(cell))
}
