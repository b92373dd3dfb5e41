//! Nodes, jobs and the running totals of what their pods use.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_kube::{Effect, Node, PodSpec, Toleration};
use switchyard_model::{JobId, NamedResources};

use crate::job_table::JobTable;
use crate::tree::{QueueId, QueueTree};
use crate::{Binding, Job, Pod, PodKey, Usage};

/// A node and what is on it.
#[derive(Clone, Debug)]
pub(crate) struct NodeState {
    pub(crate) node: Arc<Node>,
    pub(crate) capacity: Usage,
    /// Running and terminating pods.
    pub(crate) occupied: Load,
    /// Running and pipelined pods: what will be there once the terminating pods are gone.
    pub(crate) held: Load,
    /// The requests in `occupied`, as kube-scheduler's least-allocated score counts them.
    pub(crate) scored_requests: Usage,
    /// The pods that are bound to it, in ascending order.
    pub(crate) pods: Vec<PodKey>,
    /// Pods that no queue manages. They count in `occupied` and `held`, and are never evicted.
    pub(crate) other_pods: Vec<Arc<PodSpec>>,
}

impl NodeState {
    /// What the pods that no queue manages take.
    pub(crate) fn other_usage(&self) -> Usage {
        self.other_pods.iter().map(|pod| Usage::of_pod(pod.requests)).sum()
    }

    /// What a pod can use right now.
    #[inline]
    pub(crate) fn idle(&self) -> Usage {
        self.capacity - self.occupied.total()
    }

    /// What a pod can use once the terminating pods are gone.
    #[inline]
    pub(crate) fn future_idle(&self) -> Usage {
        self.capacity - self.held.total()
    }
}

/// Everything besides CPU, memory, GPUs and the pod count that can keep a pod off a node.
pub(crate) struct NodeFilter<'a> {
    spec: &'a PodSpec,
}

impl<'a> NodeFilter<'a> {
    pub(crate) const fn new(spec: &'a PodSpec) -> Self {
        NodeFilter { spec }
    }

    /// Checks cordons, labels, taints and extended resources. `beside` is the load that the pod has to fit next to:
    /// the node's `occupied` or `held`, or `None` for an empty node.
    pub(crate) fn passes(&self, index: u32, node: &NodeState, beside: Option<&Load>) -> bool {
        let used = |name: &str| beside.map_or(0, |load| load.extended.get(name));
        (!node.node.unschedulable || self.spec.tolerations.iter().any(tolerates_cordon))
            && self.spec.accepts(index, &node.node)
            && self
                .spec
                .extended
                .iter()
                .all(|(name, count)| count <= node.node.extended.get(name).saturating_sub(used(name)))
    }
}

/// Whether two pods have the same selectors and tolerations.
pub(crate) fn select_same_nodes(one: &PodSpec, other: &PodSpec) -> bool {
    one.node_selector == other.node_selector
        && one.required_nodes == other.required_nodes
        && one.volume_nodes == other.volume_nodes
        && one.only_nodes == other.only_nodes
        && one.tolerations == other.tolerations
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
    pub(crate) extended: NamedResources,
    /// The MiB in use on each shared GPU. A GPU is removed when its last pod leaves.
    pub(crate) shared_gpus: BTreeMap<u32, i64>,
}

impl Load {
    /// A shared GPU counts as a whole one here, because pods that need whole GPUs can't use it.
    fn total(&self) -> Usage {
        Usage { gpu_milli: self.requests.gpu_milli + 1000 * self.shared_gpus.len() as i64, ..self.requests }
    }

    fn add_requests(&mut self, spec: &PodSpec, sign: i64) {
        self.requests.count(Usage::of_pod(spec.requests), sign);
        count_extended(&mut self.extended, spec, sign);
    }

    fn add(&mut self, pod: &Pod, binding: &Binding, sign: i64) {
        self.add_requests(&pod.spec, sign);
        binding.count_shared(&mut self.shared_gpus, sign);
    }
}

/// Adds a pod's extended resources to a total, or subtracts them if the sign is negative.
#[inline]
pub(crate) fn count_extended(total: &mut NamedResources, pod: &PodSpec, sign: i64) {
    match &pod.extended {
        extended if extended.is_empty() => {}
        extended if sign > 0 => total.add_all(extended),
        extended => total.remove_all(extended),
    }
}

