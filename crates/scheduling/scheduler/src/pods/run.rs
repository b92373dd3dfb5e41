//! Places a list of pods in order under one policy, and computes the allocation and fragmentation curves.

use std::sync::Arc;

use switchyard_model::{PodNode, PodPlacement, PodRecord};

use super::cluster::{PodCluster, Ties};
use super::policy::PodPolicy;
use super::reason::PodReason;
use super::typical::{Fragments, TypicalPods};

/// Options for [`run_pods`].
#[derive(Clone, Debug, Default)]
pub struct PodOptions {
    /// The seed for the node order of [`Ties::Shuffled`] and the choices of [`PodPolicy::Random`].
    pub seed: u64,
    /// How ties between equally good nodes are broken.
    pub ties: Ties,
    /// The pods for which fragmentation is measured. By default, these are the pods being placed. The published
    /// experiments use the original pods, not the inflated list.
    pub typical: Option<Arc<TypicalPods>>,
}

/// The result of placing a list of pods.
#[derive(Clone, Debug, PartialEq)]
pub struct PodRun {
    /// The policy.
    pub policy: PodPolicy,
    /// All GPUs of the cluster, in thousandths.
    pub capacity_gpu_milli: u64,
    /// Each pod's placement, or the reason that it has none, in order of arrival.
    pub outcomes: Vec<Result<PodPlacement, PodReason>>,
    /// The cluster's totals after each pod.
    pub steps: Vec<PodStep>,
    /// The cluster at the end.
    pub end: PodEnd,
}

/// The cluster's totals after one placement attempt.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PodStep {
    /// The total request of all pods so far, in thousandths of a GPU.
    pub arrived_gpu_milli: u64,
    /// The total allocated to the pods that were placed, in thousandths of a GPU.
    pub used_gpu_milli: u64,
    /// The free GPU capacity that typical pods can't use, summed over all nodes, in thousandths of a GPU.
    pub fragmented_gpu_milli: f64,
}

/// One point on the allocation and fragmentation curves. All values are percentages.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PodPoint {
    /// Allocated GPU capacity, as a percentage of the total.
    pub allocated: f64,
    /// The free GPU capacity that typical pods can't use, as a percentage of the total GPU capacity.
    pub fragmented: f64,
    /// The free GPU capacity that typical pods can't use, as a percentage of the unallocated GPU capacity.
    pub fragmented_of_idle: f64,
}

/// The cluster's totals after the last pod.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PodEnd {
    /// Allocated and total CPU, in thousandths of a core.
    pub cpu_milli: (u64, u64),
    /// Allocated and total memory, in MiB.
    pub memory_mib: (u64, u64),
    /// The number of GPUs that are at least partly allocated, and the total number.
    pub gpus: (u64, u64),
    /// Allocated and total GPU capacity, in thousandths of a GPU.
    pub gpu_milli: (u64, u64),
    /// The free GPU capacity, split by whether typical pods can use it. Divide by `typical` to get thousandths of a GPU.
    pub fragments: Fragments,
    /// The number of pods that have a typical shape.
    pub typical: u64,
}

/// Places `pods` in order on idle `nodes`. No pod ever ends.
pub fn run_pods(nodes: &[PodNode], pods: &[PodRecord], policy: PodPolicy, options: &PodOptions) -> PodRun {
    let typical = options.typical.clone().unwrap_or_else(|| Arc::new(TypicalPods::of(pods)));
    let total = typical.total().max(1) as f64;
    let mut cluster = PodCluster::new(nodes, Arc::clone(&typical), policy, options.ties, options.seed);
    let (mut outcomes, mut steps) = (Vec::with_capacity(pods.len()), Vec::with_capacity(pods.len()));
    let (mut arrived, mut used) = (0, 0);
    for pod in pods {
        let outcome = cluster.place(pod);
        arrived += pod.total_gpu_milli();
        used += if outcome.is_ok() { pod.total_gpu_milli() } else { 0 };
        let fragmented = cluster.fragments().fragmented() as f64 / total;
        steps.push(PodStep {
            arrived_gpu_milli: arrived,
            used_gpu_milli: used,
            fragmented_gpu_milli: fragmented,
        });
        outcomes.push(outcome);
    }
    let end = end_of(nodes, &cluster, typical.total());
    PodRun { policy, capacity_gpu_milli: end.gpu_milli.1, outcomes, steps, end }
}

