//! The sentences for GPUs that fail or come back.

use switchyard_model::{GpuFault, GpuFaults, GpuSet, NodeId};
use switchyard_sim::World;

use crate::words::{gpu_name, node_name};

/// A failed NVSwitch takes out all GPUs of a node at once, and they share one sentence.
pub(super) fn gpus_changed(world: &World, node: NodeId, broke: GpuFaults, mended: GpuSet) -> String {
    let (fleet, unavailable) = (world.fleet(), broke.with(GpuFault::Unavailable));
    let several = |gpus: GpuSet| format!("{} GPUs on {}", gpus.len(), node_name(fleet, node));
    if unavailable.len() > 1 && unavailable == broke.all() && mended.is_empty() {
        return format!("{} are unavailable until the failed part is repaired.", several(unavailable));
    }
    if world.fabric().is_some() && mended.len() > 1 && broke.is_empty() {
        return format!("{} are available again.", several(mended));
    }
    let broke = broke.iter().map(|(gpu, fault)| (gpu, Some(fault)));
    let all = broke.chain(mended.slots().map(|gpu| (gpu, None)));
    all.map(|(gpu, fault)| became(&gpu_name(fleet, node, gpu), fault)).collect::<Vec<_>>().join(" ")
}

/// Describes a change in a GPU's health and its effect on jobs.
fn became(gpu: &str, fault: Option<GpuFault>) -> String {
    match fault {
        Some(GpuFault::MemoryError) => {
            format!("{gpu} has an uncorrectable memory error and is unavailable until it is reset.")
        }
        Some(GpuFault::OffBus) => {
            format!("{gpu} fell off the bus and is unavailable until its node restarts.")
        }
        Some(GpuFault::Unavailable) => format!("{gpu} is unavailable until the failed part is repaired."),
        None => format!("{gpu} is available again."),
    }
}
