//! The public names that `switchyard-kube` gained between 0.2.0 and commit 082562b9.

use switchyard_kube::*;

use switchyard_kube::{CLAIM_PREFIX as _, GPU_PRODUCT as _, HOST_PORT_PREFIX as _, quantity as _};

types! {
    KubeScheduler: items(mark_terminating nominate attempt_now);
    Node: items(extended add_extended);
    PodSpec: items(extended add_extended tolerates);
    Requirement: items(holds);
    SpreadConstraint: items(policies set_policies);
    SpreadPolicies: fields(honors_taints ignores_affinity min_domains) traits(Copy Debug Default Eq);
}
