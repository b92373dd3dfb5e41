//! The fabric of a run, kept in step with the committed log.

use std::collections::BTreeMap;

use imbl::OrdSet;
use switchyard_fabric::{Fabric, Profiles};
use switchyard_model::{JobId, NodeId, SimTime, Truth};

use crate::cluster_state::{ClusterState, Entry};

/// The hardware and the jobs on it.
#[derive(Clone, Debug)]
pub(crate) struct LiveHardware {
    pub(crate) fabric: Fabric,
    pub(crate) profiles: Profiles,
    /// Where and when a failed part has aborted a job, for the nodes' logs.
    pub(crate) aborts: OrdSet<(NodeId, SimTime)>,
}

impl LiveHardware {
    /// Follows an entry that `state` has just applied. A job loads the fabric for as long as it holds its GPUs.
    pub(crate) fn entry_applied(
        &mut self,
        entry: &Entry,
        state: &ClusterState,
        truths: &BTreeMap<JobId, Truth>,
    ) {
        match entry {
            Entry::Start { job, placement, .. } => {
                if let (Some(record), Some(truth)) = (state.job(*job), truths.get(job)) {
                    self.fabric.start(&record.spec, self.profiles.choose(&record.spec, truth), placement);
                }
            }
            Entry::Finish { job, .. } | Entry::Requeue { job, .. } => self.fabric.end(*job),
            _ => {}
        }
    }
}
