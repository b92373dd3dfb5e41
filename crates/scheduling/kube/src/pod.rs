//! The parts of a pod's spec that affect scheduling.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{NamedResources, PodRecord};

use crate::{
    Amounts, Effect, GPU_PRODUCT, HOSTNAME, Labels, Node, Operator, Requirement, Selector, SpreadPolicies,
    Taint, ZONE,
};

/// The key that stands for the node's name in a node affinity term (`matchFields`).
pub const NODE_NAME: &str = "metadata.name";
/// The label key that holds a pod's namespace, so that selectors can match on namespaces.
pub const NAMESPACE: &str = "metadata.namespace";

/// A host port is an extended resource with this prefix, of which each node has one.
pub const HOST_PORT_PREFIX: &str = "hostport/";
/// The devices that resource claims request are an extended resource, named by this prefix and their device class.
pub const CLAIM_PREFIX: &str = "claims/";

/// What scoring assumes of a container that requests no CPU, or no memory (`GetNonzeroRequests`).
const ASSUMED: Amounts = Amounts { cpu_milli: 100, memory_bytes: 200 << 20, gpus: 0 };

/// Allows a pod to be scheduled on nodes with matching taints.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Toleration {
    /// The taint key to match, or `None` for any key.
    pub key: Option<Arc<str>>,
    /// The taint value to match, or `None` for any value (`operator: Exists`).
    pub value: Option<Arc<str>>,
    /// The taint effect to match, or `None` for any effect.
    pub effect: Option<Effect>,
}

/// An inter-pod affinity or anti-affinity term.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AffinityTerm {
    /// Selects the pods that this pod wants to be near, or away from.
    pub selector: Selector,
    /// Nodes with the same value for this label form one topology domain.
    pub topology_key: Arc<str>,
    /// Whether this is anti-affinity, which keeps the pod away from the selected pods.
    pub anti: bool,
    /// The weight of a preferred term, from 1 to 100, or `None` for a required term.
    pub weight: Option<u32>,
}

/// A topology spread constraint.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpreadConstraint {
    /// Selects the pods to count in each domain.
    pub selector: Selector,
    /// Nodes with the same value for this label form one topology domain.
    pub topology_key: Arc<str>,
    /// The largest allowed difference between the pod counts of two domains (`maxSkew`).
    pub max_skew: u32,
    /// True for `whenUnsatisfiable: DoNotSchedule`. False for `ScheduleAnyway`, which only affects scores.
    pub required: bool,
    /// Which nodes and domains it counts.
    #[serde(default, skip_serializing_if = "SpreadPolicies::is_default")]
    pub policies: SpreadPolicies,
}

/// A pod's spec, with the fields that affect scheduling.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(remote = "Self")]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub struct PodSpec {
    /// The total requests of all containers.
    pub requests: Amounts,
    /// The total requests, with [assumed](Self::assumed) values for containers that specify none. `NodeResourcesFit` uses
    /// these for scoring.
    pub scored_requests: Amounts,
    /// The extended resources that the pod requests, such as `rdma/ib`, other than `nvidia.com/gpu`.
    #[serde(default, skip_serializing_if = "NamedResources::is_empty")]
    pub extended: NamedResources,
    /// The value of its priority class.
    pub priority: i32,
    /// True for `preemptionPolicy: PreemptLowerPriority`, and false for `Never`.
    pub preempts: bool,
    pub labels: Labels,
    /// The labels that the pod's node must have (`nodeSelector`).
    pub node_selector: Selector,
    /// Required node affinity. Unless this is empty, a node must match at least one of the terms.
    pub required_nodes: Vec<Selector>,
    /// The node affinity of each of its bound volumes. A node must match at least one term of each.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub volume_nodes: Vec<Vec<Selector>>,
    /// Restricts the pod to the nodes with these indexes, which must be in ascending order.
    pub only_nodes: Option<Arc<[u32]>>,
    /// Preferred node affinity, with weights.
    pub preferred_nodes: Vec<(u32, Selector)>,
    pub tolerations: Vec<Toleration>,
    pub affinity: Vec<AffinityTerm>,
    pub spread: Vec<SpreadConstraint>,
    /// Whether [`spread`](Self::spread) holds the scheduler's default constraints. Unlike others, those also score nodes
    /// that lack their topology labels.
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
    /// Creates a pod with one container and priority 0. It never preempts.
    pub fn new(requests: Amounts) -> PodSpec {
        PodSpec { requests, scored_requests: PodSpec::assumed(requests), ..PodSpec::default() }
    }

    /// Fills in the values that scoring assumes for missing requests: 100m of CPU and 200Mi of memory.
    pub fn assumed(requests: Amounts) -> Amounts {
        let or = |own, assumed| if own == 0 { assumed } else { own };
        Amounts {
            cpu_milli: or(requests.cpu_milli, ASSUMED.cpu_milli),
            memory_bytes: or(requests.memory_bytes, ASSUMED.memory_bytes),
            gpus: requests.gpus,
        }
    }

    /// Records that a Service with this selector selects the pod. If the pod has no spread constraints, it gets the default
    /// ones, which spread it across hosts and zones.
    pub fn selected_by_service(&mut self, selector: &Selector) {
        if self.spread.is_empty() {
            let over = |(key, max_skew): (&str, u32)| SpreadConstraint {
                selector: selector.clone(),
                topology_key: key.into(),
                max_skew,
                required: false,
                policies: SpreadPolicies::default(),
            };
            self.spread = [(HOSTNAME, 3), (ZONE, 5)].map(over).into();
            self.spread_is_default = true;
        }
    }

    /// Whether the pod's selectors, node affinity and tolerations allow it on `node`, whose index is `place`. Resources and
    /// cordons aren't checked.
    pub fn accepts(&self, place: u32, node: &Node) -> bool {
        self.selects(place, node) && self.tolerates_all(node)
    }

    pub(crate) fn selects(&self, place: u32, node: &Node) -> bool {
        node.matches(&self.node_selector)
            && self.meets_affinity(|term| node.matches(term))
            && self.only_nodes.as_ref().is_none_or(|only| only.binary_search(&place).is_ok())
    }

    /// Whether a term `holds` in its own required node affinity, and in that of each of its volumes.
    pub fn meets_affinity(&self, holds: impl Fn(&Selector) -> bool) -> bool {
        let is_met = |terms: &Vec<Selector>| terms.is_empty() || terms.iter().any(&holds);
        is_met(&self.required_nodes) && self.volume_nodes.iter().all(is_met)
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

    /// Whether it has required anti-affinity, which also constrains other pods.
    pub(crate) fn repels(&self) -> bool {
        self.affinity.iter().any(|term| term.anti && term.weight.is_none())
    }

    /// Whether it has required inter-pod affinity, anti-affinity or spread constraints.
    pub(crate) fn depends_on_pods(&self) -> bool {
        self.affinity.iter().any(|term| term.weight.is_none()) || self.spread.iter().any(|rule| rule.required)
    }
}
