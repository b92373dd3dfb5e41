//! What `sacct --parsable2` prints: a header, then one row per job or step, columns separated by `|` without quoting.
//!
//! A job takes what it was *allocated* (whole cores, whole nodes), or what it requested if no allocation is
//! recorded. The runtime is `Elapsed`, and the limit is `Timelimit`. Timestamps have no zone and are read as
//! UTC, so write the dump with `TZ=UTC`.
//!
//! Unusual rows are read as follows:
//!
//! - **Fixed-width output:** Split by the dashes under the header. A truncated (`+`) ID, time or resource list is an
//!   error.
//! - **Separators in text:** sacct doesn't quote. A row is repaired if only one reading is valid, or only one has a
//!   known cluster, partition and QOS.
//! - **Amounts:** `1K` nodes is 1024. Memory is per CPU with `c`, per node with `n`, otherwise per job. A leaked 2^31
//!   flag is removed.
//! - **Heterogeneous and resized jobs:** Each part is a job. Later parts of a resized job wait for the first, except in
//!   arrays.

mod columns;
mod fields;
mod keys;
mod records;
mod row;
mod saved;
mod steps;
mod submit_line;
pub(crate) mod values;
mod vocabulary;

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use columns::{Column, Columns};
use keys::{ArrayKey, Key, Keys};
use records::Records;
use row::{Attempt, Fault, FoundJob, Meaning, Remarks, interpret, quirks};
use steps::Steps;
use switchyard_format::shown;
use switchyard_model::{
    ArrayTask, Dependency, DependencyKind, JobConstraints, JobId, JobSpec, SharedSort, SimDuration, SimTime,
};
use switchyard_site::parse::constraints;
use switchyard_text::error::ReadError;
use switchyard_text::sheet::Notes;
use switchyard_text::{Source, admit};
use switchyard_workload::{ChangeKind, Names, Place, Report, Row, SkipReason, Unmodelled, Workload};
use vocabulary::Vocabulary;

use crate::ReadOptions;
use crate::assemble::{UNTIL_EXPORT, assemble_with, number_above_all, skip_if_damaged};
use crate::input_rows::{Keep, Keeper};

pub(crate) use columns::{is_from_other_scheduler, names_a_job, recognises, resembles};
pub(crate) use row::status_of;
pub(crate) use saved::layout;

/// Slurm's backfill plans jobs without a limit for a year.
pub(crate) const UNLIMITED: SimDuration = SimDuration::from_secs(365 * 86_400);
/// All array ranges of a file together stand for at most this many tasks.
const TASKS_MAX: u64 = 1_000_000;

pub(crate) fn read(
    source: &mut Source<'_>,
    options: &ReadOptions,
    keep: Keep,
    report: &mut Report,
) -> Result<Workload, ReadError> {
    let file = source.file().to_owned();
    let layout = layout(source.head(), options);
    if let Some(layout) = &layout {
        let columns = Columns::of_names(&file, &layout.names, options.keep_running)?;
        if !saved::is_untouched(source.head(), layout, &columns, options) {
            let mut dump = Dump::new(&file, &columns, keep);
            saved::read(source, layout, &mut dump, options, report)?;
            return Ok(finish(dump, report));
        }
        report.notes.extend(layout.note());
    }
    let (columns, mut records) = open(source, options, layout.map_or(1, |layout| layout.line))?;
    let (mut dump, mut vocabulary) = (Dump::new(&file, &columns, keep), Vocabulary::default());
    while let Some(record) = records.advance(source, &columns)? {
        report.rows += 1;
        let read = records::fields(&file, record, &columns, &vocabulary).and_then(|(fields, repaired)| {
            if !repaired {
                vocabulary.learn(&fields, &columns);
            }
            dump.row(record.line, report.rows - 1, fields, repaired, report)
        });
        read.or_else(|error| skip_if_damaged(report, error, options.skip_damaged))?;
    }
    report.notes.extend(records.notes.sentences());
    Ok(finish(dump, report))
}

fn finish(mut dump: Dump<'_>, report: &mut Report) -> Workload {
    let columns = dump.columns;
    if columns.index(Column::State).is_none() {
        report.notes.push(
            "There is no State column, so job outcomes are unknown and each attempt counts as a separate job."
                .to_owned(),
        );
    }
    report.unmodelled = columns
        .unused()
        .filter_map(|(index, name)| Some((name, *dump.filled.get(index)?)))
        .filter(|&(_, rows)| rows > 0)
        .map(|(name, rows)| Unmodelled { field: name.to_owned(), rows })
        .collect();
    dump.throttle();
    dump.depend();
    dump.steps.finish(&dump.found, report);
    let rows = rows_of(dump.found, report);
    Workload { unix_start: Some(0), ..assemble_with(dump.file, rows, &BTreeMap::new(), dump.keeper, report) }
}

