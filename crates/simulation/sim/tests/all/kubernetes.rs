//! The world under Kubernetes: half-started jobs hold GPUs, the log keeps them, and Slurm takes over in the middle of a run.

mod queues;

use crate::harness::{assert_sound, job, pass, scenario};
use switchyard_model::{JobId, NodeId};
use switchyard_scheduler::{Policy, Reason};
use switchyard_sim::{Command, JobState, Order, Scenario, World};

/// Of three nodes job 1 takes two for 600 s, and job 2 needs two.
fn torn() -> World {
    let scenario = Scenario { policy: "kubernetes".into(), ..scenario(1, 3, 3) };
    let jobs = vec![job(1, 10, 600, 700, 2), job(2, 20, 100, 3000, 2), job(3, 30, 50, 60, 1)];
    let mut world = World::new(&scenario, scenario.fleet.clone().unwrap().build().unwrap(), jobs).unwrap();
    pass(&mut world, 120);
    world
}

fn state(world: &World, job: u64) -> JobState {
    world.cluster_state().job(JobId(job)).unwrap().state
}

fn finish(mut world: World) -> World {
    pass(&mut world, 2000);
    assert!(world.is_done());
    assert_sound(&world);
    assert_eq!(world.stranded().units, 0);
    world
}

#[test]
fn a_partially_scheduled_job_strands_gpus() {
    let world = torn();
    assert_eq!((world.busy_units(), world.stranded().units, state(&world, 3)), (16, 8, JobState::Pending));
    let Reason::PodsPending { pods, bound, message, .. } = &world.plan().unwrap().waiting[0].reason else {
        unreachable!()
    };
    assert_eq!((*pods, *bound), (2, 1));
    assert!(
        message
            .as_ref()
            .unwrap()
            .starts_with("0/3 nodes are available: 3 Insufficient cpu, 3 Insufficient nvidia.com/gpu.")
    );
    // From second 20 until job 1 ends at 610.
    assert_eq!((finish(world).stranded().time.as_secs_f64() / 8.0).round() as u32, 590);
}

#[test]
fn the_next_leader_keeps_the_bound_pods() {
    let mut world = torn();
    let before = world.cluster_state().bound_pods(JobId(2)).to_vec();
    world.apply(Command::CrashReplica(world.leader().unwrap().0.id())).unwrap();
    pass(&mut world, 60);
    assert!(world.plan().is_some());
    assert_eq!(world.cluster_state().bound_pods(JobId(2)), before);
    finish(world);
}

#[test]
fn a_pod_on_a_dead_node_is_unbound() {
    let mut world = torn();
    let node: NodeId = world.cluster_state().bound_pods(JobId(2))[0].share.node;
    world.apply(Command::CrashNode(node)).unwrap();
    pass(&mut world, 120);
    assert_eq!(world.stranded().units, 0);
    finish(world);
}

#[test]
fn the_time_of_a_pod_counts_once_when_its_sibling_is_lost() {
    let scenario = Scenario { policy: "kubernetes".into(), ..scenario(1, 3, 4) };
    let jobs = vec![job(1, 10, 600, 700, 2), job(2, 20, 100, 3000, 3)];
    let mut world = World::new(&scenario, scenario.fleet.clone().unwrap().build().unwrap(), jobs).unwrap();
    pass(&mut world, 120);
    let node = world.cluster_state().bound_pods(JobId(2))[0].share.node;
    world.apply(Command::Order(Order::Drain(node))).unwrap();
    pass(&mut world, 100);
    // From second 20 on: one pod for 100 s, the other for 200.
    assert_eq!((world.stranded().units, (world.stranded().time.as_secs_f64() / 8.0).round()), (8, 300.0));
}

#[test]
fn slurm_takes_over_and_backfills() {
    let mut world = torn();
    world.apply(Command::SetPolicy("easy-machine".into())).unwrap();
    pass(&mut world, 5);
    assert_eq!((world.stranded().units, state(&world, 3)), (0, JobState::Running));
    world.apply(Command::SetPolicy("kubernetes-pack".into())).unwrap();
    pass(&mut world, 60);
    assert_eq!(world.stranded().units, 8);
    finish(world);
}

#[test]
fn a_scenario_keeps_its_own_policy_of_that_name() {
    let own = Policy { name: "kubernetes".into(), ..Policy::named("fcfs").unwrap() };
    let scenario = Scenario { policy: "kubernetes".into(), policies: vec![own], ..scenario(1, 3, 3) };
    let world = World::new(&scenario, scenario.fleet.clone().unwrap().build().unwrap(), Vec::new()).unwrap();
    assert!(!world.policy().discipline.is_kubernetes());
    assert_eq!(world.policies().names().filter(|name| *name == "kubernetes").count(), 1);
}
