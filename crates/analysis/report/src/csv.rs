//! Schedules and metrics as CSV.

use std::io::{self, Write};

use switchyard_engine::comparison::Comparison;
use switchyard_engine::cost;
use switchyard_engine::metric::{Metric, Place};
use switchyard_engine::trial::Trial;
use switchyard_format::seconds;
use switchyard_model::{Names, SharedSort, SimTime};
use switchyard_scheduler::Run;
use switchyard_traces::csv_row;

const STARTS_HEADER: &str = "job_id,submit,start,end,nodes";

/// Whether a file that starts with `head` came from [`starts`].
pub fn is_starts(head: &str) -> bool {
    matches!(head.lines().next().and_then(|header| header.strip_prefix(STARTS_HEADER)), Some("" | ",name"))
}

/// The schedule, in the order of submission.
///
/// Times are seconds on the trace's clock, with decimals only if needed. Nodes are numbered from 0, as in
/// `0-3 7`. A running attempt ends at [`SimTime::MAX`], which is written as an empty cell. Job names, if any,
/// are in an extra last column.
pub fn starts(out: &mut dyn Write, origin: SimTime, run: &Run, names: &Names) -> io::Result<()> {
    let has_names = names.jobs().next().is_some();
    writeln!(out, "{STARTS_HEADER}{}", if has_names { ",name" } else { "" })?;
    let mut spans: Vec<_> = run.spans.iter().collect();
    spans.shared_sort_by_key(|span| (span.submit, span.job, span.attempt));
    for span in spans {
        let [submit, start, end] =
            [span.submit, span.start, span.end].map(|at| seconds(at + origin.since(SimTime::ZERO)));
        let end = if span.end == SimTime::MAX { String::new() } else { end };
        let cells = [span.job.to_string(), submit, start, end, span.placement.to_string()];
        let name = has_names.then(|| names.job(span.job).to_string());
        writeln!(out, "{}", csv_row(cells.into_iter().chain(name)))?;
    }
    Ok(())
}

/// A row for each run, with the keys that `compare --json` has under `runs`.
pub fn metrics(comparison: &Comparison<'_>) -> String {
    let metrics = Metric::shown_in(Place::Export);
    let with_costs = |mut cells: Vec<String>, costs: Vec<String>| {
        if comparison.price().is_some() {
            cells.extend(costs);
        }
        cells
    };
    let ids = metrics.iter().map(|metric| metric.id().to_owned()).collect();
    let mut table = header(with_costs(ids, cost::columns()));
    for (name, trials) in comparison.names().zip(comparison.trials) {
        for (replicate, trial) in comparison.design.replicates.iter().zip(trials) {
            let values = metrics.iter().map(|metric| or_empty(metric.of(trial))).collect();
            let more = with_costs(values, cost::cells(trial));
            table += &run_row(name, replicate.seed(), or_empty(replicate.slice()), trial, more);
        }
    }
    table
}

/// A table with one run's summary, followed by `more` columns, given as names and values.
pub fn single_run(policy: &str, seed: Option<u64>, trial: &Trial, more: Vec<(String, String)>) -> String {
    let (names, values) = more.into_iter().unzip();
    header(names) + &run_row(policy, seed, String::new(), trial, values)
}

fn header(more: Vec<String>) -> String {
    csv_row(["policy", "seed", "slice"].into_iter().chain(summary_columns()).map(str::to_owned).chain(more))
        + "\n"
}

fn run_row(policy: &str, seed: Option<u64>, slice: String, trial: &Trial, more: Vec<String>) -> String {
    csv_row([policy.to_owned(), or_empty(seed), slice].into_iter().chain(summary_cells(trial)).chain(more))
        + "\n"
}

/// The names of the [`summary_cells`].
pub fn summary_columns() -> impl Iterator<Item = &'static str> {
    let counts = ["jobs", "never_started", "backfilled", "preemptions"];
    counts.into_iter().chain(Metric::SUMMARY.map(Metric::key)).chain([Metric::Makespan.id()])
}

pub fn summary_cells(trial: &Trial) -> impl Iterator<Item = String> {
    let all = &trial.summary;
    let counts =
        [all.jobs, all.never_started, all.backfilled, all.preemptions].map(|count| count.to_string());
    let metrics = Metric::SUMMARY.into_iter().chain([Metric::Makespan]);
    counts.into_iter().chain(metrics.map(|metric| or_empty(metric.of(trial))))
}

fn or_empty(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_name_stays_one_field_of_text() {
        assert_eq!(
            super::csv_row(["easy+limits=exact", "a,\"b\"", "=1", "-0.5", "two\nlines"]),
            "easy+limits=exact,\"a,\"\"b\"\"\",'=1,-0.5,\"two\nlines\""
        );
    }
}
