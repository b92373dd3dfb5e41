//! What a dump says about nodes that an autoscaler could add.

use switchyard_kube::Node;

use crate::kubernetes::ListedPod;
use crate::kubernetes::events::{Event, EventLog, Origin};

/// Labels that Karpenter and the cluster autoscaler put on the nodes that they manage.
const AUTOSCALER_LABELS: [&str; 3] =
    ["karpenter.sh/", "cluster-autoscaler.kubernetes.io/", "k8s.io/cluster-autoscaler/"];
/// Node labels of GKE, EKS and AKS.
const CLOUD_LABELS: [&str; 3] = ["cloud.google.com/gke-", "eks.amazonaws.com/", "kubernetes.azure.com/"];
/// The name prefixes of cloud instance types that have GPUs.
const GPU_INSTANCES: [&str; 12] =
    ["a2-", "a3-", "a4", "g2-", "g4", "g5", "g6", "p3", "p4", "p5", "p6", "Standard_N"];

fn has_label(node: &Node, prefixes: [&str; 3]) -> bool {
    node.labels.0.iter().any(|(key, _)| prefixes.iter().any(|prefix| key.starts_with(prefix)))
}

pub(in crate::kubernetes) fn manages(node: &Node) -> bool {
    has_label(node, AUTOSCALER_LABELS)
}

pub(super) fn is_in_managed_cluster(node: &Node) -> bool {
    has_label(node, CLOUD_LABELS)
}

/// Whether a node's labels or taints say that it has GPUs, whether or not it offers them.
pub(super) fn seems_to_have_gpus(node: &Node) -> bool {
    let mut keys = node.labels.0.iter().map(|(key, _)| key).chain(node.taints.iter().map(|taint| &taint.key));
    let instance = node.labels.get("node.kubernetes.io/instance-type").unwrap_or_default();
    keys.any(|key| key.contains("gpu") || key.contains("accelerator"))
        || GPU_INSTANCES.iter().any(|prefix| instance.starts_with(prefix))
}

/// An autoscaler's latest decision about a pod.
pub(in crate::kubernetes) fn decision<'a>(pod: &ListedPod, events: &'a EventLog) -> Option<&'a Event> {
    let events = events.about("Pod", (&pod.namespace, &pod.name), pod.created);
    events
        .filter(|event| event.origin == Origin::Autoscaler)
        .max_by_key(|event| (event.time, event.is_warning))
}
