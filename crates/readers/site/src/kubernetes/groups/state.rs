//! The queues and jobs of a dump, ready to be loaded into a [`QueueScheduler`].

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_kube::{CLAIM_PREFIX, HOSTNAME, Node, PodSpec};
use switchyard_model::{CollectTree, JobId, NamedResources, SharedSort, SimTime};
use switchyard_queues::{Job, Kind, Pod, QueueError, QueueScheduler, Queues};

use super::{Assembly, Group, PastEviction};
use crate::kubernetes::events::{EventLog, Origin};
use crate::kubernetes::resources::is_accelerator;
use crate::kubernetes::{Caveat, ClusterState, KubernetesError, ListedPod};

/// Node labels that the schedulers read without being told to.
const IMPLIED_LABELS: [&str; 2] = [HOSTNAME, "nvidia.com/gpu.memory"];

/// The part of a [`ClusterState`] that Kueue, Volcano or KAI is in charge of.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct QueueState {
    /// The scheduler that the dump uses.
    pub kind: Kind,
    /// Its queues and configuration.
    pub queues: Queues,
    /// The jobs, oldest first, with IDs from 1.
    pub jobs: Vec<QueuedJob>,
    /// Whether a later file changes the configuration, a flavor or the topology.
    #[serde(default)]
    pub has_edited_settings: bool,
    /// Whether one of those is only known from a manifest, which may not have been applied.
    #[serde(default)]
    pub has_settings_from_manifests: bool,
}

/// A Workload or a PodGroup.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct QueuedJob {
    /// The job, named `namespace/name`. Its times are Unix times, and [`SimTime::MAX`] where the files have none.
    pub job: Job,
    /// `namespace/name` of the Workload or PodGroup itself. The job has the name of its owner.
    pub object_name: String,
    /// The LocalQueue of a Workload; empty for a PodGroup.
    pub local_queue: String,
    /// Whether it has quota, but Kueue hasn't admitted it yet.
    pub awaits_admission_checks: bool,
    /// The admission checks that it has to pass once it gets quota.
    pub admission_checks: Vec<String>,
    /// The last time that the scheduler evicted it, if the dump says so.
    pub eviction: Option<PastEviction>,
    /// Whether none of its pods exist yet.
    pub lacks_pods: bool,
    /// For each of its pods, an index into [`ClusterState::pods`].
    pub pods: Vec<usize>,
    /// Whether it is expected to end, but nothing says by when.
    pub lacks_deadline: bool,
    /// The scheduler's explanation of its last failed attempt; may be empty.
    pub message: String,
    /// Why the scheduler doesn't consider it at all, as a sentence.
    pub blocked: Option<String>,
    /// What the simulation leaves out about it or its pods.
    pub caveats: Vec<Caveat>,
}

impl QueuedJob {
    /// The job on a clock that starts at the Unix time `zero`. What has no time in the files happens at `now`.
    pub fn job_at(&self, zero: SimTime, now: SimTime) -> Job {
        let shifted = |time: SimTime| SimTime::ZERO + time.since(zero);
        let past = |time: &mut SimTime| *time = shifted(*time).min(now);
        let mut job = self.job.clone();
        past(&mut job.created);
        job.admission.iter_mut().for_each(|admission| past(&mut admission.since));
        job.pods.iter_mut().flat_map(|pod| &mut pod.bound).for_each(|binding| past(&mut binding.since));
        job.kueue.timed_out_at.iter_mut().for_each(past);
        job.kueue.requeue_at = job.kueue.requeue_at.map(shifted);
        job
    }
}

impl ClusterState {
    /// A scheduler with these nodes and the running pods that no queue manages, but without jobs.
    ///
    /// # Errors
    /// If one of the queue objects is invalid, or refers to one that doesn't exist.
    pub fn queue_scheduler(
        &self,
        kind: Kind,
        queues: &Queues,
        nodes: Vec<Node>,
        now: SimTime,
    ) -> Result<QueueScheduler, QueueError> {
        let mut scheduler = QueueScheduler::new(kind, queues, nodes, now)?;
        let mut by_node: BTreeMap<u32, Vec<_>> = BTreeMap::new();
        for pod in self.pods.iter().filter(|pod| pod.job.is_none()) {
            if let Some(node) = pod.node {
                by_node.entry(node).or_default().push(Arc::clone(&self.specs[pod.spec]));
            }
        }
        for (node, pods) in by_node {
            scheduler.set_other_pods(node, pods, now);
        }
        Ok(scheduler)
    }
}

