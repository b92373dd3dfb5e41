//! Checks the simulation against what kube-scheduler reported about a pod.

use super::forecaster::Queued;
use super::{LiveCluster, Unknown, UnknownKind};

/// What is unknown if the pod's reported reason isn't what the simulation finds.
pub(super) fn check(live: &LiveCluster, queued: &Queued, starts_at_once: bool) -> Option<Unknown> {
    let reported = live.reported_reason(queued.spec.id).trim_end_matches('.');
    (starts_at_once && !reported.is_empty()).then(|| {
        let sentence = format!("Kubernetes reports {reported}, which these files don't explain.");
        Unknown::new(UnknownKind::Reason, sentence, "kubectl get nodes,pods -A -o json")
    })
}
