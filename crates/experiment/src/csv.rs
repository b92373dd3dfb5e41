//! Schedules and figures as CSV.

use std::io::{self, Write};

use switchyard_model::SimTime;
use switchyard_scheduler::Run;

use crate::comparison::Comparison;
use crate::text::seconds;
use crate::trial::Trial;

/// The schedule, in the order of submission.
///
/// Times are in the trace's own seconds, with decimals only where there are some; nodes are numbers from 0, as `0-3 7`.
/// An attempt that still runs ends at [`SimTime::MAX`], which is left empty.
pub fn starts(out: &mut dyn Write, origin: SimTime, run: &Run) -> io::Result<()> {
    writeln!(out, "job_id,submit,start,end,nodes")?;
    let mut spans: Vec<_> = run.spans.iter().collect();
    spans.sort_by_key(|span| (span.submit, span.job, span.attempt));
    for span in spans {
        let [submit, start, end] =
            [span.submit, span.start, span.end].map(|at| seconds(at + origin.since(SimTime::ZERO)));
        let end = if span.end == SimTime::MAX { "" } else { &end };
        writeln!(out, "{},{submit},{start},{end},{}", span.job, span.placement)?;
    }
    out.flush()
}

/// A row for each run, with the keys that `compare --json` has under `runs`.
pub fn metrics(comparison: &Comparison<'_>) -> String {
    let mut table = METRICS_HEADER.to_owned();
    for (name, trials) in comparison.names().zip(comparison.trials) {
        for (replicate, trial) in comparison.design.replicates.iter().zip(trials) {
            table += &metrics_row(name, replicate.seed(), &or_empty(replicate.slice()), trial);
        }
    }
    table
}

pub const METRICS_HEADER: &str = "policy,seed,slice,jobs,never_started,backfilled,preemptions,mean_wait_s,median_wait_s,p95_wait_s,\
                     max_wait_s,mean_bounded_slowdown,utilisation,gpu_utilisation,makespan_s\n";

pub fn metrics_row(name: &str, seed: Option<u64>, slice: &str, trial: &Trial) -> String {
    let summary = &trial.summary;
    format!(
        "{},{},{},{},{},{},{},{},{},{},{},{},{},{},{}\n",
        field(name),
        or_empty(seed),
        slice,
        summary.jobs,
        summary.never_started,
        summary.backfilled,
        summary.preemptions,
        summary.mean_wait_secs,
        summary.median_wait_secs,
        summary.p95_wait_secs,
        summary.max_wait_secs,
        summary.mean_bounded_slowdown,
        summary.utilisation,
        or_empty(trial.gpu_utilisation),
        summary.makespan_secs,
    )
}

fn or_empty(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}

/// A scenario names its own policies; a spreadsheet must not take such a name for a formula.
fn field(text: &str) -> String {
    let text = switchyard_workload::text_cell(text).into_owned();
    if text.contains([',', '"', '\n', '\r']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_name_stays_one_field_of_text() {
        assert_eq!(
            ["easy+limits=exact", "a,\"b\"", "=1"].map(super::field),
            ["easy+limits=exact", "\"a,\"\"b\"\"\"", "'=1"]
        );
    }
}
