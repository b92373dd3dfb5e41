//! The vertical position of jobs within a node's Gantt row.

use switchyard_model::{Fleet, NodeShare, SharedSort, SimTime};

/// Positions jobs within a node's row: by GPU index, or in the first free range for CPU-only jobs.
pub(super) struct Stacks<'a> {
    fleet: &'a Fleet,
    /// Each node's occupied CPU ranges, with the time each is released.
    taken: Vec<Vec<(SimTime, u32, u32)>>,
}

impl<'a> Stacks<'a> {
    pub(super) fn new(fleet: &'a Fleet) -> Self {
        Stacks { fleet, taken: vec![Vec::new(); fleet.nodes().len()] }
    }

    pub(super) fn place(&mut self, shares: &[NodeShare], from: SimTime, until: SimTime) -> Vec<(f32, f32)> {
        let mut lanes = Vec::with_capacity(shares.len());
        for share in shares {
            let Some(node) = self.fleet.node(share.node) else { continue };
            let top = share.node.0 as f32;
            let mut add = |first: u32, last: u32, all: u32| {
                let all = all.max(1) as f32;
                lanes.push((top + first as f32 / all, top + (last as f32 / all).min(1.0)));
            };
            if share.gpus.is_empty() {
                let Some(taken) = self.taken.get_mut(share.node.index()) else { continue };
                taken.retain(|(end, ..)| *end > from);
                taken.shared_sort_by_key(|(_, first, _)| *first);
                let gap = |at: u32, (_, first, last): &(SimTime, u32, u32)| {
                    if at + share.cpus <= *first { Err(at) } else { Ok(at.max(*last)) }
                };
                let first = taken.iter().try_fold(0, gap).unwrap_or_else(|at| at);
                taken.push((until, first, first + share.cpus));
                add(first, first + share.cpus, node.capacity.cpus);
                continue;
            }
            let mut run: Option<(u32, u32)> = None;
            for slot in share.gpus.slots() {
                match &mut run {
                    Some((_, last)) if *last == slot => *last += 1,
                    run => {
                        if let Some((first, last)) = run.replace((slot, slot + 1)) {
                            add(first, last, node.capacity.gpus);
                        }
                    }
                }
            }
            if let Some((first, last)) = run {
                add(first, last, node.capacity.gpus);
            }
        }
        lanes
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::NodeId;

    use super::*;

    #[test]
    fn jobs_that_share_processors_are_drawn_side_by_side() {
        let fleet = switchyard_model::FleetSpec::uniform("t", 1, switchyard_model::Resources::cpus(8))
            .build()
            .unwrap();
        let share =
            |cpus| [NodeShare { node: NodeId(0), cpus, memory_mib: 0, gpus: switchyard_model::GpuSet(0) }];
        let at = SimTime::from_secs;
        let mut stacks = Stacks::new(&fleet);
        assert_eq!(stacks.place(&share(2), at(0), at(10)), [(0.0, 0.25)]);
        assert_eq!(stacks.place(&share(4), at(1), at(30)), [(0.25, 0.75)]);
        assert_eq!(stacks.place(&share(2), at(10), at(20)), [(0.0, 0.25)], "the first has ended");
        assert_eq!(stacks.place(&share(2), at(11), at(20)), [(0.75, 1.0)]);
    }
}
