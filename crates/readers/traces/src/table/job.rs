//! A row of a table as a job.

use std::sync::Arc;

use switchyard_model::{
    FleetSpec, JobConstraints, JobId, JobOptions, JobSpec, PerMille, Profile, SimDuration, SimTime,
};
use switchyard_text::error::{ReadError, wrong_field};
use switchyard_text::sheet::heading::is_among;
use switchyard_text::sheet::{Cells, Notes, duration, number, unguarded};
use switchyard_workload::generate::K8sJob;
use switchyard_workload::{
    ChangeKind, LEAST_LIMIT, Names, Place, Report, Row, SkipReason, Status, for_gpu_tasks,
};

use super::columns::Columns;
use super::names::Meaning;
use super::{size, textbook, values};
use crate::assemble::{UNTIL_EXPORT, takes_nothing};
use crate::sacct::UNLIMITED;

/// The tolerance for comparing times, since a spreadsheet may have dropped their seconds.
const ROUNDING: SimDuration = SimDuration::from_secs(60);

/// The cells of a row, by their meanings.
pub(super) struct TableRow<'a> {
    pub(super) file: &'a str,
    pub(super) line: u64,
    pub(super) fields: &'a Cells,
    pub(super) columns: &'a Columns<'a>,
}

impl TableRow<'_> {
    /// The cell or constant with this meaning, or an empty string.
    pub(super) fn text(&self, meaning: Meaning) -> &str {
        match self.columns.place(meaning) {
            Some(place) => self.fields.get(place),
            None => self.columns.constant(meaning).unwrap_or(""),
        }
    }

    /// The job's state as a word.
    fn state(&self) -> &str {
        let text = self.text(Meaning::Status);
        values::numbered_state(text).filter(|_| self.columns.is_slurm_database).unwrap_or(text)
    }

    fn wrong(&self, meaning: Meaning, expected: &'static str) -> ReadError {
        let written = self.columns.place(meaning).map(|place| self.fields.as_written(place));
        self.wrong_value(meaning, expected, written.unwrap_or_else(|| self.text(meaning)))
    }

    fn wrong_value(&self, meaning: Meaning, expected: &'static str, found: &str) -> ReadError {
        let number = self.columns.place(meaning).map_or(0, |place| place + 1);
        wrong_field(self.file, self.line, number, self.columns.column_name(meaning), expected, found)
    }

    /// Parses a cell with `reader`. Returns `None` if it is missing or empty.
    pub(super) fn read<T>(
        &self,
        meaning: Meaning,
        expected: &'static str,
        reader: impl Fn(&str) -> Option<T>,
    ) -> Result<Option<T>, ReadError> {
        let text = self.text(meaning);
        if text.is_empty() {
            return Ok(None);
        }
        reader(text).map(Some).ok_or_else(|| self.wrong(meaning, expected))
    }

    pub(super) fn count(&self, meaning: Meaning) -> Result<Option<u32>, ReadError> {
        let small = |text: &str| u32::try_from(values::count(text)?).ok();
        self.read(meaning, "a whole number below 2^32", small)
    }

    pub(super) fn profile(&self) -> Result<Option<Profile>, ReadError> {
        let text = self.text(Meaning::Profile);
        match text.parse() {
            Ok(profile) => Ok(Some(profile)),
            Err(_) if text.is_empty() || number::is_missing(text) => Ok(None),
            Err(error) => {
                let (expected, found) = super::profile_problem(&error, text);
                Err(self.wrong_value(Meaning::Profile, expected, &found))
            }
        }
    }

    /// A length of time; -1 (and anything else below 0) is none.
    fn time(&self, meaning: Meaning) -> Result<Option<SimDuration>, ReadError> {
        if self.negative(meaning).is_some() {
            return Ok(None);
        }
        self.read(meaning, "seconds, or a duration like 1-02:03:04", values::duration)
    }

    fn moment(&self, meaning: Meaning) -> Result<Option<SimTime>, ReadError> {
        if self.negative(meaning).is_some() {
            return Ok(None);
        }
        self.read(meaning, "seconds, or a time like 2017-10-09 07:01:55", values::moment)
    }

    /// The cell's value, if it is negative.
    fn negative(&self, meaning: Meaning) -> Option<f64> {
        Some(self.text(meaning))
            .filter(|text| text.starts_with('-'))?
            .parse()
            .ok()
            .filter(|number| *number < 0.0)
    }

    /// Whether the cell is -1.
    fn is_none(&self, meaning: Meaning) -> bool {
        self.negative(meaning).is_some_and(|number| number.to_bits() == (-1f64).to_bits())
    }

    /// The value that caused a skip, if it adds information.
    pub(super) fn culprit(&self, reason: SkipReason) -> Option<&str> {
        match reason {
            SkipReason::NegativeSubmitTime => Some(self.text(Meaning::Submit)),
            SkipReason::NegativeRuntime => Some(self.text(Meaning::Runtime)).filter(|text| !text.is_empty()),
            _ => None,
        }
    }
}

