//! Jobs as pods, and the cluster as the nodes of Kubernetes.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_kube::{Node, PodSpec, pod_sizes};
use switchyard_model::{JobSpec, NodeShare, Placement, Resources, SimTime};

use super::named;
use crate::cluster::without;
use crate::{Cluster, Pending};

/// A pod that holds its share of a node while it waits for the other pods of its job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoundPod {
    /// The resources that the pod holds.
    pub share: NodeShare,
    /// When the pod was bound.
    pub since: SimTime,
}

impl BoundPod {
    /// Whether the pod's node is still in service and has the pod's resources free.
    pub(crate) fn is_usable(&self, cluster: &Cluster) -> bool {
        cluster.node(self.share.node).is_some_and(|node| {
            node.available
                && node.free.covers(&self.share.resources())
                && self.share.gpus.minus(node.free_gpus).is_empty()
        })
    }
}

/// What each pod of a job requests.
pub(crate) fn sizes(job: &Pending) -> Vec<Resources> {
    pod_sizes(job.spec.shape, &job.machines.kinds).collect()
}

/// The priority of a job's pods, taken from the job's QOS.
pub(crate) fn priority(job: &JobSpec, cluster: &Cluster) -> i32 {
    let own = job.terms.qos.as_ref().and_then(|name| cluster.site().find_qos(name));
    own.map_or(job.qos.0.into(), |qos| qos.priority.try_into().unwrap_or(i32::MAX))
}

pub(super) fn spec(job: &Pending, size: Resources, cluster: &Cluster) -> Arc<PodSpec> {
    let only_nodes = job.machines.only.as_ref().map(|only| only.iter().map(|node| node.0).collect());
    Arc::new(PodSpec {
        priority: priority(&job.spec, cluster),
        only_nodes,
        ..named::pod(size, job.named(), named::Gpus::Named)
    })
}

/// Converts a node to a Kubernetes node. It is cordoned if out of service, and its broken GPUs are not allocatable.
pub(super) fn node(cluster: &Cluster, node: &switchyard_model::Node) -> Node {
    let unschedulable = !cluster.is_available(node.id);
    Node { unschedulable, ..Node::new(&node.name, without(node.capacity, cluster.broken(node.id)).into()) }
}

/// Converts pods to a placement, merging those on the same node into one share.
pub(crate) fn placement(pods: &[BoundPod]) -> Placement {
    let mut shares: Vec<NodeShare> = Vec::new();
    for BoundPod { share, .. } in pods {
        match shares.binary_search_by_key(&share.node, |other| other.node) {
            Err(place) => shares.insert(place, *share),
            Ok(place) => {
                let both = &mut shares[place];
                (both.cpus, both.memory_mib) = (both.cpus + share.cpus, both.memory_mib + share.memory_mib);
                both.gpus = both.gpus.union(share.gpus);
            }
        }
    }
    Placement(shares)
}
