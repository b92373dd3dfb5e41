//! What a pod asks of the scheduler.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::PodRecord;

use crate::{
    Amounts, Effect, GPU_PRODUCT, HOSTNAME, Labels, Node, Operator, Requirement, Selector, Taint, ZONE,
};

/// In a term of node affinity, the key that stands for the node's name (`matchFields`).
pub const NODE_NAME: &str = "metadata.name";
/// A pod's namespace is kept as a label with this key, so that a selector says which namespaces it means.
pub const NAMESPACE: &str = "metadata.namespace";

/// A host port is an extended resource with this prefix, of which each node has one.
pub const HOST_PORT_PREFIX: &str = "hostport/";
/// The devices that resource claims request are an extended resource, named by this prefix and their device class.
pub const CLAIM_PREFIX: &str = "claims/";

/// What scoring assumes of a container that requests no CPU, or no memory (`GetNonzeroRequests`).
const ASSUMED: Amounts = Amounts { cpu_milli: 100, memory_bytes: 200 << 20, gpus: 0 };

/// Lets a pod onto tainted nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Toleration {
    /// `None` is every key.
    pub key: Option<Arc<str>>,
    /// `None` is every value (`operator: Exists`).
    pub value: Option<Arc<str>>,
    /// `None` is every effect.
    pub effect: Option<Effect>,
}

/// A term of affinity or anti-affinity to other pods.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AffinityTerm {
    /// The other pods.
    pub selector: Selector,
    /// Nodes with the same value of this label count as one place.
    pub topology_key: Arc<str>,
    /// Away from those pods.
    pub anti: bool,
    /// Of a preference, 1 to 100; `None` where the term is required.
    pub weight: Option<u32>,
}

/// A topology spread constraint.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpreadConstraint {
    /// The pods that are spread.
    pub selector: Selector,
    /// Nodes with the same value of this label count as one place.
    pub topology_key: Arc<str>,
    /// By how many pods places may differ.
    pub max_skew: u32,
    /// `DoNotSchedule`; else it only scores.
    pub required: bool,
}

/// A pod's spec, as far as scheduling reads it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub struct PodSpec {
    /// Of all containers together.
    pub requests: Amounts,
    /// The same with [assumed](Self::assumed) requests for containers that name none; `NodeResourcesFit` scores by it.
    pub scored_requests: Amounts,
    /// The value of its priority class.
    pub priority: i32,
    /// `preemptionPolicy: PreemptLowerPriority`; else `Never`.
    pub preempts: bool,
    pub labels: Labels,
    /// `nodeSelector`.
    pub node_selector: Selector,
    /// Required node affinity: one of these terms must match, if there is any.
    pub required_nodes: Vec<Selector>,
    /// The same by the nodes' places, in ascending order.
    pub only_nodes: Option<Arc<[u32]>>,
    /// Preferred node affinity, with weights.
    pub preferred_nodes: Vec<(u32, Selector)>,
    pub tolerations: Vec<Toleration>,
    pub affinity: Vec<AffinityTerm>,
    pub spread: Vec<SpreadConstraint>,
    /// [`spread`](Self::spread) has the scheduler's built-in constraints, which also score nodes that lack their labels.
    pub spread_is_default: bool,
}

impl From<&PodRecord> for PodSpec {
    /// `nvidia.com/gpu` can't be divided, so part of a GPU becomes a whole one. The GPU models become a node selector.
    fn from(record: &PodRecord) -> PodSpec {
        let memory_bytes = record.memory_mib.saturating_mul(1 << 20);
        let mut pod =
            PodSpec::new(Amounts { cpu_milli: record.cpu_milli, memory_bytes, gpus: record.gpus.into() });
        if !record.models.is_empty() {
            let values = record.models.clone();
            pod.node_selector.0.push(Requirement { key: GPU_PRODUCT.into(), operator: Operator::In, values });
        }
        pod
    }
}

impl PodSpec {
    /// A pod of one container, with priority 0, that preempts nobody.
    pub fn new(requests: Amounts) -> PodSpec {
        PodSpec { requests, scored_requests: PodSpec::assumed(requests), ..PodSpec::default() }
    }

    /// A container's requests with 100m of CPU and 200Mi of memory where it names none.
    pub fn assumed(requests: Amounts) -> Amounts {
        let or = |own, assumed| if own == 0 { assumed } else { own };
        Amounts {
            cpu_milli: or(requests.cpu_milli, ASSUMED.cpu_milli),
            memory_bytes: or(requests.memory_bytes, ASSUMED.memory_bytes),
            gpus: requests.gpus,
        }
    }

    /// A Service with this selector selects the pod. Without constraints of its own it is then spread over hosts and zones.
    pub fn selected_by_service(&mut self, selector: &Selector) {
        if self.spread.is_empty() {
            let over = |(key, max_skew): (&str, u32)| SpreadConstraint {
                selector: selector.clone(),
                topology_key: key.into(),
                max_skew,
                required: false,
            };
            self.spread = [(HOSTNAME, 3), (ZONE, 5)].map(over).into();
            self.spread_is_default = true;
        }
    }

    /// Whether it may run on a node as far as labels and taints go.
    pub fn accepts(&self, place: u32, node: &Node) -> bool {
        self.selects(place, node) && self.tolerates_all(node)
    }

    pub(crate) fn selects(&self, place: u32, node: &Node) -> bool {
        node.matches(&self.node_selector)
            && (self.required_nodes.is_empty() || self.required_nodes.iter().any(|term| node.matches(term)))
            && self.only_nodes.as_ref().is_none_or(|only| only.binary_search(&place).is_ok())
    }

    pub(crate) fn tolerates_all(&self, node: &Node) -> bool {
        node.taints.iter().all(|taint| taint.effect == Effect::PreferNoSchedule || self.tolerates(taint))
    }

    pub(crate) fn tolerates_cordon(&self) -> bool {
        self.tolerations.iter().any(|toleration| {
            toleration.key.as_deref().is_none_or(|key| key == "node.kubernetes.io/unschedulable")
                && toleration.value.as_deref().is_none_or(str::is_empty)
                && toleration.effect.is_none_or(|effect| effect == Effect::NoSchedule)
        })
    }

    /// Whether one of its tolerations matches the taint.
    pub fn tolerates(&self, taint: &Taint) -> bool {
        self.tolerations.iter().any(|toleration| {
            toleration.key.as_ref().is_none_or(|key| *key == taint.key)
                && toleration.value.as_ref().is_none_or(|value| *value == taint.value)
                && toleration.effect.is_none_or(|effect| effect == taint.effect)
        })
    }

    /// Whether it has required anti-affinity, which binds other pods too.
    pub(crate) fn repels(&self) -> bool {
        self.affinity.iter().any(|term| term.anti && term.weight.is_none())
    }

    /// Whether other pods decide where it may run, beyond the room that they take.
    pub(crate) fn depends_on_pods(&self) -> bool {
        self.affinity.iter().any(|term| term.weight.is_none()) || self.spread.iter().any(|rule| rule.required)
    }
}