/// The fields that rule out nodes for a pod, depending on where other pods run.
fn rules_about_other_pods(spec: &PodSpec) -> impl Iterator<Item = &'static str> {
    let required = spec.affinity.iter().filter(|term| term.weight.is_none());
    let spreads = spec.spread.iter().any(|constraint| constraint.required);
    required
        .map(|term| if term.anti { "a required podAntiAffinity" } else { "a required podAffinity" })
        .chain(spreads.then_some("topologySpreadConstraints with DoNotSchedule"))
}

impl Assembly {
    pub(in crate::kubernetes) const fn project(&self) -> &'static str {
        self.kind.project()
    }

    /// Takes the scheduler's message from an event, for each job whose status has none.
    pub(in crate::kubernetes) fn apply_events(&mut self, events: &EventLog) {
        let kind = if self.kind == Kind::Kueue { "Workload" } else { "PodGroup" };
        for group in
            self.groups.iter_mut().filter(|group| group.message.is_empty() && group.job.admission.is_none())
        {
            let since =
                group.eviction.as_ref().map(|eviction| eviction.at).max(group.started).max(group.created);
            let all = events.about(kind, (&group.key.0, &group.key.1), since);
            let refusals = all.filter(|event| event.origin == Origin::Scheduler || event.reason == "Pending");
            if let Some(latest) = refusals.max_by_key(|event| event.time) {
                group.message.clone_from(&latest.message);
            }
        }
    }

    /// Those of these node label keys that a flavor, a topology or the scheduler may read.
    pub(in crate::kubernetes) fn used_labels(&self, keys: BTreeSet<&Arc<str>>) -> Vec<Arc<str>> {
        let objects = serde_json::to_string(&self.queues.objects).unwrap_or_default();
        let is_used =
            |key: &&Arc<str>| IMPLIED_LABELS.contains(&&***key) || objects.contains(&format!("\"{key}\""));
        keys.into_iter().filter(is_used).cloned().collect()
    }

    /// Those of these resources that one of Volcano's queues has a bound for.
    pub(in crate::kubernetes) fn limited_resources(&self, resources: &NamedResources) -> Vec<Arc<str>> {
        self.used_labels(
            resources.iter().map(|(name, _)| name).filter(|_| self.kind == Kind::Volcano).collect_tree(),
        )
    }

    /// The GPUs among these resources that are AMD's or are allocated through claims. Only KAI counts them as GPUs.
    pub(in crate::kubernetes) fn claimed_gpus(&self, resources: &NamedResources) -> NamedResources {
        let is_counted = |name: &str| {
            self.kind == Kind::Kai
                && (name == "amd.com/gpu" || name.starts_with(CLAIM_PREFIX) && is_accelerator(name))
        };
        resources.iter().filter(|(name, _)| is_counted(name)).collect()
    }

    /// Gives the jobs their pods. `places` has the index in `state.pods` of each of the `listed` pods that is there.
    pub(in crate::kubernetes) fn finish(
        &self,
        state: &mut ClusterState,
        listed: &[ListedPod],
        places: &BTreeMap<usize, usize>,
    ) -> Result<QueueState, KubernetesError> {
        let nodes = || (0..).zip(&state.nodes);
        let mut hosts: BTreeMap<Arc<str>, u32> =
            nodes().map(|(index, one)| (Arc::clone(&one.node.name), index)).collect_tree();
        hosts.extend(nodes().filter_map(|(index, one)| Some((one.node.labels.get(HOSTNAME)?.into(), index))));
        let (mut jobs, mut shared_gpus) = (Vec::new(), BTreeMap::new());
        for group in &self.groups {
            let mut queued = QueuedJob {
                job: Job::clone(&group.job),
                object_name: format!("{}/{}", group.key.0, group.key.1),
                local_queue: group.local_queue.clone(),
                awaits_admission_checks: group.awaits_admission_checks,
                admission_checks: group.admission_checks.clone(),
                eviction: group.eviction.clone(),
                lacks_pods: group.pods.iter().all(|&pod| listed[pod].is_from_template),
                pods: Vec::new(),
                lacks_deadline: group.deadline_secs(listed).is_none() && !group.is_service(listed),
                message: group.message.clone(),
                blocked: group.blocked.clone(),
                caveats: group.caveats.clone(),
            };
            queued.job.id = JobId(jobs.len() as u64 + 1);
            // A pod is missing if its node isn't in the dump.
            for (pod, &place) in group.pods.iter().filter_map(|pod| Some((&listed[*pod], places.get(pod)?))) {
                (state.pods[place].job, state.pods[place].is_stray) = (Some(jobs.len()), false);
                self.add_pod(&mut queued, group, (pod, place), state, &mut shared_gpus);
            }
            let missing = (group.pods.len() - queued.pods.len()) as u32;
            let job = &mut queued.job;
            job.min_pods = job.min_pods.saturating_sub(missing).max(1);
            let mut indexes = group.pods.iter();
            for set in &mut job.pod_sets {
                set.pods =
                    indexes.by_ref().take(set.pods as usize).filter(|pod| places.contains_key(pod)).count()
                        as u32;
            }
            if let Some(admission) = &mut job.admission {
                admission.pods = admission.pods.saturating_sub(missing);
                let node = |(pod, host): (&Pod, &String)| {
                    pod.bound
                        .as_ref()
                        .map(|binding| binding.node)
                        .or_else(|| hosts.get(host.as_str()).copied())
                };
                match job.pods.iter().zip(&group.hosts).map(node).collect() {
                    Some(nodes) => admission.nodes = nodes,
                    None => {
                        queued.caveats.push(Caveat::unmodeled("a topology whose lowest level isn't a node"));
                    }
                }
            }
            queued.caveats.shared_sort();
            queued.caveats.dedup();
            if !queued.pods.is_empty() {
                jobs.push(queued);
            }
        }
        let nodes = state.nodes.iter().map(|one| one.node.clone()).collect();
        QueueScheduler::new(self.kind, &self.queues, nodes, SimTime::ZERO)?;
        Ok(QueueState {
            kind: self.kind,
            queues: self.queues.clone(),
            jobs,
            has_edited_settings: self.has_edited_settings,
            has_settings_from_manifests: self.has_settings_from_manifests,
        })
    }

    /// Adds a pod to its job. `shared_gpus` numbers the GPU groups that have been seen so far.
    fn add_pod<'a>(
        &self,
        queued: &mut QueuedJob,
        group: &Group,
        (listed, place): (&'a ListedPod, usize),
        state: &ClusterState,
        shared_gpus: &mut BTreeMap<&'a str, u32>,
    ) {
        let (job, own) = (&mut queued.job, &state.pods[place]);
        let mut pod = Pod::new(Arc::clone(&state.specs[own.spec]));
        if let Some(node) = own.node {
            let number = |name: &'a String| {
                let next = shared_gpus.len() as u32;
                *shared_gpus.entry(name).or_insert(next)
            };
            let gpus = listed.gpu_groups().iter().map(number).collect();
            let since = group.started.or(listed.started).or(listed.created).unwrap_or(SimTime::MAX);
            pod.bound = Some(job.kai.binding(node, &state.nodes[node as usize].node, since, gpus));
            pod.is_terminating = listed.is_terminating;
        } else {
            if !listed.nominated.is_empty() {
                job.volcano.nominated_nodes.insert(job.pods.len() as u32, listed.nominated.as_str().into());
            }
            if queued.message.is_empty() && listed.reason != "SchedulingGated" {
                queued.message.clone_from(&listed.message);
            }
            if !listed.gates.is_empty() && group.blocked.is_none() && job.stalled.is_none() {
                queued.caveats.push(Caveat::unmodeled("scheduling gates"));
            }
            // Kueue leaves placement to kube-scheduler, whose model follows these rules.
            if self.kind != Kind::Kueue {
                queued.caveats.extend(rules_about_other_pods(&state.specs[own.spec]).map(Caveat::unmodeled));
            }
        }
        // The options alone can't tell a claim for GPUs from one for other devices.
        let has_claimed_gpus = self.claimed_gpus(&listed.named).iter().next().is_some();
        job.kai.uses_claims = has_claimed_gpus || job.kai.uses_claims && !job.pods.is_empty();
        job.pods.push(pod);
        queued.pods.push(place);
        queued.caveats.extend(own.caveats.iter().cloned());
    }
}
