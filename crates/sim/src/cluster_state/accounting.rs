//! What the accounting is told of jobs: one record for each start and each end.
//!
//! All records stay in the cluster state, as all jobs do. So every leader has the same ones in the same order, and the place of a record is
//! its name: whoever leads sends on from where the database stands, and none is lost or written twice.

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, Outcome, SimTime};

use super::{Entry, JobState, Jobs, Op, Order};

/// A start or an end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountingRecord {
    /// Of which job.
    pub job: JobId,
    /// When.
    pub at: SimTime,
    /// Of its how-manieth attempt; 0 if it ended without a start.
    pub attempt: u32,
    /// Processors that it holds, or held.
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
                // One that runs ends when all its parts have stopped.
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
            | Entry::Revoke { .. } => {
                return None;
            }
        };
        let record = jobs.get(job)?;
        let cpus = record.placement.0.iter().map(|share| share.cpus).sum();
        Some(AccountingRecord { job, at, attempt: record.attempt, cpus, change })
    }
}
