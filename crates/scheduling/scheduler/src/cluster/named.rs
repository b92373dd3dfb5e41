//! Requests for named resources: generic resources (GRES), GPU shards, millicores and specific GPU models.

use std::sync::Arc;

use switchyard_model::{Fleet, GpuSet, NamedResources, NodeId, NodeShare, Resources};

use super::{Cluster, Pending};

/// The generic resources (GRES) and GPU models that a job requests.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct NamedNeeds {
    /// The amount of each generic resource that the job needs per node.
    pub(crate) resources: NamedResources,
    /// The GPU models that the job accepts; empty means any.
    pub(crate) gpu_models: Vec<Arc<str>>,
}

impl NamedNeeds {
    pub(crate) const NONE: &NamedNeeds =
        &NamedNeeds { resources: NamedResources::new(), gpu_models: Vec::new() };

    /// The part of `free` and `gpus` that the job can use on a node where other jobs hold `held`, after it has taken its own named
    /// resources. `None` if those don't fit.
    pub(crate) fn usable(
        &self,
        fleet: &Fleet,
        node: NodeId,
        (free, gpus): (Resources, GpuSet),
        mut held: NamedResources,
    ) -> Option<(Resources, GpuSet)> {
        if self.resources.get(NamedResources::SHARD) > fleet.shards_per_gpu(node) {
            return None;
        }
        held.add_all(&self.resources);
        let free = fleet.free_beside(node, free, &held).ok()?;
        let gpus = gpus.intersection(fleet.gpus_of_models(node, &self.gpu_models));
        Some((Resources { gpus: free.gpus.min(gpus.len()), ..free }, gpus))
    }

    /// Like `usable`, on an idle node whose `broken` GPUs don't work.
    pub(crate) fn usable_if_idle(
        &self,
        fleet: &Fleet,
        node: NodeId,
        broken: GpuSet,
    ) -> Option<(Resources, GpuSet)> {
        let capacity = fleet.node(node)?.capacity;
        let idle = (super::without(capacity, broken), GpuSet::first(capacity.gpus).minus(broken));
        if self.resources.is_empty() && self.gpu_models.is_empty() {
            Some(idle)
        } else {
            self.usable(fleet, node, idle, NamedResources::new())
        }
    }

    /// A resource name for the job's GPU models, such as `gpu:a100` or `gpu:a100|h100`, if it has any.
    pub(crate) fn gpu_name(&self) -> Option<Arc<str>> {
        let name = || format!("{}{}", NamedResources::GPU_PREFIX, self.gpu_models.join("|")).into();
        (!self.gpu_models.is_empty()).then(name)
    }
}

impl Cluster {
    /// Whether any job so far has needed named resources.
    pub(crate) const fn has_named(&self) -> bool {
        self.machines.has_named
    }

    /// Whether a node has room for all named resources if `job` gets `share` of it. `pods` are all of the job's pods,
    /// sorted by node.
    pub(super) fn has_named_room(&self, job: &Pending, share: &NodeShare, pods: &[NodeShare]) -> bool {
        let Some(Resources { cpus, gpus, .. }) = self.node(share.node).map(|state| state.free) else {
            return false;
        };
        // Count failed GPUs as free here. Otherwise, shards still allocated on a failed GPU could block unrelated jobs.
        let mut free = Resources { cpus, gpus: gpus + self.broken(share.node).len(), memory_mib: 0 };
        // An exclusive job's `share` already includes its millicores and GPU shards, so don't count them twice.
        if !job.is_exclusive() {
            free = free.minus(&share.resources());
        }
        let mut held = self.held.named(share.node);
        let first = pods.partition_point(|pod| pod.node < share.node);
        for _ in pods.iter().skip(first).take_while(|pod| pod.node == share.node) {
            held.add_all(&job.named().resources);
        }
        self.fleet.free_beside(share.node, free, &held).is_ok()
    }
}
