//! Runs the real pods of a [`DumpedCluster`] in place of those that a job's size implies.
//!
//! The scheduler counts exact millicores and bytes, and alone decides what fits. The [`Cluster`] gets each pod's request rounded
//! down, so it always has room for what the scheduler binds.

use std::cmp::Reverse;
use std::sync::Arc;

use switchyard_kube::{Amounts, PodSpec};
use switchyard_model::{JobId, NodeId, Resources, SharedSort, SimDuration, SimTime};
use switchyard_queues::{Binding, DumpedCluster, Job, Kind, Pod, PodKey};

use super::State;
use super::jobs::gate;
use crate::pass::Pass;
use crate::{Cluster, Pending, Running};

/// The dump of a real Kubernetes cluster that this simulation started from, if any.
pub(super) fn of(cluster: &Cluster) -> Option<&DumpedCluster> {
    cluster.queues().dump.as_deref()
}

/// Whether the job was imported from a Kubernetes cluster dump.
pub(super) fn contains(cluster: &Cluster, job: JobId) -> bool {
    of(cluster).is_some_and(|dump| dump.contains(job))
}

/// The job's pod spec, if the job stands for a standalone pod in the cluster dump that no queue manages.
pub(super) fn lone_pod(cluster: &Cluster, job: JobId) -> Option<&Arc<PodSpec>> {
    of(cluster)?.lone_pods.get(&job)
}

/// How long an evicted job holds its nodes. A job from a dump has its own grace period.
pub(super) fn grace(cluster: &Cluster, job: JobId) -> SimDuration {
    of(cluster).and_then(|dump| dump.gangs.get(&job)).map_or(cluster.queues().grace(), |gang| gang.grace)
}

/// Copies a job from the cluster dump, with its recorded quota admission and pod bindings.
pub(super) fn as_dumped(kind: Kind, cluster: &Cluster, id: JobId) -> Option<Job> {
    let dump = of(cluster)?;
    let mut job = dump.gangs.get(&id)?.job.clone();
    job.id = id;
    if kind.project() != dump.kind.project() {
        job.prepare_for_other_scheduler();
    }
    Some(job)
}

/// Copies a job from the cluster dump and resets it to pending: not admitted, and with no pod bound.
pub(super) fn pending(kind: Kind, cluster: &Cluster, id: JobId) -> Option<Job> {
    let mut job = as_dumped(kind, cluster, id)?;
    job.admission = None;
    for pod in &mut job.pods {
        *pod = Pod::new(pod.spec.clone());
    }
    Some(job)
}

/// Whether a job was running when the cluster dump was taken, and hasn't restarted since.
pub(super) fn is_first_run(running: &Running, cluster: &Cluster) -> bool {
    of(cluster).is_some_and(|dump| running.start <= dump.at && dump.gangs.contains_key(&running.spec.id))
}

/// Rebuilds the pod bindings of an imported job that started after the cluster dump was taken. The job's placement
/// doesn't say which pod is on which node, so the largest pods are assigned first.
pub(super) fn restarted(kind: Kind, cluster: &Cluster, running: &Running) -> Option<Job> {
    let mut job = pending(kind, cluster, running.spec.id)?;
    let mut room: Vec<_> = running.placement.0.iter().map(|share| (share.node, share.resources())).collect();
    let needed = job.min_pods as usize;
    let mut pods: Vec<&mut Pod> = job.pods.iter_mut().collect();
    pods.shared_sort_by_key(|pod| Reverse((pod.spec.requests.gpus, pod.spec.requests.cpu_milli)));
    for (assigned, pod) in pods.into_iter().enumerate() {
        let size = rounded_down(pod.spec.requests);
        let exact = room.iter().position(|(_, left)| left.covers(&size));
        let by_gpus = || room.iter().position(|(_, left)| assigned < needed && left.gpus >= size.gpus);
        if let Some(place) = exact.or_else(by_gpus) {
            let (node, left) = &mut room[place];
            *left = left.minus(&at_most(size, *left));
            pod.bound = Some(Binding::new(node.0, running.start));
        }
    }
    Some(job)
}

