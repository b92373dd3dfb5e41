//! Finds everything that is broken, for Repair all.

use switchyard_model::NodeId;
use switchyard_sim::faults::Phase;
use switchyard_sim::{Command, World};

use super::is_partitioned;
use crate::intent_error::IntentError;
use crate::operations::{Failure, resume_drained};

/// One command for each thing that is broken. Power comes first, because nothing boots without it.
pub fn repairs(world: &World) -> Vec<Command> {
    let mut all: Vec<Command> = world.dark_feeds().iter().copied().map(Command::RestoreFeed).collect();
    let down = (0..).map(NodeId).zip(world.agents()).filter(|(_, agent)| !agent.is_up());
    all.extend(down.map(|(node, _)| Command::RestartNode(node)));
    for replica in world.voters() {
        all.extend((!replica.disk().faults().is_empty()).then_some(Command::MendDisk(replica.id())));
        all.extend((!replica.is_up()).then_some(Command::RestartReplica(replica.id())));
    }
    let faults = world.interventions().iter().filter_map(|one| one.command.fault());
    for repair in faults
        .filter(|(fault, _)| world.visible_faults().has(fault))
        .filter_map(|(fault, _)| fault.command(Phase::End))
    {
        if !all.contains(&repair) {
            all.push(repair);
        }
    }
    all.extend(is_partitioned(world).then_some(Command::Heal));
    all
}

/// The repairs without those that an earlier one makes unnecessary.
pub(super) fn repair_all(world: &World) -> Result<Vec<Command>, IntentError> {
    let mut trial = world.clone();
    let mut needed = if Failure::Metrics.is_active(world) { resume_drained(world) } else { Vec::new() };
    needed.extend(repairs(world));
    // This also clears slow links and held messages.
    needed.push(Command::Heal);
    needed.retain(|repair| trial.apply(repair.clone()).is_ok());
    if needed.is_empty() { Err(IntentError::NothingToRepair) } else { Ok(needed) }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use switchyard_model::{RackId, ReplicaId};
    use switchyard_sim::faults::FaultKind;
    use switchyard_sim::{DiskFault, Endpoint};

    use super::*;
    use crate::resolve::{Act, Action, IntentContext};
    use crate::testing::{job, pass, world};

    #[test]
    fn restoring_the_metrics_resumes_the_nodes_that_the_reaper_drained() {
        let mut world = world(1, vec![job(1, "a", 0, 20_000, 1)], 10);
        let is_drained = |world: &World| world.cluster_state().nodes()[0].drained;
        Failure::Metrics.toggle(&world).into_iter().for_each(|fault| world.apply(fault).unwrap());
        pass(&mut world, 6_600);
        assert!(is_drained(&world));
        repair_all(&world).unwrap().into_iter().for_each(|repair| world.apply(repair).unwrap());
        pass(&mut world, 300);
        assert!(!is_drained(&world));
    }

    #[test]
    fn a_button_can_start_any_fault_and_repair_all_ends_it() {
        let healthy = world(4, vec![job(1, "a", 0, 600, 4)], 10);
        for &kind in
            FaultKind::CATALOG.iter().filter(|kind| !kind.is_hardware() && **kind != FaultKind::GpuOffBus)
        {
            let (mut world, act) = (healthy.clone(), Act::Inject { kind, prefers_serving: false });
            let Ok(Action::Apply(commands)) = act.resolve(&IntentContext { world: &world, selection: &[] })
            else {
                unreachable!("{kind:?}")
            };
            let (fault, _) = commands[0].fault().unwrap();
            world.apply(commands[0].clone()).unwrap();
            assert!(fault.kind == kind && world.visible_faults().has(&fault), "{kind:?}");
            repair_all(&world).unwrap().into_iter().for_each(|repair| world.apply(repair).unwrap());
            assert!(!world.visible_faults().has(&fault), "{kind:?}");
        }
    }

    #[test]
    fn one_action_repairs_every_kind_of_fault() {
        let mut world = world(4, vec![job(1, "a", 100, 600, 4)], 10);
        for fault in [
            Command::CrashNode(NodeId(3)),
            Command::CrashReplica(ReplicaId(1)),
            Command::BreakDisk { replica: ReplicaId(2), fault: DiskFault::Full },
            Command::Pause(Endpoint::Node(NodeId(2))),
            Command::Partition([Endpoint::Node(NodeId(1))].into()),
            Command::FailLeaf(RackId(1)),
            Command::FailFeed(0),
            Command::MakeStorageReadOnly,
        ] {
            world.apply(fault).unwrap();
        }
        repair_all(&world).unwrap().into_iter().for_each(|repair| world.apply(repair).unwrap());
        assert_eq!(repair_all(&world), Err(IntentError::NothingToRepair));
        pass(&mut world, 200);
        assert_eq!(world.busy_units(), 32);
    }
}
