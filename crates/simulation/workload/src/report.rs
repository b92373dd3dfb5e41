//! What a reader skipped or changed, by reason and counted, so that nothing is dropped silently.

use std::collections::BTreeMap;
use std::fmt;

use switchyard_model::JobId;

use crate::Format;

/// The maximum number of unused columns to list. A dump with all of sacct's columns would fill a page.
const UNMODELLED_SHOWN: usize = 12;

/// The reason that a row of a trace was skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SkipReason {
    /// The job was canceled before it started.
    CancelledBeforeStart,
    /// It had not ended when the trace was written, so its runtime is not known.
    NotEnded,
    /// The job's state isn't one that Slurm defines.
    UnknownState,
    /// It ran at another cluster of a federation.
    Revoked,
    /// A step of a job. The job has its own row.
    Step,
    /// A duplicate row for the same job.
    RepeatedRow,
    /// A burst of a checkpointed job; the job's summary row counts.
    Burst,
    /// It used no processors.
    NoProcessors,
    /// Its runtime is not given.
    NoRuntime,
    /// The runtime is negative, and isn't the -1 that means unknown.
    NegativeRuntime,
    /// Its submit time is not given.
    NoSubmitTime,
    /// The submit time is negative, and isn't the -1 that means unknown.
    NegativeSubmitTime,
    /// The row is damaged, and the caller chose to skip such rows.
    Damaged,
    /// The job is described by its computation and communication, so only a platform simulation could tell its runtime.
    NeedsPlatform,
    /// A step of a job that has no row, so that the job is missing.
    StepWithoutJob,
}

impl SkipReason {
    /// The reason as the end of a sentence that begins "Skipped 3 rows:".
    pub const fn sentence(self) -> &'static str {
        match self {
            SkipReason::CancelledBeforeStart => "ended while pending and never started",
            SkipReason::NotEnded => "not finished when the trace was exported",
            SkipReason::UnknownState => "unknown Slurm job state",
            SkipReason::Revoked => "revoked and run on another cluster in the federation",
            SkipReason::Step => "job steps whose job is listed separately",
            SkipReason::StepWithoutJob => "job steps whose job is missing from the file",
            SkipReason::RepeatedRow => "duplicate job",
            SkipReason::Burst => "partial runs of a checkpointed job; its summary row is used",
            SkipReason::NoProcessors => "no processors",
            SkipReason::NoRuntime => "no runtime",
            SkipReason::NegativeRuntime => "negative runtime",
            SkipReason::NoSubmitTime => "no submit time",
            SkipReason::NegativeSubmitTime => "negative submit time",
            SkipReason::Damaged => "damaged",
            SkipReason::NeedsPlatform => "the profile's runtime depends on a simulated platform",
        }
    }
}

