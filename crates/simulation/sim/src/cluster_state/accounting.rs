//! Accounting records: one for each job start and end.
//!
//! All records stay in the cluster state, so every leader has the same records in the same order, and a record's index
//! identifies it. A leader resumes from the database's last record, so none is lost or written twice.

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, Outcome, SimTime};

use super::{Entry, JobState, Jobs, Op, Order};

/// The record of a job starting, ending or being requeued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountingRecord {
    /// The job's ID.
    pub job: JobId,
    /// When the change happened.
    pub at: SimTime,
    /// The attempt number, or 0 if the job ended without starting.
    pub attempt: u32,
    /// The number of CPUs that the job holds or held.
    pub cpus: u32,
    /// What happened to it.
    pub change: Change,
}

/// What happened to a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// It was started.
    Started,
    /// It ended.
    Ended(Outcome),
    /// It stopped, and went back to the queue.
    Requeued,
}

impl AccountingRecord {
    /// The record of an entry that has just been applied to these jobs, if it started or ended one.
    pub(super) fn of(entry: &Entry, jobs: &Jobs) -> Option<Self> {
        let (job, at, change) = match entry {
            Entry::Start { job, at, .. } => (*job, *at, Change::Started),
            Entry::Finish { job, outcome, at, .. } => (*job, *at, Change::Ended(*outcome)),
            Entry::Requeue { job, at, .. } => (*job, *at, Change::Requeued),
            Entry::Request(request) => match request.op {
                // A running job only ends once all its parts have stopped.
                Op::Order { order: Order::Cancel(job), at } if jobs.get(job)?.state != JobState::Running => {
                    (job, at, Change::Ended(Outcome::Cancelled))
                }
                _ => return None,
            },
            Entry::Node { .. }
            | Entry::Gpus { .. }
            | Entry::Preempt { .. }
            | Entry::Bind { .. }
            | Entry::Admit { .. }
            | Entry::Revoke { .. }
            | Entry::Plan => {
                return None;
            }
        };
        let record = jobs.get(job)?;
        let cpus = record.placement.0.iter().map(|share| share.cpus).sum();
        Some(AccountingRecord { job, at, attempt: record.attempt, cpus, change })
    }
}
