//! A node as the scheduler sees it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::NamedResources;

use crate::{Amounts, Labels, NODE_NAME, Selector};

/// The label that holds a node's host name.
pub const HOSTNAME: &str = "kubernetes.io/hostname";
/// The label that holds a node's zone.
pub const ZONE: &str = "topology.kubernetes.io/zone";
/// The label that holds the model of a node's GPUs.
pub const GPU_PRODUCT: &str = "nvidia.com/gpu.product";
/// The kubelet's default limit on pods per node.
const MAX_PODS: u32 = 110;

/// What a taint does to pods that don't tolerate it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// Pods that don't tolerate the taint are not scheduled on the node.
    NoSchedule,
    /// The node gets a lower score for pods that don't tolerate the taint.
    PreferNoSchedule,
    /// Pods that don't tolerate the taint are not scheduled on the node. The eviction of running pods is not modeled.
    NoExecute,
}

/// A taint, which repels pods that don't tolerate it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the names say it")]
pub struct Taint {
    pub key: Arc<str>,
    pub value: Arc<str>,
    pub effect: Effect,
}

/// A Kubernetes node, with the fields that affect scheduling.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(remote = "Self")]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub struct Node {
    pub name: Arc<str>,
    /// The total resources that its pods can request (`status.allocatable`).
    pub allocatable: Amounts,
    /// Its allocatable extended resources, other than `nvidia.com/gpu`.
    #[serde(default, skip_serializing_if = "NamedResources::is_empty")]
    pub extended: NamedResources,
    /// The maximum number of pods on the node.
    pub max_pods: u32,
    pub labels: Labels,
    pub taints: Vec<Taint>,
    /// Whether the node is cordoned (`spec.unschedulable`).
    pub unschedulable: bool,
}

impl Node {
    /// Creates a node with a limit of 110 pods, whose only label is its host name.
    pub fn new(name: &str, allocatable: Amounts) -> Node {
        let name: Arc<str> = name.into();
        let labels = Labels(vec![(HOSTNAME.into(), Arc::clone(&name))]);
        Node {
            name,
            allocatable,
            extended: NamedResources::new(),
            max_pods: MAX_PODS,
            labels,
            taints: Vec::new(),
            unschedulable: false,
        }
    }

    /// Whether a term of node affinity matches it.
    pub(crate) fn matches(&self, term: &Selector) -> bool {
        term.0.iter().all(|requirement| match &*requirement.key {
            NODE_NAME => requirement.holds(Some(&self.name)),
            key => requirement.holds(self.labels.get(key)),
        })
    }
}
