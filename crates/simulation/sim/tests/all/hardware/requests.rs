//! Submitting a job with options, changing its priority, and reserving nodes.

use serde_json::{Value, json};
use switchyard_fabric::Profile;
use switchyard_model::JobId;
use switchyard_sim::{Command, JobState, World};

use crate::hardware::{apply, nodes_of, record, world_at};
use crate::harness::{assert_sound, pass};

fn idle(hardware: &str, nodes: u32, policy: &str) -> World {
    world_at(
        10,
        json!({"hardware": hardware, "nodes": nodes, "policy": policy, "timing": {"snapshot_entries": 4}}),
    )
}

fn submit(world: &mut World, mut job: Value) -> Result<(), String> {
    (job["runs"], job["limit"]) = (json!("5 min"), json!("10 min"));
    let result = apply(world, json!({"submit_job": job}));
    pass(world, 5);
    result.map_err(|error| error.to_string())
}

#[test]
fn a_job_gets_its_share_its_profile_and_its_segments() {
    let mut world = idle("gb200-nvl72", 36, "slurm-block");
    submit(&mut world, json!({"nodes": 8})).unwrap();
    submit(&mut world, json!({"nodes": 12})).unwrap();
    submit(&mut world, json!({"nodes": 8, "gpus": 2, "segment": 2, "profile": "moe"})).unwrap();
    let (job, node) = (record(&world, 3), world.fleet().nodes()[0].capacity);
    assert_eq!((job.state, &*job.spec.user), (JobState::Running, "visitor"));
    assert_eq!((job.placement.total().gpus, job.placement.total().cpus), (16, node.cpus * 4));
    assert_eq!(world.fabric().unwrap().profile(JobId(3)), Some(Profile::MIXTURE_OF_EXPERTS));
    let command = &world.interventions()[2].command;
    assert_eq!(serde_json::from_value::<Command>(json!(command)).unwrap(), *command);
}

#[test]
fn a_job_that_can_never_run_is_refused() {
    let mut world = idle("dgx-h100", 4, "easy-machine");
    for (job, expected) in [
        (json!({"nodes": 5}), "1 to 4 nodes"),
        (json!({"nodes": 1, "gpus": 9}), "Can never run"),
        (json!({"tasks": 33, "gpus": 1}), "Can never run"),
        (json!({"tasks": 4_000_000_000_u32, "gpus": 1}), "Can never run"),
        (json!({"nodes": 1, "gpu_model": "t4"}), "Can never run"),
        (json!({"nodes": 1, "reservation": "none"}), "none"),
        (json!({"nodes": 1, "qos": "gold"}), "does not exist"),
    ] {
        let refusal = submit(&mut world, job).unwrap_err();
        assert!(refusal.contains(expected), "{refusal}");
    }
    assert!(world.jobs().is_empty());
}

#[test]
fn a_job_with_a_higher_priority_starts_first() {
    let raise = json!({"order": {"set_nice": {"job": 3, "nice": -1_000_000}}});
    let queue = |policy| {
        let mut world = idle("dgx-h100", 1, policy);
        (0..3).for_each(|_| submit(&mut world, json!({"nodes": 1})).unwrap());
        world
    };
    assert!(
        apply(&mut queue("fcfs"), raise.clone()).unwrap_err().to_string().contains("does not use priorities")
    );
    let mut world = queue("seed-lab");
    apply(&mut world, raise).unwrap();
    pass(&mut world, 400);
    assert_eq!([2, 3].map(|job| record(&world, job).state), [JobState::Pending, JobState::Running]);
    assert_sound(&world);
}

#[test]
fn a_reservation_holds_across_a_failover_until_it_is_deleted() {
    let mut world = idle("dgx-h100", 3, "easy-machine");
    let create = |name| json!({"create_reservation": {"name": name, "start": 0, "end": "1 h", "nodes": ["n1"], "users": ["visitor"]}});
    apply(&mut world, create("demo")).unwrap();
    assert!(apply(&mut world, create("other")).unwrap_err().to_string().contains("already in reservation"));
    submit(&mut world, json!({"nodes": 1, "reservation": "demo"})).unwrap();
    assert_eq!(nodes_of(&world, 1), [1]);
    let delete = json!({"delete_reservation": "demo"});
    assert!(apply(&mut world, delete.clone()).unwrap_err().to_string().contains("in use by job 1"));
    let leader = world.leader().unwrap().0.id();
    world.apply(Command::CrashReplica(leader)).unwrap();
    submit(&mut world, json!({"nodes": 3})).unwrap();
    world.apply(Command::RestartReplica(leader)).unwrap();
    pass(&mut world, 400);
    assert_eq!(record(&world, 2).state, JobState::Pending);
    assert!(world.replicas().iter().all(|replica| replica.cluster_state() == Some(world.cluster_state())));
    apply(&mut world, delete).unwrap();
    pass(&mut world, 5);
    assert_eq!((record(&world, 2).state, world.site().reservations.len()), (JobState::Running, 0));
    assert_sound(&world);
}