/// What the pods in a queue and all queues below it use and request.
#[derive(Clone, Debug, Default)]
pub(crate) struct QueueLoad {
    /// Running and pipelined pods.
    pub(crate) held: Usage,
    /// Pending pods, without GPU fractions.
    pub(crate) pending: Usage,
    /// The extended resources of the running and pipelined pods.
    pub(crate) held_extended: NamedResources,
    pub(crate) pending_extended: NamedResources,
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

/// The fields of a [`Pod`] that evicting and pipelining change.
#[derive(Clone, Debug, Default)]
pub(crate) struct Hold {
    pub(crate) is_terminating: bool,
    pub(crate) pipelined: Option<Binding>,
}

/// Everything that the three schedulers have in common. Pods change only through its methods, which keep the
/// totals current, so that a cycle never has to add up the whole cluster.
#[derive(Clone, Debug)]
pub(crate) struct Cluster {
    pub(crate) tree: Arc<QueueTree>,
    pub(crate) nodes: Vec<NodeState>,
    pub(crate) queues: Vec<QueueLoad>,
    pub(crate) jobs: JobTable,
    /// The jobs that have pending pods.
    pub(crate) waiting: BTreeSet<JobId>,
}

impl Cluster {
    /// The total capacity of all nodes.
    pub(crate) fn capacity(&self) -> Usage {
        self.nodes.iter().map(|node| node.capacity).sum()
    }

    /// How much of an extended resource all nodes have together.
    pub(crate) fn extended_capacity(&self, name: &str) -> f64 {
        self.nodes.iter().map(|state| state.node.extended.get(name) as f64).sum()
    }

    pub(crate) fn new(tree: Arc<QueueTree>) -> Cluster {
        let queues = vec![QueueLoad::default(); tree.len()];
        Cluster { tree, nodes: Vec::new(), queues, jobs: JobTable::default(), waiting: BTreeSet::new() }
    }

    /// Replaces a node, or adds it if the index is the next free one.
    pub(crate) fn set_node(&mut self, index: u32, node: Arc<Node>) {
        let capacity = Usage { pods: node.max_pods.into(), ..node.allocatable.into() };
        if let Some(state) = self.nodes.get_mut(index as usize) {
            state.node = node;
            state.capacity = capacity;
        } else {
            debug_assert_eq!(index as usize, self.nodes.len());
            let (occupied, held) = Default::default();
            self.nodes.push(NodeState {
                node,
                capacity,
                occupied,
                held,
                scored_requests: Usage::default(),
                pods: Vec::new(),
                other_pods: Vec::new(),
            });
        }
    }

    pub(crate) fn set_other_pods(&mut self, index: u32, pods: Vec<Arc<PodSpec>>) {
        let state = &mut self.nodes[index as usize];
        let before = std::mem::replace(&mut state.other_pods, pods);
        for (pods, sign) in [(&before, -1), (&state.other_pods, 1)] {
            for pod in pods {
                state.occupied.add_requests(pod, sign);
                state.held.add_requests(pod, sign);
                state.scored_requests.count(pod.scored_requests.into(), sign);
            }
        }
    }

    pub(crate) fn pod(&self, key: PodKey) -> Option<&Pod> {
        self.jobs.get(&key.job)?.job.pods.get(key.index as usize)
    }

    pub(crate) fn add_job(&mut self, job: Job, queue: QueueId) {
        let id = job.id;
        self.jobs.insert(JobEntry { job, queue, held: Usage::default(), pending_pods: 0 });
        self.count_job(id, 1);
    }

    pub(crate) fn remove_job(&mut self, id: JobId) -> Option<Arc<JobEntry>> {
        self.count_job(id, -1);
        self.jobs.remove(&id)
    }

    /// Changes a pod and returns what it was before, or `None` if there is no such pod.
    pub(crate) fn update_pod(&mut self, key: PodKey, change: impl FnOnce(&mut Pod)) -> Option<Pod> {
        let (entry, mut totals) = self.entry_and_totals(key.job)?;
        let mut pod = entry.job.pods.get(key.index as usize)?.clone();
        change(&mut pod);
        Some(totals.replace(entry, key, pod))
    }

