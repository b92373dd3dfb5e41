//! A file that has been recognized, and the reading of its jobs.

use std::io::Read;

use switchyard_text::{InvalidLines, ReadError, Source};
use switchyard_workload::report::{self};
use switchyard_workload::{ChangeKind, Format, Place, Report, SkipReason, Workload};

use crate::{
    FileKind, Keep, ReadOptions, batsim, classify, detect, gpu_traces, json, plausible, sacct, slurm_json,
    swf, table,
};

/// An open file. Its jobs are read as a stream, so a file of any size needs only enough memory for them.
pub struct Opened<'a> {
    /// Its text.
    pub source: Source<'a>,
    /// What [`classify`] says. An option may still make an unrecognized file readable.
    pub kind: Result<FileKind, ReadError>,
}

/// A file that has been read whole.
#[derive(Clone, Debug)]
pub struct Document {
    /// Its name in messages.
    pub name: String,
    /// All of its text.
    pub text: String,
    /// What [`classify`] says.
    pub kind: Result<FileKind, ReadError>,
}

impl Document {
    /// Recognizes a text.
    pub fn new(name: &str, text: String) -> Document {
        Document { name: name.to_owned(), kind: classify(name, &text), text }
    }

    /// Whether it is a snapshot, a dump, or part of one.
    pub fn is_snapshot(&self) -> bool {
        self.kind.as_ref().is_ok_and(|kind| kind.snapshot_part().is_some())
    }
}

impl<'a> Opened<'a> {
    /// Recognizes an open file.
    pub fn new(source: Source<'a>) -> Opened<'a> {
        Opened { kind: classify(source.file(), source.head()), source }
    }

    /// Opens and recognizes a file. `name` is the file name used in messages.
    ///
    /// # Errors
    /// When it isn't text.
    pub fn open(name: &str, input: impl Read + 'a) -> Result<Opened<'a>, ReadError> {
        Ok(Opened::new(Source::open(name, input)?))
    }

    /// The file's name in messages.
    pub fn name(&self) -> &str {
        self.source.file()
    }

    /// Reads the jobs. With `keep`, a table or a sacct dump also yields an [`input_table`](Workload::input_table).
    ///
    /// # Errors
    /// When the file isn't a trace, a line is malformed, or there are no jobs.
    pub fn read_jobs(self, options: &ReadOptions, keep: Keep) -> Result<(Workload, Report), ReadError> {
        let source = self.source.non_empty()?;
        let format = match options {
            ReadOptions { format: Some(format), .. } => *format,
            ReadOptions { columns: Some(columns), .. }
                if columns.iter().any(|column| column.contains('=')) =>
            {
                Format::Csv
            }
            ReadOptions { columns: Some(_), .. } => Format::Sacct,
            ReadOptions { delimiter: Some(delimiter), .. } => detect::separated(source.head(), delimiter),
            _ => {
                self.kind.and_then(|kind| kind.trace_format().ok_or_else(|| kind.misplaced(source.file())))?
            }
        };
        read_as(format, source, options, keep)
    }
}

/// Reads a text that is known to have jobs, such as a lab's table, in whichever format it is.
///
/// # Errors
/// As [`Opened::read_jobs`].
pub fn read_text(
    name: &str,
    text: &str,
    options: &ReadOptions,
    keep: Keep,
) -> Result<(Workload, Report), ReadError> {
    let source = Source::of_text(name, text)?;
    let kind = detect::format_of(name, source.head()).map(FileKind::Jobs);
    Opened { source, kind }.read_jobs(options, keep)
}

fn read_as(
    format: Format,
    mut source: Source<'_>,
    options: &ReadOptions,
    keep: Keep,
) -> Result<(Workload, Report), ReadError> {
    let mut report = Report { format: Some(format), ..Report::default() };
    let workload = match format {
        Format::Swf => swf::read(&mut source, options, &mut report)?,
        Format::Batsim => batsim::read(&mut source, &mut report)?,
        Format::Sacct if slurm_json::recognises(source.head()) => {
            slurm_json::read(&mut source, options, &mut report)?
        }
        Format::Sacct => sacct::read(&mut source, options, keep, &mut report)?,
        Format::Csv if options.columns.is_none() && gpu_traces::recognizes(source.head()) => {
            gpu_traces::read(&mut source, options, &mut report)?
        }
        Format::Csv => table::read(&mut source, options, keep, &mut report)?,
        Format::Json => json::read(&mut source, &mut report)?,
    };
    if let Some(InvalidLines { count, first }) = source.invalid_lines() {
        report.changed.add_many(ChangeKind::NotUtf8, count, Place::Line(first), None);
    }
    if workload.jobs.is_empty() {
        return Err(ReadError::NoJobs { file: source.file().to_owned(), why: why_none(&report) });
    }
    plausible::warn(&workload, &mut report);
    Ok((workload, report))
}

fn why_none(report: &Report) -> String {
    let reasons: Vec<_> = report
        .skipped
        .iter()
        .map(|(reason, entry)| {
            let example = entry.example.as_ref().filter(|_| reason == SkipReason::Damaged);
            let cause = example.map_or_else(String::new, |error| format!(", as in {error}"));
            format!("skipped {} ({}{cause})", report::rows(entry.count), reason.sentence())
        })
        .collect();
    if reasons.is_empty() { String::new() } else { format!(": {}", reasons.join("; ")) }
}