/// The resources that the [`Cluster`] allocates to each of the job's pods. `None` if the job isn't from a cluster dump.
pub(super) fn sizes(job: &Pending, cluster: &Cluster) -> Option<Vec<Resources>> {
    let (dump, id) = (of(cluster)?, job.spec.id);
    if dump.lone_pods.contains_key(&id) {
        return Some(vec![job.spec.shape.total()]);
    }
    let gang = &dump.gangs.get(&id)?.job;
    let mut sizes: Vec<Resources> = gang.pods.iter().map(|pod| rounded_down(pod.spec.requests)).collect();
    // The scheduler counts MIG slices and other accelerators by name, but the cluster counts them as GPUs.
    if gang.kai.shared_gpus.is_none() && sizes.iter().all(|size| size.gpus == 0) {
        let (workers, each) = job.spec.shape.parts();
        sizes.iter_mut().rev().take(workers as usize).for_each(|size| size.gpus = each.gpus);
    }
    Some(sizes)
}

fn rounded_down(requests: Amounts) -> Resources {
    let narrow = |count: u64| u32::try_from(count).unwrap_or(u32::MAX);
    Resources {
        cpus: narrow(requests.cpu_milli / 1000),
        gpus: narrow(requests.gpus),
        memory_mib: requests.memory_bytes >> 20,
    }
}

/// Caps each resource of `size` at the amount in `free`.
pub(super) fn at_most(size: Resources, free: Resources) -> Resources {
    Resources {
        cpus: size.cpus.min(free.cpus),
        gpus: size.gpus.min(free.gpus),
        memory_mib: size.memory_mib.min(free.memory_mib),
    }
}

impl State {
    /// Adds a pending job with the quota and nodes that it held in the dump.
    pub(super) fn add_as_dumped(&mut self, job: Job, pass: &Pass<'_>) {
        let id = job.id;
        let running = job.keyed_pods().filter(|(_, pod)| pod.is_running());
        let bindings: Vec<(PodKey, Binding)> =
            running.filter_map(|(key, pod)| Some((key, pod.bound.clone()?))).collect();
        // A job whose queue doesn't exist isn't added. Its pending reason reports the missing queue.
        if self.scheduler.add_job(job, pass.now).is_ok() {
            self.replace_terminating_pods(id, pass.now);
            self.bind(id, &bindings, pass.cluster);
        }
    }

    /// Replaces the job's terminating pods with new ones at once, since the simulated cluster allocates nothing to them.
    pub(super) fn replace_terminating_pods(&mut self, job: JobId, now: SimTime) {
        let pods = self.scheduler.job(job).into_iter().flat_map(Job::keyed_pods);
        let terminating: Vec<PodKey> =
            pods.filter(|(_, pod)| pod.is_terminating).map(|(key, _)| key).collect();
        for pod in terminating {
            self.scheduler.replace_pod(pod, now);
        }
    }

    /// Tells the scheduler which pods are on a node without belonging to a queue.
    pub(super) fn update_other_pods(&mut self, node: NodeId, cluster: &Cluster, now: SimTime) {
        let Some(dump) = of(cluster) else { return };
        let here = self.lone_pods.iter().filter(|(_, own)| **own == node);
        let lone = here.filter_map(|(job, _)| dump.lone_pods.get(job));
        let fixed = dump.fixed_pods.get(&node.0).into_iter().flatten();
        self.scheduler.set_other_pods(node.0, fixed.chain(lone).cloned().collect(), now);
    }

    /// Binds each pending pod that no queue manages to the first node with room for it, highest priority first.
    pub(super) fn bind_lone_pods(&mut self, pass: &mut Pass<'_>) {
        let cluster = pass.cluster;
        let Some(dump) = of(cluster) else { return };
        let mut pending: Vec<(&Pending, &Arc<PodSpec>)> =
            cluster.pending().filter_map(|job| Some((job, dump.lone_pods.get(&job.spec.id)?))).collect();
        pending.shared_sort_by_key(|(_, pod)| Reverse(pod.priority));
        for (job, pod) in pending {
            let id = job.spec.id;
            if self.lone_pods.contains_key(&id) || gate(job, pass).is_some() {
                continue;
            }
            if let Some(node) = self.scheduler.first_fit(pod) {
                self.bind(id, &[(PodKey { job: id, index: 0 }, Binding::new(node, pass.now))], cluster);
                self.lone_pods.insert(id, NodeId(node));
                self.update_other_pods(NodeId(node), cluster, pass.now);
            }
        }
    }
}
