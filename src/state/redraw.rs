//! Whether this frame draws anything. Any system may ask for that, and `output/redraw.rs` decides.

use bevy::prelude::*;

/// What this frame draws.
#[derive(Resource, Default)]
pub(crate) struct RedrawState {
    /// Whether to redraw the scene and the panels.
    pub(crate) picture: bool,
    /// Whether the panels are laid out again.
    pub(crate) panels: bool,
    /// Frames since the last layout.
    pub(crate) stale: u32,
    /// The time of the last layout, in seconds since the start of the page.
    pub(crate) laid_out: f64,
    pub(crate) is_woken: bool,
    /// Whether the browser has reported another layout, which the panels have to follow in this frame.
    pub(crate) is_rearranged: bool,
    /// Whether nothing had changed for a while as of the last frame, so that every animation has ended.
    pub(crate) is_settled: bool,
    /// When something last changed, in seconds since the start of the page.
    pub(crate) changed: f64,
    /// The time of the last input.
    pub(crate) touched: f64,
    /// When the camera or the replicas last moved.
    pub(crate) moved: f64,
    /// Whether time is passing or the camera is moving.
    pub(crate) is_moving: bool,
}

impl RedrawState {
    /// There was input that neither the window nor egui has seen.
    pub(crate) fn touch(&mut self, time: &Time<Real>) {
        self.touched = time.elapsed_secs_f64();
    }

    /// Something on the page has changed in this frame.
    pub(crate) fn wake(&mut self) {
        self.is_woken = true;
    }
}
/// Whether there is anything new to draw.
pub(crate) fn is_awake(redraw: Res<RedrawState>) -> bool {
    redraw.picture
}
