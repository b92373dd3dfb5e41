//! EASY backfill that reserves specific nodes. A job may run past the shadow time if it leaves the head its share of
//! each reserved node. This follows Batsim, extended to shared nodes.

use switchyard_model::{NodeId, Placement, Resources, SimTime};

use super::earliest_start::EarliestStart;
use crate::Pending;
use crate::pass::free_capacity::FreeCapacity;

/// An unlimited amount.
const ANY_AMOUNT: Resources = Resources { cpus: u32::MAX, gpus: u32::MAX, memory_mib: u64::MAX };

/// The per-node capacity available to backfilled jobs that run past the shadow time.
#[derive(Clone, Debug)]
pub(crate) struct NodeReservation {
    pub(crate) shadow: SimTime,
    /// Each node's free resources at the shadow time, minus the blocked job's reservation. Unlimited on nodes that it can't use.
    pub(super) spare: Vec<Resources>,
    /// The resources reserved for the blocked job.
    pub(super) reserved: Vec<(NodeId, Resources)>,
}

impl NodeReservation {
    pub(crate) fn for_head(earliest_start: &EarliestStart<'_>) -> Option<Self> {
        let reserved = earliest_start.choose()?;
        let mut spare: Vec<Resources> = earliest_start.all_usable().collect();
        let closed = |free: &&mut Resources| **free == Resources::default();
        spare.iter_mut().filter(closed).for_each(|free| *free = ANY_AMOUNT);
        let mut constraint = NodeReservation { shadow: earliest_start.at, spare, reserved: Vec::new() };
        reserved.iter().for_each(|(node, amount)| constraint.set_aside(*node, amount));
        Some(NodeReservation { reserved, ..constraint })
    }

    fn set_aside(&mut self, node: NodeId, amount: &Resources) {
        if let Some(spare) = self.spare.get_mut(node.index()).filter(|spare| **spare != ANY_AMOUNT) {
            *spare = spare.minus(amount);
        }
    }

    pub(super) fn allows(&self, placement: &Placement) -> bool {
        let spare = |node: NodeId| self.spare.get(node.index());
        placement
            .0
            .iter()
            .all(|share| spare(share.node).is_some_and(|spare| spare.covers(&share.resources())))
    }

    pub(super) fn take(&mut self, placement: &Placement) {
        placement.0.iter().for_each(|share| self.set_aside(share.node, &share.resources()));
    }

    /// What a job that runs beyond the shadow time may use of each node.
    pub(super) fn cap(&self, job: &Pending, room: &FreeCapacity) -> Vec<Resources> {
        let nodes = (0..).map(NodeId).zip(&self.spare);
        let whole_or_nothing = |(node, spare): (NodeId, &Resources)| match spare.covers(&room.capacity(node))
        {
            true => *spare,
            false => Resources::default(),
        };
        match job.is_exclusive() {
            true => nodes.map(whole_or_nothing).collect(),
            false => self.spare.clone(),
        }
    }
}
