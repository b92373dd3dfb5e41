//! The command that the tab offers, and what it takes to run it.

use switchyard_engine::compare::{Plan, Subject};
use switchyard_runs::source_request::{FLEET_FILE, JOBS_FILE};

pub fn line(subject: &Subject, plan: &Plan) -> String {
    if subject.source().is_snapshot() && !subject.replays_dump(plan) {
        return subject.source().current_request().command("now", None);
    }
    subject.request(plan).command(if plan.runs() == 1 { "replay" } else { "compare" }, None)
}

/// Whether the command reads the run's nodes from a file that the worker writes.
pub(super) fn needs_fleet(subject: &Subject) -> bool {
    subject.source().planned.is_none() && subject.source().request.spec.fleet.as_deref() == Some(FLEET_FILE)
}

pub(super) fn remark(subject: &Subject, plan: &Plan) -> Option<&'static str> {
    if subject.replays_dump(plan) {
        return Some("With these policies, the whole dump is replayed, starting from its oldest pod.");
    } else if subject.source().is_snapshot() {
        return Some(
            "These results use one sample of runtimes and no new jobs. The command and the Forecast \
             view predict each job's start time instead.",
        );
    }
    if plan.runs() > 1 && subject.request(plan).spec.script.is_some() {
        return Some(
            "The command runs each policy with and without the script, which is under \"Save results\".",
        );
    }
    needs_files(subject).then_some("Use \"Save results\" to download the files that the command reads.")
}

/// Whether the command reads files that only the page has.
pub fn needs_files(subject: &Subject) -> bool {
    let needs_jobs = subject.source().request.input.trace.contains(&JOBS_FILE.into());
    needs_jobs || needs_fleet(subject) || !subject.source().request_files().is_empty()
}