/// Reads the header, if there is one.
fn open(
    source: &mut Source<'_>,
    options: &ReadOptions,
    first_line: u64,
) -> Result<(Columns, Records), ReadError> {
    let file = source.file().to_owned();
    let separator = options.delimiter.as_deref().filter(|separator| !separator.is_empty()).unwrap_or("|");
    let named = options.columns.as_deref();
    while let Some((number, line)) = source.next_line()? {
        if number >= first_line && !line.trim().is_empty() {
            let (columns, header) = Columns::of(&file, line, named, separator, options.keep_running)?;
            let mut records = Records::beginning_with((!header).then_some((number, line)), &columns);
            if header {
                line.clone_into(&mut records.header);
            }
            return Ok((columns, records));
        }
    }
    Err(ReadError::Empty { file })
}

/// What was read so far.
struct Dump<'c> {
    file: &'c str,
    columns: &'c Columns,
    found: Vec<Found>,
    keeper: Keeper,
    keys: Keys,
    names: Names,
    steps: Steps,
    /// The number of rows that fill each column.
    filled: Vec<u64>,
    /// How many jobs the rows stand for.
    tasks: u64,
    /// Each array's throttle. The row of its pending tasks gives it for the whole array.
    throttles: BTreeMap<ArrayKey, u32>,
}

/// A job, before repeated rows are taken out.
struct Found {
    key: Key,
    row: Row,
    /// The indices of the tasks, where a row stands for several.
    tasks: Option<Box<[u32]>>,
    remarks: Remarks,
    repaired: bool,
    attempt: Attempt,
    /// Whether the row may be a step whose ID has lost its `.0`.
    is_bare: bool,
}

impl Found {
    /// The submit time and the start, which tell a job's attempts apart.
    fn times(&self) -> (SimTime, Option<SimTime>) {
        (self.row.spec.submit, self.row.start)
    }
}

impl<'c> Dump<'c> {
    fn new(file: &'c str, columns: &'c Columns, keep: Keep) -> Self {
        let names: Vec<&str> = (0..columns.len()).map(|index| columns.name(index)).collect();
        let unused: Vec<usize> = columns.unused().map(|(index, _)| index).collect();
        Dump {
            file,
            columns,
            found: Vec::new(),
            keeper: Keeper::new(keep, &names, Some(columns.id_index()), &unused),
            keys: Keys::default(),
            names: Names::default(),
            steps: Steps::default(),
            filled: vec![0; columns.len()],
            tasks: 0,
            throttles: BTreeMap::new(),
        }
    }

    fn row(
        &mut self,
        line: u64,
        position: u64,
        mut fields: Vec<&str>,
        repaired: bool,
        report: &mut Report,
    ) -> Result<(), ReadError> {
        let (file, columns) = (self.file, self.columns);
        if self.steps.follows_job(&mut fields, columns) {
            report.skip(SkipReason::Step, line);
            return Ok(());
        }
        for quirk in quirks(&fields, columns) {
            report.quirks.add(quirk, Place::Line(line));
        }
        if let Some((cluster, id, throttle)) = row::throttle(&fields, columns) {
            self.throttles.insert(self.keys.array(cluster, id), throttle);
        }
        let job = match interpret(&fields, columns).map_err(|fault| located(file, line, columns, &fault))? {
            Meaning::Skip(SkipReason::Step, _) => {
                self.steps.add_step(&fields, columns, &mut self.keys, line);
                return Ok(());
            }
            Meaning::Skip(reason, example) => {
                self.steps.add_skipped_job(&fields, columns, &mut self.keys);
                report.skipped.add_many(reason, 1, Place::Line(line), example.as_deref());
                return Ok(());
            }
            Meaning::Job(job) => job,
        };
        for (count, field) in self.filled.iter_mut().zip(&fields) {
            *count += u64::from(!field.is_empty());
        }
        if job.tasks > TASKS_MAX {
            return Err(ReadError::TooManyTasks { file: file.to_owned(), line, limit: TASKS_MAX });
        }
        admit(file, line, self.tasks..self.tasks + job.tasks, self.found.len() as u64)?;
        self.tasks += job.tasks;
        let mut row = row(&job, line, &mut self.names);
        if let Some(command) = row::topology_command(&fields, columns) {
            submit_line::set_topology_options(command, &mut Arc::make_mut(&mut row.spec).terms);
        }
        if let Some(size) = row::segment_size(&fields, columns) {
            Arc::make_mut(&mut row.spec).terms.options.segment = Some(size);
        }
        let after = row::after(&fields, columns);
        if !after.is_empty() {
            Arc::make_mut(&mut row.spec).terms.after = after;
        }
        self.keeper.add(line, position, |index| fields.get(index).copied().unwrap_or(""));
        self.found.push(Found {
            key: self.keys.key(job.cluster, job.raw, job.id_text),
            tasks: (job.tasks > 1).then(|| values::indices(job.id_text).collect()),
            remarks: job.remarks,
            repaired,
            attempt: job.attempt,
            is_bare: steps::is_bare(&fields, columns),
            row,
        });
        Ok(())
    }

