//! Exposes named resources, such as GPU models and shards, as Kubernetes extended resources.
//!
//! To kube-scheduler each resource is a separate number, but GPU models and shards are the same devices as
//! `nvidia.com/gpu`. So when pods take one of these resources, the node's allocatable amounts of the others shrink. A
//! pod that was bound based on outdated amounts is recreated.

use switchyard_kube::{Gangs, Node, PodSpec, extended_resources, job_pod};
use switchyard_model::{NamedResources, NodeId, NodeShare, Resources, SimTime};

use super::{Kubernetes, pods};
use crate::Cluster;
use crate::cluster::{NamedNeeds, Rules};

/// A pod's share of a node, and the named resources of its job.
type Holder<'a> = (NodeShare, &'a NamedNeeds);

/// How a pod asks for GPU shards and models.
#[derive(Clone, Copy, Debug)]
pub(in crate::queue) enum Gpus {
    /// As extended resources.
    Named,
    /// Shards take a whole GPU, because `nvidia.com/gpu` can't be divided. The caller selects nodes by model.
    Whole,
    /// The pod's gang requests the shards as a fraction. The caller selects nodes by model.
    Fraction,
}

/// The spec of a pod that requests `size` plus the named resources in `needs`.
pub(in crate::queue) fn pod(size: Resources, needs: &NamedNeeds, gpus: Gpus) -> PodSpec {
    match gpus {
        Gpus::Named => {
            let mut pod = job_pod(size, &needs.resources);
            pod.extended.add_all(&needs.gpu_name().iter().map(|name| (name, size.gpus.into())).collect());
            pod
        }
        Gpus::Whole => {
            let gpus = size.gpus.saturating_add((needs.resources.get(NamedResources::SHARD) > 0).into());
            job_pod(Resources { gpus, ..size }, &without_shards(&needs.resources))
        }
        Gpus::Fraction => job_pod(size, &without_shards(&needs.resources)),
    }
}

/// The named resources that are counted separately from CPUs and GPUs, such as MIG instances and RDMA devices.
pub(in crate::queue) fn devices(resources: &NamedResources) -> NamedResources {
    without_shards(&extended_resources(resources))
}

fn without_shards(resources: &NamedResources) -> NamedResources {
    resources.iter().filter(|(name, _)| ***name != *NamedResources::SHARD).collect()
}

impl Kubernetes {
    /// Unbinds the pods that did not get their GPUs or shards, and tells the scheduler what each node has allocatable now.
    pub(super) fn reconcile(&mut self, gangs: &mut Gangs, cluster: &Cluster, now: SimTime) {
        if !cluster.has_named() {
            return;
        }
        let mut holders: Vec<Vec<Holder<'_>>> = vec![Vec::new(); cluster.nodes().len()];
        let mut kinds: Vec<&NamedNeeds> = Vec::new();
        for job in cluster.running() {
            for share in job.working_pods(cluster).iter() {
                holders[share.node.index()].push((*share, Rules::named(&job.rules)));
            }
        }
        for (id, admitted) in &mut self.admitted {
            let Some(job) = cluster.pending_job(*id) else { continue };
            let (needs, bound) = (job.named(), admitted.bound.len());
            if !needs.gpu_models.is_empty() && kinds.iter().all(|kind| kind.gpu_models != needs.gpu_models) {
                kinds.push(needs);
            }
            admitted.bound.retain(|pod| {
                let Some(here) = holders.get_mut(pod.share.node.index()) else { return false };
                here.push((pod.share, needs));
                let (whole, shards) = gpus_in_use(cluster, pod.share.node, here);
                let uses_gpus = !pod.share.gpus.is_empty() || needs.resources.get(NamedResources::SHARD) > 0;
                let has_room =
                    !uses_gpus || whole + shards <= cluster.capacity_of(pod.share.node).gpus.into();
                (has_room && admitted.sizes.contains(&pod.share.resources())) || here.pop().is_none()
            });
            if admitted.bound.len() < bound {
                admitted.create_pods(job, gangs, cluster, now);
            }
        }
        for (machine, holders) in cluster.fleet().nodes().iter().zip(&holders) {
            let mut node = pods::node(cluster, machine);
            add_named(&mut node, cluster, machine.id, holders, &kinds);
            if gangs.scheduler().node(machine.id.0) != Some(&node) {
                gangs.update_node(machine.id.0, node, now);
            }
        }
    }
}

/// How many GPUs of a node are held whole, and how many its shards occupy.
fn gpus_in_use(cluster: &Cluster, node: NodeId, holders: &[Holder<'_>]) -> (u64, u64) {
    let whole = holders.iter().map(|(share, _)| u64::from(share.gpus.len())).sum();
    let shards = holders.iter().map(|(_, needs)| needs.resources.get(NamedResources::SHARD));
    (whole, shards.fold(0, u64::saturating_add).div_ceil(cluster.fleet().shards_per_gpu(node).max(1)))
}

/// Adds a node's named resources as extended resources, plus one resource for each set of GPU models requested in `kinds`.
fn add_named(node: &mut Node, cluster: &Cluster, id: NodeId, holders: &[Holder<'_>], kinds: &[&NamedNeeds]) {
    let fleet = cluster.fleet();
    let mut extended = devices(fleet.resources(id));
    let (whole, sharded) = gpus_in_use(cluster, id, holders);
    extended
        .add(NamedResources::SHARD, node.allocatable.gpus.saturating_sub(whole) * fleet.shards_per_gpu(id));
    node.allocatable.gpus = node.allocatable.gpus.saturating_sub(sharded);
    for kind in kinds {
        let mut gpus = fleet.gpus_of_models(id, &kind.gpu_models).minus(cluster.broken(id));
        for (share, _) in holders.iter().filter(|(_, needs)| needs.gpu_models != kind.gpu_models) {
            gpus = gpus.minus(share.gpus);
        }
        extended.add(&kind.gpu_name().unwrap_or_default(), gpus.len().into());
    }
    node.extended.add_all(&extended);
}
