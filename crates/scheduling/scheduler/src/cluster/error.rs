//! Errors from changing a cluster's state.

use switchyard_model::{JobId, NodeId};
use thiserror::Error;

/// The reason that a [`Cluster`](crate::Cluster) rejected a change.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum ClusterError {
    /// A pending or running job already has this ID.
    #[error("job {job} is already pending or running; job IDs must be unique")]
    Duplicate { job: JobId },
    /// Only a pending job can start.
    #[error("job {job} cannot start: it is not pending")]
    NotPending { job: JobId },
    /// Only a running job can end or go back to the queue.
    #[error("job {job} is not running")]
    NotRunning { job: JobId },
    /// The cluster has no such node.
    #[error("node {node} is not part of the cluster")]
    NoSuchNode { node: NodeId },
    /// A node that is out of service takes no new jobs.
    #[error("job {job} cannot start on node {node}: the node is out of service")]
    NodeUnavailable { job: JobId, node: NodeId },
    /// The placement includes resources that aren't free.
    #[error("job {job} cannot start on node {node}: not enough resources are free")]
    NoRoom { job: JobId, node: NodeId },
    /// Too few licenses are free.
    #[error("job {job} cannot start: not enough licenses are free")]
    NoLicences { job: JobId },
}
