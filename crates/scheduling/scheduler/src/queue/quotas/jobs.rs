//! Converts jobs to gangs of pods. A job's account names its queue, and its QOS is its priority.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_kube::{PodSpec, Requirement};
use switchyard_model::{CollectTree, JobSpec, NamedResources, Placement, Resources, SimTime};
use switchyard_queues::kai::{Portion, SharedGpus};
use switchyard_queues::kueue::TopologyRequest;
use switchyard_queues::{Admission, Binding, Job, Kind, Pod, Queues};

use super::{dump, nodes};
use crate::cluster::{NamedNeeds, Rules};
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::queue::BoundPod;
use crate::queue::kubernetes::named::{self, Gpus};
use crate::queue::kubernetes::{self, pods};
use crate::{Cluster, Pending, Running};

/// Converts jobs into gangs of pods for Kueue, Volcano or KAI.
#[derive(Clone, Debug)]
pub(super) struct Translator {
    kind: Kind,
    /// The value of each `PriorityClass` and `WorkloadPriorityClass` in the queue configuration, by name.
    priority_classes: BTreeMap<String, i32>,
    /// The node label of the topology level that gangs prefer to stay within. Set only if all Kueue flavors have a topology.
    rack_label: Option<Arc<str>>,
}

impl Translator {
    pub(super) fn new(kind: Kind, queues: &Queues) -> Translator {
        let classes = queues.objects.iter().filter_map(|object| {
            let is_class = object["kind"] == "PriorityClass" || object["kind"] == "WorkloadPriorityClass";
            let value = object["value"].as_i64().filter(|_| is_class)?.try_into().ok()?;
            Some((object["metadata"]["name"].as_str()?.to_owned(), value))
        });
        Translator { kind, priority_classes: classes.collect_tree(), rack_label: nodes::rack_label(queues) }
    }

    /// The value of the priority class that has the name of the job's QOS. A QOS such as `p100` stands for its number.
    pub(super) fn priority(&self, job: &JobSpec, cluster: &Cluster) -> i32 {
        if let Some(gang) = dump::of(cluster).and_then(|dump| dump.gangs.get(&job.id)) {
            return gang.job.priority;
        }
        let name = job.terms.qos.as_deref().unwrap_or_default();
        let numbered =
            || name.strip_prefix('p')?.parse().ok().filter(|_| cluster.site().find_qos(name).is_none());
        self.priority_classes
            .get(name)
            .copied()
            .or_else(numbered)
            .unwrap_or_else(|| pods::priority(job, cluster))
    }

    pub(super) fn pending(&self, job: &Pending, pass: &Pass<'_>) -> Job {
        if let Some(dumped) = dump::pending(self.kind, pass.cluster, job.spec.id) {
            return dumped;
        }
        let only_nodes = usable_nodes(job, pass);
        let mut pods = Vec::new();
        for equal in pods::sizes(job).chunk_by(|one, next| one == next) {
            let spec = self.pod_spec(&job.spec, equal[0], job.named(), pass.cluster);
            let spec = Arc::new(PodSpec { only_nodes: only_nodes.clone(), ..spec });
            pods.extend(equal.iter().map(|_| Pod::new(Arc::clone(&spec))));
        }
        self.gang(&job.spec, job.submitted, pods, job.named(), pass.cluster)
    }

    /// Converts an already running job into a gang whose pods are bound to the job's nodes.
    pub(super) fn running(&self, job: &Running, cluster: &Cluster) -> Job {
        if let Some(dumped) = dump::restarted(self.kind, cluster, job) {
            return dumped;
        }
        let (needs, mut pods) = (Rules::named(&job.rules), Vec::new());
        // The pods still request the GPUs that have failed, so those count toward the job's quota.
        for share in job.pods().iter() {
            let mut pod = Pod::new(Arc::new(self.pod_spec(&job.spec, share.resources(), needs, cluster)));
            pod.bound = Some(Binding::new(share.node.0, job.start));
            pods.push(pod);
        }
        self.gang(&job.spec, job.submitted, pods, needs, cluster)
    }

    fn gang(
        &self,
        spec: &JobSpec,
        submitted: SimTime,
        pods: Vec<Pod>,
        needs: &NamedNeeds,
        cluster: &Cluster,
    ) -> Job {
        let name = cluster.names.job_phrase(spec.id);
        let mut job = Job::new(spec.id, &name, &spec.account, spec.submit.min(submitted), pods)
            .with_title(&cluster.names.job_title(spec.id));
        job.priority = self.priority(spec, cluster);
        job.kai.shared_gpus =
            self.fraction(spec, needs, cluster).map(|part| SharedGpus::new(Portion::Fraction(part), 1));
        job.kueue.topology =
            self.rack_label.clone().filter(|_| job.pods.len() > 1).map(TopologyRequest::Preferred);
        job
    }

