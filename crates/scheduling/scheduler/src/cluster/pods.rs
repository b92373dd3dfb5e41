//! Recovers a job's pods from its placement, which merges the pods on each node into one share.

use std::borrow::Cow;

use switchyard_model::{NodeShare, Placement, Shape};

use super::{Cluster, Running};

/// One share for each copy of the job's per-node request, and so for each copy of its named resources.
///
/// This differs from the placement only where a Kubernetes scheduler has put several of the job's pods on one node.
pub(crate) fn pod_shares(shape: Shape, placement: &Placement) -> Cow<'_, [NodeShare]> {
    let shares = Cow::Borrowed(&placement.0[..]);
    let Shape::Nodes { nodes, per_node } = shape else { return shares };
    if shares.len() >= nodes as usize {
        return shares;
    }
    let mut pods = Vec::new();
    for share in &placement.0 {
        let count = share.resources().times(&per_node).clamp(1, nodes);
        if per_node.scaled(count) != share.resources() || pods.len() + count as usize > nodes as usize {
            // The placement wasn't made from this shape, which can happen in a snapshot of a real cluster.
            return shares;
        }
        let mut left = share.gpus;
        for _ in 0..count {
            let gpus = left.lowest(per_node.gpus).unwrap_or_default();
            left = left.minus(gpus);
            pods.push(NodeShare {
                node: share.node,
                cpus: per_node.cpus,
                memory_mib: per_node.memory_mib,
                gpus,
            });
        }
    }
    Cow::Owned(pods)
}

impl Running {
    /// What each of the job's pods was given, including GPUs that have failed since.
    pub(crate) fn pods(&self) -> Cow<'_, [NodeShare]> {
        pod_shares(self.spec.shape, self.was_given.as_ref().unwrap_or(&self.placement))
    }

    /// What each of the job's pods will release, which leaves out failed GPUs.
    pub(crate) fn working_pods(&self, cluster: &Cluster) -> Cow<'_, [NodeShare]> {
        let mut pods = self.pods();
        if self.was_given.is_some() {
            pods.to_mut().iter_mut().for_each(|pod| pod.gpus = pod.gpus.minus(cluster.broken(pod.node)));
        }
        pods
    }
}
