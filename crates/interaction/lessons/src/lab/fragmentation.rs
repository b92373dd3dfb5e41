//! Three definitions of GPU fragmentation, shared by a lab's metrics and its diagram.

use serde::Deserialize;
use switchyard_actions::kubernetes::held_on;
use switchyard_sim::{JobState, World};

/// Which free GPUs count as fragmented.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Fragmentation {
    /// Free GPUs on nodes with too few for any pending pod.
    PendingPod,
    /// Free GPUs on nodes with too few for the largest pod so far.
    LargestPod,
    /// Free GPUs on nodes that have a GPU in use.
    PartlyUsed,
}

impl Fragmentation {
    /// How many GPUs are fragmented on each node.
    pub fn per_node(self, world: &World) -> Vec<u32> {
        let jobs = world.cluster_state().jobs().values();
        let pods = jobs.map(|job| (job.state == JobState::Pending, job.spec.shape.parts().1.gpus));
        let needed = match self {
            Fragmentation::PendingPod => Some(pods.filter(|pod| pod.0).map(|pod| pod.1).min().unwrap_or(0)),
            Fragmentation::LargestPod => Some(pods.map(|pod| pod.1).max().unwrap_or(0)),
            Fragmentation::PartlyUsed => None,
        };
        free_gpus(world).map(|(free, all)| if free < needed.unwrap_or(all) { free } else { 0 }).collect()
    }

    /// The percentage of the free GPUs that are fragmented.
    pub fn percent(self, world: &World) -> u64 {
        let fragmented: u64 = self.per_node(world).into_iter().map(u64::from).sum();
        let free: u64 = free_gpus(world).map(|(free, _)| u64::from(free)).sum();
        (fragmented * 100 + free / 2).checked_div(free).unwrap_or(0)
    }
}

/// For each node, the number of free GPUs and of all GPUs.
pub(super) fn free_gpus(world: &World) -> impl Iterator<Item = (u32, u32)> {
    world.fleet().nodes().iter().zip(world.cluster_state().nodes()).map(|(node, record)| {
        let held: u32 = held_on(world, node.id).map(|(_, share)| share.gpus.len()).sum();
        (node.capacity.gpus.saturating_sub(record.used().gpus + held), node.capacity.gpus)
    })
}