    /// Changes where a pod counts toward its queue, and returns what it was before. Trials do little else, so this is
    /// much cheaper than [`update_pod`](Self::update_pod).
    pub(crate) fn swap_hold(&mut self, key: PodKey, hold: Hold) -> Option<Hold> {
        let (entry, mut totals) = self.entry_and_totals(key.job)?;
        let index = key.index as usize;
        entry.job.pods.get(index)?;
        totals.count_in_queue(entry, index, -1);
        let pod = &mut entry.job.pods[index];
        let before = Hold {
            is_terminating: std::mem::replace(&mut pod.is_terminating, hold.is_terminating),
            pipelined: std::mem::replace(&mut pod.pipelined, hold.pipelined),
        };
        totals.count_in_queue(entry, index, 1);
        Some(before)
    }

    fn count_job(&mut self, job: JobId, sign: i64) {
        let Some((entry, mut totals)) = self.entry_and_totals(job) else { return };
        for index in 0..entry.job.pods.len() {
            totals.count_bound(PodKey { job, index: index as u32 }, &entry.job.pods[index], sign);
            totals.count_in_queue(entry, index, sign);
        }
    }

    fn entry_and_totals(&mut self, job: JobId) -> Option<(&mut JobEntry, Totals<'_>)> {
        let Cluster { tree, nodes, queues, jobs, waiting } = self;
        Some((jobs.get_mut(&job)?, Totals { tree, nodes, queues, waiting }))
    }
}

/// The parts of a [`Cluster`] that pods count toward. A negative sign removes a pod from them.
struct Totals<'a> {
    tree: &'a QueueTree,
    nodes: &'a mut [NodeState],
    queues: &'a mut [QueueLoad],
    waiting: &'a mut BTreeSet<JobId>,
}

impl Totals<'_> {
    fn replace(&mut self, entry: &mut JobEntry, key: PodKey, pod: Pod) -> Pod {
        let index = key.index as usize;
        let before = &entry.job.pods[index];
        debug_assert!(Arc::ptr_eq(&before.spec, &pod.spec), "a pod keeps its spec");
        if !is_same_place(before.bound.as_ref(), pod.bound.as_ref()) {
            self.count_bound(key, before, -1);
            self.count_bound(key, &pod, 1);
        }
        self.count_in_queue(entry, index, -1);
        let before = std::mem::replace(&mut entry.job.pods[index], pod);
        self.count_in_queue(entry, index, 1);
        before
    }

    /// Counts a running or terminating pod on its node.
    fn count_bound(&mut self, key: PodKey, pod: &Pod, sign: i64) {
        let Some(binding) = &pod.bound else { return };
        let node = &mut self.nodes[binding.node as usize];
        node.occupied.add(pod, binding, sign);
        node.scored_requests.count(pod.spec.scored_requests.into(), sign);
        match node.pods.binary_search(&key) {
            Ok(place) => _ = node.pods.remove(place),
            Err(place) => node.pods.insert(place, key),
        }
    }

    /// Counts a running, pipelined or pending pod.
    fn count_in_queue(&mut self, entry: &mut JobEntry, index: usize, sign: i64) {
        let pod = &entry.job.pods[index];
        if let Some(binding) = pod.held() {
            self.nodes[binding.node as usize].held.add(pod, binding, sign);
            let cost = pod.cost(binding);
            entry.held.count(cost, sign);
            for queue in self.tree.path(entry.queue) {
                self.queues[queue].held.count(cost, sign);
                count_extended(&mut self.queues[queue].held_extended, &pod.spec, sign);
            }
        } else if pod.is_pending() {
            let request = Usage::of_pod(pod.spec.requests);
            for queue in self.tree.path(entry.queue) {
                self.queues[queue].pending.count(request, sign);
                count_extended(&mut self.queues[queue].pending_extended, &pod.spec, sign);
            }
            let was_waiting = entry.pending_pods > 0;
            entry.pending_pods = entry.pending_pods.saturating_add_signed(sign as i32);
            if entry.pending_pods == 0 {
                self.waiting.remove(&entry.job.id);
            } else if !was_waiting {
                self.waiting.insert(entry.job.id);
            }
        }
    }
}

/// Whether two bindings take the same resources. `==` would call `memcmp` on the empty lists of shared GPUs, which is slow.
fn is_same_place(one: Option<&Binding>, other: Option<&Binding>) -> bool {
    let (Some(one), Some(other)) = (one, other) else { return one.is_none() && other.is_none() };
    (one.node, one.shared_gpu_mib) == (other.node, other.shared_gpu_mib)
        && one.shared_gpus.iter().eq(&other.shared_gpus)
}
