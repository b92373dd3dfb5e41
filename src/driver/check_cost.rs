//! Measures the cost of invariant checking by periodically running two copies of the world, with and without checks.

use bevy::prelude::*;

use super::Simulation;
use crate::platform::clock::Instant;

/// Seconds between measurements.
const EVERY_SECS: f32 = 20.0;
/// Events per copy in each round. The copies alternate and the fastest round counts, since the others include
/// noise or copy-on-write costs.
const EVENTS: u64 = 1_500;
const TURNS: u32 = 2;

/// The fraction of simulation CPU time spent on checks, or `None` until it is measured.
#[derive(Resource, Default)]
pub(crate) struct CheckCost(pub(crate) Option<f32>);

pub(super) fn measure(
    simulation: Res<Simulation>,
    time: Res<Time<Real>>,
    mut next: Local<f32>,
    mut total: Local<[f32; 2]>,
    mut cost: ResMut<CheckCost>,
) {
    let now = time.elapsed_secs();
    if now < *next || !simulation.playback.is_playing() {
        return;
    }
    *next = now + EVERY_SECS;
    let mut watched = simulation.world().clone();
    let mut alone = watched.clone();
    alone.stop_checking();
    let mut took = [f32::MAX; 2];
    for _ in 0..TURNS {
        for (world, took) in [&mut watched, &mut alone].into_iter().zip(&mut took) {
            let began = Instant::now();
            (0..EVENTS).for_each(|_| world.step());
            *took = took.min(began.elapsed().as_secs_f32());
        }
    }
    // Browser timers are coarse, so smooth over several measurements.
    total.iter_mut().zip(took).for_each(|(total, took)| *total = *total * 0.9 + took);
    if total[0] > 0.0 {
        cost.0 = Some((1.0 - total[1] / total[0]).clamp(0.0, 1.0));
    }
}
