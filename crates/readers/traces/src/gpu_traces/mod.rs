//! Public GPU traces whose published files aren't plain tables of jobs: Microsoft's Philly log and two from Alibaba.

mod alibaba;
mod philly;

use std::sync::Arc;

use switchyard_model::{JobId, JobOptions, JobSpec, Shape, SimDuration, SimTime};
use switchyard_text::sheet::Notes;
use switchyard_text::{ReadError, Source, admit_one};
use switchyard_workload::{ChangeKind, LEAST_LIMIT, Names, Place, Report, Row, SkipReason, Status, Workload};

use crate::ReadOptions;
use crate::assemble::{assemble, number_above_all, skip_if_damaged, takes_nothing};

/// Whether a text that begins like this is one of the Philly or Alibaba traces.
pub(crate) fn recognizes(head: &str) -> bool {
    philly::recognizes(head) || alibaba::Layout::of(head).is_some()
}

pub(crate) fn read(
    source: &mut Source<'_>,
    options: &ReadOptions,
    report: &mut Report,
) -> Result<Workload, ReadError> {
    let file = source.file().to_owned();
    let mut jobs = Jobs {
        file: &file,
        skip_damaged: options.skip_damaged,
        report,
        rows: Vec::new(),
        unnumbered: Vec::new(),
        names: Names::default(),
        notes: Notes::default(),
    };
    let has_dates = match alibaba::Layout::of(source.head()) {
        Some(layout) => alibaba::read(source, &layout, &mut jobs).map(|()| false)?,
        None => philly::read(source, &mut jobs).map(|()| true)?,
    };
    let Jobs { mut rows, unnumbered, notes, .. } = jobs;
    number_above_all(&mut rows, unnumbered.into_iter());
    report.notes.extend(notes.sentences());
    let made_for = switchyard_workload::for_gpu_tasks(&rows, &file);
    Ok(Workload { made_for, unix_start: has_dates.then_some(0), ..assemble(&file, rows, report) })
}

/// What these traces say about a job. None of them has time limits.
struct Entry {
    number: Option<u64>,
    submit: SimTime,
    start: Option<SimTime>,
    runtime: SimDuration,
    shape: Shape,
    user: String,
    account: String,
    qos: Option<String>,
    gpu_model: Option<String>,
    status: Status,
    /// Whether the tasks only stand for the GPUs.
    wants_fewest_nodes: bool,
}

/// An entry, the reason to skip it, or an error.
type Outcome = Result<Result<Entry, SkipReason>, ReadError>;

struct Jobs<'a> {
    file: &'a str,
    skip_damaged: bool,
    report: &'a mut Report,
    rows: Vec<Row>,
    unnumbered: Vec<usize>,
    names: Names,
    notes: Notes,
}

impl Jobs<'_> {
    fn add(&mut self, line: u64, outcome: Outcome) -> Result<(), ReadError> {
        self.report.rows += 1;
        match outcome {
            Err(error) => return skip_if_damaged(self.report, error, self.skip_damaged),
            Ok(Err(reason)) => self.report.skip(reason, line),
            Ok(Ok(entry)) if takes_nothing(&entry.shape) => self.report.skip(SkipReason::NoProcessors, line),
            Ok(Ok(entry)) => {
                admit_one(self.file, line, self.rows.len())?;
                self.push(line, &entry);
            }
        }
        Ok(())
    }

    fn push(&mut self, line: u64, entry: &Entry) {
        let id = JobId(entry.number.unwrap_or(0));
        let mut spec = JobSpec::new(id, entry.submit, entry.runtime.max(LEAST_LIMIT), entry.shape);
        let mut name = |text: &str| self.names.get(if text.is_empty() { "unknown" } else { text });
        (spec.user, spec.account) = (name(&entry.user), name(&entry.account));
        spec.terms.qos = entry.qos.as_deref().map(&mut name);
        spec.terms.gpu_models.extend(entry.gpu_model.as_deref().map(&mut name));
        spec.terms.options = JobOptions { fewest_nodes: entry.wants_fewest_nodes, ..JobOptions::NONE }.into();
        self.report.change(ChangeKind::NoLimit, line);
        self.unnumbered.extend(entry.number.is_none().then_some(self.rows.len()));
        let Entry { start, runtime, status, .. } = *entry;
        self.rows.push(Row {
            place: Place::Line(line),
            start,
            runtime,
            status,
            limit_given: false,
            spec: Arc::new(spec),
        });
    }
}
