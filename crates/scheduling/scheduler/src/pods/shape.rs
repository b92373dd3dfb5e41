//! Pod shapes, which group pods with the same request, and compact IDs for GPU models.

use std::sync::Arc;

use switchyard_model::{GpuSet, PodNode, PodRecord, WHOLE_GPU};

/// A pod's request without its memory, which neither the fragmentation metric nor any score uses.
///
/// Shapes sort by CPU, GPU fraction, GPU count and then models.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodShape {
    /// CPU in thousandths of a core.
    pub cpu_milli: u64,
    /// The fraction of each GPU, in thousandths.
    pub gpu_milli: u32,
    /// The number of GPUs.
    pub gpus: u32,
    /// The acceptable GPU models. An empty list accepts any model.
    pub models: Vec<Arc<str>>,
}

impl PodShape {
    /// The shape of `pod`.
    pub fn of(pod: &PodRecord) -> PodShape {
        let PodRecord { cpu_milli, gpu_milli, gpus, .. } = *pod;
        PodShape { cpu_milli, gpu_milli, gpus, models: pod.models.clone() }
    }

    /// The total GPU request, in thousandths of a GPU.
    pub const fn total_gpu_milli(&self) -> u64 {
        self.gpus as u64 * self.gpu_milli as u64
    }

    /// Whether the pod requests a fraction of one GPU.
    pub const fn shares_a_gpu(&self) -> bool {
        self.gpus == 1 && self.gpu_milli < WHOLE_GPU
    }

    /// Whether `model` is an acceptable GPU model.
    pub fn accepts(&self, model: &str) -> bool {
        self.models.is_empty() || self.models.iter().any(|accepted| &**accepted == model)
    }
}

/// The free resources of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeRoom {
    /// CPU in thousandths of a core.
    pub cpu_milli: u64,
    /// Memory in MiB.
    pub memory_mib: u64,
    /// The free capacity of each GPU, in thousandths.
    pub gpu_milli: Vec<u32>,
    /// The model of the GPUs.
    pub model: Arc<str>,
}

impl NodeRoom {
    /// The free resources of `node` when it is idle.
    pub fn all_of(node: &PodNode) -> NodeRoom {
        NodeRoom {
            cpu_milli: node.cpu_milli,
            memory_mib: node.memory_mib,
            gpu_milli: vec![WHOLE_GPU; node.usable_gpus() as usize],
            model: Arc::clone(&node.model),
        }
    }

    /// The total free GPU capacity, in thousandths of a GPU.
    pub fn total_gpu_milli(&self) -> u64 {
        self.gpu_milli.iter().copied().map(u64::from).sum()
    }

    /// The number of GPUs with at least `milli` thousandths free.
    pub fn gpus_with(&self, milli: u32) -> u32 {
        self.gpu_milli.iter().fold(0, |count, &free| count + u32::from(free >= milli))
    }

    /// Whether the GPUs that `shape` requests are free. It is true for a shape without GPUs.
    pub fn has_gpus(&self, shape: &PodShape) -> bool {
        self.gpus_with(shape.gpu_milli) >= shape.gpus
    }

    /// Whether `shape` fits, with `memory_mib` of memory.
    pub fn holds(&self, shape: &PodShape, memory_mib: u64) -> bool {
        self.cpu_milli >= shape.cpu_milli
            && self.memory_mib >= memory_mib
            && (shape.gpus == 0 || (self.has_gpus(shape) && shape.accepts(&self.model)))
    }

    /// The number of GPUs that are at least partly allocated.
    pub fn gpus_touched(&self) -> u64 {
        self.gpu_milli.iter().filter(|&&free| free < WHOLE_GPU).count() as u64
    }

    /// Allocates the CPU of `shape` and its share of these GPUs.
    pub(super) fn take(&mut self, shape: &PodShape, gpus: GpuSet) {
        self.cpu_milli = self.cpu_milli.saturating_sub(shape.cpu_milli);
        for slot in gpus.slots() {
            if let Some(free) = self.gpu_milli.get_mut(slot as usize) {
                *free = free.saturating_sub(shape.gpu_milli);
            }
        }
    }
}
