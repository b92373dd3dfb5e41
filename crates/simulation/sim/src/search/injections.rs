//! Draws faults from the [catalog](crate::faults) and switches daemons, in addition to the faults of a plan.

use rand::RngExt as _;
use switchyard_model::{NodeId, Stream};

use crate::command::Command;
use crate::faults::{Fault, FaultKind};
use crate::operations::{Daemon, Mode};
use crate::world::World;

/// Draws a fault, a repair or a daemon setting. The world may refuse it.
pub(super) fn draw(world: &World, chance: &mut Stream) -> Option<Command> {
    let mut below = |count: usize| chance.random_range(0..count.max(1) as u32) as usize;
    let active = world.all_faults().active();
    Some(match below(6) {
        0 => Command::Repair(active.get(below(active.len()))?.fault.clone()),
        1 => Command::SetDaemon { daemon: Daemon::ALL[below(3)], mode: Mode::ALL[below(3)] },
        _ => {
            let (kind, job) = (
                FaultKind::ALL[below(FaultKind::ALL.len())],
                &world.jobs().get(below(world.jobs().len()))?.spec,
            );
            let node = NodeId(below(world.agents().len()) as u32);
            Command::Inject(Fault::on(kind, node, below(8) as u32, job.id, &job.account))
        }
    })
}

/// The commands that repair all active faults and turn off all daemons.
pub(super) fn repairs(world: &World) -> Vec<Command> {
    let off = Daemon::ALL.map(|daemon| Command::SetDaemon { daemon, mode: Mode::Off });
    world
        .all_faults()
        .active()
        .iter()
        .map(|outage| Command::Repair(outage.fault.clone()))
        .chain(off)
        .collect()
}
