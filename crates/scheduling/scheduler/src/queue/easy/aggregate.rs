//! EASY as in slurm-scheduler-lab's first version. It uses totals, and counts the spare capacity now instead
//! of at the shadow time.

use std::sync::Arc;

use switchyard_model::{NodeId, Placement, Resources, SimTime};

use super::count::shadow;
use super::earliest_start::EarliestStart;
use crate::pass::free_capacity::FreeCapacity;
use crate::releases::Releases;
use crate::{Machines, Pending, Request};

/// The capacity reserved for the first job in the queue.
#[derive(Clone, Debug)]
pub(crate) struct EasyAggregate {
    pub(crate) shadow: SimTime,
    reserved: Resources,
    /// The nodes that the first job in the queue may use; `None` means all.
    eligible_nodes: Option<Arc<Machines>>,
}

impl EasyAggregate {
    pub(crate) fn for_head(
        head: &Request,
        room: &FreeCapacity,
        releases: &Releases<'_>,
        now: SimTime,
    ) -> Option<Self> {
        let reserved = without_memory(head.total);
        let (shadow, _) = shadow(&reserved, room, releases, now)?;
        Some(EasyAggregate { shadow, reserved, eligible_nodes: None })
    }

    /// Creates the constraint for the blocked job `head`, counting only the nodes that it may use.
    pub(crate) fn for_head_at(head: &Pending, earliest_start: &EarliestStart<'_>) -> Self {
        let eligible_nodes = head.machines.only.is_some().then(|| Arc::clone(&head.machines));
        EasyAggregate {
            shadow: earliest_start.at,
            reserved: without_memory(head.request.total),
            eligible_nodes,
        }
    }

    /// The resources that a job running past the shadow time may use. `None` if the blocked job is limited to some nodes.
    pub(super) fn spare(&self, free: &Resources) -> Option<Resources> {
        // Memory is not looked at.
        let spare = Resources { memory_mib: free.memory_mib, ..free.minus(&self.reserved) };
        self.eligible_nodes.is_none().then_some(spare)
    }

    /// Whether a job that runs past the shadow time may have this placement.
    pub(super) fn allows(&self, placement: &Placement, room: &FreeCapacity) -> bool {
        let Some(eligible_nodes) = &self.eligible_nodes else {
            return room.free().covers(&self.reserved.plus(&without_memory(placement.total())));
        };
        let shares = placement.0.iter().filter(|share| eligible_nodes.contains(share.node));
        let amount = shares.fold(Resources::default(), |sum, share| sum.plus(&share.resources()));
        let states = (0..).map(NodeId).zip(room.nodes());
        let usable = states.filter(|(node, state)| state.available && eligible_nodes.contains(*node));
        let free = usable.fold(Resources::default(), |sum, (_, state)| sum.plus(&state.free));
        amount == Resources::default() || free.covers(&self.reserved.plus(&without_memory(amount)))
    }
}

pub(super) const fn without_memory(amount: Resources) -> Resources {
    Resources { memory_mib: 0, ..amount }
}
