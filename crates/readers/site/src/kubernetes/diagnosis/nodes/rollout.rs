//! Recognizes a rolling update that has no room for its extra pod.

use switchyard_format::shown;

use super::{Candidate, Problem, problems_of, requests};
use crate::kubernetes::ListedPod;

/// Names the older pod of the same Deployment whose place a new pod needs.
pub(super) fn stuck_rollout(pod: &ListedPod, all: &[Candidate<'_>]) -> Option<String> {
    let is_older = |old: &ListedPod| {
        (&old.namespace, &old.owner.0, old.controller_name())
            == (&pod.namespace, &pod.owner.0, pod.controller_name())
            && old.owner.1 != pod.owner.1
            && old.created <= pod.created
    };
    let old = all.iter().take_while(|_| pod.owner.0 == "ReplicaSet").find_map(|node| {
        let (old, _) = node.services.iter().find(|(old, _)| is_older(old))?;
        // Another strategy only helps if the pod fits once the old version is gone.
        let (wanted, mut room) = (requests(pod), node.allocatable.clone());
        for (_, kept) in node.services.iter().filter(|(other, _)| !is_older(other)) {
            room.remove_all(kept);
        }
        let is_its_fault = |problem: &Problem| {
            matches!(problem, Problem::Held(resource) if room.get(resource) >= wanted.get(resource))
        };
        problems_of(pod, &wanted, node).iter().all(is_its_fault).then_some(old)
    })?;
    Some(format!(
        "The rolling update of Deployment {} is stuck. This pod needs the place of the old pod {}, which only stops once this \
         one is ready. Set the Deployment's strategy to Recreate, or raise its maxUnavailable to 1 or more.",
        shown(pod.controller_name()),
        shown(&old.label())
    ))
}
