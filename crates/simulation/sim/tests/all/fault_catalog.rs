//! Every entry of the fault catalog can be started, recognized and repaired.

use std::collections::BTreeSet;

use crate::harness::{assert_sound, job, pass, world};
use switchyard_model::{JobId, NodeId, RackId, ReplicaId};
use switchyard_sim::faults::{Fault, FaultKind, Phase, Scope, When};
use switchyard_sim::{Command, CommandError};

fn example(kind: FaultKind) -> Fault {
    let mut fault = Fault::on(kind, NodeId(1), 3, JobId(1), "a");
    match kind.scope() {
        Scope::Replica | Scope::Host => fault.replica = Some(ReplicaId(2)),
        Scope::Rack => fault.rack = Some(RackId(0)),
        Scope::Feed => fault.feed = Some(0),
        _ => {}
    }
    fault
}

#[test]
fn every_fault_is_active_from_its_start_to_its_repair() {
    let mut healthy = world(1, 3, 2, vec![job(1, 0, 600, 900, 2)]);
    pass(&mut healthy, 20);
    for &kind in FaultKind::CATALOG.iter().filter(|kind| !kind.is_hardware()) {
        let (mut world, fault) = (healthy.clone(), example(kind));
        assert!(!fault.is_active(&world), "{kind:?}");
        for phase in [Phase::Begin, Phase::End] {
            let Some(command) = fault.command(phase) else {
                assert_eq!((kind, phase), (FaultKind::GpuOffBus, Phase::End));
                continue;
            };
            assert_eq!(command.fault(), Some((fault.clone(), phase)));
            assert_eq!(world.apply(command.clone()), Ok(()), "{command:?}");
            assert_eq!(fault.is_active(&world), phase == Phase::Begin, "{command:?}");
            assert!(world.apply(command.clone()).is_err(), "{command:?} was accepted twice");
            pass(&mut world, 5);
        }
        assert_sound(&world);
    }
}

#[test]
fn words_and_names_are_unique() {
    let distinct =
        |text: fn(&FaultKind) -> &str| FaultKind::CATALOG.iter().map(text).collect::<BTreeSet<_>>().len();
    assert_eq!(distinct(|kind| kind.word()), FaultKind::CATALOG.len());
    assert_eq!(distinct(|kind| kind.entry().name), FaultKind::CATALOG.len());
}

#[test]
fn a_fault_with_its_own_command_cannot_be_injected() {
    let refused = world(1, 3, 2, vec![]).apply(Command::Inject(example(FaultKind::NodeDown)));
    assert_eq!(refused, Err(CommandError::FaultTarget(FaultKind::NodeDown)));
    assert!(serde_json::from_str::<Fault>(r#"{"fault": "crash_node", "node": "n1"}"#).is_err());
    assert_eq!(Command::Heal.fault(), None);
}

#[test]
fn log_lines_repeat_while_the_fault_lasts() {
    let times = |when: When, until| when.times(130, until).collect::<Vec<_>>();
    assert_eq!(times(When::Once, 130), [130]);
    assert_eq!(times(When::Repeated(5, 60), 255), [255, 195, 135]);
    assert_eq!(times(When::Repeated(5, 60), 134), [0; 0]);
    assert_eq!(times(When::EveryMinute, 299), [240, 180]);
}
