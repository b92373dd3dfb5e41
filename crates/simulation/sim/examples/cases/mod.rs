//! Benchmark cases for native and WebAssembly builds: replays and world runs that need no input files.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use switchyard_model::{Fleet, FleetSpec, Job, Resources, SimTime};
use switchyard_scheduler::{Policy, ReplayOptions, replay};
use switchyard_sim::{Scenario, WorkloadSource, World};
use switchyard_workload::generate::{Poisson, seed_lab};

/// A benchmark case.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Case {
    /// The policy's name, or the world.
    pub(crate) what: &'static str,
    /// The workload in words.
    pub(crate) workload: &'static str,
}

/// All cases, by number.
pub(crate) const CASES: [Case; 8] = [
    Case { what: "fcfs", workload: STEADY },
    Case { what: "easy", workload: STEADY },
    Case { what: "easy-machine", workload: STEADY },
    Case { what: "conservative", workload: STEADY },
    Case { what: "conservative-replan", workload: STEADY },
    Case { what: "seed-lab", workload: LAB },
    Case { what: WORLD, workload: "4 hours without jobs" },
    Case { what: WORLD, workload: FLOWING },
];

const STEADY: &str = "28,000 jobs on 128 processors at 75% load";
const LAB: &str = "4,000 jobs on 128 nodes";
const WORLD: &str = "5 replicas and 64 nodes";
const FLOWING: &str = "4 hours with 800 jobs, checking invariants";

/// A case after its untimed setup.
pub(crate) enum Prepared {
    Replay(Arc<Fleet>, Vec<Job>, Box<Policy>),
    World(Box<World>),
}

pub(crate) fn prepare(case: Case) -> Prepared {
    if case.what == WORLD {
        return Prepared::World(Box::new(world(case.workload == FLOWING)));
    }
    let policy = Box::new(Policy::named(case.what).unwrap());
    let (fleet, jobs) = if case.workload == LAB {
        let node = Resources { cpus: 8, gpus: 2, memory_mib: 0 };
        (FleetSpec::uniform("lab", 128, node), seed_lab(4_000, 5, 11.25))
    } else {
        let poisson = Poisson { load: 0.75, ..Poisson::on(128) };
        (FleetSpec::processors(128), poisson.jobs(28_000, 1))
    };
    Prepared::Replay(Arc::new(fleet.build().unwrap()), jobs, policy)
}

fn world(flowing: bool) -> World {
    let node = Resources { cpus: 64, gpus: 8, memory_mib: 1 << 20 };
    let jobs = if flowing { 800 } else { 1 };
    let scenario = Scenario {
        fleet: Some(FleetSpec::uniform("speed", 64, node)),
        workload: WorkloadSource::Generate { name: "yard".into(), jobs, seed: 5 },
        ..Scenario::yard(5)
    };
    let (mut world, _) = World::from_scenario(&scenario, None).unwrap();
    if !flowing {
        world.stop_checking();
    }
    world
}

impl Prepared {
    /// Runs the case and returns a checksum, which keeps the work from being optimized away and lets builds
    /// be compared. It is the sum of all start times in microseconds, or the digest, modulo 2^32.
    pub(crate) fn run(&self) -> u32 {
        match self {
            Self::Replay(fleet, jobs, policy) => {
                let run = replay(Arc::clone(fleet), jobs, policy, ReplayOptions::default()).unwrap();
                run.spans.iter().fold(0, |sum, span| sum.wrapping_add(span.start.as_micros() as u32))
            }
            Self::World(world) => {
                let mut world = world.clone();
                world.run_until(SimTime::from_secs(4 * 3_600), u64::MAX);
                world.digest().0 as u32
            }
        }
    }
}
