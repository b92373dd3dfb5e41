//! Scene state for the storage and accounting services.

use switchyard_actions::fault_display;
use switchyard_actions::thing::Thing;
use switchyard_sim::World;

use crate::scene_state::{Service, ServiceKind, ServiceState};

/// The backlog of records at which the accounting pipe is drawn full.
const FULL_PIPE: f32 = 32.0;

fn has_fault(world: &World, thing: Thing) -> bool {
    world.visible_faults().active().iter().any(|outage| fault_display::thing_of(&outage.fault) == Some(thing))
}

/// The states of the storage and accounting services, in that order.
pub fn services(world: &World) -> Vec<Service> {
    let storage = match fault_display::storage_looks_read_only(world) {
        _ if has_fault(world, Thing::Storage) => ServiceState::Frozen,
        true => ServiceState::ReadOnly,
        false => ServiceState::Up,
    };
    let accounting = match world.accounting() {
        _ if world.has_hidden_faults() => ServiceState::Up,
        accounting if accounting.is_down() => ServiceState::Down,
        accounting if accounting.is_frozen() || has_fault(world, Thing::Accounting) => ServiceState::Frozen,
        _ => ServiceState::Up,
    };
    let queue = (world.accounting_queue() as f32 / FULL_PIPE).min(1.0);
    vec![
        Service { kind: ServiceKind::Storage, state: storage, queue: 0.0 },
        Service { kind: ServiceKind::Accounting, state: accounting, queue },
    ]
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use switchyard_actions::testing::{job, pass, world};
    use switchyard_sim::Command;

    #[test]
    fn the_pipe_fills_while_the_database_is_frozen() {
        let mut world = world(4, (1..=4).map(|id| job(id, "a", 10, 5, 1)).collect(), 8);
        world.apply(Command::FreezeDatabase).unwrap();
        pass(&mut world, 20);
        let frozen = Service { kind: ServiceKind::Accounting, state: ServiceState::Frozen, queue: 0.25 };
        assert_eq!(services(&world)[1], frozen, "four starts and four ends of 32");
        world.apply(Command::CrashAccounting).unwrap();
        assert_eq!(services(&world)[1].state, ServiceState::Down, "nobody sees the database behind it");
        assert_eq!(services(&world)[0].state, ServiceState::Up);
    }
}
