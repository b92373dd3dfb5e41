//! What an app tells the scene in each frame, apart from its state.

use bevy::prelude::*;

use crate::staging::Shot;

/// At a higher speed than this, single frames are impossible to follow.
pub const FAST: f64 = 600.0;

#[derive(Resource, Clone, Copy, Default)]
pub struct Cues {
    /// The size of the canvas, in logical pixels.
    pub canvas: Vec2,
    pub shot: Shot,
    /// Changes when another run starts, which ends the animations of the last one.
    pub run: u64,
    /// Simulated seconds per second, or `None` while paused.
    pub pace: Option<f64>,
    /// Whether time is skipping to another moment.
    pub is_jumping: bool,
}

/// Whether so many jobs start and end per second that nobody can follow a single one.
pub fn is_hectic(racks: usize, pace: f64) -> bool {
    racks > 16 && pace >= FAST / 2.0
}
