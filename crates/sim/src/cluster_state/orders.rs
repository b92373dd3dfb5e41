//! What the operator orders about one job or one node, and what the cluster state makes of it.
//!
//! An order about a job that runs is a request in the cluster state: the leader stops the job's parts, and only when all have stopped does it end or
//! go back to the queue.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, NodeId, Outcome, ReplicaId, SimDuration, SimTime};
use thiserror::Error;

use super::{ClusterState, JobState, Reply};
use crate::scenario_syntax;

/// An order. In a scenario file: `{"drain": "n7"}`, `{"cancel": 12}`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Order {
    /// Nobody new starts on this node; what runs there runs on (Slurm: `scontrol update nodename=... state=drain`).
    Drain(#[serde(with = "scenario_syntax::node")] NodeId),
    /// It takes jobs again (`state=resume`).
    Resume(#[serde(with = "scenario_syntax::node")] NodeId),
    /// This job doesn't start before it is released; it keeps its place in line (`scontrol hold`).
    Hold(JobId),
    /// It waits for its turn like any other (`scontrol release`).
    Release(JobId),
    /// It stops, and goes back to the queue (`scontrol requeue`).
    Requeue(JobId),
    /// It leaves the queue, or stops (`scancel`).
    Cancel(JobId),
    /// The replica on this host takes part in the control plane, beginning with an empty disk.
    AddReplica(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// It no longer does.
    RemoveReplica(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// Its disk is formatted, and it joins again as a new member.
    ReplaceReplica(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// A job that waits or runs gets another time limit (`scontrol update JobId=... TimeLimit=...`).
    SetLimit {
        /// Which job.
        job: JobId,
        /// Counted from its start. A job that has run for longer is stopped.
        #[serde(with = "scenario_syntax::duration")]
        limit: SimDuration,
    },
    /// A pending job gets another priority (`scontrol update JobId=... Nice=...`).
    SetNice {
        /// Which job.
        job: JobId,
        /// Subtracted from its priority, so a negative value moves it up.
        nice: i32,
    },
}

/// Why an order can't be followed, in one sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum OrderError {
    /// No such job.
    #[error("Job {0} does not exist.")]
    NoSuchJob(JobId),
    /// Too late.
    #[error("Job {0} has already ended.")]
    HasEnded(JobId),
    /// Only who waits can be held or released.
    #[error("Job {0} is running; cancel or requeue it instead.")]
    Runs(JobId),
    /// Only who runs can be requeued.
    #[error("Job {0} is already pending.")]
    Waits(JobId),
    /// Only who takes part can be replaced.
    #[error("Replica {} is not a member of the control plane; add it instead.", .0.letter())]
    TakesNoPart(ReplicaId),
    /// Nobody could decide without it.
    #[error("Removing replica {} would leave too few replicas; add another one first.", .0.letter())]
    TooFewOthers(ReplicaId),
    /// It is as it should be.
    #[error("It is already in that state.")]
    IsSo,
    /// Too short or too long.
    #[error("The time limit must be between 1 second and 365 days.")]
    LimitOutOfRange,
    /// Only a pending job has a priority.
    #[error("Job {0} is already running, so its priority no longer matters.")]
    HasStarted(JobId),
}

/// Whether a job may be given this time limit.
pub(crate) fn check_limit(limit: SimDuration) -> Result<(), OrderError> {
    let allowed = SimDuration::from_secs(1)..=SimDuration::from_secs(365 * 86_400);
    if allowed.contains(&limit) { Ok(()) } else { Err(OrderError::LimitOutOfRange) }
}

impl ClusterState {
    /// Why this order can't be followed, if it can't.
    pub fn order_error(&self, order: Order) -> Option<OrderError> {
        let record = |job| self.job(job).ok_or(OrderError::NoSuchJob(job));
        let check = || match order {
            Order::Resume(node) if self.node_reason(node).is_some() => Ok(()),
            Order::Drain(node) | Order::Resume(node) => {
                let drain = matches!(order, Order::Drain(_));
                let stands = self.node(node).is_none_or(|record| record.drained == drain);
                if stands { Err(OrderError::IsSo) } else { Ok(()) }
            }
            Order::Hold(job) | Order::Release(job) => match record(job)?.state {
                JobState::Finished(_) => Err(OrderError::HasEnded(job)),
                JobState::Running => Err(OrderError::Runs(job)),
                JobState::Pending if record(job)?.held == matches!(order, Order::Hold(_)) => {
                    Err(OrderError::IsSo)
                }
                JobState::Pending => Ok(()),
            },
            Order::Requeue(job) => match record(job)?.state {
                JobState::Finished(_) => Err(OrderError::HasEnded(job)),
                JobState::Pending => Err(OrderError::Waits(job)),
                JobState::Running if record(job)?.stop.is_some() => Err(OrderError::IsSo),
                JobState::Running => Ok(()),
            },
            Order::Cancel(job) => match record(job)?.state {
                JobState::Finished(_) => Err(OrderError::HasEnded(job)),
                JobState::Running if record(job)?.stop == Some(Stop::Cancel) => Err(OrderError::IsSo),
                JobState::Pending | JobState::Running => Ok(()),
            },
            Order::AddReplica(_) | Order::RemoveReplica(_) | Order::ReplaceReplica(_) => {
                self.roster.order_error(order)
            }
            Order::SetLimit { job, limit } => match record(job)?.state {
                JobState::Finished(_) => Err(OrderError::HasEnded(job)),
                _ if record(job)?.spec.limit == limit => Err(OrderError::IsSo),
                _ => check_limit(limit),
            },
            Order::SetNice { job, nice } => match record(job)?.state {
                JobState::Finished(_) => Err(OrderError::HasEnded(job)),
                JobState::Running => Err(OrderError::HasStarted(job)),
                JobState::Pending if record(job)?.spec.terms.nice == nice => Err(OrderError::IsSo),
                JobState::Pending => Ok(()),
            },
        };
        check().err()
    }

    pub(super) fn apply_order(&mut self, order: Order, at: SimTime) -> Reply {
        if self.order_error(order).is_some() {
            return Reply::NotPossible;
        }
        match order {
            Order::Drain(node) | Order::Resume(node) => {
                if let Some(record) = self.nodes.get_mut(node.index()) {
                    record.drained = matches!(order, Order::Drain(_));
                }
                if matches!(order, Order::Resume(_)) {
                    self.forget_reason(node);
                }
            }
            Order::AddReplica(_) | Order::RemoveReplica(_) | Order::ReplaceReplica(_) => {
                self.roster.follow(order);
            }
            Order::SetLimit { job, limit } => self.set_limit(job, limit),
            Order::SetNice { job, nice } => {
                if let Some(record) = self.jobs.get_mut(job) {
                    Arc::make_mut(&mut record.spec).terms.nice = nice;
                }
            }
            Order::Hold(job) | Order::Release(job) | Order::Requeue(job) | Order::Cancel(job) => {
                let Some(record) = self.jobs.get_mut(job) else { return Reply::NotPossible };
                match order {
                    Order::Cancel(_) if record.state == JobState::Pending => {
                        record.state = JobState::Finished(Outcome::Cancelled);
                        record.ended_at = at;
                        // It holds nothing, and nobody is charged for what it held before it was requeued.
                        record.placement.0.clear();
                        record.incarnations.clear();
                        self.release_quota(job);
                    }
                    Order::Cancel(_) => record.stop = Some(Stop::Cancel),
                    Order::Requeue(_) => record.stop = Some(Stop::Requeue),
                    _ => record.held = matches!(order, Order::Hold(_)),
                }
            }
        }
        Reply::Accepted
    }

    pub(super) fn apply_limits(&mut self, limits: &[(JobId, SimDuration)]) -> Reply {
        for &(job, limit) in limits {
            if self.is_pending(job) {
                self.set_limit(job, limit);
            }
        }
        Reply::Accepted
    }

    fn set_limit(&mut self, job: JobId, limit: SimDuration) {
        if let Some(record) = self.jobs.get_mut(job) {
            Arc::make_mut(&mut record.spec).limit = limit;
        }
    }

    /// Grows with every request and preemption that is applied, alike under all leaders.
    pub(crate) fn revision(&self) -> u64 {
        self.sessions.values().map(|(seq, _)| seq).sum::<u64>() + self.extras.preemptions.len() as u64
    }
}

/// What the operator wants of a job that runs: that it stops, and then this.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Stop {
    /// It is over.
    Cancel,
    /// It goes back to the queue.
    Requeue,
}
