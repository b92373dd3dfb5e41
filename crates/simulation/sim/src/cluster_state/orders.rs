//! Operator orders for a job, node or replica, and how the cluster state applies them.
//!
//! An order to stop a running job is recorded in the cluster state. The leader then stops the job's parts, and the job
//! only ends or is requeued once all of them have stopped.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, NodeId, Outcome, ReplicaId, SimDuration, SimTime};
use thiserror::Error;

use super::{ClusterState, JobState, Op, Reply};
use crate::scenario_syntax;

/// An operator's request. In a scenario file: `{"drain": "n7"}`, `{"cancel": 12}`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "order"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Order {
    /// Stops new jobs from starting on the node, and lets running jobs continue (Slurm:
    /// `scontrol update nodename=... state=drain`).
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Node"))]
    Drain(#[serde(with = "scenario_syntax::node")] NodeId),
    /// Returns the node to service (`state=resume`).
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Node"))]
    Resume(#[serde(with = "scenario_syntax::node")] NodeId),
    /// Keeps the job from starting until it is released. It keeps its place in the queue (`scontrol hold`).
    Hold(JobId),
    /// Releases a held job (`scontrol release`).
    Release(JobId),
    /// Stops a running job and requeues it (`scontrol requeue`).
    Requeue(JobId),
    /// Cancels a pending or running job (`scancel`).
    Cancel(JobId),
    /// Adds the replica on this host to the control plane, with an empty disk.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
    AddReplica(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// Removes the replica from the control plane.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
    RemoveReplica(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// Formats the replica's disk, and adds it again as a new member.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
    ReplaceReplica(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// Changes the time limit of a pending or running job (`scontrol update JobId=... TimeLimit=...`).
    SetLimit {
        /// The job's ID.
        job: JobId,
        /// The new limit, counted from the job's start. A job that has already run longer is stopped.
        #[serde(with = "scenario_syntax::duration")]
        #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
        limit: SimDuration,
    },
    /// A pending job gets another priority (`scontrol update JobId=... Nice=...`).
    SetNice {
        /// The job's ID.
        job: JobId,
        /// Subtracted from its priority, so a negative value moves it up.
        nice: i32,
    },
}

/// What an order acts on. Each change of members depends on the others, so all replicas count as one.
#[derive(PartialEq, Eq)]
enum Subject {
    Node(NodeId),
    Job(JobId),
    Members,
}

impl Order {
    const fn subject(self) -> Subject {
        match self {
            Order::Drain(node) | Order::Resume(node) => Subject::Node(node),
            Order::Hold(job)
            | Order::Release(job)
            | Order::Requeue(job)
            | Order::Cancel(job)
            | Order::SetLimit { job, .. }
            | Order::SetNice { job, .. } => Subject::Job(job),
            Order::AddReplica(_) | Order::RemoveReplica(_) | Order::ReplaceReplica(_) => Subject::Members,
        }
    }
}

impl Op {
    /// Whether this request can change whether a later `order` is possible.
    pub(crate) fn affects(&self, order: Order) -> bool {
        let subject = order.subject();
        match self {
            Op::Order { order, .. } => order.subject() == subject,
            Op::Submit(spec) => Subject::Job(spec.id) == subject,
            Op::SetLimits(limits) => limits.iter().any(|(job, _)| Subject::Job(*job) == subject),
            Op::Drain { node, .. } => Subject::Node(*node) == subject,
            _ => false,
        }
    }

    pub(crate) fn takes_down(&self, wanted: NodeId) -> bool {
        matches!(self, Op::Drain { node, reason } if *node == wanted && reason.down)
    }
}

/// The reason that an order was rejected. It displays as one sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum OrderError {
    /// No such job.
    #[error("Job {0} does not exist.")]
    NoSuchJob(JobId),
    /// The job has already ended.
    #[error("Job {0} has already ended.")]
    HasEnded(JobId),
    /// The job is running, and only a pending job can be held or released.
    #[error("Job {0} is running; cancel or requeue it instead.")]
    Runs(JobId),
    /// The job is pending, and only a running job can be requeued.
    #[error("Job {0} is already pending.")]
    Waits(JobId),
    /// The replica isn't a member, so it can't be replaced.
    #[error("Replica {} is not a member of the control plane; add it instead.", .0.letter())]
    TakesNoPart(ReplicaId),
    /// The change would leave too few other replicas.
    #[error("Removing replica {} would leave too few replicas; add another one first.", .0.letter())]
    TooFewOthers(ReplicaId),
    /// The order would change nothing.
    #[error("It is already in that state.")]
    IsSo,
    /// The time limit is too short or too long.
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
    /// The reason that `order` would be rejected, if any.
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
                self.roster.apply_order(order);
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
                        // Clear the placement from before a requeue, so that it isn't charged.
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

    /// A counter that grows with each applied request and preemption, and is the same on every leader.
    pub(crate) fn revision(&self) -> u64 {
        self.sessions.values().map(|(seq, _)| seq).sum::<u64>() + self.extras.preemptions.len() as u64
    }
}

/// What happens to a running job after the operator has stopped it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Stop {
    /// The job is canceled.
    Cancel,
    /// The job is requeued.
    Requeue,
}