/// Reads rows, and remembers what they have in common.
#[derive(Debug, Default)]
pub(super) struct JobReader {
    pub(super) notes: Notes,
    /// The ID of the last row that wasn't a step.
    last_id: String,
    any_gang: bool,
    /// Whether running jobs count, with their runtime so far.
    pub(super) keeps_running: bool,
}

/// A job and whether it has a numeric ID, or why the row is skipped.
type Outcome = Result<(Row, bool), SkipReason>;

impl JobReader {
    pub(super) fn job(
        &mut self,
        row: &TableRow<'_>,
        names: &mut Names,
        report: &mut Report,
    ) -> Result<Outcome, ReadError> {
        if self.is_step(row.text(Meaning::Id)) || row.is_unnumbered_step() {
            return Ok(Err(SkipReason::Step));
        }
        let is_negative = |meaning| row.negative(meaning).is_some() && !row.is_none(meaning);
        let Some(submit) = row.moment(Meaning::Submit)? else {
            return Ok(Err(if is_negative(Meaning::Submit) {
                SkipReason::NegativeSubmitTime
            } else {
                SkipReason::NoSubmitTime
            }));
        };
        // Databases write 0 for what has not happened.
        let happened = |at: &SimTime| *at > SimTime::ZERO || submit == SimTime::ZERO;
        let (start, end) =
            (row.moment(Meaning::Start)?.filter(happened), row.moment(Meaning::End)?.filter(happened));
        let mut remarks = Vec::new();
        let given = limit(row, &mut remarks)?;
        let has_both = row.columns.has(Meaning::Start) && row.columns.has(Meaning::End);
        let is_running = has_both && start.is_some() && end.is_none() && row.state().is_empty();
        let is_unfinished = is_running || values::is_unfinished(row.state());
        let runtime = match (runtime(row, given, &mut remarks)?, start, end) {
            (None | Some(SimDuration::ZERO), None, Some(_)) if has_both => {
                return Ok(Err(SkipReason::CancelledBeforeStart));
            }
            (Some(runtime), Some(start), Some(end))
                if start <= end && !is_unfinished && !row.is_none(Meaning::Runtime) =>
            {
                self.checked_runtime(row, runtime, [submit, start, end])
            }
            (Some(runtime), ..) => runtime,
            (_, Some(start), Some(end)) if start <= end => end.since(start),
            (_, Some(_), Some(_)) => return Ok(Err(SkipReason::NegativeRuntime)),
            _ if is_negative(Meaning::Runtime) => return Ok(Err(SkipReason::NegativeRuntime)),
            (_, Some(_), None) if is_unfinished && !row.columns.has(Meaning::Gang) => UNTIL_EXPORT,
            _ => return Ok(Err(if has_both { SkipReason::NotEnded } else { SkipReason::NoRuntime })),
        };
        // A table of jobs to simulate may call them all pending, but it has no start times, and no runtimes of 0.
        if runtime.is_zero() && (is_unfinished || has_both && end.is_none()) {
            return Ok(Err(SkipReason::NotEnded));
        }
        if is_unfinished && start.is_some() {
            if !self.keeps_running {
                return Ok(Err(SkipReason::NotEnded));
            }
            remarks.push(ChangeKind::StillRunning);
        }
        if start.is_some_and(|start| start < submit) {
            self.notes.add(
                "start time is before the submit time; the recorded wait is set to 0",
                row.line,
                row.text(Meaning::Start),
            );
        }
        // Real exponents were already expanded, so `12e3` is a name.
        let name = row.text(Meaning::Id);
        let name = if row.columns.is_textbook { textbook::process_number(name) } else { name };
        let number = Some(name).filter(|id| !id.contains(['e', 'E'])).and_then(values::count);
        let id = JobId(number.unwrap_or(0));
        let spec = if row.columns.has(Meaning::Gang) {
            self.any_gang = true;
            let spec = self.pods(row, id, submit, runtime, names)?;
            if row.text(Meaning::Cpus).is_empty()
                && spec.as_ref().is_some_and(|spec| spec.shape.total().gpus > 0)
            {
                remarks.push(ChangeKind::ProcessorsUnknown);
            }
            spec
        } else {
            let shape = size::shape(row, &mut remarks, &mut self.notes)?;
            let spec = shape.map(|shape| JobSpec::new(id, submit, runtime.max(LEAST_LIMIT), shape));
            spec.map(|spec| Self::with_names(row, &spec, names)).transpose()?
        };
        let spec = spec.filter(|spec| !takes_nothing(&spec.shape));
        let Some(mut spec) = spec else { return Ok(Err(SkipReason::NoProcessors)) };
        spec.terms.exclusive = remarks.contains(&ChangeKind::WholeNodes);
        match given {
            Some(limit) => spec.limit = limit.max(LEAST_LIMIT),
            None if self.any_gang => remarks.push(ChangeKind::NoLimitMinutes),
            // Shortest job first must tell bursts of a few milliseconds apart.
            None if row.columns.is_textbook && !runtime.is_zero() => spec.limit = runtime,
            None => remarks.push(ChangeKind::NoLimit),
        }
        remarks.into_iter().for_each(|kind| report.change(kind, row.line));
        let wait = row.time(Meaning::Wait)?;
        if wait.zip(start).is_some_and(|(wait, start)| differ(wait, start.since(submit), ROUNDING)) {
            let sentence = "the wait contradicts the submit and start times; the wait column is used";
            self.notes.add(sentence, row.line, row.text(Meaning::Wait));
        }
        let job = Row {
            place: Place::Line(row.line),
            start: wait.map(|wait| submit + wait).or(start),
            runtime,
            status: self.status(row),
            limit_given: given.is_some(),
            spec: Arc::new(spec),
        };
        Ok(Ok((job, number.is_some())))
    }

