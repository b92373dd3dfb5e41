//! Explains why a fault looks like a gain in the live metrics, or backfill like a loss.

use switchyard_actions::baseline::{BaselineView, Course};
use switchyard_actions::words::minute;
use switchyard_sim::Command;

use crate::metrics::whole_percent;

/// Why the run that should be worse is ahead.
#[derive(Clone, Copy)]
enum Reason {
    Unaccepted,
    Failed,
    Reordered,
    LateJobs,
    EarlyJobs,
    Stalled,
}

/// The sentence names its moment, because the numbers may change while it is being read.
pub(super) fn explain(action: &Command, view: &BaselineView, units: u32) -> Option<String> {
    let [shown, baseline] = view.courses();
    let why = match action {
        Command::SetBackfill(true) => match reason(baseline, shown, units)? {
            Reason::Unaccepted => {
                "more jobs were pending because the baseline hadn't accepted all of them yet"
            }
            Reason::Failed => "more jobs were pending because some had failed in the baseline instead",
            Reason::Reordered => {
                "more jobs were pending because other jobs took the GPUs they would have used"
            }
            Reason::LateJobs => {
                "utilization was lower because jobs had finished earlier than in the baseline"
            }
            Reason::EarlyJobs => {
                "utilization was lower because jobs started in a different order and packed less tightly"
            }
            Reason::Stalled => "utilization was lower because a job was stuck",
        },
        Command::SetBackfill(false)
        | Command::CrashNode(_)
        | Command::CrashReplica(_)
        | Command::Partition(_) => match reason(shown, baseline, units)? {
            Reason::Unaccepted => {
                "fewer jobs were pending only because the control plane hadn't accepted the new ones"
            }
            Reason::Failed => "fewer jobs were pending, but more had failed",
            Reason::Reordered => {
                "fewer jobs were pending because some took GPUs that other jobs would have used"
            }
            Reason::LateJobs => {
                "utilization was higher than in the baseline because delayed jobs were still running"
            }
            Reason::EarlyJobs => {
                "utilization was higher because jobs started in a different order and packed more tightly"
            }
            Reason::Stalled => "utilization was higher because a job was stuck in the baseline",
        },
        _ => return None,
    };
    Some(format!("At {}, {why}.", minute(view.difference.at, view.difference.at)))
}

fn reason(worse: &Course, better: &Course, units: u32) -> Option<Reason> {
    let working = [worse.curve.last()?.working, better.curve.last()?.working];
    let shown = working.map(|working| whole_percent(100.0 * f64::from(working) / f64::from(units.max(1))));
    if working[0] > working[1] && shown[0] != shown[1] {
        return Some(match (worse.late_units, worse.early_units) {
            (0, 0) => (better.curve.last()?.stuck > 0).then_some(Reason::Stalled)?,
            (late, early) if late >= early => Reason::LateJobs,
            _ => Reason::EarlyJobs,
        });
    }
    (worse.waiting < better.waiting).then_some(if better.own_jobs > 0 {
        Reason::Unaccepted
    } else if worse.failed > better.failed {
        Reason::Failed
    } else {
        Reason::Reordered
    })
}
