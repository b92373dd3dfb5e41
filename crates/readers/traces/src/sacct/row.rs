//! What one row of sacct means: a job, or a reason why there is none.
//!
//! # Arrays, repeats and requests
//!
//! - **Steps:** Skipped. Those without a job are counted separately.
//! - **Arrays:** One job per task. The throttle (`%2`) comes from any of the array's rows, or from `SubmitLine`.
//! - **Repeats:** Duplicates count once. Earlier attempts (`REQUEUED`, or a retried `NODE_FAIL`, `PREEMPTED` or
//!   `BOOT_FAIL`) held their nodes, so each becomes a failed job with a new ID.
//! - **`Eligible`:** A job doesn't start earlier, except in a throttled array. `Unknown` and `None` mean no delay.
//!   `--load` keeps the delay after the submission.
//!
//! Other requests become `terms`, and are removed and counted if the cluster can't satisfy them:
//!
//! - The reservation, and the GPU model from `ReqTRES`, else `AllocTRES` (which the job may not have requested).
//! - `Constraints` such as `(ib|opa)&avx`, but not counts or brackets.
//! - `--dependency` in `SubmitLine`, on single jobs in the file. The job waits for their end, whatever the outcome.

use switchyard_model::{Dependency, Shape, SimDuration, SimTime};
use switchyard_site::parse::constraints;
use switchyard_workload::{ChangeKind, Quirk, SkipReason, Status};

use super::columns::{Column, Columns};
use super::fields::Fields;
use super::{submit_line, values};
use crate::assemble::UNTIL_EXPORT;

/// The state of a job that has ended, in a dump without states.
const ENDED: &str = "(ended)";

/// An invalid field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Fault {
    pub(super) column: usize,
    pub(super) expected: &'static str,
    pub(super) found: String,
}

/// What a row means.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(clippy::large_enum_variant, reason = "it lives for one row, and most rows are jobs")]
pub(super) enum Meaning<'r> {
    /// The row is skipped, with the offending text if that is informative.
    Skip(SkipReason, Option<String>),
    /// A job, or several tasks of an array that are alike.
    Job(FoundJob<'r>),
}

impl Meaning<'_> {
    /// Whether two rows describe the same job, ignoring its constraints and its final state, which doesn't affect the schedule.
    pub(super) fn is_same_job(&self, other: &Meaning<'_>) -> bool {
        match (self, other) {
            (Meaning::Job(one), Meaning::Job(other)) => one.essence() == other.essence(),
            _ => self == other,
        }
    }

    pub(super) fn constraints(&self) -> &str {
        match self {
            Meaning::Job(job) => job.constraints,
            Meaning::Skip(..) => "",
        }
    }
}

/// A job as read from its row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct FoundJob<'r> {
    pub(super) cluster: &'r str,
    /// The raw id, where the dump has it.
    pub(super) raw: &'r str,
    /// The job ID as written in the row.
    pub(super) id_text: &'r str,
    pub(super) id: u64,
    /// How many jobs the row stands for.
    pub(super) tasks: u64,
    pub(super) user: &'r str,
    pub(super) account: &'r str,
    pub(super) submit: SimTime,
    /// When it became eligible, if that was after its submission.
    pub(super) begin: SimTime,
    pub(super) start: Option<SimTime>,
    pub(super) runtime: SimDuration,
    pub(super) limit: SimDuration,
    pub(super) shape: Shape,
    pub(super) partition: &'r str,
    pub(super) qos: &'r str,
    /// The requested or allocated resources if they name GPU models, and otherwise empty.
    pub(super) gpus: &'r str,
    pub(super) constraints: &'r str,
    pub(super) reservation: &'r str,
    pub(super) status: Status,
    pub(super) attempt: Attempt,
    pub(super) remarks: Remarks,
}

impl FoundJob<'_> {
    fn essence(&self) -> Self {
        let remarks = self.remarks.without(ChangeKind::Constraint);
        FoundJob { status: Status::Unknown, constraints: "", remarks, ..self.clone() }
    }
}

/// Whether Slurm put the job back into the queue after this.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Attempt {
    /// The job was requeued.
    Earlier,
    /// Slurm requeues a job that ends this way, unless requeuing is disabled for it.
    EarlierIfThereIsALater,
    /// The job was resized, so this record ends and another continues with the new size (`as_mysql_job.c`).
    Resized,
    /// The job wasn't requeued.
    Last,
}

/// The set of changes to report for a job.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Remarks(u16);

impl Remarks {
    /// The possible changes, in reporting order.
    const KINDS: [ChangeKind; 12] = [
        ChangeKind::NoLimit,
        ChangeKind::Unlimited,
        ChangeKind::NodesUnknown,
        ChangeKind::UnevenNodes,
        ChangeKind::LeakedMemoryFlag,
        ChangeKind::HetComponent,
        ChangeKind::MemoryOfJob,
        ChangeKind::StillRunning,
        ChangeKind::HeldBack,
        ChangeKind::GpuModelGiven,
        ChangeKind::Constraint,
        ChangeKind::OtherGres,
    ];

