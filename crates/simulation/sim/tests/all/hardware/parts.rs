//! What the faults of parts do to jobs.

use serde_json::{Value, json};
use switchyard_fabric::{Health, Part};
use switchyard_model::{FailureCause, GpuFault, JobId, NodeId, Outcome};
use switchyard_sim::faults::{Fault, FaultKind, Phase};
use switchyard_sim::{CommandError, JobState, World};

use crate::hardware::{apply, nodes_of, record, world_at};
use crate::harness::{assert_sound, pass};

/// A data-parallel job of 1,000 s that has run for 100 s.
fn training(hardware: &str, nodes: u32, job_nodes: u32) -> World {
    let job = json!({"nodes": job_nodes, "runs": "1000 s", "limit": "1000 s", "profile": "data-parallel"});
    world_at(100, json!({"hardware": hardware, "nodes": nodes, "instant": true, "workload": {"jobs": [job]}}))
}

fn nvswitch(node: &str) -> Value {
    json!({"fault": "nvswitch_failed", "node": node, "nvswitch": 2})
}

fn logs(world: &World, node: u32) -> String {
    world.fault_logs(NodeId(node)).map(|(_, _, text)| text + "\n").collect()
}

#[test]
fn every_part_can_fail_and_be_repaired() {
    let (healthy, node) = (training("dgx-h100", 64, 4), NodeId(1));
    let parts = [
        Part::Gpu(node, 3),
        Part::NvSwitch(node, 3),
        Part::NvLink(node, 3),
        Part::Nic(node, 3),
        Part::Leaf(3),
        Part::Spine(3),
    ];
    let faults = parts.map(|part| FaultKind::for_part(part).iter().map(move |kind| (*kind, part)));
    let faults: Vec<_> = faults.into_iter().flatten().collect();
    assert_eq!(faults.iter().map(|(kind, _)| *kind).collect::<Vec<_>>(), FaultKind::HARDWARE);
    for (kind, part) in faults {
        let (mut world, fault) = (healthy.clone(), Fault::on_part(kind, part));
        assert_eq!(fault.part(), Some(part));
        assert_eq!(kind.entry().assumed, part.rule(kind.entry().health.unwrap()).assumed, "{kind:?}");
        assert_eq!(serde_json::from_value::<Fault>(json!(fault)).unwrap(), fault);
        let begin = fault.command(Phase::Begin).unwrap();
        assert_eq!(crate::harness::world(1, 3, 2, vec![]).apply(begin), Err(CommandError::NoHardware(kind)));
        for (phase, health) in [(Phase::Begin, kind.entry().health.unwrap()), (Phase::End, Health::Healthy)] {
            let command = fault.command(phase).unwrap();
            world.apply(command.clone()).unwrap();
            assert_eq!(world.fabric().unwrap().health(part), health);
            assert_eq!(world.visible_faults().has(&fault), phase == Phase::Begin);
            assert!(world.apply(command).is_err(), "{kind:?} was accepted twice");
            pass(&mut world, 5);
        }
        assert_eq!(logs(&world, 1).is_empty(), kind == FaultKind::SpineFailed, "{kind:?}");
        assert!(!logs(&world, 1).contains('{'), "{}", logs(&world, 1));
        assert_sound(&world);
    }
}

#[test]
fn a_failed_nvswitch_aborts_the_job_and_keeps_the_node_empty_until_its_repair() {
    let mut world = training("dgx-h100", 5, 4);
    apply(&mut world, json!({"inject": nvswitch("n1")})).unwrap();
    pass(&mut world, 1);
    assert_eq!((record(&world, 1).attempt, nodes_of(&world, 1)), (2, vec![0, 2, 3, 4]));
    assert!(
        logs(&world, 1).contains("nvswitch2: SXid (PCI:0000:82:00.0): 12020, Fatal")
            && logs(&world, 1).contains("): 45,")
    );
    assert_eq!(logs(&world, 0), "");
    assert_eq!(world.goodput().unwrap().tally.causes, [(FailureCause::NvLink, 1)].into());
    apply(&mut world, json!({"submit": {"nodes": 1, "runs": "1 min", "limit": "1 min"}})).unwrap();
    for command in [json!({"crash_node": "n1"}), json!({"restart_node": "n1"})] {
        apply(&mut world, command).unwrap();
    }
    // Not a multiple of the heartbeat interval: a heartbeat sent in the instant of the repair could overtake the news.
    pass(&mut world, 62);
    assert_eq!(record(&world, 2).state, JobState::Pending, "a reboot repairs nothing");
    assert_eq!(world.cluster_state().gpu_faults(NodeId(1)).with(GpuFault::Unavailable).len(), 8);
    let reset = apply(&mut world, json!({"reset_gpu": {"node": "n1", "gpu": 0}}));
    assert_eq!(reset, Err(CommandError::GpuIsUnavailable));
    apply(&mut world, json!({"repair": nvswitch("n1")})).unwrap();
    pass(&mut world, 1);
    assert_eq!(nodes_of(&world, 2), [1]);
    assert_sound(&world);
}

