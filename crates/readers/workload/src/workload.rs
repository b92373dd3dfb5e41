//! A workload: jobs in the order of their submission, and what the trace says about the machine they ran on.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{
    FleetSpec, InputTable, Job, JobId, JobSpec, Oracle, Outcome, Profile, Shape, SharedSort, SimDuration,
    SimTime, Truth,
};

use crate::fleet::{RecordedUse, recorded_use};
use crate::input_rows::Keeper;
use crate::limits::LEAST_LIMIT;
use crate::report::{ChangeKind, Place, Report};

/// A list of jobs, and what their source says about the cluster that they ran on.
#[derive(Clone, Debug)]
pub struct Workload {
    /// The file's or the generator's name.
    pub name: Arc<str>,
    /// The jobs, by submit time, then by their order in the file. Submit times count from [`origin`](Self::origin).
    pub jobs: Vec<Job>,
    /// The offset that was subtracted from all times, so that the first job is submitted at 0. For the Standard
    /// Workload Format and Batsim, it is on the trace's own clock. For sacct, it is Unix time, with timestamps read as
    /// UTC.
    pub origin: SimTime,
    /// The processors of the machine, if the trace names them (`MaxProcs`, else `MaxNodes`; Batsim's `nb_res`).
    pub declared_procs: Option<u32>,
    /// What the jobs used when they were recorded, for traces that say on how many nodes.
    pub recorded: Option<RecordedUse>,
    /// The cluster that a generator made the jobs for. [`fleet_for`](crate::fleet_for) returns it unchanged.
    pub made_for: Option<FleetSpec>,
    /// Each job's recorded run, in the order of `jobs`. It is empty if the trace has no such data, and is ignored
    /// unless it has one entry per job.
    pub history: Vec<Recorded>,
    /// The Unix time of zero on the trace's own clock, if known (`UnixStartTime`, or 0 for a sacct dump).
    pub unix_start: Option<u64>,
    /// The rows that the jobs were read from, if [`Opened::read_jobs`](crate::Opened::read_jobs) kept them.
    pub input_table: InputTable,
    /// The remaining data of a trace in the Standard Workload Format.
    pub swf: Option<Box<SwfRest>>,
}

impl Workload {
    /// Creates a workload from jobs that are already sorted and whose submit times count from 0.
    pub fn new(name: &str, jobs: Vec<Job>) -> Workload {
        Workload {
            name: name.into(),
            jobs,
            origin: SimTime::ZERO,
            declared_procs: None,
            recorded: None,
            made_for: None,
            history: Vec::new(),
            unix_start: None,
            input_table: InputTable::NONE,
            swf: None,
        }
    }

    /// When the first job was submitted on the trace's own clock. It is a Unix time if the trace has dates.
    pub fn first_submit(&self) -> SimTime {
        self.origin + SimDuration::from_secs(self.unix_start.unwrap_or(0))
    }

    /// The recorded run of the job at `index`.
    pub fn recorded(&self, index: usize) -> Recorded {
        let known = self.history.len() == self.jobs.len();
        self.history.get(index).filter(|_| known).copied().unwrap_or_else(|| {
            let outcome = self.jobs.get(index).map(|job| Oracle::new().outcome(&job.truth));
            let status = Status::ALL.into_iter().find(|status| Some(status.outcome()) == outcome);
            Recorded { status: status.unwrap_or_default(), ..Recorded::default() }
        })
    }

    /// The extra SWF fields of the job at `index`.
    pub(crate) fn swf_fields(&self, index: usize) -> Option<&SwfFields> {
        let fields = &self.swf.as_ref()?.fields;
        fields.get(index).filter(|_| fields.len() == self.jobs.len())
    }
}

/// The Standard Workload Format data that jobs have no field for. It is kept so that the trace can be written back.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SwfRest {
    /// The comments at the head of the file, without their `;`.
    pub(crate) comments: Vec<String>,
    /// The header's `MaxNodes`.
    pub(crate) nodes: Option<u32>,
    /// Each job's extra fields, with -1 for unknown. Ignored unless there is exactly one item per job.
    pub(crate) fields: Vec<SwfFields>,
}

/// The fields of an SWF row that a job doesn't store.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct SwfFields {
    pub(crate) allocated: f64,
    pub(crate) requested: f64,
    pub(crate) cpu_secs: f64,
    pub(crate) used_memory: f64,
    pub(crate) memory: f64,
    pub(crate) executable: f64,
    pub(crate) queue: f64,
    pub(crate) partition: f64,
    pub(crate) preceding: f64,
    pub(crate) think_secs: f64,
}