    /// Applies each array's throttle to all of its tasks. The simulation enforces it, so their recorded
    /// eligible times are dropped.
    fn throttle(&mut self) {
        for one in &mut self.found {
            let Some(&throttle) = self.throttles.get(&one.key.array()) else { continue };
            let terms = &mut Arc::make_mut(&mut one.row.spec).terms;
            if let Some(task) = &mut terms.array {
                task.throttle = throttle;
                terms.begin = SimTime::ZERO;
                one.remarks = one.remarks.without(ChangeKind::HeldBack);
            }
        }
    }

    /// Keeps dependencies on earlier jobs of the dump. If that covers all of a job's dependencies, its
    /// recorded eligible time is dropped. For dependencies on arrays, that time is used instead.
    fn depend(&mut self) {
        let waits = |one: &Found| !one.row.spec.terms.after.is_empty();
        if !self.found.iter().any(waits) {
            return;
        }
        let single = self.found.iter().filter(|one| one.row.spec.terms.array.is_none());
        let mut known: Vec<JobId> = single.map(|one| one.row.spec.id).collect();
        known.shared_sort();
        for one in self.found.iter_mut().filter(|one| waits(one)) {
            let spec = Arc::make_mut(&mut one.row.spec);
            let (id, all) = (spec.id, spec.terms.after.len());
            spec.terms.after.retain(|before| before.job < id && known.binary_search(&before.job).is_ok());
            if spec.terms.after.len() == all {
                spec.terms.begin = SimTime::ZERO;
                one.remarks = one.remarks.without(ChangeKind::HeldBack);
            }
        }
    }
}

fn row(job: &FoundJob<'_>, line: u64, names: &mut Names) -> Row {
    let name = |text: &str, names: &mut Names| (!text.is_empty()).then(|| names.get(text));
    let (partition, qos) = (name(job.partition, names), name(job.qos, names));
    let reservation = name(job.reservation, names);
    let features = constraints::features(job.constraints).unwrap_or_default();
    let features = all(features.iter().copied(), names);
    let gpu_models = all(values::gpu_models(job.gpus), names);
    let array = task_of(job.id_text, values::indices(job.id_text).next());
    let spec = JobSpec {
        user: names.get(job.user),
        account: names.get(job.account),
        terms: JobConstraints {
            partition,
            qos,
            array,
            begin: job.begin,
            features,
            gpu_models,
            reservation,
            ..JobConstraints::default()
        },
        ..JobSpec::new(JobId(job.id), job.submit, job.limit, job.shape)
    };
    Row {
        place: Place::Line(line),
        start: job.start,
        runtime: job.runtime,
        status: job.status,
        limit_given: !job.remarks.has(ChangeKind::NoLimit),
        spec: Arc::new(spec),
    }
}

/// Interns these names into an exactly sized vector, since there may be millions of such vectors.
fn all<'a>(some: impl Iterator<Item = &'a str> + Clone, names: &mut Names) -> Vec<Arc<str>> {
    let mut all = Vec::with_capacity(some.clone().count());
    all.extend(some.map(|name| names.get(name)));
    all
}

/// The task of an array with this id or range.
fn task_of(id: &str, index: Option<u32>) -> Option<ArrayTask> {
    let (array, _) = id.split_once('_')?;
    Some(ArrayTask { array: JobId(array.parse().ok()?), index: index?, throttle: 0 })
}

/// Memory is released after every this many rows, to lower the peak for large dumps.
const GIVEN_BACK: usize = 1 << 16;

