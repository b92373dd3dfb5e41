//! The Standard Workload Format 2.2: one line of 18 numbers per job, `;` before comments and headers, -1 for unknown.
//!
//! Processors are the requested ones (field 8), else the allocated ones (field 5); the limit is the requested time
//! (field 9), else the runtime. Account is the group. Both as the reference results of the field read them.
//!
//! Numbers of users, groups and partitions become names where the header has lines `; User: 3 ann`, `; Group: 1 bio`,
//! `; Partition: 2 gpu`, and queues become qualities of service where it has `; QOS: 1 high`. [`write`] makes such lines; only
//! those of partitions are part of the format.
//!
//! # Extra columns
//!
//! SWF columns after the 18th are ignored, except in MetaCentrum's logs: their queue becomes the partition, and
//! without `MaxProcs` the cluster size is the peak use.

mod header;
mod saved;
pub(crate) mod write;

use std::sync::Arc;

use header::{Header, Numbered};
use switchyard_model::{
    JobConstraints, JobId, JobSpec, PerMille, Resources, Shape, SharedSort, SimDuration, SimTime,
};
use switchyard_text::error::{ReadError, wrong_field};
use switchyard_text::sheet::{Notes, is_no_data};
use switchyard_text::{Source, admit_one};
use switchyard_workload::{
    ChangeKind, LEAST_LIMIT, Names, Place, Report, Row, SkipReason, Status, SwfFields, SwfRest, Unmodelled,
    Workload,
};

use crate::ReadOptions;
use crate::assemble::{assemble, skip_if_damaged};

pub(crate) use saved::layout;

const FIELDS: [&str; 18] = [
    "job number",
    "submit time",
    "wait time",
    "run time",
    "allocated processors",
    "average CPU time",
    "used memory",
    "requested processors",
    "requested time",
    "requested memory",
    "status",
    "user",
    "group",
    "executable",
    "queue",
    "partition",
    "preceding job",
    "think time",
];

/// The zero-based index of each field.
mod field {
    pub(super) const ID: usize = 0;
    pub(super) const SUBMIT: usize = 1;
    pub(super) const WAIT: usize = 2;
    pub(super) const RUN: usize = 3;
    pub(super) const ALLOCATED: usize = 4;
    pub(super) const REQUESTED: usize = 7;
    pub(super) const LIMIT: usize = 8;
    pub(super) const STATUS: usize = 10;
    pub(super) const USER: usize = 11;
    pub(super) const GROUP: usize = 12;
    pub(super) const QUEUE: usize = 14;
    pub(super) const PARTITION: usize = 15;
    /// The fields that the model doesn't use.
    pub(super) const UNMODELLED: [usize; 8] = [5, 6, 9, 13, 14, 15, 16, 17];
}

pub(crate) fn read(
    source: &mut Source<'_>,
    options: &ReadOptions,
    report: &mut Report,
) -> Result<Workload, ReadError> {
    let file = source.file().to_owned();
    let mut reader = Reader::default();
    let mut notes = Notes::default();
    let layout = layout(source.head());
    let above = layout.as_ref().map_or(0, |layout| layout.above);
    for (number, line) in (1..=above).zip(source.head().lines()) {
        match layout.as_ref().and_then(|layout| saved::comment(line, &layout.split)) {
            Some(comment) => reader.header.take(&comment),
            None if line.contains(char::is_alphanumeric) => notes.add("a title, not a job", number, line),
            None => {}
        }
    }
    if let Some(layout) = layout.filter(|layout| !saved::is_untouched(source.head(), layout)) {
        saved::read(source, &layout, &mut reader, options.skip_damaged, report)?;
    } else {
        while let Some((number, line)) = source.next_line()? {
            let line = if number > above { line.trim() } else { "" };
            if let Some(comment) = line.strip_prefix([';', '#']) {
                reader.header.take(comment);
            } else if !is_no_data(line, "", number, &mut notes) {
                let read = match integers(line) {
                    Some(numbers) => {
                        report.rows += 1;
                        reader.add(&Values { file: &file, line: number, numbers }, None, report)
                    }
                    None => reader.row(&file, number, &mut line.split_whitespace(), report),
                };
                read.or_else(|error| skip_if_damaged(report, error, options.skip_damaged))?;
            }
        }
    }
    report.notes.extend(notes.sentences());
    Ok(reader.finish(&file, report))
}