#[test]
fn any_node_names_the_nvswitch_of_its_nvl72_rack() {
    let mut world = training("gb200-nvl72", 36, 2);
    apply(&mut world, json!({"inject": nvswitch("n17")})).unwrap();
    assert_eq!(apply(&mut world, json!({"inject": nvswitch("n3")})), Err(CommandError::FaultStands));
    pass(&mut world, 1);
    assert_eq!(nodes_of(&world, 1), [18, 19]);
    assert!(!logs(&world, 5).contains("SXid"), "a compute tray has no NVSwitch driver");
    assert!(
        logs(&world, 5).contains("): 149, NETIR_LINK_EVT Fatal XC0 i0 Link 02")
            && !logs(&world, 5).contains("): 45,"),
        "no job ran there"
    );
    apply(&mut world, json!({"repair": nvswitch("n3")})).unwrap();
    assert!(world.agents().iter().all(|agent| agent.gpus().is_empty()));
    assert_sound(&world);
}

/// With one NIC at a quarter of its speed, the step of this job grows from 0.507 s to 0.599 s.
#[test]
fn a_slow_nic_delays_the_job_without_using_up_its_limit() {
    let mut world = training("dgx-h100", 4, 4);
    apply(&mut world, json!({"inject": {"fault": "nic_slow", "node": "n2", "nic": 5}})).unwrap();
    let expected = world.progress_strip(JobId(1)).unwrap().stretches.last().unwrap().until;
    pass(&mut world, 1_200);
    let job = record(&world, 1);
    assert_eq!((job.state, job.ended_at), (JobState::Finished(Outcome::Completed), expected));
    assert!((job.ended_at.as_secs_f64() - (100.0 + 900.0 * 0.599 / 0.507)).abs() < 2.0, "{}", job.ended_at);
}

#[test]
fn a_part_with_two_faults_has_the_worse_one() {
    let (mut world, nic) = (training("dgx-h100", 4, 4), Part::Nic(NodeId(0), 0));
    let [failed, slow] = [FaultKind::NicFailed, FaultKind::NicSlow].map(|kind| Fault::on_part(kind, nic));
    let steps = [
        (&failed, Phase::Begin, Health::Failed),
        (&slow, Phase::Begin, Health::Failed),
        (&failed, Phase::End, Health::Degraded(25)),
    ];
    for (fault, phase, health) in steps {
        world.apply(fault.command(phase).unwrap()).unwrap();
        assert_eq!(world.fabric().unwrap().health(nic), health);
    }
}

#[test]
fn a_part_that_does_not_exist_is_refused() {
    let mut world = training("pcie", 2, 1);
    let refusal = apply(&mut world, json!({"inject": nvswitch("n0")})).unwrap_err().to_string();
    assert!(refusal.contains("doesn't exist on this hardware"), "{refusal}");
    let refusal = apply(&mut world, json!({"inject": {"fault": "nic_slow", "node": "n0"}}));
    assert_eq!(refusal, Err(CommandError::FaultTarget(FaultKind::NicSlow)));
    assert!(world.all_faults().active().is_empty());
}

#[test]
fn a_fault_after_a_job_has_ended_unreported_costs_it_nothing() {
    let useful = |faults: &[Value]| {
        let job = json!({"nodes": 1, "runs": "100 s", "limit": "1000 s", "profile": "data-parallel"});
        let mut world = world_at(
            90,
            json!({"hardware": "dgx-h100", "nodes": 2, "timing": {"lease_micros": 300_000_000}, "workload": {"jobs": [job]}}),
        );
        apply(&mut world, json!({"partition": ["n0"]})).unwrap();
        for command in faults.iter().chain([&json!("heal")]) {
            pass(&mut world, 60 / faults.len().max(1) as u64);
            apply(&mut world, command.clone()).unwrap();
        }
        pass(&mut world, 60);
        assert_eq!(record(&world, 1).state, JobState::Finished(Outcome::Completed));
        world.goodput().unwrap().time().useful
    };
    assert_eq!(useful(&[json!({"inject": nvswitch("n0")}), json!({"repair": nvswitch("n0")})]), useful(&[]));
}
