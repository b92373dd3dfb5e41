//! A workload: jobs in the order of their submission, and what the trace says about the machine they ran on.

use std::sync::Arc;

use switchyard_model::{FleetSpec, InputTable, Job, JobSpec, Oracle, Outcome, SimDuration, SimTime};

use crate::fleet::RecordedUse;
use crate::report::Place;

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
    /// The rows that the jobs were read from, if the reader kept them.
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
    pub fn swf_fields(&self, index: usize) -> Option<&SwfFields> {
        let fields = &self.swf.as_ref()?.fields;
        fields.get(index).filter(|_| fields.len() == self.jobs.len())
    }
}

/// The Standard Workload Format data that jobs have no field for. It is kept so that the trace can be written back.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SwfRest {
    /// The comments at the head of the file, without their `;`.
    pub comments: Vec<String>,
    /// The header's `MaxNodes`.
    pub nodes: Option<u32>,
    /// Each job's extra fields, with -1 for unknown. Ignored unless there is exactly one item per job.
    pub fields: Vec<SwfFields>,
}

/// The fields of an SWF row that a job doesn't store.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SwfFields {
    pub allocated: f64,
    pub requested: f64,
    pub cpu_secs: f64,
    pub used_memory: f64,
    pub memory: f64,
    pub executable: f64,
    pub queue: f64,
    pub partition: f64,
    pub preceding: f64,
    pub think_secs: f64,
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
    pub const fn outcome(self) -> Outcome {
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
pub struct Row {
    pub place: Place,
    pub start: Option<SimTime>,
    pub runtime: SimDuration,
    pub status: Status,
    pub limit_given: bool,
    pub spec: Arc<JobSpec>,
}