#[derive(Default)]
struct Reader {
    header: Header,
    rows: Vec<Row>,
    /// The extra SWF fields of each row.
    rest: Vec<SwfFields>,
    names: Names,
    filled: [u64; FIELDS.len()],
    /// How many rows have MetaCentrum's columns.
    with_queue: u64,
}

impl Reader {
    fn row<'t>(
        &mut self,
        file: &str,
        line: u64,
        fields: &mut impl Iterator<Item = &'t str>,
        report: &mut Report,
    ) -> Result<(), ReadError> {
        report.rows += 1;
        let values = Values::parse(file, line, &mut *fields)?;
        // MetaCentrum adds `{nodes}`, the name of the queue, and the request.
        let extra = fields.next();
        let queue = extra.filter(|nodes| {
            nodes.starts_with('{') && (nodes.ends_with('}') || fields.any(|part| part.ends_with('}')))
        });
        let queue = queue.and_then(|_| fields.next());
        self.with_queue += u64::from(queue.is_some());
        if extra.is_some() && queue.is_none() {
            report.change(ChangeKind::ExtraFields, line);
        }
        self.add(&values, queue, report)
    }

    fn add(
        &mut self,
        values: &Values<'_>,
        queue: Option<&str>,
        report: &mut Report,
    ) -> Result<(), ReadError> {
        let Values { file, line, .. } = *values;
        for index in field::UNMODELLED {
            if let (Some(count), Some(value)) = (self.filled.get_mut(index), values.numbers.get(index)) {
                *count += u64::from(*value >= 0.0);
            }
        }
        let Some(mut row) = values.row(&self.header, &mut self.names, report)? else {
            return Ok(());
        };
        admit_one(file, line, self.rows.len())?;
        if let Some(queue) = queue {
            Arc::make_mut(&mut row.spec).terms.partition = Some(self.names.get(queue));
        }
        self.rows.push(row);
        self.rest.push(values.rest());
        Ok(())
    }

    fn finish(self, file: &str, report: &mut Report) -> Workload {
        let filled = FIELDS.iter().zip(self.filled).filter(|(_, rows)| *rows > 0);
        report.unmodelled =
            filled.map(|(field, rows)| Unmodelled { field: (*field).to_owned(), rows }).collect();
        let mut header = self.header;
        if self.with_queue > 0 {
            report
                .unmodelled
                .push(Unmodelled { field: "node list and request".to_owned(), rows: self.with_queue });
            report.notes.push(
                "The file has MetaCentrum's columns, so the queue is read as the partition.".to_owned(),
            );
            if header.procs.or(header.nodes).is_none() {
                header.procs = peak_procs(&self.rows);
                report.notes.push(
                    "The file doesn't specify a cluster size, so the peak number of processors in use is assumed.".to_owned(),
                );
            }
        }
        report.promised_rows = header.records.filter(|&records| records != report.rows);
        let fields = in_order_of_submission(&self.rows, self.rest);
        let workload = assemble(file, self.rows, report);
        Workload {
            declared_procs: header.procs.or(header.nodes),
            unix_start: header.unix_start,
            swf: Some(Box::new(SwfRest { comments: header.comments, nodes: header.nodes, fields })),
            ..workload
        }
    }
}

fn peak_procs(rows: &[Row]) -> Option<u32> {
    let runs =
        rows.iter().filter_map(|row| Some((row.start?, row.runtime, u64::from(row.spec.shape.total().cpus))));
    let largest = rows.iter().map(|row| row.spec.shape.total().cpus).max();
    largest.max(u32::try_from(switchyard_workload::peak(runs)).ok())
}

/// Sorts the extra fields by submit time, to match the order of the jobs.
fn in_order_of_submission(rows: &[Row], rest: Vec<SwfFields>) -> Vec<SwfFields> {
    let submit = |row: &Row| row.spec.submit;
    if rows.is_sorted_by_key(submit) {
        return rest;
    }
    let mut pairs: Vec<(SimTime, SwfFields)> = rows.iter().map(submit).zip(rest).collect();
    pairs.shared_sort_by_key(|(submit, _)| *submit); // stable, as the jobs are sorted
    pairs.into_iter().map(|(_, fields)| fields).collect()
}

