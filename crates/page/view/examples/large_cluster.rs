//! What the page's run on 16,384 GPUs of DGX H100 costs: simulating it, and building its scene.
//!
//! `cargo run --release -p switchyard-view --example large_cluster [simulated minutes]`
#![allow(clippy::disallowed_methods, clippy::disallowed_types)]
#![allow(clippy::unwrap_used, clippy::print_stdout)]

use std::hint::black_box;
use std::time::Instant;

use switchyard_model::SimDuration;
use switchyard_runs::cluster_builder::PlanFiles;
use switchyard_runs::run_source::RunSource;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_sim::sizes::FIRST_MOMENT;
use switchyard_view::scene_builder::SceneBuilder;

const SCENES: u32 = 1_000;

fn main() {
    let minutes: u64 = std::env::args().nth(1).map_or(600, |minutes| minutes.parse().unwrap());
    let mut plan = ClusterPlan::small_cluster();
    plan.spec.nodes = Some(2_048);
    let mut world = RunSource::planned(&plan, &PlanFiles::default()).unwrap().world().unwrap();
    world.run_until(FIRST_MOMENT, u64::MAX);

    let (start, steps, passes) = (Instant::now(), world.steps(), world.passes());
    world.run_until(world.now() + SimDuration::from_secs(60 * minutes), u64::MAX);
    // At 600 times real time, a frame covers ten simulated seconds.
    let frames = 6.0 * minutes as f64;
    println!(
        "{:.2} ms, {:.0} events and {:.1} passes per 10 simulated seconds; {:?}",
        start.elapsed().as_secs_f64() * 1e3 / frames,
        (world.steps() - steps) as f64 / frames,
        (world.passes() - passes) as f64 / frames,
        world.counts(),
    );

    let (mut builder, start) = (SceneBuilder::new(world.jobs()), Instant::now());
    (0..SCENES).for_each(|_| drop(black_box(builder.scene(&world, false))));
    println!("{:.2} ms per scene", start.elapsed().as_secs_f64() * 1e3 / f64::from(SCENES));
}
