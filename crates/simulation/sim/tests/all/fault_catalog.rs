//! Every entry of the fault catalog can be started, recognized and repaired.

use std::collections::BTreeSet;

use crate::harness::{assert_sound, job, pass, world};
use switchyard_model::{JobId, NodeId, RackId, ReplicaId};
use switchyard_sim::faults::{Fault, FaultKind, Phase, Scope, Silence, Target, When};
use switchyard_sim::{Command, CommandError, Endpoint, Intervention};

fn example(kind: FaultKind) -> Fault {
    let target = match kind.scope() {
        Scope::Replica | Scope::Host => Target::Replica(ReplicaId(2)),
        Scope::Rack => Target::Rack(RackId(0)),
        Scope::Feed => Target::Feed(0),
        _ => return Fault::on(kind, NodeId(1), 3, JobId(1), "a"),
    };
    Fault { kind, target }
}

#[test]
fn every_fault_is_active_from_its_start_to_its_repair() {
    let mut healthy = world(1, 3, 2, vec![job(1, 0, 600, 900, 2)]);
    pass(&mut healthy, 20);
    for &kind in FaultKind::CATALOG.iter().filter(|kind| !kind.is_hardware()) {
        let (mut world, fault) = (healthy.clone(), example(kind));
        assert!(!world.visible_faults().has(&fault), "{kind:?}");
        for phase in [Phase::Begin, Phase::End] {
            let Some(command) = fault.command(phase) else {
                assert_eq!((kind, phase), (FaultKind::GpuOffBus, Phase::End));
                continue;
            };
            assert_eq!(command.fault(), Some((fault.clone(), phase)));
            assert_eq!(world.apply(command.clone()), Ok(()), "{command:?}");
            assert_eq!(world.visible_faults().has(&fault), phase == Phase::Begin, "{command:?}");
            assert!(world.apply(command.clone()).is_err(), "{command:?} was accepted twice");
            pass(&mut world, 5);
        }
        assert_sound(&world);
    }
}

#[test]
fn a_fault_silences_exactly_the_hosts_that_stop_answering() {
    let healthy = world(1, 3, 2, vec![job(1, 0, 600, 900, 2)]);
    for &kind in FaultKind::CATALOG.iter().filter(|kind| !kind.is_hardware()) {
        let (mut world, command) = (healthy.clone(), example(kind).command(Phase::Begin).unwrap());
        world.apply(command.clone()).unwrap();
        let is_up = |host: &Endpoint| match *host {
            Endpoint::Replica(id) => world.replicas()[id.index()].is_up(),
            _ => world.agents()[host.node().unwrap().index()].is_up(),
        };
        let silent =
            world.hosts().filter(|host| !is_up(host) || world.network().is_cut(*host, Endpoint::Login));
        assert_eq!(command.silenced(&world), silent.collect(), "{kind:?}");
        assert_eq!(
            command.silence() == Some(Silence::Killed),
            !world.hosts().all(|host| is_up(&host)),
            "{kind:?}"
        );
        assert_eq!(command.repair(), example(kind).command(Phase::End));
        assert_eq!(Command::Heal.repairs(&command), kind == FaultKind::LeafDown);
    }
}

#[test]
fn no_hidden_fault_is_visible() {
    for &kind in FaultKind::CATALOG.iter().filter(|kind| !kind.is_hardware()) {
        let (mut world, fault) = (world(1, 3, 2, vec![job(1, 0, 600, 900, 2)]), example(kind));
        world.hide(&[Intervention { at: world.now(), command: fault.command(Phase::Begin).unwrap() }]);
        pass(&mut world, 20);
        let visible = world.visible_faults();
        assert!(!visible.has(&fault) && visible.active().is_empty() && !visible.has_any_begun(), "{kind:?}");
        assert_eq!(world.all_faults().has(&fault), FaultKind::ALL.contains(&kind), "{kind:?}");
    }
}

#[test]
fn a_stored_fault_has_one_target_and_is_written_as_it_was_read() {
    for kind in FaultKind::injectable() {
        let text = serde_json::to_string(&example(kind)).unwrap();
        assert_eq!(serde_json::from_str::<Fault>(&text).unwrap(), example(kind));
    }
    let text = serde_json::to_string(&example(FaultKind::NicSlow)).unwrap();
    assert_eq!(text, r#"{"fault":"nic_slow","node":"n1","nic":3}"#);
    let error = serde_json::from_str::<Fault>(r#"{"fault": "job_hung", "job": 1, "spine": 2}"#).unwrap_err();
    assert!(error.to_string().contains("The fault job_hung takes a job."), "{error}");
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
