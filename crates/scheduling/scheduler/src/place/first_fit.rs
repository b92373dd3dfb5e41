//! First fit: the lowest node numbers that have room.

use std::cmp::Reverse;

use switchyard_model::{GpuSet, NodeId, NodeShare, Placement, Resources, Shape};

use super::view::{PlacementView, Usable};
use crate::Pending;
use crate::pass::free_capacity::FreeCapacity;
use crate::request::parts_on;

/// First fit on the free capacity, using at most `cap` of each node and skipping nodes where nothing fits.
pub(super) fn first_fit_in(
    job: &Pending,
    room: &FreeCapacity,
    cap: Option<&[Resources]>,
) -> Option<Placement> {
    let (mut left, each) = job.request.shape.parts();
    // Preallocate, since the placement usually succeeds. Tasks can share nodes, so the node count is only an estimate.
    let most_on_a_node = parts_on(&job.request.shape, &room.tree().most()).max(1);
    let mut chosen = Vec::with_capacity((left.div_ceil(most_on_a_node) as usize).min(room.nodes().len()));
    let mut from = NodeId(0);
    while left > 0 {
        let (node, mut free, gpus) = room.next_for(job, from)?;
        from = NodeId(node.0 + 1);
        if let Some(cap) = cap {
            free = free.min(&cap.get(node.index()).copied().unwrap_or_default());
        }
        let here = parts_on(&job.request.shape, &free).min(left);
        if here > 0 {
            let give = each.scaled(here);
            let gpus = gpus.lowest(give.gpus)?;
            chosen.push(NodeShare { node, cpus: give.cpus, memory_mib: give.memory_mib, gpus });
            left -= here;
        } else if let Some(later) = cap.and_then(|cap| cap.get(from.index()..)) {
            // Skip the following nodes whose cap is too small. Under a large reservation, that is most of them.
            from.0 += later.iter().take_while(|cap| !cap.covers(each)).count() as u32;
        }
    }
    Some(Placement(chosen))
}

/// First fit on any view of the capacity.
pub(super) fn first_fit_in_view(view: &PlacementView<'_>) -> Option<Placement> {
    let (mut left, each) = view.job.request.shape.parts();
    let nodes =
        view.fleet.nodes().iter().map(|node| node.id).filter(|&node| view.job.machines.contains(node));
    let mut candidates = nodes.filter_map(|node| view.candidate(node, GpuSet(u64::MAX)));
    let mut chosen = Vec::new();
    while left > 0 {
        let candidate = candidates.next()?;
        let here = candidate.parts.min(left);
        let give = each.scaled(here);
        let gpus = candidate.slots.lowest(give.gpus)?;
        chosen.push(NodeShare { node: candidate.node, cpus: give.cpus, memory_mib: give.memory_mib, gpus });
        left -= here;
    }
    Some(Placement(chosen))
}

/// Places tasks on as few nodes as possible, roomiest first. Returns each chosen node's share, in node order.
pub(crate) fn densest(
    shape: &Shape,
    free: impl Iterator<Item = Resources>,
) -> Option<Vec<(NodeId, Resources)>> {
    let (mut left, each) = shape.parts();
    let holds = |(node, free)| (Reverse(parts_on(shape, &free)), node);
    let mut nodes: Vec<(Reverse<u32>, NodeId)> = (0..).map(NodeId).zip(free).map(holds).collect();
    nodes.sort_unstable();
    let mut chosen = Vec::new();
    for (Reverse(parts), node) in nodes {
        let here = parts.min(left);
        if here == 0 {
            break;
        }
        chosen.push((node, each.scaled(here)));
        left -= here;
    }
    chosen.sort_unstable_by_key(|(node, _)| *node);
    (left == 0).then_some(chosen)
}

/// Like `densest`, but also chooses GPUs, from what is `usable` of each of the `nodes`. `None` if that takes more nodes
/// than the job may have, or if it needs one NVSwitch domain.
pub(crate) fn densest_placement(job: &Pending, nodes: usize, usable: &Usable<'_>) -> Option<Placement> {
    let free = (0..).map(NodeId).take(nodes).map(|node| usable(node).unwrap_or_default().0);
    let chosen = densest(&job.request.shape, free)?;
    if job.wants_one_domain() || job.max_nodes().is_some_and(|most| chosen.len() > most as usize) {
        return None;
    }
    let share = |(node, give): (NodeId, Resources)| {
        let gpus = usable(node)?.1.lowest(give.gpus)?;
        Some(NodeShare { node, cpus: give.cpus, memory_mib: give.memory_mib, gpus })
    };
    chosen.into_iter().map(share).collect::<Option<_>>().map(Placement)
}

/// Places the requested nodes or tasks on the lowest-numbered nodes, filling each in turn. Returns the resources
/// allocated on each chosen node, or `None` if the job doesn't fit.
pub(crate) fn first_fit(
    shape: &Shape,
    free: impl Iterator<Item = Resources>,
) -> Option<Vec<(NodeId, Resources)>> {
    let (mut left, each) = shape.parts();
    let mut chosen = Vec::new();
    for (node, free) in (0..).map(NodeId).zip(free) {
        if left == 0 {
            break;
        }
        let here = parts_on(shape, &free).min(left);
        if here > 0 {
            chosen.push((node, each.scaled(here)));
            left -= here;
        }
    }
    (left == 0).then_some(chosen)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn tasks_pack_and_nodes_are_distinct() {
        let free = [3, 1, 8].map(Resources::cpus);
        let place = |shape| {
            let chosen = first_fit(&shape, free.into_iter())?;
            Some(chosen.iter().map(|(node, give)| (node.0, give.cpus)).collect::<Vec<_>>())
        };
        let tasks = |tasks, cpus| Shape::Tasks { tasks, per_task: Resources::cpus(cpus) };
        let nodes = |nodes, cpus| Shape::Nodes { nodes, per_node: Resources::cpus(cpus) };
        assert_eq!(place(tasks(6, 1)), Some(vec![(0, 3), (1, 1), (2, 2)]));
        assert_eq!(place(tasks(3, 2)), Some(vec![(0, 2), (2, 4)]));
        assert_eq!(place(tasks(6, 2)), None);
        let dense = |shape| densest(&shape, free.into_iter());
        assert_eq!(dense(tasks(9, 1)), Some(vec![(NodeId(0), free[1]), (NodeId(2), free[2])]));
        assert_eq!(dense(tasks(13, 1)), None);
        assert_eq!(place(nodes(2, 2)), Some(vec![(0, 2), (2, 2)]));
        assert_eq!(place(nodes(3, 2)), None);
    }
}
