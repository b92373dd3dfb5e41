//! GPU faults: how they are detected, what happens to their jobs, and how they are repaired.

use std::sync::Arc;

use crate::harness::{assert_sound, job, pass, scenario, world};
use switchyard_model::{GpuFault, GpuSet, Job, JobId, JobSpec, NodeId, Outcome, Resources, Shape};
use switchyard_sim::{Cause, Command, Endpoint, Event, Evidence, Intervention, JobState, Scenario, World};

/// A job of some GPUs of one node.
fn small(id: u64, submit: u64, runtime: u64, gpus: u32) -> Job {
    let whole = job(id, submit, runtime, 2 * runtime, 1);
    let per_node = Resources { cpus: 1, gpus, memory_mib: 0 };
    let spec = JobSpec { shape: Shape::Nodes { nodes: 1, per_node }, ..JobSpec::clone(&whole.spec) };
    Job { spec: Arc::new(spec), ..whole }
}

const N0: NodeId = NodeId(0);

fn breaks(world: &mut World, gpu: u32, fault: GpuFault) {
    world.apply(Command::BreakGpu { node: N0, gpu, fault }).unwrap();
}

fn state(world: &World, job: u64) -> (JobState, u32) {
    let record = world.cluster_state().job(JobId(job)).unwrap();
    (record.state, record.attempt)
}

fn gpus(world: &World, job: u64) -> GpuSet {
    world.cluster_state().job(JobId(job)).unwrap().placement.0[0].gpus
}

#[test]
fn a_memory_error_kills_one_job_and_the_gpu_is_unused_until_reset() {
    let jobs = vec![small(1, 5, 100, 2), small(2, 5, 100, 3), small(3, 40, 30, 6), small(4, 41, 5, 1)];
    let mut world = world(1, 3, 1, jobs);
    pass(&mut world, 20);
    assert_eq!((gpus(&world, 1), gpus(&world, 2)), (GpuSet(0b11), GpuSet(0b1_1100)));
    breaks(&mut world, 1, GpuFault::MemoryError);
    assert_eq!(world.cluster_state().gpu_faults(N0).all(), GpuSet(0), "nobody has told the control plane");
    pass(&mut world, 1);
    assert_eq!(world.cluster_state().gpu_faults(N0).of(1), Some(GpuFault::MemoryError));
    assert_eq!((state(&world, 1), state(&world, 2)), ((JobState::Running, 2), (JobState::Running, 1)));
    assert_eq!(gpus(&world, 1), GpuSet(0b10_0001));
    let evidence = Evidence::DeadGpu { slot: 1, fault: GpuFault::MemoryError };
    let cause = Cause::Lost { node: N0, evidence };
    let requeued = Event::JobRequeued { job: JobId(1), attempt: 1, cause };
    assert!(world.events().iter().any(|record| record.event == requeued), "{:?}", world.events());
    pass(&mut world, 130);
    assert_eq!(state(&world, 3).0, JobState::Finished(Outcome::Completed));
    assert!(!gpus(&world, 3).contains(1) && !gpus(&world, 4).contains(1));
    world.apply(Command::ResetGpu { node: N0, gpu: 1 }).unwrap();
    pass(&mut world, 1);
    assert!(world.cluster_state().gpu_faults(N0).is_empty() && world.is_done());
    assert_sound(&world);
}

#[test]
fn a_job_that_needs_the_broken_gpu_waits_and_says_so_also_under_the_next_leader() {
    let mut world = world(2, 3, 2, vec![job(1, 30, 10, 20, 2), job(2, 31, 10, 20, 1)]);
    pass(&mut world, 20);
    breaks(&mut world, 7, GpuFault::OffBus);
    let waits = |world: &World| {
        let plan = world.plan().unwrap();
        let waiting = plan.waiting.iter().find(|waiting| waiting.job == JobId(1)).unwrap();
        (waiting.reason.to_string(), waiting.expected)
    };
    let said = "Needs 2 nodes; 1 GPU is broken.".to_owned();
    pass(&mut world, 15);
    assert_eq!(waits(&world), (said.clone(), None), "nobody knows when that will be");
    pass(&mut world, 15);
    assert_eq!(state(&world, 2).0, JobState::Finished(Outcome::Completed), "it stands in nobody's way");
    let leader = world.leader().unwrap().0.id();
    world.apply(Command::CrashReplica(leader)).unwrap();
    pass(&mut world, 40);
    assert_eq!(waits(&world).0, said);
    let refused = world.apply(Command::ResetGpu { node: N0, gpu: 7 }).unwrap_err();
    insta::assert_snapshot!(refused.to_string(), @"This GPU has fallen off the bus; restart its node to recover it.");
    world.apply(Command::CrashNode(N0)).unwrap();
    world.apply(Command::RestartNode(N0)).unwrap();
    pass(&mut world, 60);
    assert!(world.is_done() && world.cluster_state().gpu_faults(N0).is_empty());
    assert_sound(&world);
}

