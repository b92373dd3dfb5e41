//! Page text for Kubernetes clusters: the choice of scheduler, and the cost of partially started jobs.

use std::sync::Arc;

use switchyard_model::{JobId, NodeId, NodeShare};
use switchyard_queues::Kind;
use switchyard_scheduler::Policy;
use switchyard_sim::{Event, World};

/// The policy name of kube-scheduler with its default settings.
pub const DEFAULT: &str = "kubernetes";
pub const PACKING: &str = "kubernetes-pack";

/// Whether the policy in force is kube-scheduler, Kueue, Volcano or KAI.
pub fn is_in_force(world: &World) -> bool {
    world.policy().discipline.binds_pods()
}

/// Whether Kubernetes will schedule the cluster once the requested settings are committed.
pub fn is_wanted(world: &World) -> bool {
    world.policies().in_force(&world.asked_setting()).discipline.binds_pods()
}

/// The schedulers that the page offers: their names, their first policies, and what they do.
pub const SCHEDULERS: [(&str, &str, &str); 5] = [
    ("Slurm", "easy-machine", "A job starts only when all its nodes are available."),
    ("Kubernetes", DEFAULT, "The same jobs run as pods, which kube-scheduler places one at a time."),
    (
        "Kueue",
        Kind::Kueue.policy_name(),
        "Jobs wait for quota. Then kube-scheduler places their pods one at a time.",
    ),
    (
        "Volcano",
        Kind::Volcano.policy_name(),
        "Queues share the cluster, and a job's pods start together or not at all.",
    ),
    (
        "KAI",
        Kind::Kai.policy_name(),
        "Queues get fair shares. Running jobs may be evicted or moved to make room.",
    ),
];

/// The name of a policy's scheduler in [`SCHEDULERS`].
pub fn scheduler_name(policy: &Policy) -> &'static str {
    let plain = if policy.discipline.binds_pods() { "Kubernetes" } else { "Slurm" };
    policy.discipline.queue_kind().map_or(plain, Kind::project)
}

/// The name of the requested policy's scheduler, or "your scheduler" if the policy has a script.
pub fn scheduler_wanted(world: &World) -> &'static str {
    let policy = crate::policy::policy_asked(world);
    if policy.script().is_some() { "your scheduler" } else { scheduler_name(&policy) }
}

/// The policy that this run last had under one of the [`SCHEDULERS`].
pub fn last_policy(world: &World, scheduler: &str) -> Arc<str> {
    let chosen = world.landmarks().iter().rev().filter_map(|record| match &record.event {
        Event::PolicySet(name) => Some(name),
        _ => None,
    });
    let fits = |name: &&Arc<str>| {
        world
            .policies()
            .get(name)
            .is_ok_and(|policy| policy.script().is_none() && scheduler_name(&policy) == scheduler)
    };
    let last = chosen.chain([&world.policies().first().policy]).find(fits);
    let first = SCHEDULERS.iter().find(|row| row.0 == scheduler).unwrap_or(&SCHEDULERS[0]).1;
    last.cloned().unwrap_or_else(|| first.into())
}

/// The pods on a node that wait for the rest of their jobs.
pub fn held_on(world: &World, node: NodeId) -> impl Iterator<Item = (JobId, NodeShare)> {
    let pods = world
        .cluster_state()
        .half_started()
        .flat_map(|(job, pods)| pods.iter().map(move |pod| (job, pod.share)));
    pods.filter(move |(_, share)| share.node == node)
}