    pub(super) fn push(&mut self, kind: ChangeKind) {
        self.0 |= Self::KINDS.iter().position(|&known| known == kind).map_or(0, |place| 1 << place);
    }

    pub(super) fn without(self, kind: ChangeKind) -> Remarks {
        let mut left = Remarks::default();
        self.iter().filter(|&known| known != kind).for_each(|kind| left.push(kind));
        left
    }

    pub(super) fn iter(self) -> impl Iterator<Item = ChangeKind> {
        Self::KINDS
            .into_iter()
            .enumerate()
            .filter(move |(place, _)| self.0 & (1 << place) != 0)
            .map(|(_, kind)| kind)
    }

    pub(super) fn has(self, kind: ChangeKind) -> bool {
        self.iter().any(|known| known == kind)
    }
}

/// Reads a row that has one field for each column.
pub(super) fn interpret<'r>(fields: &[&'r str], columns: &Columns) -> Result<Meaning<'r>, Fault> {
    let row = Fields { fields, columns };
    let id = row.text(Column::JobId).or_else(|| row.text(Column::JobIdRaw)).unwrap_or("");
    if !values::is_job_id(id) {
        return Err(row.fault(columns.id_index(), "a job ID like 123, 123_4 or 123.batch", id));
    }
    if id.contains('.') {
        return Ok(Meaning::Skip(SkipReason::Step, None));
    }
    let state = match row.text(Column::State) {
        Some(text) => values::state(text),
        None if !row.text(Column::End).is_some_and(values::is_no_time) => ENDED,
        None if row.text(Column::Start).is_some_and(values::is_no_time) => "PENDING",
        None => "RUNNING",
    };
    let running = columns.keeps_running() && matches!(state, "RUNNING" | "COMPLETING" | "SUSPENDED");
    if let Some((reason, example)) = skipped_for_state(state).filter(|_| !running) {
        return Ok(Meaning::Skip(reason, example));
    }
    let skip = |reason| Ok(Meaning::Skip(reason, None));
    let Some(submit) = row.moment(Column::Submit)? else { return skip(SkipReason::NoSubmitTime) };
    let runtime = row.runtime()?;
    let start = row.moment(Column::Start)?;
    if row.ended_in_queue(state, start, runtime) {
        return skip(SkipReason::CancelledBeforeStart);
    }
    let so_far = start.filter(|_| running).map(|_| UNTIL_EXPORT);
    let Some(runtime) = runtime.or(so_far) else { return skip(SkipReason::NoRuntime) };
    let mut remarks = Remarks::default();
    let Some(shape) = row.shape(&mut remarks)? else { return skip(SkipReason::NoProcessors) };
    let limit = row.limit(runtime, &mut remarks)?;
    if id.contains('+') {
        remarks.push(ChangeKind::HetComponent);
    }
    if running {
        remarks.push(ChangeKind::StillRunning);
    }
    let eligible = row.moment(Column::Eligible)?.filter(|&at| at > submit);
    if eligible.is_some() {
        remarks.push(ChangeKind::HeldBack);
    }
    let text = |column| row.text(column).unwrap_or("");
    let constraints = text(Column::Constraints);
    if !constraints.is_empty() && constraints::features(constraints).is_none() {
        remarks.push(ChangeKind::Constraint);
    }
    let named = |column| Some(text(column)).filter(|name| !name.is_empty()).unwrap_or("unknown");
    Ok(Meaning::Job(FoundJob {
        cluster: text(Column::Cluster),
        raw: text(Column::JobIdRaw),
        id_text: id,
        id: row.number_of(id)?,
        tasks: row.tasks(id)?,
        user: named(Column::User),
        account: named(Column::Account),
        submit,
        begin: eligible.unwrap_or(SimTime::ZERO),
        start,
        runtime,
        limit,
        shape,
        // A job that has started names the one of its partitions that it ran in.
        partition: text(Column::Partition),
        qos: text(Column::Qos),
        gpus: if shape.total().gpus > 0 { row.models(&mut remarks) } else { "" },
        constraints,
        reservation: text(Column::Reservation),
        status: status_of(state),
        attempt: match state {
            "REQUEUED" => Attempt::Earlier,
            "NODE_FAIL" | "PREEMPTED" | "BOOT_FAIL" => Attempt::EarlierIfThereIsALater,
            "RESIZING" => Attempt::Resized,
            _ => Attempt::Last,
        },
        remarks,
    }))
}

