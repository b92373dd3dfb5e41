//! A node as the scheduler sees it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{Amounts, Labels, NODE_NAME, Selector};

/// The label that names a node's host.
pub const HOSTNAME: &str = "kubernetes.io/hostname";
/// The label that names its zone.
pub const ZONE: &str = "topology.kubernetes.io/zone";
/// The label that names the model of its GPUs.
pub const GPU_PRODUCT: &str = "nvidia.com/gpu.product";

/// The kubelet's default.
const MAX_PODS: u32 = 110;

/// What a taint does to pods that don't tolerate it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// They are not placed there.
    NoSchedule,
    /// They score lower there.
    PreferNoSchedule,
    /// They are not placed there. Evictions for it are not modelled.
    NoExecute,
}

/// A mark on a node that keeps pods off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "the names say it")]
pub struct Taint {
    pub key: Arc<str>,
    pub value: Arc<str>,
    pub effect: Effect,
}

/// A node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub struct Node {
    pub name: Arc<str>,
    /// What pods may request of it in sum.
    pub allocatable: Amounts,
    /// How many pods it takes.
    pub max_pods: u32,
    pub labels: Labels,
    pub taints: Vec<Taint>,
    /// It is cordoned.
    pub unschedulable: bool,
}

impl Node {
    /// A node that takes 110 pods and has no label but its host name.
    pub fn new(name: &str, allocatable: Amounts) -> Node {
        let name: Arc<str> = name.into();
        let labels = Labels(vec![(HOSTNAME.into(), Arc::clone(&name))]);
        Node { name, allocatable, max_pods: MAX_PODS, labels, taints: Vec::new(), unschedulable: false }
    }

    /// Whether a term of node affinity matches it.
    pub(crate) fn matches(&self, term: &Selector) -> bool {
        term.0.iter().all(|requirement| match &*requirement.key {
            NODE_NAME => requirement.holds(Some(&self.name)),
            key => requirement.holds(self.labels.get(key)),
        })
    }
}
