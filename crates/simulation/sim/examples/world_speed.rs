//! How many events a second the world processes: 5 replicas, 64 nodes, jobs flowing.
//!
//! `cargo run --release -p switchyard-sim --example world_speed [simulated hours]`
#![allow(clippy::disallowed_methods, clippy::disallowed_types)]
#![allow(clippy::unwrap_used, clippy::print_stdout)]

use std::time::Instant;

use switchyard_model::{FleetSpec, Resources, SimTime};
use switchyard_sim::{Scenario, WorkloadSource, World};

fn main() {
    let hours: u64 = std::env::args().nth(1).map_or(24, |hours| hours.parse().unwrap());
    let fleet = FleetSpec::uniform("speed", 64, Resources { cpus: 64, gpus: 8, memory_mib: 1 << 20 });
    let flowing = 200 * hours as u32;
    for (name, jobs, watched) in [
        ("idle", 0, false),
        ("jobs flowing", flowing, false),
        ("jobs flowing, invariants watched", flowing, true),
    ] {
        let workload = WorkloadSource::Generate { name: "yard".into(), jobs: jobs.max(1), seed: 5 };
        let scenario = Scenario { fleet: Some(fleet.clone()), workload, ..Scenario::yard(5) };
        let (mut world, _) = World::from_scenario(&scenario, None).unwrap();
        if !watched {
            world.stop_checking();
        }
        let start = Instant::now();
        world.run_until(SimTime::from_secs(3_600 * hours), u64::MAX);
        let took = start.elapsed().as_secs_f64();
        println!(
            "{name}: {} events in {took:.2} s, {:.2} million a second, {:.1} ms for a simulated hour; {} jobs ended",
            world.steps(),
            world.steps() as f64 / took / 1e6,
            took * 1e3 / hours as f64,
            world.counts().finished,
        );
    }
}
