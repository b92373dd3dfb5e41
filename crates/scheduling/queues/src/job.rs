//! Jobs and their pods. A job is a Workload in Kueue, and a PodGroup in Volcano and KAI.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use switchyard_kube::PodSpec;
use switchyard_model::{JobId, SimTime};

use crate::{Usage, kai, kueue, volcano};

/// A group of pods in a queue.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Job {
    /// Breaks ties between jobs that were created at the same time: the lower ID is older.
    pub id: JobId,
    /// What explanations call it, such as `job 5` or `ml/train`.
    pub name: Arc<str>,
    /// The job's name at the start of a sentence. Only jobs from dumps are serialized, and they have no title.
    #[serde(skip)]
    title: Option<Arc<str>>,
    /// The name of its queue. For Kueue, this is the ClusterQueue.
    pub queue: Arc<str>,
    /// An evicted job keeps its creation time.
    pub created: SimTime,
    /// The value of its priority class.
    pub priority: i32,
    /// How many pods must start together. A job with more pods than this is elastic.
    pub min_pods: u32,
    /// Its pods, which keep their index for as long as the job exists.
    pub pods: Vec<Pod>,
    /// The quota that it holds. Only Kueue grants quota before pods have nodes.
    pub admission: Option<Admission>,
    /// How Kueue divides its pods. Without any, they form one pod set.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pod_sets: Vec<kueue::PodSet>,
    /// Why it gets no pods, in a sentence or two. It keeps its admission under Kueue, and stays enqueued under Volcano.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stalled: Option<Arc<str>>,
    /// Settings that only Kueue reads.
    pub kueue: kueue::JobOptions,
    /// Settings that only Volcano reads.
    pub volcano: volcano::JobOptions,
    /// Settings that only KAI reads.
    pub kai: kai::JobOptions,
}

impl Job {
    /// A pending gang with priority 0.
    pub fn new(id: JobId, name: &str, queue: &str, created: SimTime, pods: Vec<Pod>) -> Job {
        Job {
            id,
            name: name.into(),
            title: None,
            queue: queue.into(),
            created,
            priority: 0,
            min_pods: pods.len() as u32,
            pods,
            admission: None,
            pod_sets: Vec::new(),
            stalled: None,
            kueue: kueue::JobOptions::default(),
            volcano: volcano::JobOptions::default(),
            kai: kai::JobOptions::default(),
        }
    }

    /// Sets what explanations call it at the start of a sentence, such as `Job 5`. The default is its name.
    #[must_use]
    pub fn with_title(self, title: &str) -> Job {
        Job { title: Some(title.into()), ..self }
    }

    pub(crate) fn title(&self) -> &str {
        self.title.as_deref().unwrap_or(&self.name)
    }

    /// Whether enough of its pods are running: all that were admitted, or else its minimum.
    pub fn has_enough_pods(&self) -> bool {
        let needed = self.admission.as_ref().map_or(self.min_pods, |admission| admission.pods);
        self.pods.iter().filter(|pod| pod.is_running()).count() >= needed as usize
    }

    /// Adapts a job from a dump to a scheduler other than its own, which has other flavors and doesn't share GPUs.
    pub fn prepare_for_other_scheduler(&mut self) {
        self.admission = None;
        self.pod_sets.clear();
        self.kueue.topology = None;
        let Some(shared) = self.kai.shared_gpus.take() else { return };
        for pod in self.pods.iter_mut().filter(|pod| pod.bound.is_none()) {
            let spec = Arc::make_mut(&mut pod.spec);
            spec.requests.gpus = shared.devices.into();
            spec.scored_requests.gpus = shared.devices.into();
        }
    }

    /// Sorts older jobs first.
    pub(crate) const fn age(&self) -> (SimTime, JobId) {
        (self.created, self.id)
    }

    /// The bindings of its running and terminating pods.
    pub fn bindings(&self) -> impl Iterator<Item = &Binding> + Clone {
        self.pods.iter().filter_map(|pod| pod.bound.as_ref())
    }

    /// When the first of the job's running or terminating pods was bound.
    pub(crate) fn bound_since(&self) -> Option<SimTime> {
        self.bindings().map(|binding| binding.since).min()
    }

    /// The nodes that its pods are bound to, and then those that its admission assigns.
    pub fn nodes(&self) -> impl Iterator<Item = u32> {
        let assigned = self.admission.iter().flat_map(|admission| admission.nodes.iter().copied());
        self.bindings().map(|binding| binding.node).chain(assigned)
    }

    /// Its pods with their keys.
    pub fn keyed_pods(&self) -> impl DoubleEndedIterator<Item = (PodKey, &Pod)> + Clone {
        self.pods.iter().enumerate().map(|(index, pod)| (PodKey { job: self.id, index: index as u32 }, pod))
    }
}

