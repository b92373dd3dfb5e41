//! Small worlds for this crate's tests.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use switchyard_model::{
    FleetSpec, Job, JobConstraints, JobId, JobSpec, PerMille, Resources, Shape, SimDuration, SimTime, Truth,
};
use switchyard_sim::{Environment, Scenario, WorkloadSource, World};

/// A job of `nodes` whole nodes that runs as long as its limit, in seconds.
pub fn job(id: u64, account: &str, submit: u64, limit: u64, nodes: u32) -> Job {
    Job {
        spec: Arc::new(JobSpec {
            id: JobId(id),
            user: "kaya".into(),
            account: account.into(),
            submit: SimTime::from_secs(submit),
            limit: SimDuration::from_secs(limit),
            shape: Shape::Nodes { nodes, per_node: Resources { cpus: 8, gpus: 8, memory_mib: 0 } },
            qos: PerMille(0),
            terms: JobConstraints::default(),
        }),
        truth: Truth::new(SimDuration::from_secs(limit)),
    }
}

/// Five replicas and `nodes` nodes of 8 CPUs and 8 GPUs, two to a rack, after `secs` seconds.
pub fn world(nodes: u32, jobs: Vec<Job>, secs: u64) -> World {
    let mut fleet = FleetSpec::uniform("test", nodes, Resources { cpus: 8, gpus: 8, memory_mib: 0 });
    fleet.classes[0].nodes_per_rack = 2;
    let mut world = World::new(&scenario(), fleet.build().unwrap(), jobs).unwrap();
    pass(&mut world, secs);
    world
}

/// A scenario with five replicas and EASY backfill. The test supplies the jobs.
pub fn scenario() -> Scenario {
    Scenario {
        name: "test".into(),
        fleet: None,
        workload: WorkloadSource::Trace { file: "none".into(), as_is: false },
        ..Scenario::yard(3)
    }
}

/// A cluster from a snapshot taken at `at` seconds, a minute later.
pub fn snapshot_world(at: u64) -> World {
    let initial = switchyard_model::InitialState {
        at: SimTime::from_secs(at),
        ..switchyard_model::InitialState::default()
    };
    let environment = Environment { initial: Some(Arc::new(initial)), ..Environment::default() };
    let fleet = FleetSpec::uniform("test", 2, Resources { cpus: 8, gpus: 8, memory_mib: 0 });
    let scenario = Scenario { environment, ..scenario() };
    let mut world = World::new(&scenario, fleet.build().unwrap(), vec![job(1, "a", 5, 600, 1)]).unwrap();
    pass(&mut world, 60);
    world
}

/// Lets time pass.
pub fn pass(world: &mut World, secs: u64) {
    let until = world.now() + SimDuration::from_secs(secs);
    world.run_until(until, u64::MAX);
}
