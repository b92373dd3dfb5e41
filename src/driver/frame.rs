//! Times each frame for the simulation's [`Budget`].

use bevy::prelude::*;
use bevy::time::TimeSystems;

use super::budget::Budget;
use crate::app::Painting;
use crate::platform::clock::Instant;

/// The budget per frame during a seek. While the visitor waits for a seek, getting there matters more than the frame rate.
const SEEK_SECS: f64 = 0.04;

/// What the current frame costs, in seconds.
#[derive(Resource)]
pub(crate) struct FrameCost {
    began: Instant,
    simulation: f64,
    /// The time spent outside the simulation. It is known once the frame has ended.
    page: f64,
    budget: Budget,
}

impl FrameCost {
    pub(crate) fn elapsed_secs(&self) -> f64 {
        self.began.elapsed().as_secs_f64()
    }

    /// How long the simulation may run in this frame.
    pub(super) fn budget(&self, is_seeking: bool) -> f64 {
        self.budget.secs().max(if is_seeking { SEEK_SECS } else { 0.0 })
    }

    /// Adds to how long the simulation ran in this frame.
    pub(super) const fn simulated(&mut self, secs: f64) {
        self.simulation += secs;
    }
}

pub(super) fn plugin(app: &mut App) {
    app.insert_resource(FrameCost { began: Instant::now(), simulation: 0.0, page: 0.0, budget: default() });
    app.add_systems(First, begin.after(TimeSystems));
    app.add_systems(Last, end.after(Painting));
}

fn begin(cost: ResMut<FrameCost>, time: Res<Time<Real>>) {
    let cost = cost.into_inner();
    cost.budget.record(time.delta_secs_f64(), cost.page, cost.simulation);
    (cost.began, cost.simulation) = (Instant::now(), 0.0);
}

fn end(mut cost: ResMut<FrameCost>) {
    cost.page = cost.elapsed_secs() - cost.simulation;
}