/// The numbers of a row that has exactly 18 integers of up to nine digits, separated by spaces. Nearly all rows do, and
/// this reads them several times faster than [`Values::parse`].
fn integers(line: &str) -> Option<[f64; FIELDS.len()]> {
    let mut numbers = [0.0; FIELDS.len()];
    let mut rest = line.as_bytes();
    for number in &mut numbers {
        while let [b' ', tail @ ..] = rest {
            rest = tail;
        }
        let digits = rest.strip_prefix(b"-");
        rest = digits.unwrap_or(rest);
        let (mut value, length) = (0i32, rest.len());
        while let [digit @ b'0'..=b'9', tail @ ..] = rest {
            value = value.wrapping_mul(10).wrapping_add(i32::from(digit - b'0'));
            rest = tail;
        }
        if !(1..=9).contains(&(length - rest.len())) || !matches!(rest, [] | [b' ', ..]) {
            return None;
        }
        *number = f64::from(if digits.is_some() { -value } else { value });
    }
    rest.is_empty().then_some(numbers)
}

/// The 18 numbers of a row, and where it stands.
struct Values<'a> {
    file: &'a str,
    line: u64,
    numbers: [f64; FIELDS.len()],
}

impl<'a> Values<'a> {
    fn parse<'t>(file: &'a str, line: u64, fields: impl Iterator<Item = &'t str>) -> Result<Self, ReadError> {
        let mut values = [0.0; FIELDS.len()];
        let mut found = 0;
        for (index, token) in fields.take(FIELDS.len()).enumerate() {
            found += 1;
            let Some(value) = values.get_mut(index) else { continue };
            // Most fields are small integers, which parse much faster than floats.
            let integer = token.parse::<i32>().ok().map(f64::from);
            *value = integer
                .or_else(|| token.parse().ok())
                .filter(|number: &f64| number.is_finite())
                .ok_or_else(|| bad(file, line, index, token))?;
        }
        let expected = FIELDS.len() as u64;
        if found < expected {
            return Err(ReadError::FieldCount { file: file.to_owned(), line, expected, found });
        }
        Ok(Values { file, line, numbers: values })
    }

    /// The job of this row, or `None` after counting why there is none.
    fn row(&self, header: &Header, names: &mut Names, report: &mut Report) -> Result<Option<Row>, ReadError> {
        let value = |index: usize| self.numbers[index];
        let (line, status) = (self.line, status_of(value(field::STATUS)));
        if let Some(reason) = self.skipped() {
            let found = match reason {
                SkipReason::NegativeSubmitTime => Some(value(field::SUBMIT).to_string()),
                SkipReason::NegativeRuntime => Some(value(field::RUN).to_string()),
                _ => None,
            };
            report.skipped.add_many(reason, 1, Place::Line(line), found.as_deref());
            return Ok(None);
        }
        let Some(procs) = self.procs(report)? else { return Ok(None) };
        let submit = SimTime::ZERO + self.seconds(field::SUBMIT)?;
        let runtime = self.seconds(field::RUN)?;
        let limit_given = value(field::LIMIT) > 0.0;
        let limit = if limit_given {
            self.seconds(field::LIMIT)?
        } else {
            report.change(ChangeKind::NoLimit, line);
            runtime.max(LEAST_LIMIT)
        };
        let start = if value(field::WAIT) >= 0.0 { Some(submit + self.seconds(field::WAIT)?) } else { None };
        let number = |index: usize| whole(value(index));
        let terms = JobConstraints {
            partition: number(field::PARTITION).and_then(|number| header.partitions.get(number)),
            qos: number(field::QUEUE).and_then(|number| header.qos.get(number)),
            ..JobConstraints::default()
        };
        let spec = JobSpec {
            user: self.name(field::USER, 'u', &header.users, names)?,
            account: self.name(field::GROUP, 'g', &header.groups, names)?,
            id: JobId(self.whole(field::ID)?),
            submit,
            limit,
            shape: Shape::Tasks { tasks: procs, per_task: Resources::cpus(1) },
            qos: PerMille(0),
            terms,
        };
        Ok(Some(Row { place: Place::Line(line), start, runtime, status, limit_given, spec: Arc::new(spec) }))
    }

    /// Why this row is skipped, if it is.
    fn skipped(&self) -> Option<SkipReason> {
        let value = |index: usize| self.numbers[index];
        let status = value(field::STATUS);
        if (2.0..=4.0).contains(&status) {
            Some(SkipReason::Burst)
        } else if is(status, 5.0) && value(field::RUN) <= 0.0 {
            Some(SkipReason::CancelledBeforeStart)
        } else if is(value(field::SUBMIT), -1.0) {
            Some(SkipReason::NoSubmitTime)
        } else if value(field::SUBMIT) < 0.0 {
            Some(SkipReason::NegativeSubmitTime)
        } else if is(value(field::RUN), -1.0) {
            Some(SkipReason::NoRuntime)
        } else if value(field::RUN) < 0.0 {
            Some(SkipReason::NegativeRuntime)
        } else {
            None
        }
    }

    /// The fields that a job doesn't store.
    fn rest(&self) -> SwfFields {
        let value = |index: usize| self.numbers[index];
        SwfFields {
            allocated: value(field::ALLOCATED),
            requested: value(field::REQUESTED),
            cpu_secs: value(5),
            used_memory: value(6),
            memory: value(9),
            executable: value(13),
            queue: value(field::QUEUE),
            partition: value(field::PARTITION),
            preceding: value(16),
            think_secs: value(17),
        }
    }

    fn procs(&self, report: &mut Report) -> Result<Option<u32>, ReadError> {
        let (requested, allocated) = (self.numbers[field::REQUESTED], self.numbers[field::ALLOCATED]);
        let index = if requested > 0.0 { field::REQUESTED } else { field::ALLOCATED };
        if self.numbers[index] > 0.0 {
            if requested > 0.0 && allocated > 0.0 && !is(requested, allocated) {
                report.change(ChangeKind::AllocationDiffers, self.line);
            }
            let procs = u32::try_from(self.whole(index)?);
            return procs.map(Some).map_err(|_| self.wrong(index));
        }
        if is(requested, 0.0) || is(allocated, 0.0) {
            report.skip(SkipReason::NoProcessors, self.line);
            return Ok(None);
        }
        report.change(ChangeKind::ProcessorsUnknown, self.line);
        Ok(Some(1))
    }

    fn seconds(&self, index: usize) -> Result<SimDuration, ReadError> {
        SimDuration::from_secs_f64(self.numbers[index]).ok_or_else(|| self.wrong(index))
    }

    fn whole(&self, index: usize) -> Result<u64, ReadError> {
        whole(self.numbers[index]).ok_or_else(|| self.wrong(index))
    }

    fn name(
        &self,
        index: usize,
        letter: char,
        named: &Numbered,
        names: &mut Names,
    ) -> Result<Arc<str>, ReadError> {
        if self.numbers[index] < 0.0 {
            return Ok(names.get("unknown"));
        }
        let number = self.whole(index)?;
        Ok(named.get(number).unwrap_or_else(|| names.numbered(letter, number)))
    }

    fn wrong(&self, index: usize) -> ReadError {
        bad(self.file, self.line, index, &self.numbers[index].to_string())
    }
}

