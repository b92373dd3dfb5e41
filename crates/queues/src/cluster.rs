//! Nodes, jobs and the running totals of what their pods use.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{Effect, Node, PodSpec, Toleration};
use switchyard_model::{JobId, NamedResources};

use crate::tree::{QueueId, QueueTree};
use crate::{Binding, Job, Pod, PodKey, Usage};

/// A node and what is on it.
#[derive(Clone, Debug)]
pub(crate) struct NodeState {
    pub(crate) node: Arc<Node>,
    pub(crate) capacity: Usage,
    /// Its extended resources, which are slow to read from its labels.
    extended: NamedResources,
    /// Running and terminating pods.
    pub(crate) occupied: Load,
    /// Running and pipelined pods: what will be there once the terminating pods are gone.
    pub(crate) held: Load,
    /// The pods that are bound to it, in ascending order.
    pub(crate) pods: Vec<PodKey>,
    /// Pods that no queue manages. They count in `occupied` and `held`, and are never evicted.
    pub(crate) other_pods: Vec<Arc<PodSpec>>,
}

impl NodeState {
    /// What the pods that no queue manages take.
    pub(crate) fn other_usage(&self) -> Usage {
        self.other_pods.iter().fold(Usage::default(), |sum, pod| sum + Usage::of_pod(pod.requests))
    }

    /// What a pod can use right now.
    pub(crate) fn idle(&self) -> Usage {
        self.capacity - self.occupied.total()
    }

    /// What a pod can use once the terminating pods are gone.
    pub(crate) fn future_idle(&self) -> Usage {
        self.capacity - self.held.total()
    }
}

/// Everything besides CPU, memory, GPUs and the pod count that can keep a pod off a node.
pub(crate) struct NodeFilter<'a> {
    spec: &'a PodSpec,
    extended: NamedResources,
}

impl<'a> NodeFilter<'a> {
    pub(crate) fn new(spec: &'a PodSpec) -> Self {
        NodeFilter { spec, extended: spec.extended() }
    }

    /// Checks cordons, labels, taints and extended resources. `beside` is the load that the pod has to fit next to:
    /// the node's `occupied` or `held`, or `None` for an empty node.
    pub(crate) fn passes(&self, index: u32, node: &NodeState, beside: Option<&Load>) -> bool {
        let used = |name: &str| beside.map_or(0, |load| load.extended.get(name));
        (!node.node.unschedulable || self.spec.tolerations.iter().any(tolerates_cordon))
            && self.spec.accepts(index, &node.node)
            && self
                .extended
                .iter()
                .all(|(name, count)| count <= node.extended.get(name).saturating_sub(used(name)))
    }
}

fn tolerates_cordon(toleration: &Toleration) -> bool {
    toleration.key.as_deref().is_none_or(|key| key == "node.kubernetes.io/unschedulable")
        && toleration.value.as_deref().is_none_or(str::is_empty)
        && toleration.effect.is_none_or(|effect| effect == Effect::NoSchedule)
}

/// What some pods take of one node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Load {
    /// Their requests, without shared GPUs.
    pub(crate) requests: Usage,
    /// Their requests as kube-scheduler's least-allocated score counts them.
    pub(crate) scored_requests: Usage,
    extended: NamedResources,
    /// The MiB in use on each shared GPU. A GPU is removed when its last pod leaves.
    pub(crate) shared_gpus: BTreeMap<u32, i64>,
}

impl Load {
    /// A shared GPU counts as a whole one here, because pods that need whole GPUs can't use it.
    fn total(&self) -> Usage {
        Usage { gpu_milli: self.requests.gpu_milli + 1000 * self.shared_gpus.len() as i64, ..self.requests }
    }

    fn add_requests(&mut self, spec: &PodSpec, sign: i64) {
        self.requests += Usage::of_pod(spec.requests) * sign;
        self.scored_requests += Usage::from(spec.scored_requests) * sign;
        if sign > 0 {
            self.extended.add_all(&spec.extended());
        } else {
            self.extended.remove_all(&spec.extended());
        }
    }

    fn add(&mut self, pod: &Pod, binding: &Binding, sign: i64) {
        self.add_requests(&pod.spec, sign);
        for gpu in &binding.shared_gpus {
            let used = self.shared_gpus.entry(*gpu).or_default();
            *used += i64::from(binding.shared_gpu_mib) * sign;
            if *used == 0 {
                self.shared_gpus.remove(gpu);
            }
        }
    }
}

/// What the pods in a queue and all queues below it use and request.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct QueueLoad {
    /// Running and pipelined pods.
    pub(crate) held: Usage,
    /// Pending pods, without GPU fractions.
    pub(crate) pending: Usage,
}

