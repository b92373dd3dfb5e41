//! What the page says where Kubernetes runs the cluster: the choice between it and Slurm, and what half-started jobs cost.

use std::sync::Arc;

use switchyard_model::{JobId, NodeId, NodeShare};
use switchyard_scheduler::Policy;
use switchyard_sim::{Event, World};

/// kube-scheduler as it is installed, and with bin packing.
pub(crate) const DEFAULT: &str = Policy::KUBERNETES_NAMES[0];
pub const PACKING: &str = Policy::KUBERNETES_NAMES[1];

/// Whether the policy in force is one of Kubernetes.
pub fn is_in_force(world: &World) -> bool {
    world.policy().discipline.is_kubernetes()
}

/// The same once what was asked for is committed.
pub fn is_wanted(world: &World) -> bool {
    world.policies().in_force(&world.asked_setting()).discipline.is_kubernetes()
}

/// The policy of Kubernetes, or of Slurm, that this run had last.
pub fn last_policy(world: &World, of_kubernetes: bool) -> Arc<str> {
    let chosen = world.landmarks().iter().rev().filter_map(|record| match &record.event {
        Event::PolicySet(name) => Some(name),
        _ => None,
    });
    let fits = |name: &&Arc<str>| {
        world.policies().get(name).is_ok_and(|policy| policy.discipline.is_kubernetes() == of_kubernetes)
    };
    let last = chosen.chain([&world.policies().first().policy]).find(fits);
    last.cloned().unwrap_or_else(|| if of_kubernetes { DEFAULT } else { "easy-machine" }.into())
}

/// The pods on a node that wait for the rest of their jobs.
pub fn held_on(world: &World, node: NodeId) -> impl Iterator<Item = (JobId, NodeShare)> {
    let pods = world
        .cluster_state()
        .half_started()
        .flat_map(|(job, pods)| pods.iter().map(move |pod| (job, pod.share)));
    pods.filter(move |(_, share)| share.node == node)
}