/// Converts a nonnegative whole number.
fn whole(value: f64) -> Option<u64> {
    // Up to 2^53 a float holds every whole number.
    let fits = (0.0..=9_007_199_254_740_992.0).contains(&value) && is(value, value as u64 as f64);
    fits.then_some(value as u64)
}

fn status_of(value: f64) -> Status {
    match whole(value) {
        Some(0) => Status::Failed,
        Some(1) => Status::Completed,
        Some(5) => Status::Cancelled,
        _ => Status::Unknown,
    }
}

/// Exact float equality, which is safe because the values are parsed rather than computed.
#[allow(clippy::float_cmp)]
fn is(value: f64, other: f64) -> bool {
    value == other
}

fn expected(index: usize) -> &'static str {
    match index {
        field::SUBMIT | field::WAIT | field::RUN | field::LIMIT => "a number of seconds",
        field::ALLOCATED | field::REQUESTED => "a number of processors",
        field::ID | field::USER | field::GROUP => "a whole number",
        _ => "a number",
    }
}

fn bad(file: &str, line: u64, index: usize, found: &str) -> ReadError {
    wrong_field(file, line, index + 1, FIELDS[index], expected(index), found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_rows_are_read_as_the_general_parser_reads_them() {
        let row = |last: &str| format!("1  -1 007 999999999 -0{} {last}", " 5".repeat(12));
        let general = Values::parse("f", 1, row("-42").split_whitespace()).ok();
        let bits = |numbers: [f64; 18]| numbers.map(f64::to_bits);
        assert!(general.is_some());
        assert_eq!(integers(&row("-42")).map(bits), general.map(|values| bits(values.numbers)));
        for other in ["", "-", "--1", "+1", "1.5", "1e3", "1-1", "4294967297", "1 2", "\t1"] {
            assert_eq!(integers(&row(other)), None, "{other:?}");
        }
    }
}
