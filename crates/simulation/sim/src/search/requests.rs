//! Draws an operator's requests that come in quick succession, or together with a fault.

use std::sync::Arc;

use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use switchyard_model::{AdvanceReservation, GpuFault, NodeId, SimDuration, Stream};

use crate::cluster_state::Order;
use crate::command::Command;
use crate::world::World;

/// Preempted jobs resume with saved work under the first, and the others make reservations for them.
const POLICIES: [&str; 3] = ["srtf", "easy-machine", "conservative-machine"];

/// Draws commands to apply at once, so that each arrives while the one before it is uncommitted.
pub(super) fn draw(world: &World, may_switch: bool, chance: &mut Stream) -> Option<Vec<Command>> {
    let job = world.jobs().choose(chance)?.spec.id;
    let node = NodeId(chance.random_range(0..world.agents().len() as u32));
    let fault = Command::BreakGpu { node, gpu: 0, fault: GpuFault::MemoryError };
    Some(match chance.random_range(0..12) {
        0 => [Order::Hold(job), Order::Release(job)].map(Command::Order).into(),
        1 => [Order::Drain(node), Order::Resume(node)].map(Command::Order).into(),
        2 => {
            let start = world.now() + SimDuration::from_secs(40 * 86_400);
            let reservation = AdvanceReservation {
                name: format!("at {}", world.now().as_micros()).into(),
                start,
                end: start + SimDuration::from_secs(86_400),
                nodes: vec![node],
                users: Vec::new(),
                accounts: Vec::new(),
            };
            vec![Command::CreateReservation(Box::new(reservation))]
        }
        3 | 4 if !world.queues().teams.is_empty() => {
            let mut queues = Arc::clone(world.queues());
            let teams = &mut Arc::make_mut(&mut queues).teams;
            let index = chance.random_range(0..teams.len());
            (teams[index].quota, teams[index].borrow) = (teams[index].quota / 2, Some(0));
            vec![Command::SetQueues(queues)]
        }
        5 | 6 => vec![fault],
        7 | 8 if may_switch => vec![Command::SetPolicy((*POLICIES.choose(chance)?).into())],
        _ => return None,
    })
}

/// The holds and drains that the operator hasn't asked to undo. A lost undo isn't made up for, so its job never finishes.
#[derive(Default)]
pub(super) struct Outstanding {
    undone: Vec<Order>,
}

impl Outstanding {
    /// Applies a command, which the world refuses if it isn't possible now.
    pub(super) fn apply(&mut self, world: &mut World, command: Command) {
        match command {
            Command::Order(Order::Hold(job)) => self.undone.retain(|order| *order != Order::Release(job)),
            Command::Order(Order::Drain(node)) => self.undone.retain(|order| *order != Order::Resume(node)),
            Command::Order(order @ (Order::Release(_) | Order::Resume(_))) => self.undone.push(order),
            _ => {}
        }
        drop(world.apply(command));
    }

    /// For a run in which daemons or hardware faults also hold jobs and drain nodes.
    pub(super) fn include_all(&mut self) {
        self.undone.clear();
    }

    pub(super) fn undos(&self, world: &World) -> Vec<Command> {
        let resume = world.fleet().nodes().iter().map(|node| Order::Resume(node.id));
        let release = world.jobs().iter().map(|job| Order::Release(job.spec.id));
        resume.chain(release).filter(|order| !self.undone.contains(order)).map(Command::Order).collect()
    }
}