/// How a recorded run ended, as far as the trace says.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    /// The trace doesn't say.
    #[default]
    Unknown,
    /// It ran to its end.
    Completed,
    /// It ended with an error of its own, or the trace doesn't tell why.
    Failed,
    /// It was stopped at its time limit.
    TimedOut,
    /// A user or an operator stopped it.
    Cancelled,
    /// One of its nodes failed.
    NodeFailed,
    /// It was preempted.
    Preempted,
    /// It used more memory than it had.
    OutOfMemory,
}

impl Status {
    /// Every status.
    pub const ALL: [Status; 8] = [
        Status::Unknown,
        Status::Completed,
        Status::Failed,
        Status::TimedOut,
        Status::Cancelled,
        Status::NodeFailed,
        Status::Preempted,
        Status::OutOfMemory,
    ];

    /// The name in tables and JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Status::Unknown => "unknown",
            Status::Completed => "completed",
            Status::Failed => "failed",
            Status::TimedOut => "timed_out",
            Status::Cancelled => "cancelled",
            Status::NodeFailed => "node_failed",
            Status::Preempted => "preempted",
            Status::OutOfMemory => "out_of_memory",
        }
    }

    /// How a job with this status ends in a simulation.
    const fn outcome(self) -> Outcome {
        match self {
            Status::Unknown | Status::Completed => Outcome::Completed,
            Status::TimedOut => Outcome::TimeLimit,
            Status::Cancelled => Outcome::Cancelled,
            Status::Failed | Status::NodeFailed | Status::Preempted | Status::OutOfMemory => Outcome::Failed,
        }
    }

    /// The status with that name.
    pub fn named(name: &str) -> Option<Status> {
        Status::ALL.into_iter().find(|status| status.name() == name)
    }
}

/// What a trace says about a job's recorded run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Recorded {
    /// How long it waited, from its submission to its start.
    pub wait: Option<SimDuration>,
    /// How it ended.
    pub status: Status,
    /// Whether the job's time limit was assumed, because the trace has none.
    pub limit_assumed: bool,
}

/// A job as a reader found it, in the trace's own time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Row {
    pub(crate) place: Place,
    pub(crate) start: Option<SimTime>,
    pub(crate) runtime: SimDuration,
    pub(crate) status: Status,
    pub(crate) limit_given: bool,
    pub(crate) spec: Arc<JobSpec>,
}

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

/// A string interner for names.
#[derive(Debug)]
pub(crate) struct Names {
    all: BTreeMap<String, Arc<str>>,
    /// A cache of recent names, indexed by hash. Most rows repeat them.
    recent: Vec<Option<Arc<str>>>,
    /// A cache of recent [`numbered`](Self::numbered) names, by letter and number.
    recent_numbers: Vec<Option<(char, u64, Arc<str>)>>,
}

/// The size of the cache of recent names. It must be a power of two.
const RECENT: usize = 1 << 10;

impl Default for Names {
    fn default() -> Self {
        Names { all: BTreeMap::new(), recent: vec![None; RECENT], recent_numbers: Vec::new() }
    }
}

impl Names {
    /// The shared copy of a name such as `u12`.
    pub(crate) fn numbered(&mut self, letter: char, number: u64) -> Arc<str> {
        if self.recent_numbers.is_empty() {
            self.recent_numbers = vec![None; RECENT];
        }
        let slot = (number as usize).wrapping_add(letter as usize * 37) % RECENT;
        match &self.recent_numbers[slot] {
            Some((first, rest, name)) if (*first, *rest) == (letter, number) => Arc::clone(name),
            _ => {
                let name = self.get(&format!("{letter}{number}"));
                self.recent_numbers[slot] = Some((letter, number, Arc::clone(&name)));
                name
            }
        }
    }

    /// The shared copy of `name`.
    pub(crate) fn get(&mut self, name: &str) -> Arc<str> {
        let sum = name.bytes().fold(0u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
        let slot = self.recent.get_mut(sum as usize & (RECENT - 1));
        if let Some(Some(known)) = &slot
            && **known == *name
        {
            return Arc::clone(known);
        }
        let shared = match self.all.get(name) {
            Some(known) => Arc::clone(known),
            None => {
                let shared: Arc<str> = name.into();
                self.all.insert(name.to_owned(), Arc::clone(&shared));
                shared
            }
        };
        if let Some(slot) = slot {
            *slot = Some(Arc::clone(&shared));
        }
        shared
    }
}