/// The cluster, ID and throttle of an array's row. The throttle comes from the ID or the submit line.
pub(super) fn throttle<'r>(fields: &[&'r str], columns: &Columns) -> Option<(&'r str, &'r str, u32)> {
    let row = Fields { fields, columns };
    let id = row.text(Column::JobId).filter(|id| id.contains('_'))?;
    let throttle = values::throttle(id).or_else(|| submit_line::throttle(row.text(Column::SubmitLine)?));
    Some((row.text(Column::Cluster).unwrap_or(""), id, throttle?))
}

/// The job's dependencies, from its submit line.
pub(super) fn after(fields: &[&str], columns: &Columns) -> Vec<Dependency> {
    let row = Fields { fields, columns };
    row.text(Column::SubmitLine).map(submit_line::after).unwrap_or_default()
}

/// The command that submitted the job in this row, if it may have options for the topology.
pub(super) fn topology_command<'r>(fields: &[&'r str], columns: &Columns) -> Option<&'r str> {
    let mentions =
        |command: &&str| ["segment", "--switches", "=topo"].iter().any(|word| command.contains(word));
    Fields { fields, columns }.text(Column::SubmitLine).filter(mentions)
}

/// The `--segment` of the job in this row. Unlike the command, this column also covers an `#SBATCH` line in the script.
pub(super) fn segment_size(fields: &[&str], columns: &Columns) -> Option<u32> {
    let size = values::count(Fields { fields, columns }.text(Column::SegmentSize)?)?;
    // Slurm stores 16 bits, and the two highest values mean that none is set.
    (1..0xfffe).contains(&size).then_some(size as u32)
}

pub(crate) fn status_of(state: &str) -> Status {
    match state {
        "RESIZING" | "RUNNING" | "COMPLETING" | "SUSPENDED" | ENDED => Status::Unknown,
        "COMPLETED" => Status::Completed,
        "TIMEOUT" | "DEADLINE" => Status::TimedOut,
        "NODE_FAIL" | "BOOT_FAIL" => Status::NodeFailed,
        "PREEMPTED" => Status::Preempted,
        "OUT_OF_MEMORY" => Status::OutOfMemory,
        _ if state.starts_with("CANCELLED") => Status::Cancelled,
        _ => Status::Failed,
    }
}

/// The quirks of a job's row, whether or not it is skipped.
pub(super) fn quirks(fields: &[&str], columns: &Columns) -> impl Iterator<Item = Quirk> {
    let row = Fields { fields, columns };
    let text = |column| row.text(column);
    let id = text(Column::JobId).or_else(|| text(Column::JobIdRaw)).unwrap_or("");
    let flagged = |text: &str| {
        // The per-CPU flag (2^31) alone has ten digits, so shorter values can't contain it.
        text.len() >= 11 && values::memory(text).is_some_and(|memory| memory.had_flag)
    };
    let limit = text(Column::Timelimit).or_else(|| text(Column::TimelimitRaw));
    let gpus = |column| text(column).is_some_and(has_gpu);
    let found = [
        (Quirk::CancelledBy, text(Column::State).is_some_and(|state| state.starts_with("CANCELLED by "))),
        (Quirk::NoNodesAssigned, text(Column::NodeList) == Some("None assigned")),
        (Quirk::LeakedMemoryFlag, text(Column::ReqMem).is_some_and(flagged)),
        (Quirk::PartitionLimit, limit == Some("Partition_Limit")),
        (Quirk::UnlimitedTime, limit == Some("UNLIMITED")),
        (Quirk::NoPartition, text(Column::Partition) == Some("")),
        (
            Quirk::Gpus,
            [Column::AllocTres, Column::ReqTres, Column::AllocGres, Column::ReqGres].into_iter().any(gpus),
        ),
        (Quirk::Array, id.contains('_')),
        (Quirk::HetComponent, id.contains('+')),
    ];
    let step = id.contains('.');
    found.into_iter().filter(move |(_, is)| *is && !step).map(|(quirk, _)| quirk)
}

fn skipped_for_state(state: &str) -> Option<(SkipReason, Option<String>)> {
    match state {
        "COMPLETED" | "FAILED" | "TIMEOUT" | "CANCELLED" | "NODE_FAIL" | "PREEMPTED" | "OUT_OF_MEMORY"
        | "DEADLINE" | "BOOT_FAIL" | "REQUEUED" | "RESIZING" | ENDED => None,
        _ if state.starts_with("CANCELLED by ") => None,
        "RUNNING" | "PENDING" | "SUSPENDED" | "COMPLETING" | "CONFIGURING" => {
            Some((SkipReason::NotEnded, None))
        }
        "REVOKED" => Some((SkipReason::Revoked, None)),
        _ => Some((SkipReason::UnknownState, Some(switchyard_format::shown(state)))),
    }
}

/// Whether the text contains `gpu`.
pub(super) fn has_gpu(text: &str) -> bool {
    text.as_bytes().windows(3).any(|window| window == b"gpu")
}