/// A job and its totals.
#[derive(Clone, Debug)]
pub(crate) struct JobEntry {
    pub(crate) job: Job,
    pub(crate) queue: QueueId,
    /// What its running and pipelined pods use.
    pub(crate) held: Usage,
    pub(crate) pending_pods: u32,
}

/// Everything that the three schedulers have in common. Pods change only through [`Cluster::update_pod`], which keeps the
/// totals current, so that a cycle never has to add up the whole cluster.
#[derive(Clone, Debug)]
pub(crate) struct Cluster {
    pub(crate) tree: Arc<QueueTree>,
    pub(crate) nodes: Vec<NodeState>,
    pub(crate) queues: Vec<QueueLoad>,
    pub(crate) jobs: BTreeMap<JobId, JobEntry>,
    /// The jobs that have pending pods.
    pub(crate) waiting: BTreeSet<JobId>,
}

impl Cluster {
    pub(crate) fn new(tree: Arc<QueueTree>) -> Cluster {
        let queues = vec![QueueLoad::default(); tree.len()];
        Cluster { tree, nodes: Vec::new(), queues, jobs: BTreeMap::new(), waiting: BTreeSet::new() }
    }

    /// Replaces a node, or adds it if the index is the next free one.
    pub(crate) fn set_node(&mut self, index: u32, node: Arc<Node>) {
        let capacity = Usage { pods: node.max_pods.into(), ..node.allocatable.into() };
        let extended = node.extended();
        if let Some(state) = self.nodes.get_mut(index as usize) {
            (state.node, state.capacity, state.extended) = (node, capacity, extended);
        } else {
            debug_assert_eq!(index as usize, self.nodes.len());
            let (occupied, held) = Default::default();
            self.nodes.push(NodeState {
                node,
                capacity,
                extended,
                occupied,
                held,
                pods: Vec::new(),
                other_pods: Vec::new(),
            });
        }
    }

    pub(crate) fn set_other_pods(&mut self, index: u32, pods: Vec<Arc<PodSpec>>) {
        let state = &mut self.nodes[index as usize];
        let before = std::mem::replace(&mut state.other_pods, pods);
        for load in [&mut state.occupied, &mut state.held] {
            before.iter().for_each(|pod| load.add_requests(pod, -1));
            state.other_pods.iter().for_each(|pod| load.add_requests(pod, 1));
        }
    }

    pub(crate) fn pod(&self, key: PodKey) -> Option<&Pod> {
        self.jobs.get(&key.job)?.job.pods.get(key.index as usize)
    }

    pub(crate) fn add_job(&mut self, job: Job, queue: QueueId) {
        let (id, pods) = (job.id, job.pods.len() as u32);
        self.jobs.insert(id, JobEntry { job, queue, held: Usage::default(), pending_pods: 0 });
        (0..pods).for_each(|index| self.count(PodKey { job: id, index }, 1));
    }

    pub(crate) fn remove_job(&mut self, id: JobId) -> Option<JobEntry> {
        let pods = self.jobs.get(&id)?.job.pods.len() as u32;
        (0..pods).for_each(|index| self.count(PodKey { job: id, index }, -1));
        self.jobs.remove(&id)
    }

    /// Changes a pod and returns what it was before, or `None` if there is no such pod.
    pub(crate) fn update_pod(&mut self, key: PodKey, change: impl FnOnce(&mut Pod)) -> Option<Pod> {
        let before = self.pod(key)?.clone();
        self.count(key, -1);
        change(self.jobs.get_mut(&key.job)?.job.pods.get_mut(key.index as usize)?);
        self.count(key, 1);
        Some(before)
    }

    /// Adds a pod to all totals, or removes it if the sign is negative.
    fn count(&mut self, key: PodKey, sign: i64) {
        let Some(entry) = self.jobs.get_mut(&key.job) else {
            debug_assert!(false, "only pods of known jobs are counted");
            return;
        };
        let pod = &entry.job.pods[key.index as usize];
        if let Some(binding) = &pod.bound {
            let node = &mut self.nodes[binding.node as usize];
            node.occupied.add(pod, binding, sign);
            match node.pods.binary_search(&key) {
                Ok(place) => _ = node.pods.remove(place),
                Err(place) => node.pods.insert(place, key),
            }
        }
        if let Some(binding) = pod.held() {
            self.nodes[binding.node as usize].held.add(pod, binding, sign);
            let cost = pod.cost(binding) * sign;
            entry.held += cost;
            self.tree.path(entry.queue).for_each(|queue| self.queues[queue].held += cost);
        } else if pod.is_pending() {
            let request = Usage::of_pod(pod.spec.requests) * sign;
            self.tree.path(entry.queue).for_each(|queue| self.queues[queue].pending += request);
            entry.pending_pods = entry.pending_pods.saturating_add_signed(sign as i32);
            match entry.pending_pods {
                0 => self.waiting.remove(&key.job),
                _ => self.waiting.insert(key.job),
            };
        }
    }
}
