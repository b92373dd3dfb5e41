//! What the Kubernetes policies leave out of a replay.

use switchyard_model::Site;
use switchyard_scheduler::Policy;

/// Kubernetes has no advance reservations, so none of its schedulers honor them.
pub const fn ignores_reservations(policy: &Policy) -> bool {
    let discipline = &policy.discipline;
    discipline.is_per_pod() || discipline.is_kubernetes() || discipline.queue_kind().is_some()
}

/// Says so if the policy ignores some of the site's reservations. A per-pod policy's [`caveat`] already covers that.
pub fn reservations_caveat(policy: &Policy, site: &Site) -> Option<String> {
    let has_reservations = site.reservations.iter().any(|reservation| !reservation.is_outage());
    (has_reservations && ignores_reservations(policy) && !policy.discipline.is_per_pod()).then(|| {
        format!(
            "The {} policy ignores the site's reservations, so its jobs may start too early.",
            policy.name
        )
    })
}

/// What a reader must know before comparing this policy with one that starts whole jobs.
pub fn caveat(policy: &Policy) -> Option<String> {
    policy.discipline.is_per_pod().then(|| {
        format!(
            "Under {0}, a pod counts as making progress as soon as it is bound, even if the rest of its job is pending. This makes the \
             results optimistic for jobs whose pods must run together; the kubernetes policy makes those pods wait. {0} also \
             ignores partitions, features, dependencies, account limits, reservations, node events and job profiles, and \
             counts shards separately from GPUs.",
            policy.name
        )
    })
}