    /// Compares the runtime column with the times. Some traces, such as Acme's Kalos, count it from the submission.
    fn checked_runtime(
        &mut self,
        row: &TableRow<'_>,
        runtime: SimDuration,
        [submit, start, end]: [SimTime; 3],
    ) -> SimDuration {
        let (ran, second) = (end.since(start), SimDuration::from_secs(1));
        if differ(runtime, ran, second) && !differ(runtime, end.since(submit), SimDuration::from_millis(1)) {
            let sentence = "the runtime column includes the wait; the time from start to end is used instead";
            self.notes.add(sentence, row.line, row.text(Meaning::Runtime));
            return ran;
        }
        if differ(runtime, ran, ROUNDING) {
            let sentence = "the runtime contradicts the start and end times; the runtime column is used";
            self.notes.add(sentence, row.line, row.text(Meaning::Runtime));
        }
        runtime
    }

    /// Whether the id is that of the job above with `.batch` or the like, as in a table that was made of a dump of sacct.
    fn is_step(&mut self, id: &str) -> bool {
        let Some((job, step)) = id.split_once(['.']) else {
            id.clone_into(&mut self.last_id);
            return false;
        };
        job == self.last_id && (number::is_digits(step) || is_among(step, "batch extern interactive"))
    }

    fn status(&mut self, row: &TableRow<'_>) -> Status {
        let text = row.text(Meaning::Status);
        if text.is_empty() {
            return Status::Unknown;
        }
        let status = values::status(row.state());
        if status == Status::Unknown && !number::is_missing(text) {
            self.notes.add("unknown status; the job is kept without one", row.line, text);
        }
        status
    }

    /// A gang of pods, as a Slurm cluster would get it.
    fn pods(
        &self,
        row: &TableRow<'_>,
        id: JobId,
        submit: SimTime,
        runtime: SimDuration,
        names: &mut Names,
    ) -> Result<Option<JobSpec>, ReadError> {
        let job = K8sJob {
            id,
            account: name(row, Meaning::Account, names),
            submit,
            duration: runtime,
            gpus: row.count(Meaning::Gpus)?.unwrap_or(0),
            gang: row.count(Meaning::Gang)?.unwrap_or(1),
            priority: row
                .read(Meaning::Priority, "a priority from 0 to 500", |text| {
                    values::count(text)
                        .and_then(|number| u32::try_from(number).ok())
                        .filter(|&number| number <= 500)
                })?
                .unwrap_or(0),
        };
        let cpus = row.count(Meaning::Cpus)?.unwrap_or(1);
        Ok((job.gang > 0).then(|| (*job.on_slurm(cpus).spec).clone()))
    }

