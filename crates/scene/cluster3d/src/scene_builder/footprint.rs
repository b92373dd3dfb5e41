//! How much room a job takes in the picture: in the lane while it waits, on the nodes when it starts.

use switchyard_actions::slots::Slots;

use switchyard_actions::thing::SLOTS_PER_NODE;
use switchyard_model::{JobSpec, NodeId, NodeShare, Placement, Shape};
use switchyard_sim::World;

use crate::job_colors::JobColors;
use crate::scene_state::{Run, Waiting};

/// A pending job's size in the queue lane, as nodes and slots per node.
pub(super) fn footprint(world: &World, spec: &JobSpec) -> (u32, u8) {
    let gpus = world.fleet().has_gpus();
    let node = world.fleet().nodes().first().map(|node| node.capacity).unwrap_or_default();
    let per_node = if gpus { node.gpus } else { node.cpus }.max(1);
    let shown = per_node.min(SLOTS_PER_NODE as u32);
    let slots =
        |units: u32| u8::try_from((units * shown).div_ceil(per_node).clamp(1, shown)).unwrap_or(u8::MAX);
    match spec.shape {
        Shape::Nodes { nodes, per_node: each } => {
            (nodes, slots((if gpus { each.gpus } else { each.cpus }).min(per_node)))
        }
        Shape::Tasks { .. } => {
            let total = spec.shape.total();
            let units = if gpus { total.gpus } else { total.cpus };
            (units.div_ceil(per_node).max(1), slots(units.min(per_node)))
        }
    }
}

/// A job as it stands in the lane.
pub(super) fn waiting(world: &World, spec: &JobSpec, color: u8) -> Waiting {
    let (nodes, slots_per_node) = footprint(world, spec);
    let limit_min = match world.is_model_replica(spec.id) {
        // Its time limit means nothing, and would make it tower over the queue.
        true => 30,
        false => u32::try_from(spec.limit.as_micros() / 60_000_000).unwrap_or(u32::MAX),
    };

    Waiting { job: spec.id, color, nodes, slots_per_node, limit_min }
}

/// The slots to which a starting job flies.
pub(super) fn slots_of(world: &World, placement: &Placement) -> Vec<(NodeId, u8)> {
    let of_node = |share: &NodeShare| {
        let node = share.node;
        let capacity = world.fleet().node(node).map(|node| node.capacity).unwrap_or_default();
        let slots = Slots::of(world, node);
        let place = |unit: u32| (node, slots.of_unit(unit));
        let mut places: Vec<_> = if capacity.gpus > 0 {
            share.gpus.slots().map(place).collect()
        } else {
            (0..share.cpus.min(capacity.cpus)).map(place).collect()
        };
        places.dedup();
        places
    };
    placement.0.iter().flat_map(of_node).collect()
}

/// See [`Node::cpu_jobs`](crate::scene_state::Node::cpu_jobs).
pub(super) fn cpu_jobs(world: &World, id: NodeId, colors: &JobColors) -> Vec<(Run, u8)> {
    let node = world.fleet().node(id).filter(|node| node.capacity.gpus > 0);
    let Some((node, agent)) = node.zip(world.agents().get(id.index())) else { return Vec::new() };
    let percent = |cpus: u32| (100 * u64::from(cpus) / u64::from(node.capacity.cpus.max(1))).min(100) as u8;
    let mut used = 0;
    let parts = agent.running().filter(|part| part.share.gpus.is_empty());
    parts
        .filter_map(|part| {
            // Rounding the running total keeps many small jobs from adding up to nothing.
            let before = percent(used);
            used += part.share.cpus;
            Some((Run::new(part.job, colors.of_job(world, part.job)?), percent(used) - before))
        })
        .collect()
}