/// A way in which a job differs from its row in the trace, or a warning that may affect results.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ChangeKind {
    /// It ran longer than its limit; both are kept, the replay's overrun rule decides.
    OverLimit,
    /// A runtime of 0 s (less than half a second), kept.
    ZeroRuntime,
    /// The trace has no time limit for the job, so its runtime (at least 1 s) is used.
    NoLimit,
    /// The trace has no time limit for the job, so its runtime is used, rounded up to a whole minute.
    NoLimitMinutes,
    /// It runs until it is stopped at its limit.
    RunsToLimit,
    /// The time limit is `UNLIMITED`, so one year is used, as in Slurm's backfill.
    Unlimited,
    /// Neither the requested nor the allocated processor count is given, so 1 is assumed.
    ProcessorsUnknown,
    /// The job was allocated a different number of processors than it requested. The request is used.
    AllocationDiffers,
    /// The node count isn't given, so 1 is assumed.
    NodesUnknown,
    /// The job's CPUs or GPUs don't divide evenly among its nodes, so the amount per node is rounded up.
    UnevenNodes,
    /// Its memory carried Slurm's flag for "per CPU" as 2^31 MB; the flag was taken out.
    LeakedMemoryFlag,
    /// The memory request doesn't say whether it is per CPU or per node, so it is treated as the job's total.
    MemoryOfJob,
    /// The job was still running when the trace was written, so its runtime so far is used.
    StillRunning,
    /// A begin time, dependency or hold delayed the job. It can't start before its recorded eligible time.
    HeldBack,
    /// The requested GPU models aren't recorded, so the allocated ones are used.
    GpuModelGiven,
    /// The job's feature constraint can't be modeled, so it is ignored.
    Constraint,
    /// One row for several tasks of an array; it became one job per task.
    ArrayRange,
    /// A component of a heterogeneous job, taken as a job of its own.
    HetComponent,
    /// A text column contained separators or line breaks, and the following columns were realigned.
    Repaired,
    /// More fields than the format has; the rest was ignored.
    ExtraFields,
    /// It has a name instead of a number; it got a number.
    IdNotANumber,
    /// Its number occurs more than once; it got a new one.
    IdRepeated,
    /// The job is listed after one that was submitted later, so the jobs were sorted.
    OutOfOrder,
    /// Bytes that aren't valid UTF-8 were replaced.
    NotUtf8,
    /// Its request was resized by the ratio of the two clusters.
    Resized,
    /// Its processors became GPUs.
    CpusToGpus,
    /// Scaling gave less than one unit, so the job keeps one.
    RaisedToOne,
    /// The job was larger than the cluster, so it was reduced to fit.
    CutToFleet,
    /// The job requested a GPU model that the cluster doesn't have, so it accepts any model.
    NoSuchGpuModel,
    /// The job requested a feature that no node has, so it runs without it.
    NoSuchFeature,
    /// It ran in an advance reservation that the site doesn't have; it runs outside.
    NoSuchReservation,
    /// It requested a named resource that no node has, and runs without it.
    NoSuchResource,
    /// It had generic resources other than GPUs, such as shards, which are left out.
    OtherGres,
    /// An attempt that was requeued. It held its nodes, so it becomes a job with a new number.
    EarlierAttempt,
    /// Only the node count is given, so the job takes whole nodes.
    WholeNodes,
}

impl ChangeKind {
    /// The remark as the end of a sentence that begins "3 jobs:".
    pub const fn sentence(self) -> &'static str {
        match self {
            ChangeKind::OverLimit => {
                "ran past the time limit; both values are kept, and the overrun rule applies"
            }
            ChangeKind::ZeroRuntime => "ran for less than half a second; kept",
            ChangeKind::NoLimit => {
                "no time limit in the trace; the runtime (at least 1 s) is used unless \
                 the partition sets a limit"
            }
            ChangeKind::NoLimitMinutes => {
                "no time limit in the trace; the runtime (rounded up to the next minute) \
                 is used unless the partition sets a limit"
            }
            ChangeKind::RunsToLimit => {
                "runtime is -1 (runs until its time limit); the limit is used as the runtime"
            }
            ChangeKind::Unlimited => {
                "time limit is UNLIMITED; one year is used, as in Slurm's backfill scheduler"
            }
            ChangeKind::ProcessorsUnknown => "no processor count; 1 is assumed",
            ChangeKind::AllocationDiffers => "allocated and requested processors differ; the request is used",
            ChangeKind::NodesUnknown => "no node count; 1 is assumed",
            ChangeKind::UnevenNodes => {
                "CPUs or GPUs don't divide evenly among the nodes; rounded up on each node"
            }
            ChangeKind::LeakedMemoryFlag => {
                "memory included the \"per CPU\" flag (2^31 MB); the flag was removed"
            }
            ChangeKind::MemoryOfJob => {
                "memory has no per-CPU (c) or per-node (n) suffix; read as the job's total, as in Slurm \
                 21.08 and later"
            }
            ChangeKind::StillRunning => {
                "still running when the trace was exported; the runtime so far is used (censored)"
            }
            ChangeKind::HeldBack => {
                "not eligible at submission (begin time, dependency or hold); can't start before the eligible time"
            }
            ChangeKind::GpuModelGiven => {
                "GPU model taken from the allocation; the trace doesn't record whether it was requested"
            }
            ChangeKind::Constraint => {
                "constraint uses counts, brackets, or both | and &; this is not modeled, so any node is allowed"
            }
            ChangeKind::ArrayRange => "one row covers several array tasks; expanded to one job per task",
            ChangeKind::HetComponent => "component of a heterogeneous job; treated as a separate job",
            ChangeKind::Repaired => "separators or line breaks inside a text column; repaired",
            ChangeKind::ExtraFields => "too many fields; the extra fields are ignored",
            ChangeKind::IdNotANumber => "job ID is not a number; a number was assigned",
            ChangeKind::IdRepeated => "job ID is already in use; a new one was assigned",
            ChangeKind::OutOfOrder => "listed out of order; sorted by submit time",
            ChangeKind::NotUtf8 => switchyard_format::INVALID_UTF8,
            ChangeKind::Resized => "scaled by the ratio of the two cluster sizes",
            ChangeKind::CpusToGpus => "processors converted to GPUs",
            ChangeKind::RaisedToOne => "would scale to less than one unit; rounded up to one",
            ChangeKind::CutToFleet => "larger than the cluster; reduced to fit",
            ChangeKind::NoSuchGpuModel => "requested GPU model is not in this cluster; any model is allowed",
            ChangeKind::NoSuchFeature => "requested feature is not in this cluster; ignored",
            ChangeKind::NoSuchResource => "requested resource is not in this cluster; ignored",
            ChangeKind::OtherGres => "requested GRES other than GPUs, such as shards; ignored",
            ChangeKind::EarlierAttempt => {
                "an attempt that was requeued; replayed as a failed job with a new ID"
            }
            ChangeKind::WholeNodes => "only a node count; takes whole nodes",
            ChangeKind::NoSuchReservation => {
                "ran in an advance reservation that the site doesn't define; scheduled without it"
            }
        }
    }
}

