//! What a replay returns.

use std::sync::Arc;

use switchyard_model::{CompactPlacement, JobId, Outcome, Resources, SimTime};

use crate::Reason;

/// The schedule from a replay: when and where each job ran.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// The policy's name.
    pub policy: Arc<str>,
    /// The cluster's total resources.
    pub capacity: Resources,
    /// One span for each attempt of a job, in order of start time.
    pub spans: Vec<Span>,
    /// The jobs that never started, each with its reason.
    pub never_started: Vec<(JobId, Reason)>,
}

/// One attempt of a job, over the half-open interval from its start to its end.
///
/// A requeued job has several spans, all with the same submit time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span {
    /// The job.
    pub job: JobId,
    /// The attempt number, starting at 1.
    pub attempt: u32,
    /// When the job was submitted.
    pub submit: SimTime,
    /// When this attempt became eligible to start: at submission, at its begin time, when its dependencies were
    /// satisfied, or when its requeue delay ended.
    pub eligible: SimTime,
    /// When the attempt started.
    pub start: SimTime,
    /// When the attempt ended.
    pub end: SimTime,
    /// Where the attempt ran.
    pub placement: CompactPlacement,
    /// Whether the attempt was backfilled.
    pub backfilled: bool,
    /// How the attempt ended. Every attempt except a job's last ends with [`Outcome::Preempted`] or
    /// [`Outcome::NodeFail`].
    pub outcome: Outcome,
    /// When the attempt was preempted, if it was. It kept its nodes from then until its end, for its grace time.
    pub preempted_at: Option<SimTime>,
}
impl Span {
    /// The outcome of an attempt that ran to the end of a job with this outcome. A canceled span is one that the simulation
    /// cut short, so a job that its trace records as canceled counts as failed here. The ledger tells them apart.
    pub const fn outcome_at_end(of_job: Outcome) -> Outcome {
        if matches!(of_job, Outcome::Cancelled) { Outcome::Failed } else { of_job }
    }
}
