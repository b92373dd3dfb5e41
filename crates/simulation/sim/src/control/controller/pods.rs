//! Under Kubernetes the leader writes each binding to the log, so that the next leader finds half-started jobs as they are.

use switchyard_model::{JobId, SimTime};
use switchyard_scheduler::BoundPod;

use super::{Core, LeaderController};
use crate::cluster_state::Entry;

impl LeaderController {
    /// Proposes the last pass's binding changes. Releases go first, since other pods may reuse their
    /// resources. Returns whether all proposals were accepted.
    pub(super) fn propose_bindings(&mut self, core: &mut Core, at: SimTime) -> bool {
        let bound: Vec<(JobId, &[BoundPod])> = self.planner.scheduler.bound_pods().collect();
        let kept = |(job, before): (&JobId, &Vec<BoundPod>)| {
            let now =
                bound.binary_search_by_key(job, |(job, _)| *job).map_or(&[][..], |place| bound[place].1);
            (!now.starts_with(before))
                .then(|| (*job, before.iter().filter(|pod| now.contains(pod)).copied().collect()))
        };
        let shrunk: Vec<(JobId, Vec<BoundPod>)> = self.proposed_pods.iter().filter_map(kept).collect();
        for (job, pods) in shrunk.iter().map(|(job, pods)| (*job, &pods[..])).chain(bound) {
            if self.proposed_pods.get(&job).is_some_and(|before| before == pods) {
                continue;
            }
            if !self.proposer.propose(core, &Entry::Bind { job, pods: pods.to_vec(), at }) {
                return false;
            }
            match pods {
                [] => self.proposed_pods.remove(&job),
                _ => self.proposed_pods.insert(job, pods.to_vec()),
            };
        }
        true
    }
}