fn end_of(nodes: &[PodNode], cluster: &PodCluster, typical: u64) -> PodEnd {
    let sum = |of: &dyn Fn(&PodNode) -> u64| nodes.iter().map(of).sum::<u64>();
    let cpu = sum(&|node| node.cpu_milli);
    let memory = sum(&|node| node.memory_mib);
    let gpu_milli = sum(&PodNode::total_gpu_milli);
    let (mut free_cpu, mut free_memory, mut free_gpu, mut touched) = (0, 0, 0, 0);
    for (_, room) in cluster.rooms() {
        free_cpu += room.cpu_milli;
        free_memory += room.memory_mib;
        free_gpu += room.total_gpu_milli();
        touched += room.gpus_touched();
    }
    PodEnd {
        cpu_milli: (cpu - free_cpu, cpu),
        memory_mib: (memory - free_memory, memory),
        gpus: (touched, sum(&|node| node.usable_gpus().into())),
        gpu_milli: (gpu_milli - free_gpu, gpu_milli),
        fragments: cluster.fragments(),
        typical,
    }
}

impl PodRun {
    /// How many pods were placed.
    pub fn scheduled(&self) -> usize {
        self.outcomes.iter().filter(|outcome| outcome.is_ok()).count()
    }

    /// The reason for each pod that wasn't placed, in order of arrival.
    pub fn refused(&self) -> impl Iterator<Item = &PodReason> {
        self.outcomes.iter().filter_map(|outcome| outcome.as_ref().err())
    }

    /// The curves by cumulative demand, as a whole percentage of GPU capacity. Each point is the mean over the pods
    /// whose arrival brought the rounded demand to that percentage. Percentages without such a pod are left out, and a
    /// cluster without GPUs has no points.
    pub fn curve(&self) -> Vec<(u64, PodPoint)> {
        let capacity = self.capacity_gpu_milli as f64;
        if self.capacity_gpu_milli == 0 {
            return Vec::new();
        }
        let percent = |step: &PodStep| libm::round(100.0 * step.arrived_gpu_milli as f64 / capacity) as u64;
        // Demand never decreases, so steps with the same percentage are adjacent.
        let groups = self.steps.chunk_by(|a, b| percent(a) == percent(b));
        groups.filter_map(|steps| Some((percent(steps.first()?), self.mean(steps)))).collect()
    }

    /// The allocation and fragmentation when cumulative demand is `percent` of the GPU capacity.
    pub fn at(&self, percent: u64) -> Option<PodPoint> {
        let curve = self.curve();
        let found = curve.binary_search_by_key(&percent, |&(percent, _)| percent).ok()?;
        curve.get(found).map(|&(_, point)| point)
    }

    fn mean(&self, steps: &[PodStep]) -> PodPoint {
        let capacity = self.capacity_gpu_milli as f64;
        let mean = |of: &dyn Fn(&PodStep) -> f64| steps.iter().map(of).sum::<f64>() / steps.len() as f64;
        let idle = |step: &PodStep| (self.capacity_gpu_milli - step.used_gpu_milli) as f64;
        PodPoint {
            allocated: mean(&|step| 100.0 * step.used_gpu_milli as f64 / capacity),
            fragmented: mean(&|step| 100.0 * step.fragmented_gpu_milli / capacity),
            fragmented_of_idle: mean(&|step| {
                if idle(step) > 0.0 { 100.0 * step.fragmented_gpu_milli / idle(step) } else { 0.0 }
            }),
        }
    }
}
