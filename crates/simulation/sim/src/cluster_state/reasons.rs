//! The operator's reasons for taking nodes out of service.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, NodeId, SimTime};

use super::{ClusterState, JobRecord, JobState, Reply, Stop};

/// The operator's note on a node that is out of service.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeReason {
    /// The note; may be empty.
    pub text: Arc<str>,
    /// When it was made, or when the run began.
    pub since: SimTime,
    /// Whether the node was declared down rather than drained.
    pub down: bool,
}

impl ClusterState {
    /// The reason that a node is out of service, if one was given.
    pub fn node_reason(&self, node: NodeId) -> Option<&NodeReason> {
        self.extras.reasons.get(&node)
    }

    /// How many nodes are out of service with a reason.
    pub(crate) fn noted_nodes(&self) -> usize {
        self.extras.reasons.len()
    }

    pub(crate) fn note_reason(&mut self, node: NodeId, reason: NodeReason) {
        Arc::make_mut(&mut self.extras.reasons).insert(node, reason);
    }

    pub(super) fn forget_reason(&mut self, node: NodeId) {
        if self.node_reason(node).is_some() {
            Arc::make_mut(&mut self.extras.reasons).remove(&node);
        }
    }

    pub(crate) fn apply_drain(&mut self, node: NodeId, reason: &NodeReason) -> Reply {
        let Some(record) = self.nodes.get_mut(node.index()) else { return Reply::NotPossible };
        record.drained = true;
        if reason.down && !record.is_idle() {
            let runs_here =
                |job: &&JobRecord| job.state == JobState::Running && job.placement.share_of(node).is_some();
            let jobs: Vec<JobId> = self.jobs.values().filter(runs_here).map(|job| job.spec.id).collect();
            for job in jobs {
                if let Some(record) = self.jobs.get_mut(job) {
                    record.stop.get_or_insert(Stop::Requeue);
                }
            }
        }
        // Only a resume brings back a node that is down.
        let down = reason.down || self.node_reason(node).is_some_and(|before| before.down);
        self.note_reason(node, NodeReason { down, ..reason.clone() });
        Reply::Accepted
    }
}
