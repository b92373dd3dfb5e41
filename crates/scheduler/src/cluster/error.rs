//! What a cluster refuses to do.

use switchyard_model::{JobId, NodeId};
use thiserror::Error;

/// Why the cluster can't do what it was told.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum ClusterError {
    /// Job numbers are unique among live jobs.
    #[error("job {job} is already pending or running; job IDs must be unique")]
    Duplicate { job: JobId },
    /// Only a pending job can start.
    #[error("job {job} cannot start: it is not pending")]
    NotPending { job: JobId },
    /// Only a running job can end or go back to the queue.
    #[error("job {job} is not running")]
    NotRunning { job: JobId },
    /// The fleet has no such node.
    #[error("node {node} is not part of the cluster")]
    NoSuchNode { node: NodeId },
    /// A node that is out of service takes no new jobs.
    #[error("job {job} cannot start on node {node}: the node is out of service")]
    NodeUnavailable { job: JobId, node: NodeId },
    /// Someone else holds what the placement names.
    #[error("job {job} cannot start on node {node}: not enough resources are free")]
    NoRoom { job: JobId, node: NodeId },
    /// Running jobs hold the licences.
    #[error("job {job} cannot start: not enough licenses are free")]
    NoLicences { job: JobId },
}