    fn with_names(row: &TableRow<'_>, spec: &JobSpec, names: &mut Names) -> Result<JobSpec, ReadError> {
        let optional = |meaning, names: &mut Names| {
            let text = unguarded(row.text(meaning));
            (!text.is_empty()).then(|| names.get(text))
        };
        let factor = row.read(Meaning::QosFactor, "a factor from 0 to 1", |text| {
            let factor: f64 = text.parse().ok()?;
            (0.0..=1.0).contains(&factor).then(|| PerMille(libm::rint(factor * 1000.0) as u16))
        })?;
        let segment = row.count(Meaning::Segment)?;
        let expected = "a number of switches, optionally with a time, as in 2@10:00";
        let (switches, switch_wait) = row.read(Meaning::Switches, expected, values::switches)?.unzip();
        let fewest_nodes = size::wants_fewest_nodes(row, &spec.shape);
        let terms = JobConstraints {
            partition: optional(Meaning::Partition, names),
            qos: optional(Meaning::Qos, names),
            options: JobOptions {
                segment,
                switches,
                switch_wait: switch_wait.flatten(),
                fewest_nodes,
                ..JobOptions::NONE
            }
            .into(),
            ..JobConstraints::default()
        };
        Ok(JobSpec {
            user: name(row, Meaning::User, names),
            account: name(row, Meaning::Account, names),
            qos: factor.unwrap_or_default(),
            terms,
            ..*spec
        })
    }

    /// The cluster for jobs without node counts. Gangs get that of the k8s lab.
    pub(super) fn fleet(&self, rows: &[Row], file: &str) -> Option<FleetSpec> {
        if self.any_gang {
            return Some(FleetSpec::k8s_lab()).filter(|fleet| fits(fleet, rows));
        }
        for_gpu_tasks(rows, file)
    }
}

fn differ(one: SimDuration, other: SimDuration, tolerance: SimDuration) -> bool {
    one.as_micros().abs_diff(other.as_micros()) > tolerance.as_micros()
}

fn fits(fleet: &FleetSpec, rows: &[Row]) -> bool {
    let Ok(fleet) = fleet.build() else { return false };
    rows.iter().all(|row| {
        let (parts, each) = row.spec.shape.parts();
        let nodes = fleet.nodes().iter().filter(|node| node.capacity.covers(each));
        nodes.count() as u64 >= u64::from(parts)
    })
}

fn name(row: &TableRow<'_>, meaning: Meaning, names: &mut Names) -> Arc<str> {
    let text = unguarded(row.text(meaning));
    names.get(if text.is_empty() { "unknown" } else { text })
}

fn limit(row: &TableRow<'_>, remarks: &mut Vec<ChangeKind>) -> Result<Option<SimDuration>, ReadError> {
    // The numbers are how Slurm's database stores the same special limits.
    let says = |words, minutes| {
        let texts = [Meaning::Limit, Meaning::LimitMinutes].map(|meaning| row.text(meaning));
        texts[1] == minutes
            || texts.iter().any(|text| text.starts_with(char::is_alphabetic) && is_among(text, words))
    };
    if says("unlimited infinite inf infinity", "4294967295") {
        remarks.push(ChangeKind::Unlimited);
        return Ok(Some(UNLIMITED));
    }
    if says("partition_limit", "4294967294") {
        return Ok(None);
    }
    if let Some(limit) = row.time(Meaning::Limit)? {
        return Ok(Some(limit));
    }
    if row.negative(Meaning::LimitMinutes).is_some() {
        return Ok(None);
    }
    row.read(Meaning::LimitMinutes, "a number of minutes, or a duration like 02:00:00", |text| {
        // LSF may add the host that the limit is normalized to, as in `720.0/host`.
        let minutes = text.split('/').next()?.parse::<f64>().ok();
        SimDuration::from_secs_f64(
            minutes.map(|minutes| minutes * 60.0).or_else(|| duration::unambiguous(text))?,
        )
    })
}

/// The job's runtime. A value of -1 means that it runs to its time limit, if it has one.
fn runtime(
    row: &TableRow<'_>,
    limit: Option<SimDuration>,
    remarks: &mut Vec<ChangeKind>,
) -> Result<Option<SimDuration>, ReadError> {
    match (row.time(Meaning::Runtime)?, limit) {
        (None, Some(limit)) if row.is_none(Meaning::Runtime) => {
            remarks.push(ChangeKind::RunsToLimit);
            Ok(Some(limit))
        }
        (runtime, _) => Ok(runtime),
    }
}
