//! The filter plugins, in the order in which the scheduler runs them. The first that rejects a node gives the reasons.

use switchyard_model::NamedResources;

use crate::affinity::AffinityFilter;
use crate::cluster::{Cluster, NodeInfo};
use crate::spread::SpreadFilter;
use crate::{PodId, PodSpec};

/// A set of reasons for which nodes were rejected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Rejections(u32);

impl Rejections {
    pub(crate) const NONE: Self = Self(0);
    pub(crate) const CORDONED: Self = Self(1);
    pub(crate) const TAINT: Self = Self(1 << 1);
    pub(crate) const NODE_AFFINITY: Self = Self(1 << 2);
    pub(crate) const PODS: Self = Self(1 << 3);
    pub(crate) const CPU: Self = Self(1 << 4);
    pub(crate) const MEMORY: Self = Self(1 << 5);
    pub(crate) const GPU: Self = Self(1 << 6);
    pub(crate) const SPREAD_LABEL: Self = Self(1 << 7);
    pub(crate) const SPREAD: Self = Self(1 << 8);
    pub(crate) const AFFINITY: Self = Self(1 << 9);
    pub(crate) const ANTI_AFFINITY: Self = Self(1 << 10);
    pub(crate) const OTHERS_ANTI_AFFINITY: Self = Self(1 << 11);
    /// The pod requests more than the empty node has.
    const TOO_SMALL: Self = Self(1 << 12);
    /// Only used in messages. The filter itself counts a volume's node affinity as the pod's.
    pub(crate) const VOLUME: Self = Self(1 << 13);
    /// One bit for each of the pod's extended resources.
    const EXTENDED: Self = Self(u32::MAX << 14);

    /// The rejections from `NodeResourcesFit`.
    pub(crate) const FIT: Self =
        Self::PODS.with(Self::CPU).with(Self::MEMORY).with(Self::GPU).with(Self::EXTENDED);
    /// The rejections from `PodTopologySpread` and `InterPodAffinity`.
    pub(crate) const OTHER_PODS: Self = Self::SPREAD_LABEL
        .with(Self::SPREAD)
        .with(Self::AFFINITY)
        .with(Self::ANTI_AFFINITY)
        .with(Self::OTHERS_ANTI_AFFINITY);
    /// The rejections that preemption can't resolve.
    pub(crate) const UNRESOLVABLE: Self = Self::CORDONED
        .with(Self::TAINT)
        .with(Self::NODE_AFFINITY)
        .with(Self::SPREAD_LABEL)
        .with(Self::AFFINITY)
        .with(Self::TOO_SMALL);

    /// The rejection for a shortage of the pod's extended resource at this index. Resources beyond the 18th share a bit.
    pub(crate) fn extended(index: usize) -> Self {
        Self(1 << (14 + index).min(31))
    }

    pub(crate) const fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    pub(crate) const fn meets(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }

    pub(crate) const fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub(crate) const fn when(self, holds: bool) -> Self {
        if holds { self } else { Self::NONE }
    }
}

/// The filters for one pod, with what they have counted of the whole cluster.
pub(crate) struct Filter<'a> {
    id: Option<PodId>,
    pod: &'a PodSpec,
    extended: &'a NamedResources,
    others: Option<(SpreadFilter<'a>, AffinityFilter<'a>)>,
}

impl<'a> Filter<'a> {
    pub(crate) fn new(cluster: &'a Cluster, id: Option<PodId>, pod: &'a PodSpec) -> Self {
        let others = looks_at_other_pods(cluster, pod)
            .then(|| (SpreadFilter::new(cluster, pod), AffinityFilter::new(cluster, pod)));
        Filter { id, pod, extended: &pod.extended, others }
    }

    /// Whether [`reject`](Self::reject) would find nothing. On a busy cluster, this is several times faster.
    #[inline]
    pub(crate) fn passes(&self, place: u32, info: &NodeInfo) -> bool {
        info.has_gpus_for(&self.pod.requests) && self.reject(place, info).is_empty()
    }

    pub(crate) fn reject(&self, place: u32, info: &NodeInfo) -> Rejections {
        let (pod, node) = (self.pod, &*info.node);
        if node.unschedulable && !pod.tolerates_cordon() {
            return Rejections::CORDONED;
        }
        if !pod.tolerates_all(node) {
            return Rejections::TAINT;
        }
        if !pod.selects(place, node) {
            return Rejections::NODE_AFFINITY;
        }
        let (free, has_place) = info.room_for(self.id, pod.priority);
        let extended = if self.extended.is_empty() { Rejections::NONE } else { self.reject_extended(info) };
        if !has_place || !free.covers(&pod.requests) || !extended.is_empty() {
            return extended
                .with(Rejections::PODS.when(!has_place))
                .with(Rejections::CPU.when(pod.requests.cpu_milli > free.cpu_milli))
                .with(Rejections::MEMORY.when(pod.requests.memory_bytes > free.memory_bytes))
                .with(Rejections::GPU.when(pod.requests.gpus > free.gpus))
                .with(Rejections::TOO_SMALL.when(!node.allocatable.covers(&pod.requests)));
        }
        let Some((spread, affinity)) = &self.others else { return Rejections::NONE };
        Some(spread.reject(node)).filter(|found| !found.is_empty()).unwrap_or_else(|| affinity.reject(node))
    }

    fn reject_extended(&self, info: &NodeInfo) -> Rejections {
        let mut promised = NamedResources::new();
        for spec in info.nominated_before(self.id, self.pod.priority) {
            promised.add_all(&spec.extended);
        }
        let mut rejections = Rejections::NONE;
        for (index, (name, count)) in self.extended.iter().enumerate() {
            let capacity = info.node.extended.get(name);
            if count > capacity.saturating_sub(info.extended.get(name)).saturating_sub(promised.get(name)) {
                let too_small = Rejections::TOO_SMALL.when(count > capacity);
                rejections = rejections.with(Rejections::extended(index)).with(too_small);
            }
        }
        rejections
    }
}

/// Whether pods on one node can affect this pod's feasibility on another.
pub(crate) fn looks_at_other_pods(cluster: &Cluster, pod: &PodSpec) -> bool {
    cluster.with_anti_affinity > 0 || pod.depends_on_pods()
}