#[test]
fn a_silent_node_reports_its_losses_when_it_reconnects() {
    let mut world = world(3, 3, 2, vec![small(1, 5, 200, 1)]);
    pass(&mut world, 20);
    world.apply(Command::Partition([Endpoint::Node(N0)].into())).unwrap();
    breaks(&mut world, 0, GpuFault::MemoryError);
    pass(&mut world, 5);
    assert_eq!(world.agents()[0].running().count(), 0, "the process is dead, whoever knows");
    assert_eq!(
        (state(&world, 1), world.cluster_state().gpu_faults(N0).all()),
        ((JobState::Running, 1), GpuSet(0))
    );
    world.apply(Command::Heal).unwrap();
    pass(&mut world, 15);
    assert_eq!(
        (state(&world, 1), world.cluster_state().gpu_faults(N0).all()),
        ((JobState::Running, 2), GpuSet(1))
    );
    pass(&mut world, 300);
    assert!(world.is_done());
    assert_sound(&world);
}

#[test]
fn a_resumed_agent_reports_killed_parts_even_if_the_gpu_was_reset() {
    let mut world = world(4, 3, 1, vec![small(1, 5, 200, 1)]);
    pass(&mut world, 20);
    world.apply(Command::Pause(Endpoint::Node(N0))).unwrap();
    breaks(&mut world, 0, GpuFault::MemoryError);
    world.apply(Command::ResetGpu { node: N0, gpu: 0 }).unwrap();
    pass(&mut world, 3);
    assert_eq!((state(&world, 1), world.agents()[0].running().count()), ((JobState::Running, 1), 0));
    world.apply(Command::Resume(Endpoint::Node(N0))).unwrap();
    pass(&mut world, 1);
    assert_eq!((state(&world, 1), gpus(&world, 1)), ((JobState::Running, 2), GpuSet(1)));
    pass(&mut world, 300);
    assert!(world.is_done());
    assert_sound(&world);
}

#[test]
fn invalid_gpu_commands_are_rejected_with_a_message() {
    let mut world = world(5, 3, 1, Vec::new());
    pass(&mut world, 10);
    let fault = GpuFault::MemoryError;
    let refused = |world: &mut World, command| world.apply(command).unwrap_err().to_string();
    let breaks = |gpu| Command::BreakGpu { node: N0, gpu, fault };
    let reset = Command::ResetGpu { node: N0, gpu: 2 };
    insta::assert_snapshot!(refused(&mut world, breaks(8)), @"Node n1 has no GPU 8; it has 8, numbered from 0.");
    insta::assert_snapshot!(refused(&mut world, reset.clone()), @"This GPU is healthy and does not need a reset.");
    world.apply(breaks(2)).unwrap();
    insta::assert_snapshot!(refused(&mut world, breaks(2)), @"This GPU already has a memory error.");
    world.apply(Command::CrashNode(N0)).unwrap();
    let down = "Node n1 is down; restart it first.";
    assert_eq!((refused(&mut world, reset), refused(&mut world, breaks(3))), (down.into(), down.into()));
    insta::assert_snapshot!(refused(&mut world, Command::ResetGpu { node: NodeId(4), gpu: 0 }), @"Node index 4 is out of range; the number of nodes is 1.");
}

#[test]
fn a_gpu_fault_can_be_written_in_a_scenario_and_survives_a_snapshot() {
    let text = r#"{"at": "20 s", "do": {"break_gpu": {"node": "n0", "gpu": 5, "fault": "memory_error"}}}"#;
    let intervention: Intervention = serde_json::from_str(text).unwrap();
    let back = r#"{"at": "80 s", "do": {"reset_gpu": {"node": "n0", "gpu": 5}}}"#;
    let run = |interventions: Vec<Intervention>| {
        let mut scenario = Scenario { interventions, ..scenario(6, 3, 2) };
        scenario.timing.snapshot_entries = 2;
        let fleet = scenario.fleet.clone().unwrap().build().unwrap();
        let jobs = (1..8).map(|id| small(id, 8 * id, 10, 7)).collect();
        let mut world = World::new(&scenario, fleet, jobs).unwrap();
        pass(&mut world, 60);
        for replica in (0..3).map(switchyard_model::ReplicaId) {
            world.apply(Command::CrashReplica(replica)).unwrap();
            world.apply(Command::RestartReplica(replica)).unwrap();
            pass(&mut world, 15);
        }
        world
    };
    let world = run(vec![intervention.clone()]);
    for replica in world.replicas() {
        assert_eq!(replica.cluster_state().unwrap().gpu_faults(N0).of(5), Some(GpuFault::MemoryError));
    }
    assert_sound(&world);
    let reset = run(vec![intervention, serde_json::from_str(back).unwrap()]);
    assert!(reset.cluster_state().gpu_faults(N0).is_empty());
    assert_ne!(world.digest(), reset.digest());
    assert_sound(&reset);
}
