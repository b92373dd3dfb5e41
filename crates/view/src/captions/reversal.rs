//! Explains why a fault looks like a gain in the live metrics, or backfill like a loss.

use switchyard_actions::words::minute;
use switchyard_sim::Command;

use crate::situation::{Comparison, Reversal};

/// Explains why a metric has moved the unexpected way. The sentence names its moment, because the numbers may change while it is
/// being read.
pub(super) fn explain(action: &Command, comparison: &Comparison) -> Option<String> {
    let [with_backfill, with_fault] = match comparison.reversal? {
        Reversal::Unaccepted => [
            "more jobs were pending because the run without backfill hadn't accepted all of them yet",
            "fewer jobs were pending only because the control plane hadn't accepted the new ones",
        ],
        Reversal::Failed => [
            "more jobs were pending because some would have failed without backfill",
            "fewer jobs were pending only because more had failed",
        ],
        Reversal::Reordered => [
            "more jobs were pending because jobs had started in a different order",
            "fewer jobs were pending only because they started in a different order",
        ],
        Reversal::LateJobs => [
            "utilization was lower because jobs had finished earlier than they would without backfill",
            "utilization was higher only because delayed jobs were still running",
        ],
        Reversal::EarlyJobs => [
            "utilization was lower because jobs started in a different order and packed less tightly",
            "utilization was higher because jobs started in a different order and packed more tightly",
        ],
        Reversal::Stalled => [
            "utilization was lower because a job was stuck",
            "utilization was higher because a job would otherwise have been stuck",
        ],
    };
    let why = if *action == Command::SetBackfill(true) { with_backfill } else { with_fault };
    let at = comparison.baseline.difference.at;
    Some(format!("At {}, {why}.", minute(at, at)))
}
