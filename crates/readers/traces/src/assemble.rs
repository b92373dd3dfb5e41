//! Turns the rows that a reader found into a workload.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Job, JobId, Profile, Shape, SharedSort, SimDuration, SimTime, Truth};
use switchyard_text::ReadError;
use switchyard_workload::{
    ChangeKind, LEAST_LIMIT, Place, Recorded, Report, Row, SkipReason, Workload, recorded_use,
};

use crate::input_rows::Keeper;

/// The runtime of a running job whose trace doesn't give it. [`assemble`] makes it last until the latest time in the file.
pub(crate) const UNTIL_EXPORT: SimDuration = SimDuration::MAX;

/// Whether a job of this shape would run on nothing: neither processors nor GPUs.
pub(crate) fn takes_nothing(shape: &Shape) -> bool {
    let (parts, each) = shape.parts();
    parts == 0 || (each.cpus == 0 && each.gpus == 0)
}

/// Orders the rows, gives repeated numbers new ones, and counts time from the first submission.
pub(crate) fn assemble(name: &str, rows: Vec<Row>, report: &mut Report) -> Workload {
    assemble_with(name, rows, &BTreeMap::new(), Keeper::default(), report)
}

/// Like [`assemble`], with the jobs' profiles and kept rows. Profiles are keyed by the number of the row's line or entry.
pub(crate) fn assemble_with(
    name: &str,
    mut rows: Vec<Row>,
    profiles: &BTreeMap<u64, Profile>,
    keeper: Keeper,
    report: &mut Report,
) -> Workload {
    end_at_export(&mut rows);
    let mut latest = SimTime::ZERO;
    let mut sorted = true;
    for row in &rows {
        if row.spec.submit < latest {
            report.changed.add(ChangeKind::OutOfOrder, row.place);
            sorted = false;
        }
        latest = latest.max(row.spec.submit);
        if row.runtime > row.spec.limit {
            report.changed.add(ChangeKind::OverLimit, row.place);
        }
        if row.runtime.is_zero() {
            report.changed.add(ChangeKind::ZeroRuntime, row.place);
        }
    }
    if !sorted {
        rows.shared_sort_by_key(|row| row.spec.submit); // stable: the file's order decides among equals
    }
    renumber_repeated(&mut rows, report);
    report.jobs = rows.len() as u64;
    let origin = rows.first().map_or(SimTime::ZERO, |row| row.spec.submit);
    let (used, history) = (recorded_use(&rows), rows.iter().map(recorded_of).collect());
    let input_table = keeper.finish(&rows);
    let jobs = rows.into_iter().map(|row| job_of(row, origin, profiles)).collect();
    Workload { origin, history, recorded: Some(used), input_table, ..Workload::new(name, jobs) }
}

fn end_at_export(rows: &mut [Row]) {
    let latest_time = |row: &Row| {
        let start = row.start.unwrap_or(row.spec.submit);
        if row.runtime == UNTIL_EXPORT { start } else { start + row.runtime }
    };
    let exported = rows.iter().map(latest_time).max().unwrap_or_default();
    for row in rows.iter_mut().filter(|row| row.runtime == UNTIL_EXPORT) {
        row.runtime = exported.since(row.start.unwrap_or(exported)).min(row.spec.limit);
        if !row.limit_given {
            Arc::make_mut(&mut row.spec).limit = row.runtime.max(LEAST_LIMIT);
        }
    }
}

fn recorded_of(row: &Row) -> Recorded {
    let wait = row.start.map(|start| start.since(row.spec.submit));
    Recorded { wait, status: row.status, limit_assumed: !row.limit_given }
}

/// Numbers the rows at these places in order, above all other rows. If the numbers run out, [`assemble`] finds unused ones.
pub(crate) fn number_above_all(rows: &mut [Row], places: impl Iterator<Item = usize>) {
    let mut last = rows.iter().map(|row| row.spec.id.0).max().unwrap_or(0);
    for place in places {
        last = last.saturating_add(1);
        Arc::make_mut(&mut rows[place].spec).id = JobId(last);
    }
}

fn renumber_repeated(rows: &mut [Row], report: &mut Report) {
    let id = |row: &Row| row.spec.id.0;
    if rows.is_sorted_by(|a, b| id(a) < id(b)) {
        return;
    }
    let mut taken: Vec<(u64, usize)> = rows.iter().map(id).zip(0..).collect();
    taken.shared_sort();
    let repeated = taken.windows(2).filter_map(|pair| match pair {
        [(one, _), (other, index)] if one == other => Some(*index),
        _ => None,
    });
    let mut repeated: Vec<usize> = repeated.collect();
    repeated.shared_sort(); // by their order in the file
    let mut last = taken.last().map_or(0, |&(id, _)| id);
    let mut unused = (0..u64::MAX).filter(|id| taken.binary_search_by_key(id, |&(id, _)| id).is_err());
    for index in repeated {
        let Some(row) = rows.get_mut(index) else { continue };
        report.changed.add(ChangeKind::IdRepeated, row.place);
        // Use an ID above all others in the file, or the lowest unused one if that would overflow.
        let fresh = last.checked_add(1).inspect(|&fresh| last = fresh).or_else(|| unused.next());
        Arc::make_mut(&mut row.spec).id = JobId(fresh.unwrap_or(0));
    }
}

fn job_of(mut row: Row, origin: SimTime, profiles: &BTreeMap<u64, Profile>) -> Job {
    let profile = match row.place {
        Place::Line(number) | Place::Entry(number) => profiles.get(&number).copied(),
        Place::Job(_) => None,
    };
    let spec = Arc::make_mut(&mut row.spec);
    spec.submit = SimTime::ZERO + spec.submit.since(origin);
    spec.terms.begin = SimTime::ZERO + spec.terms.begin.since(origin);
    Job {
        spec: row.spec,
        truth: Truth::new(row.runtime).with_outcome(row.status.outcome()).with_profile(profile),
    }
}

/// Counts the error as a skipped row if `skip` is set and it concerns a damaged row. Otherwise returns it.
pub(crate) fn skip_if_damaged(report: &mut Report, error: ReadError, skip: bool) -> Result<(), ReadError> {
    match error.damaged_line() {
        Some(line) if skip => {
            report.skipped.add_many(SkipReason::Damaged, 1, Place::Line(line), Some(&error.to_string()));
            Ok(())
        }
        _ => Err(error),
    }
}
