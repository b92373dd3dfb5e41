//! Explains why a fault looks like a gain in the live metrics, or backfill like a loss.

use switchyard_actions::baseline::{BaselineView, Course};
use switchyard_sim::Command;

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

pub(super) fn explain(action: &Command, view: &BaselineView) -> Option<&'static str> {
    let [shown, baseline] = view.courses();
    Some(match action {
        Command::SetBackfill(true) => match reason(baseline, shown)? {
            Reason::Unaccepted => {
                "More jobs are pending because the baseline hasn't accepted all of them yet."
            }
            Reason::Failed => "More jobs are pending because some have failed in the baseline instead.",
            Reason::Reordered => {
                "More jobs are pending for now, because other jobs took the GPUs they would have used."
            }
            Reason::LateJobs => {
                "Utilization is lower for now, because jobs that the baseline is still running have already finished."
            }
            Reason::EarlyJobs => {
                "Utilization is lower for now, because jobs started in a different order and pack less tightly."
            }
            Reason::Stalled => "Utilization is lower for now, because a job is stuck.",
        },
        Command::SetBackfill(false)
        | Command::CrashNode(_)
        | Command::CrashReplica(_)
        | Command::Partition(_) => match reason(shown, baseline)? {
            Reason::Unaccepted => {
                "Fewer jobs are pending only because the control plane hasn't accepted the new ones."
            }
            Reason::Failed => "Fewer jobs are pending, but more have failed.",
            Reason::Reordered => {
                "Fewer jobs are pending for now, because some started on GPUs that other jobs would have used."
            }
            Reason::LateJobs => {
                "Utilization is higher for now, because delayed jobs are still running. The baseline has finished them."
            }
            Reason::EarlyJobs => {
                "Utilization is higher for now, because jobs started in a different order and happen to pack more tightly."
            }
            Reason::Stalled => "Utilization is higher for now, because a job is stuck in the baseline.",
        },
        _ => return None,
    })
}

fn reason(worse: &Course, better: &Course) -> Option<Reason> {
    if worse.curve.last()?.working > better.curve.last()?.working {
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