/// An unusual property of a row, whether or not the row became a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Quirk {
    /// The state is `CANCELLED by UID`, which names the user who canceled the job.
    CancelledBy,
    /// `None assigned` in place of a list of nodes.
    NoNodesAssigned,
    /// Its memory carries Slurm's flag for "per CPU" as 2^31 MB.
    LeakedMemoryFlag,
    /// Its time limit is `Partition_Limit`.
    PartitionLimit,
    /// Its time limit is `UNLIMITED`.
    UnlimitedTime,
    /// The row has no partition.
    NoPartition,
    /// It asks for GPUs.
    Gpus,
    /// It is a task or a range of tasks of an array.
    Array,
    /// It is a component of a heterogeneous job.
    HetComponent,
}

impl Quirk {
    /// The quirk as the end of a sentence that begins "3 rows:".
    pub const fn sentence(self) -> &'static str {
        match self {
            Quirk::CancelledBy => "canceled, with the user ID in the state field",
            Quirk::NoNodesAssigned => "node list \"None assigned\"",
            Quirk::LeakedMemoryFlag => "memory includes the \"per CPU\" flag (2^31 MB)",
            Quirk::PartitionLimit => "time limit \"Partition_Limit\"",
            Quirk::UnlimitedTime => "time limit \"UNLIMITED\"",
            Quirk::NoPartition => "without a partition",
            Quirk::Gpus => "with GPUs",
            Quirk::Array => "job array tasks or task ranges",
            Quirk::HetComponent => "components of heterogeneous jobs",
        }
    }
}

/// The location of a first occurrence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// In this line of the file, from 1.
    Line(u64),
    /// In this entry of the file's list of jobs, from 0.
    Entry(u64),
    /// At this job.
    Job(JobId),
}

/// How often something occurred.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// How many rows or jobs.
    pub count: u64,
    /// The location of the first occurrence.
    pub first: Place,
    /// The text of the first occurrence, if it adds anything to the reason.
    pub example: Option<String>,
}

/// Counts by reason, in the order of the reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally<K>(BTreeMap<K, Entry>);

impl<K> Default for Tally<K> {
    fn default() -> Self {
        Tally(BTreeMap::new())
    }
}

impl<K: Ord + Copy> Tally<K> {
    pub fn add(&mut self, kind: K, at: Place) {
        self.add_many(kind, 1, at, None);
    }

    pub fn add_many(&mut self, kind: K, count: u64, at: Place, example: Option<&str>) {
        let fresh = || Entry { count: 0, first: at, example: example.map(str::to_owned) };
        self.0.entry(kind).or_insert_with(fresh).count += count;
    }

    /// How often `kind` occurred.
    pub fn count(&self, kind: K) -> u64 {
        self.0.get(&kind).map_or(0, |entry| entry.count)
    }

    /// All kinds that occurred.
    pub fn iter(&self) -> impl Iterator<Item = (K, &Entry)> {
        self.0.iter().map(|(&kind, entry)| (kind, entry))
    }

