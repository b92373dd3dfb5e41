//! Nodes and pods for the tests, by hand and from third-party traces.

use switchyard_model::{PodNode, PodRecord};
use switchyard_test_data::trace_bytes;
use switchyard_traces::openb::{read_nodes, read_pods};

/// A node with `gpus` GPUs and much memory.
pub(crate) fn node(name: &str, cpus: u64, gpus: u32) -> PodNode {
    let model = if gpus > 0 { "V100" } else { "" };
    PodNode { name: name.into(), cpu_milli: cpus * 1000, memory_mib: 256_000, gpus, model: model.into() }
}

/// A pod with `gpu_milli` of each of `gpus` GPUs.
pub(crate) fn pod(name: &str, cpus: u64, gpus: u32, gpu_milli: u32) -> PodRecord {
    PodRecord::with_gpus(name, cpus * 1000, gpus, gpu_milli)
}

/// The nodes and pods of these two traces.
pub(crate) fn trace(nodes: &str, pods: &str) -> (Vec<PodNode>, Vec<PodRecord>) {
    (
        read_nodes(nodes, &switchyard_text::text_of(nodes, &trace_bytes(nodes)).unwrap()).unwrap().0,
        read_pods(pods, &switchyard_text::text_of(pods, &trace_bytes(pods)).unwrap()).unwrap().0,
    )
}

/// The total GPU capacity of `nodes`, in milli-GPUs.
pub(crate) fn capacity(nodes: &[PodNode]) -> u64 {
    nodes.iter().map(PodNode::total_gpu_milli).sum()
}