    /// The part of a GPU that a job's shards stand for, if the scheduler can divide GPUs.
    fn fraction(&self, job: &JobSpec, needs: &NamedNeeds, cluster: &Cluster) -> Option<f64> {
        let shards = needs.resources.get(NamedResources::SHARD);
        if self.kind != Kind::Kai || shards == 0 || job.shape.total().gpus > 0 {
            return None;
        }
        // Where nodes differ, the largest shards decide, so that the fraction is enough on every node.
        let fleet = cluster.fleet();
        let per_gpu = fleet
            .nodes()
            .iter()
            .map(|node| fleet.shards_per_gpu(node.id))
            .filter(|count| *count >= shards)
            .min()?;
        (shards < per_gpu).then(|| shards as f64 / per_gpu as f64)
    }

    fn pod_spec(&self, job: &JobSpec, size: Resources, needs: &NamedNeeds, cluster: &Cluster) -> PodSpec {
        let gpus = if self.fraction(job, needs, cluster).is_some() { Gpus::Fraction } else { Gpus::Whole };
        // Volcano neither preempts nor reclaims for a pod that may not preempt. Under Kueue, kube-scheduler must not preempt.
        let preempts = self.kind != Kind::Kueue;
        let mut spec =
            PodSpec { priority: self.priority(job, cluster), preempts, ..named::pod(size, needs, gpus) };
        // Kueue chooses a flavor by the node selector.
        let labels = job.terms.features.iter().filter_map(|feature| feature.split_once('='));
        let is_label = |(key, value): &(&str, &str)| {
            let mut features = cluster.fleet().nodes().iter().flat_map(|node| node.features.iter());
            features.any(|feature| feature.split_once('=') == Some((key, value)))
        };
        spec.node_selector
            .0
            .extend(labels.filter(is_label).map(|(key, value)| Requirement::equal(key, value)));
        // GPU nodes are often tainted, so a job that is added to a dump tolerates what the others in its queue do.
        let gangs = dump::of(cluster).into_iter().flat_map(|dump| dump.gangs.values());
        if let Some(pod) =
            gangs.filter(|gang| gang.job.queue == job.account).find_map(|gang| gang.job.pods.first())
        {
            spec.tolerations.clone_from(&pod.spec.tolerations);
        }
        spec
    }

    pub(super) fn has_same_pods(&self, known: &Job, job: &Pending, pass: &Pass<'_>) -> bool {
        known.pods.iter().map(|pod| &pod.spec).eq(self.pending(job, pass).pods.iter().map(|pod| &pod.spec))
    }
}

/// Why a job is withheld from the scheduler, if it is. A job from a cluster dump has only an approximate size, so it is
/// always let through once its begin time has passed.
pub(super) fn gate(job: &Pending, pass: &mut Pass<'_>) -> Option<PassOutcome> {
    if dump::contains(pass.cluster, job.spec.id) && job.not_before <= pass.now {
        return None;
    }
    kubernetes::gate(job, pass)
}

/// The resources that the cluster allocates to each of the job's pods.
pub(super) fn sizes(job: &Pending, cluster: &Cluster) -> Vec<Resources> {
    dump::sizes(job, cluster).unwrap_or_else(|| pods::sizes(job))
}

/// Updates the pod count and nodes of a Kueue admission to match the job's currently bound pods.
pub(super) fn fitted(mut admission: Admission, job: &Job) -> Admission {
    admission.pods = job.bindings().count() as u32;
    if !admission.nodes.is_empty() {
        admission.nodes = job.bindings().map(|binding| binding.node).collect();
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
    let sizes = sizes(pending, cluster);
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

/// The nodes that a job's pods may use now, or `None` for all. This keeps them off nodes that have too few free GPUs
/// of its models, which the scheduler doesn't count.
fn usable_nodes(job: &Pending, pass: &Pass<'_>) -> Option<Arc<[u32]>> {
    let (cluster, needs) = (pass.cluster, job.named());
    let allowed = job.machines.only.as_ref();
    if needs.gpu_models.is_empty() {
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
    Some(nodes.filter(|node| has_models(node)).map(|node| node.id.0).collect())
}

/// Whether the nodes that a job may use have changed since it was added.
pub(super) fn has_other_nodes(known: &Job, job: &Pending, pass: &Pass<'_>) -> bool {
    !job.named().gpu_models.is_empty()
        && !dump::contains(pass.cluster, job.spec.id)
        && known.pods.first().is_some_and(|pod| pod.spec.only_nodes != usable_nodes(job, pass))
}

/// Whether a job whose pods are all bound has got its GPU models and other devices.
pub(super) fn has_named_room(job: &Pending, placement: &Placement, pass: &Pass<'_>) -> bool {
    if let Some(gpus) = dump::of(pass.cluster).and_then(|dump| dump.min_gpus(job.spec.id)) {
        return u64::from(placement.total().gpus) >= gpus
            && pass.cluster.check(job.spec.id, placement).is_ok();
    }
    placement.total().gpus == job.spec.shape.total().gpus
        && (job.named().resources.is_empty() || pass.cluster.check(job.spec.id, placement).is_ok())
}