    /// The sum over all kinds.
    pub fn total(&self) -> u64 {
        self.0.values().map(|entry| entry.count).sum()
    }

    /// Whether nothing occurred.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// A field that the trace has, but that Switchyard doesn't model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unmodelled {
    /// The field's name.
    pub field: String,
    /// The number of rows in which the field has a value.
    pub rows: u64,
}

/// A summary of what was skipped or changed while reading or transforming a workload.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The format that was read; `None` when no file was.
    pub format: Option<Format>,
    /// The number of data rows.
    pub rows: u64,
    /// The number of resulting jobs.
    pub jobs: u64,
    /// The skipped rows, by reason.
    pub skipped: Tally<SkipReason>,
    /// The changed jobs, by kind of change.
    pub changed: Tally<ChangeKind>,
    /// Unusual rows, whether or not they became jobs.
    pub quirks: Tally<Quirk>,
    /// Fields that are not used.
    pub unmodelled: Vec<Unmodelled>,
    /// Other remarks, each as one sentence.
    pub notes: Vec<String>,
    /// The row count that the file's header declares, if it differs from the actual count.
    pub promised_rows: Option<u64>,
}

impl Report {
    pub fn skip(&mut self, reason: SkipReason, line: u64) {
        self.skipped.add(reason, Place::Line(line));
    }

    pub fn change(&mut self, kind: ChangeKind, line: u64) {
        self.changed.add(kind, Place::Line(line));
    }
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Place::Line(line) => write!(f, "line {line}"),
            Place::Entry(index) => write!(f, "jobs[{index}]"),
            Place::Job(job) => write!(f, "job {job}"),
        }
    }
}

impl fmt::Display for Report {
    /// Writes one sentence per line, without a trailing newline.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.format {
            Some(format) => write!(f, "Read {} from {} ({format}).", jobs(self.jobs), rows(self.rows))?,
            None => write!(f, "{} in total.", jobs(self.jobs))?,
        }
        if let Some(promised) = self.promised_rows {
            write!(f, "\nThe header declares {}, but the file has {}.", rows(promised), self.rows)?;
        }
        for (reason, entry) in self.skipped.iter() {
            write!(f, "\nSkipped {}: {} ({}", rows(entry.count), reason.sentence(), First(entry))?;
        }
        self.changes().try_for_each(|change| write!(f, "\n{change}"))?;
        self.write_unmodelled(f)?;
        self.notes.iter().try_for_each(|note| write!(f, "\n{note}"))
    }
}

impl Report {
    /// What was changed, a sentence for each kind.
    pub fn changes(&self) -> impl Iterator<Item = String> {
        self.changed.iter().map(|(kind, entry)| {
            let counted = if kind == ChangeKind::NotUtf8 { lines(entry.count) } else { jobs(entry.count) };
            format!("{counted}: {} ({}", kind.sentence(), First(entry))
        })
    }

    fn write_unmodelled(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.unmodelled.is_empty() {
            return Ok(());
        }
        let (shown, more) = self.unmodelled.split_at(self.unmodelled.len().min(UNMODELLED_SHOWN));
        let names: Vec<_> =
            shown.iter().map(|field| format!("{} ({})", field.field, rows(field.rows))).collect();
        write!(f, "\nNot used: {}", names.join(", "))?;
        match more.len() {
            0 => f.write_str("."),
            more => write!(f, ", and {more} more."),
        }
    }
}

/// Displays an entry's first occurrence, as the end of a parenthetical.
pub struct First<'a>(pub &'a Entry);

impl fmt::Display for First<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let First(entry) = self;
        let word = if entry.count == 1 { "" } else { "first: " };
        match &entry.example {
            Some(example) => write!(f, "{word}{}, \"{example}\").", entry.first),
            None => write!(f, "{word}{}).", entry.first),
        }
    }
}

pub fn jobs(n: u64) -> String {
    if n == 1 { "1 job".into() } else { format!("{n} jobs") }
}

pub fn rows(n: u64) -> String {
    if n == 1 { "1 row".into() } else { format!("{n} rows") }
}

pub fn lines(n: u64) -> String {
    if n == 1 { "1 line".into() } else { format!("{n} lines") }
}
