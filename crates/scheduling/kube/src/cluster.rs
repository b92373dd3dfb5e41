//! The scheduler's cache: nodes with the pods that are bound or nominated to them.

use std::sync::Arc;

use switchyard_model::{NamedResources, SimTime};

use crate::{Amounts, Node, PodSpec};

/// Identifies a pod within one scheduler. The ID can be reused after the pod is removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodId(pub(crate) u32);

impl PodId {
    /// The ID as a small integer, suitable for indexing a `Vec`.
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Resident {
    pub(crate) id: PodId,
    pub(crate) spec: Arc<PodSpec>,
    pub(crate) since: SimTime,
    /// Whether the pod was preempted and is in its grace period.
    pub(crate) terminating: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct NodeInfo {
    pub(crate) node: Arc<Node>,
    /// A copy of the node's allocatable GPUs, so that a search can pass over full nodes without loading them.
    gpus: u64,
    pub(crate) requested: Amounts,
    pub(crate) scored: Amounts,
    /// The extended resources that its pods request.
    pub(crate) extended: NamedResources,
    pub(crate) pods: Vec<Resident>,
    /// Pods that have preempted others on this node, and are waiting for them to terminate.
    pub(crate) nominated: Vec<(PodId, Arc<PodSpec>)>,
}

impl NodeInfo {
    /// Replaces the node, and returns the old one.
    pub(crate) fn replace_node(&mut self, node: Node) -> Arc<Node> {
        self.gpus = node.allocatable.gpus;
        std::mem::replace(&mut self.node, Arc::new(node))
    }

    /// A quick check that every feasible node passes.
    pub(crate) const fn has_gpus_for(&self, requests: &Amounts) -> bool {
        self.gpus.saturating_sub(self.requested.gpus) >= requests.gpus
    }

    /// The resources that are free for a pod, and whether the node is below its pod limit.
    pub(crate) fn room_for(&self, id: Option<PodId>, priority: i32) -> (Amounts, bool) {
        let (mut taken, mut pods) = (self.requested, self.pods.len());
        for spec in self.nominated_before(id, priority) {
            taken = taken.plus(spec.requests);
            pods += 1;
        }
        (self.node.allocatable.minus(taken), pods < self.node.max_pods as usize)
    }

    /// The nominated pods that a pod has to leave room for: all others, unless their priority is lower.
    pub(crate) fn nominated_before(
        &self,
        id: Option<PodId>,
        priority: i32,
    ) -> impl Iterator<Item = &Arc<PodSpec>> {
        let nominated = self.nominated.iter();
        nominated
            .filter(move |(other, spec)| Some(*other) != id && spec.priority >= priority)
            .map(|(_, spec)| spec)
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Cluster {
    pub(crate) nodes: Vec<NodeInfo>,
    /// The number of bound pods with affinity terms. While it is zero, scoring can skip the existing pods' terms.
    pub(crate) with_affinity: usize,
    /// The number of bound pods that have required anti-affinity.
    pub(crate) with_anti_affinity: usize,
}

impl Cluster {
    pub(crate) fn add_node(&mut self, node: Node) {
        let nothing = Amounts::default();
        self.nodes.push(NodeInfo {
            gpus: node.allocatable.gpus,
            node: Arc::new(node),
            requested: nothing,
            scored: nothing,
            extended: NamedResources::new(),
            pods: Vec::new(),
            nominated: Vec::new(),
        });
    }

    pub(crate) fn node(&self, place: u32) -> Option<&NodeInfo> {
        self.nodes.get(place as usize)
    }

    pub(crate) fn node_mut(&mut self, place: u32) -> Option<&mut NodeInfo> {
        self.nodes.get_mut(place as usize)
    }

    /// All nodes with their indexes.
    pub(crate) fn all(&self) -> impl Iterator<Item = (u32, &NodeInfo)> {
        (0..).zip(&self.nodes)
    }

    /// All bound pods with their nodes.
    pub(crate) fn residents(&self) -> impl Iterator<Item = (&PodSpec, &Node)> {
        self.nodes.iter().flat_map(|info| info.pods.iter().map(|pod| (&*pod.spec, &*info.node)))
    }

    pub(crate) fn bind(&mut self, place: u32, pod: Resident) {
        let Some(info) = self.nodes.get_mut(place as usize) else { return };
        info.requested = info.requested.plus(pod.spec.requests);
        info.scored = info.scored.plus(pod.spec.scored_requests);
        info.extended.add_all(&pod.spec.extended);
        self.with_affinity += usize::from(!pod.spec.affinity.is_empty());
        self.with_anti_affinity += usize::from(pod.spec.repels());
        info.pods.push(pod);
    }

    pub(crate) fn unbind(&mut self, place: u32, id: PodId) -> Option<Resident> {
        let info = self.nodes.get_mut(place as usize)?;
        let pod = info.pods.swap_remove(info.pods.iter().position(|pod| pod.id == id)?);
        info.requested = info.requested.minus(pod.spec.requests);
        info.scored = info.scored.minus(pod.spec.scored_requests);
        info.extended.remove_all(&pod.spec.extended);
        self.with_affinity -= usize::from(!pod.spec.affinity.is_empty());
        self.with_anti_affinity -= usize::from(pod.spec.repels());
        Some(pod)
    }
}
