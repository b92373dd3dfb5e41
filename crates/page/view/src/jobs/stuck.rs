//! Why a job that counts as running makes no progress, and how to repair that.

use switchyard_actions::quorum::{electable, reaches};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::node_name;
use switchyard_controls::intent::Intent;
use switchyard_model::{JobId, NodeId};
use switchyard_sim::{Endpoint, Stall, StallCause, World};

use crate::inspector::{Act, act};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stuck {
    Down(NodeId),
    Unreachable(NodeId),
    LostProcess(NodeId),
    Fault,
}

impl Stuck {
    pub(crate) fn of_job(world: &World, job: JobId) -> Option<Self> {
        Self::of(world, world.stalls().find(|stall| stall.job == job)?)
    }

    /// A job that is restarting, or that is being stopped on purpose, isn't stuck.
    pub(super) fn of(world: &World, stall: Stall) -> Option<Self> {
        let record = world.cluster_state().job(stall.job)?;
        let missing = match stall.cause {
            StallCause::Node(node) => node,
            StallCause::Fault => return Some(Stuck::Fault),
            _ => return None,
        };
        // Just before a requeue, the healthy nodes have stopped their processes too, so `missing` may be one of them.
        let is_down = |node: &NodeId| world.agents().get(node.index()).is_some_and(|agent| !agent.is_up());
        let deciders = electable(world);
        let is_cut_off = |node: &NodeId| !reaches(world, Endpoint::Node(*node), &deciders);
        (record.placement.nodes().find(is_down).map(Stuck::Down))
            .or_else(|| record.placement.nodes().find(is_cut_off).map(Stuck::Unreachable))
            .or(record.stop.is_none().then_some(Stuck::LostProcess(missing)))
    }

    /// The node whose lease the scheduler is waiting for.
    pub(crate) const fn silent_node(self) -> Option<NodeId> {
        match self {
            Stuck::Down(node) | Stuck::Unreachable(node) => Some(node),
            Stuck::LostProcess(_) | Stuck::Fault => None,
        }
    }

    /// A clause that can follow "because".
    pub(crate) fn reason(self, world: &World) -> String {
        let name = |node| node_name(world.fleet(), node);
        match self {
            Stuck::Down(node) => format!("node {} is down", name(node)),
            Stuck::Unreachable(node) => format!("node {} can't reach a leader", name(node)),
            Stuck::LostProcess(node) => format!("it has no process on {}", name(node)),
            Stuck::Fault => "a fault has halted it".to_owned(),
        }
    }

    pub(crate) fn repair(self, world: &World) -> Option<Act> {
        match self {
            Stuck::Down(node) => {
                let label = format!("Repair {}", node_name(world.fleet(), node));
                Some(act(Intent::Restart(Thing::Node(node)), &label))
            }
            Stuck::Unreachable(_) | Stuck::Fault => Some(act(Intent::RepairAll, "Repair all faults")),
            Stuck::LostProcess(_) => None,
        }
    }
}
