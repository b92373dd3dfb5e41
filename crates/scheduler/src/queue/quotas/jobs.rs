//! Our jobs as gangs of pods. A job's account names its queue, and its QOS is its priority.

use std::sync::Arc;

use switchyard_kube::{Amounts, PodSpec};
use switchyard_model::{JobSpec, NamedResources, NodeId, NodeShare, Placement, Resources, Shape, SimTime};
use switchyard_queues::{Admission, Binding, Job, Kind, Pod};

use crate::cluster::{NamedNeeds, Rules};
use crate::pass::Pass;
use crate::queue::BoundPod;
use crate::queue::kubernetes::pods;
use crate::{Cluster, Pending, Running};

pub(super) fn pending(job: &Pending, kind: Kind, pass: &Pass<'_>) -> Job {
    let only_nodes = usable_nodes(job, pass);
    let mut pods = Vec::new();
    for equal in pods::sizes(job).chunk_by(|one, next| one == next) {
        let spec = pod_spec(&job.spec, equal[0], job.named(), kind, pass.cluster);
        let spec = Arc::new(PodSpec { only_nodes: only_nodes.clone(), ..spec });
        pods.extend(equal.iter().map(|_| Pod::new(Arc::clone(&spec))));
    }
    gang(&job.spec, job.submitted, pods, pass.cluster)
}

/// A job that was started before the scheduler was built.
pub(super) fn running(job: &Running, kind: Kind, cluster: &Cluster) -> Job {
    let mut pods = Vec::new();
    for share in &job.placement.0 {
        let held = share.resources();
        // Several pods of a job can be on one node, where they make up one share.
        let (size, count) = match job.spec.shape {
            Shape::Nodes { per_node, .. } if per_node.scaled(held.times(&per_node)) == held => {
                (per_node, held.times(&per_node).clamp(1, job.spec.shape.parts().0.max(1)))
            }
            _ => (held, 1),
        };
        let mut pod = Pod::new(Arc::new(pod_spec(&job.spec, size, Rules::named(&job.rules), kind, cluster)));
        pod.bound = Some(Binding::new(share.node.0, job.start));
        pods.extend(std::iter::repeat_n(pod, count as usize));
    }
    gang(&job.spec, job.submitted, pods, cluster)
}

fn gang(spec: &JobSpec, submitted: SimTime, pods: Vec<Pod>, cluster: &Cluster) -> Job {
    let name = format!("job {}", spec.id);
    let mut job = Job::new(spec.id, &name, &spec.account, spec.submit.min(submitted), pods);
    job.priority = pods::priority(spec, cluster);
    job
}

fn pod_spec(job: &JobSpec, size: Resources, needs: &NamedNeeds, _: Kind, cluster: &Cluster) -> PodSpec {
    let mut requests = Amounts::from(size);
    requests.cpu_milli = requests.cpu_milli.saturating_add(needs.resources.get(NamedResources::MILLICPU));
    // `nvidia.com/gpu` can't be divided, so part of a GPU takes a whole one.
    requests.gpus += u64::from(needs.resources.get(NamedResources::SHARD) > 0);
    PodSpec { priority: pods::priority(job, cluster), ..PodSpec::new(requests) }
}

pub(super) fn has_same_pods(known: &Job, job: &Pending, kind: Kind, pass: &Pass<'_>) -> bool {
    known.pods.iter().map(|pod| &pod.spec).eq(pending(job, kind, pass).pods.iter().map(|pod| &pod.spec))
}

/// Whether all its pods are bound and none is terminating.
pub(super) fn is_bound(job: &Job) -> bool {
    job.pods.iter().all(Pod::is_running)
}

/// Whether a running job has been told to leave its nodes before its time limit.
pub(super) fn is_leaving(job: &Running) -> bool {
    job.expected_end < job.start + job.spec.limit
}

