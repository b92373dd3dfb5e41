//! Pods and nodes for traces in which pods are placed one at a time and can request part of a GPU.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{GpuSet, SimTime};

/// A whole GPU in thousandths.
pub const WHOLE_GPU: u32 = 1000;

/// A row of a pod trace: a pod's requests, and when it was created, scheduled and deleted. It converts into a
/// `switchyard_kube::PodSpec`.
///
/// A pod takes `gpu_milli` thousandths of each of `gpus` different GPUs on one node. A pod that requests 500 of each of two
/// GPUs therefore doesn't fit on a single GPU.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PodRecord {
    /// Its name.
    pub name: Arc<str>,
    /// CPU in thousandths of a core.
    pub cpu_milli: u64,
    /// Memory in MiB.
    #[serde(default)]
    pub memory_mib: u64,
    /// The number of GPUs that the pod uses.
    #[serde(default)]
    pub gpus: u32,
    /// The part of each GPU that the pod uses, in thousandths. It is 0 for a pod without GPUs.
    #[serde(default)]
    pub gpu_milli: u32,
    /// The GPU models that the pod accepts, in the order requested. If this is empty, it accepts any model.
    #[serde(default)]
    pub models: Vec<Arc<str>>,
    /// When it was created, if that is known.
    #[serde(default)]
    pub created: Option<SimTime>,
    /// When it was scheduled, or `None` if that is unknown or never happened.
    #[serde(default)]
    pub scheduled: Option<SimTime>,
    /// When it was deleted, if that is known.
    #[serde(default)]
    pub deleted: Option<SimTime>,
}

impl PodRecord {
    /// Creates a pod that requests only CPU.
    pub fn cpu_only(name: &str, cpu_milli: u64) -> PodRecord {
        PodRecord {
            name: name.into(),
            cpu_milli,
            memory_mib: 0,
            gpus: 0,
            gpu_milli: 0,
            models: Vec::new(),
            created: None,
            scheduled: None,
            deleted: None,
        }
    }

    /// Creates a pod that requests `gpu_milli` thousandths of each of `gpus` GPUs, of any model.
    pub fn with_gpus(name: &str, cpu_milli: u64, gpus: u32, gpu_milli: u32) -> PodRecord {
        PodRecord { gpus, gpu_milli, ..PodRecord::cpu_only(name, cpu_milli) }
    }

    /// The pod's total GPU request, in thousandths of a GPU.
    pub const fn total_gpu_milli(&self) -> u64 {
        self.gpus as u64 * self.gpu_milli as u64
    }

    /// Whether the pod requests part of a single GPU.
    pub const fn shares_a_gpu(&self) -> bool {
        self.gpus == 1 && self.gpu_milli < WHOLE_GPU
    }
}

/// A node that pods are placed on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PodNode {
    /// Its name.
    pub name: Arc<str>,
    /// CPU in thousandths of a core.
    pub cpu_milli: u64,
    /// Memory in MiB.
    pub memory_mib: u64,
    /// The number of GPUs. At most [`PodNode::GPUS_MAX`] are used.
    pub gpus: u32,
    /// The model of its GPUs, or an empty string if it has none.
    pub model: Arc<str>,
}

impl PodNode {
    /// The maximum number of GPUs per node, which is the capacity of a [`GpuSet`].
    pub const GPUS_MAX: u32 = 64;

    /// The number of GPUs that can be allocated, which is capped at [`PodNode::GPUS_MAX`].
    pub const fn usable_gpus(&self) -> u32 {
        if self.gpus > PodNode::GPUS_MAX { PodNode::GPUS_MAX } else { self.gpus }
    }

    /// The capacity of its usable GPUs, in thousandths of a GPU.
    pub const fn total_gpu_milli(&self) -> u64 {
        self.usable_gpus() as u64 * WHOLE_GPU as u64
    }
}

/// Where a pod runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodPlacement {
    /// The node's index in the list of nodes.
    pub node: u32,
    /// The GPUs that the pod uses on that node.
    pub gpus: GpuSet,
}
