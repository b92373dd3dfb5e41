//! What watching the invariants costs on this machine: now and then a copy of the run goes on for a moment with the checks,
//! and another one without them.

use bevy::platform::time::Instant;
use bevy::prelude::*;

use super::Simulation;

/// How often it is measured.
const EVERY_SECS: f32 = 20.0;
/// Events of each copy in one turn, and turns. They alternate, and the fastest counts: the others were disturbed, or the copy
/// took leave of what it shares with the run.
const EVENTS: u64 = 1_500;
const TURNS: u32 = 2;

/// The part of the simulation's time that the checks take, from 0 to 1; nothing until it was measured.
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
    if now < *next || !simulation.playback.playing {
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
    // Browsers tell the time coarsely: a single measurement says little.
    total.iter_mut().zip(took).for_each(|(total, took)| *total = *total * 0.9 + took);
    if total[0] > 0.0 {
        cost.0 = Some((1.0 - total[1] / total[0]).clamp(0.0, 1.0));
    }
}