/// One row for each job that counts: repeated rows go, and array ranges become tasks.
fn rows_of(mut found: Vec<Found>, report: &mut Report) -> Vec<Row> {
    let fates = fates(&found);
    let mut rows = Vec::with_capacity(found.len());
    let mut notes = Notes::default();
    let mut earlier_attempts = Vec::new();
    found.reverse(); // so that the first is at the end, from where it can go
    for fate in fates {
        let Some(mut one) = found.pop() else { break };
        if found.len().is_multiple_of(GIVEN_BACK) {
            found.shrink_to_fit();
        }
        let Place::Line(line) = one.row.place else { continue };
        match fate {
            Fate::Repeated => report.skip(SkipReason::RepeatedRow, line),
            Fate::Step => report.skip(SkipReason::Step, line),
            Fate::Counts | Fate::AfterResize | Fate::Earlier => {
                // The last attempt keeps the number, so that other jobs still depend on it.
                if fate == Fate::Earlier {
                    report.change(ChangeKind::EarlierAttempt, line);
                    earlier_attempts.push(rows.len());
                }
                if one.attempt == Attempt::Resized {
                    notes.add(
                        "part of a job from before it was resized; each part counts as a separate job",
                        line,
                        "RESIZING",
                    );
                }
                // The first part keeps the number, unless tasks of an array share it.
                if fate == Fate::AfterResize && one.row.spec.terms.array.is_none() {
                    let spec = Arc::make_mut(&mut one.row.spec);
                    spec.terms.after.push(Dependency { job: spec.id, kind: DependencyKind::AfterAny });
                }
                if one.repaired {
                    report.change(ChangeKind::Repaired, line);
                }
                for kind in one.remarks.iter() {
                    report.change(kind, line);
                }
                let Some(tasks) = one.tasks else {
                    rows.push(one.row);
                    continue;
                };
                report.changed.add_many(ChangeKind::ArrayRange, tasks.len() as u64, Place::Line(line), None);
                rows.extend(tasks.iter().map(|&index| {
                    let mut row = one.row.clone();
                    let array = &mut Arc::make_mut(&mut row.spec).terms.array;
                    *array = array.map(|task| ArrayTask { index, ..task });
                    row
                }));
            }
        }
    }
    report.notes.extend(notes.sentences());
    number_above_all(&mut rows, earlier_attempts.into_iter());
    rows
}

/// What becomes of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    Counts,
    AfterResize,
    Step,
    Repeated,
    Earlier,
}

/// Classifies the rows. Those with the same job, submit time and start are duplicates. The longest one counts,
/// because an older export may show the job while it was still running.
fn fates(found: &[Found]) -> Vec<Fate> {
    let mut fates = vec![Fate::Counts; found.len()];
    let mut order: Vec<u32> = (0..u32::try_from(found.len()).unwrap_or(u32::MAX)).collect();
    let rank = |index: &u32| {
        let Found { key, row, .. } = found.get(*index as usize)?;
        Some((*key, row.spec.submit, row.start, row.runtime == UNTIL_EXPORT, Reverse(row.runtime), *index))
    };
    order.sort_by_key(rank);
    for same in order.chunk_by(|a, b| rank(a).map(|rank| rank.0) == rank(b).map(|rank| rank.0)) {
        let mut previous = None;
        let rows = || same.iter().filter_map(|index| found.get(*index as usize));
        let Some(job) = rows().min_by_key(|one| one.is_bare) else { continue };
        let is_step = |one: &Found| one.is_bare && (!job.is_bare || begins_within(one, job));
        let latest = rows().rfind(|one| !is_step(one)).map(Found::times);
        for index in same {
            let (Some(one), Some(fate)) = (found.get(*index as usize), fates.get_mut(*index as usize)) else {
                continue;
            };
            if is_step(one) {
                *fate = Fate::Step;
                continue;
            }
            if previous == Some(one.times()) {
                *fate = Fate::Repeated;
            } else if one.attempt == Attempt::Earlier
                || one.attempt == Attempt::EarlierIfThereIsALater && latest > Some(one.times())
            {
                *fate = Fate::Earlier;
            } else if job.attempt == Attempt::Resized && previous.is_some() {
                *fate = Fate::AfterResize;
            }
            previous = Some(one.times());
        }
    }
    fates
}

/// Whether `one` was submitted while `job` ran, as only its steps are.
fn begins_within(one: &Found, job: &Found) -> bool {
    let submit = one.row.spec.submit;
    let ran = |start| (start..start + job.row.runtime).contains(&submit);
    job.attempt == Attempt::Last && submit > job.row.spec.submit && job.row.start.is_some_and(ran)
}

fn located(file: &str, line: u64, columns: &Columns, fault: &Fault) -> ReadError {
    ReadError::Field {
        file: file.to_owned(),
        line,
        number: fault.column as u64 + 1,
        name: columns.name(fault.column).to_owned(),
        expected: fault.expected,
        found: shown(&fault.found),
    }
}
