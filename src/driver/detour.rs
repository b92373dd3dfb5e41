//! Shows another world for a while, and keeps the visitor's run to return to.

use switchyard_actions::timeline::Timeline;
use switchyard_model::SimTime;
use switchyard_sim::World;

use super::Simulation;

impl Simulation {
    pub(crate) const fn is_on_detour(&self) -> bool {
        self.parked.is_some()
    }

    /// Plays `world` until `end`.
    pub(crate) fn begin_detour(&mut self, world: World, speed: f64, end: SimTime) {
        let time = std::mem::replace(&mut self.timeline, Timeline::new(world));
        self.parked.get_or_insert((time, std::mem::take(&mut self.playback)));
        self.playback.set_speed(speed);
        self.playback.set_end(Some(end));
        self.scene_builder.forget_traffic();
    }

    pub(crate) fn end_detour(&mut self) {
        if let Some(parked) = self.parked.take() {
            (self.timeline, self.playback) = parked;
            self.scene_builder.forget_traffic();
        }
    }
}