/// The admission of a running job, for the pods that it has now.
pub(super) fn fitted(mut admission: Admission, job: &Job) -> Admission {
    admission.pods = job.pods.len() as u32;
    if !admission.nodes.is_empty() {
        admission.nodes = job.pods.iter().filter_map(|pod| Some(pod.bound.as_ref()?.node)).collect();
    }
    admission
}

/// Binds pods of `job` where they were before, and returns those whose node still has room for them.
pub(super) fn rebind(
    job: &mut Job,
    pending: &Pending,
    mut held: Vec<BoundPod>,
    cluster: &Cluster,
) -> Vec<BoundPod> {
    let sizes = pods::sizes(pending);
    let assigned = job.admission.as_ref().map_or(&[][..], |admission| &admission.nodes);
    held.retain(|bound| {
        let BoundPod { share, since } = *bound;
        let is_match = |(index, pod): &(usize, &mut Pod)| {
            pod.is_pending()
                && sizes[*index] == share.resources()
                && assigned.get(*index).is_none_or(|&node| node == share.node.0)
        };
        let pod = job.pods.iter_mut().enumerate().find(is_match).filter(|_| bound.is_usable(cluster));
        pod.map(|(_, pod)| pod.bound = Some(Binding::new(share.node.0, since))).is_some()
    });
    held
}

/// Whether a job needs something that the scheduler doesn't count: a GPU model, a MIG profile or another device.
fn needs_devices(needs: &NamedNeeds) -> bool {
    let is_counted = |name: &str| name == NamedResources::MILLICPU || name == NamedResources::SHARD;
    !needs.gpu_models.is_empty() || needs.resources.iter().any(|(name, _)| !is_counted(name))
}

/// Whether a node has the job's named resources free, in addition to those of the jobs that this pass starts.
fn has_devices(job: &Pending, node: NodeId, pass: &Pass<'_>) -> bool {
    let fleet = pass.cluster.fleet();
    let mut held = pass.cluster.held().named(node);
    held.add_all(&pass.taken.named(node));
    held.add_all(&job.named().resources);
    fleet.node(node).is_some_and(|machine| fleet.free_beside(node, machine.capacity, &held).is_ok())
}

/// The nodes that a job's pods may use now, or `None` for all. This keeps them off nodes whose devices are taken.
fn usable_nodes(job: &Pending, pass: &Pass<'_>) -> Option<Arc<[u32]>> {
    let (cluster, needs) = (pass.cluster, job.named());
    let allowed = job.machines.only.as_ref();
    if !needs_devices(needs) {
        return allowed.map(|only| only.iter().map(|node| node.0).collect());
    }
    let gpus = pods::sizes(job).first().map_or(0, |size| size.gpus);
    let has_models = |node: &switchyard_model::Node| {
        let accepted = cluster.fleet().gpus_of_models(node.id, &needs.gpu_models);
        // Where all GPUs are acceptable, the scheduler counts them itself, and can evict jobs to free them.
        accepted.len() == node.capacity.gpus
            || cluster.node(node.id).is_some_and(|state| state.free_gpus.intersection(accepted).len() >= gpus)
    };
    let nodes =
        cluster.fleet().nodes().iter().filter(|node| allowed.is_none_or(|only| only.contains(node.id)));
    Some(
        nodes
            .filter(|node| has_models(node) && has_devices(job, node.id, pass))
            .map(|node| node.id.0)
            .collect(),
    )
}

/// Whether the nodes that a job may use have changed since it was added.
pub(super) fn has_other_nodes(known: &Job, job: &Pending, pass: &Pass<'_>) -> bool {
    needs_devices(job.named())
        && known.pods.first().is_some_and(|pod| pod.spec.only_nodes != usable_nodes(job, pass))
}

/// Whether a job whose pods are all bound has got its GPU models and other devices.
pub(super) fn has_named_room(job: &Pending, placement: &Placement, pass: &Pass<'_>) -> bool {
    let has_room = |share: &NodeShare| has_devices(job, share.node, pass);
    placement.total().gpus == job.spec.shape.total().gpus
        && (!needs_devices(job.named()) || placement.0.iter().all(has_room))
}