/// The quota that Kueue has granted to a job.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(remote = "Self")]
pub struct Admission {
    /// The name of the ResourceFlavor. If the job has several, this is the one for its GPUs, or else the first.
    pub flavor: Arc<str>,
    /// All flavors of each pod set. It may be empty if there is only one flavor.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub flavors: Vec<Vec<Arc<str>>>,
    /// Whether its ClusterQueue is inactive. Kueue doesn't look for victims there.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_protected: bool,
    /// How many of the job's pods may run.
    pub pods: u32,
    /// The node of each pod, if the flavor has a topology.
    pub nodes: Vec<u32>,
    /// When it was granted.
    pub since: SimTime,
}

impl Admission {
    /// An admission without a topology.
    pub fn new(flavor: &str, pods: u32, since: SimTime) -> Admission {
        Admission {
            flavor: flavor.into(),
            flavors: Vec::new(),
            is_protected: false,
            pods,
            nodes: Vec::new(),
            since,
        }
    }
}

/// The binary form in the control plane's log can't leave out fields, and its bytes are part of a run's digest. So it has only
/// four fields, and the others follow the flavor's name on a second line if they are set.
impl Serialize for Admission {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            return Admission::serialize(self, serializer);
        }
        let mut flavor = self.flavor.to_string();
        if self.is_protected || !self.flavors.is_empty() {
            flavor += &format!("\n{}", serde_json::json!([self.flavors, self.is_protected]));
        }
        (flavor, self.pods, &self.nodes, self.since).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Admission {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            return Admission::deserialize(deserializer);
        }
        let (text, pods, nodes, since): (String, _, _, _) = Deserialize::deserialize(deserializer)?;
        let parts = text
            .rsplit_once('\n')
            .and_then(|(flavor, rest)| Some((flavor, serde_json::from_str(rest).ok()?)));
        let (flavor, (flavors, is_protected)) = parts.unwrap_or((&text, (Vec::new(), false)));
        Ok(Admission { flavor: flavor.into(), flavors, is_protected, pods, nodes, since })
    }
}

/// Identifies a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PodKey {
    /// Its job.
    pub job: JobId,
    /// Its index in [`Job::pods`].
    pub index: u32,
}

/// A pod.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Pod {
    /// Its requests and constraints.
    pub spec: Arc<PodSpec>,
    /// Where it runs or is terminating.
    pub bound: Option<Binding>,
    /// Whether the pod is terminating: it still occupies its node, but no longer counts toward its queue.
    pub is_terminating: bool,
    /// Whether the pod has succeeded or was deleted, and won't be replaced.
    pub has_ended: bool,
    /// The resources of terminating pods that it holds for the current cycle.
    #[serde(skip)]
    pub(crate) pipelined: Option<Binding>,
}

impl Pod {
    /// A pending pod.
    pub fn new(spec: Arc<PodSpec>) -> Pod {
        Pod { spec, bound: None, is_terminating: false, has_ended: false, pipelined: None }
    }

    /// Whether it is waiting for a node.
    pub const fn is_pending(&self) -> bool {
        self.bound.is_none() && self.pipelined.is_none() && !self.has_ended
    }

    /// Whether it is bound and not terminating.
    pub const fn is_running(&self) -> bool {
        self.bound.is_some() && !self.is_terminating
    }

    /// The binding that counts toward its queue.
    pub(crate) fn held(&self) -> Option<&Binding> {
        self.pipelined.as_ref().or(self.bound.as_ref().filter(|_| !self.is_terminating))
    }

    /// What it counts toward its queue with this binding.
    pub(crate) fn cost(&self, binding: &Binding) -> Usage {
        let whole = Usage::of_pod(self.spec.requests);
        Usage { gpu_milli: whole.gpu_milli + i64::from(binding.shared_gpu_milli), ..whole }
    }
}

/// A pod's place on a node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Binding {
    /// The index of the node.
    pub node: u32,
    /// When the pod was bound.
    pub since: SimTime,
    /// The GPUs that it shares with other pods. The numbers only have to be distinct within a node.
    pub shared_gpus: Vec<u32>,
    /// The memory that it takes on each shared GPU.
    pub shared_gpu_mib: u32,
    /// What the shared GPUs count toward its queue in total, in thousandths of a GPU.
    pub shared_gpu_milli: u32,
}

impl Binding {
    /// A binding without shared GPUs.
    pub fn new(node: u32, since: SimTime) -> Binding {
        Binding { node, since, ..Binding::default() }
    }

    /// Adds its MiB to those in use on each shared GPU, or subtracts them if the sign is negative.
    pub(crate) fn count_shared(&self, in_use: &mut BTreeMap<u32, i64>, sign: i64) {
        for gpu in &self.shared_gpus {
            let used = in_use.entry(*gpu).or_default();
            *used += i64::from(self.shared_gpu_mib) * sign;
            if *used == 0 {
                in_use.remove(gpu);
            }
        }
    }
}
