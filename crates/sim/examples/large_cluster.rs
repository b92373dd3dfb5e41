//! How fast the world runs 16,384 GPUs of DGX H100, with profiles, failures and the invariant checker.
//!
//! `cargo run --release -p switchyard-sim --example large_cluster [simulated minutes]`
#![allow(clippy::unwrap_used, clippy::print_stdout)]

use std::time::Instant;

use switchyard_fabric::{Hardware, Profiles};
use switchyard_model::{Reliability, SimDuration, SimTime};
use switchyard_sim::{Scenario, WorkloadSource, World};
use switchyard_workload::{Generator, LoadScale, Recipe};

fn main() {
    let minutes: u64 = std::env::args().nth(1).map_or(120, |minutes| minutes.parse().unwrap());
    let mut reliability = Reliability::default();
    reliability.failure_rate = Reliability::RSC1_RATE;
    reliability.checkpoint = Some(SimDuration::from_secs(1_800));
    // The default cluster's jobs, arriving 64 times as fast for 64 times as many nodes.
    let mut jobs = Recipe::new(Generator::Yard, 20_000, 5).generate(None).unwrap();
    LoadScale::Times(64.0).apply(&mut jobs, 0).unwrap();
    let workload = WorkloadSource::Trace { file: "yard".into(), as_is: true };
    let scenario = Scenario { workload, ..Scenario::yard(5) };
    let scenario = scenario.with_hardware(Hardware::preset("dgx-h100").unwrap(), 2_048).unwrap();
    let scenario = scenario.with_profiles(Profiles::mixed()).with_reliability(reliability);
    let (mut world, _) = World::from_scenario(&scenario, Some(jobs)).unwrap();
    // The page opens at 00:10.
    world.run_until(SimTime::from_secs(600), u64::MAX);
    let (start, steps, passes) = (Instant::now(), world.steps(), world.passes());
    world.run_until(world.now() + SimDuration::from_secs(60 * minutes), u64::MAX);
    let tens_of_seconds = 6.0 * minutes as f64;
    println!(
        "{:.2} ms, {:.0} events and {:.1} passes per 10 simulated seconds; {} GPUs busy, {:?}, {} violations",
        start.elapsed().as_secs_f64() * 1e3 / tens_of_seconds,
        (world.steps() - steps) as f64 / tens_of_seconds,
        (world.passes() - passes) as f64 / tens_of_seconds,
        world.busy_units(),
        world.counts(),
        world.violations().len(),
    );
}
