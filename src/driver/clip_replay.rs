//! Plays the last action again for a clip, on a copy of the run.

use switchyard_actions::timeline::Timeline;
use switchyard_model::SimTime;
use switchyard_sim::Intervention;

use super::{Playback, Simulation};

/// A clip plays at the visitor's speed, within these bounds.
const SPEEDS: (f64, f64) = (30.0, 600.0);
/// A clip begins this many seconds of play before the action.
const LEAD_IN_SECS: f64 = 1.0;

/// Holds the visitor's own run while a clip replays the last action.
pub(crate) struct ClipReplay {
    pub(crate) action: Intervention,
    time: Timeline,
    playback: Playback,
}

impl Simulation {
    /// Pauses shortly before the last action. Once it plays, time stops again at that action.
    pub(crate) fn begin_clip(&mut self) -> Option<ClipReplay> {
        let action = self.world().interventions().last()?.clone();
        let speed = self.playback.speed().clamp(SPEEDS.0, SPEEDS.1);
        let start =
            SimTime::from_micros(action.at.as_micros().saturating_sub((LEAD_IN_SECS * speed * 1e6) as u64));
        let copy = Timeline::new(self.timeline.history().again(start));
        let (time, playback) =
            (std::mem::replace(&mut self.timeline, copy), std::mem::take(&mut self.playback));
        self.playback.set_speed(speed);
        self.playback.pause();
        self.playback.set_stop(Some(action.at));
        // A clip plays on after the run's last job.
        self.playback.mark_ended();
        self.scene_builder.forget_traffic();
        Some(ClipReplay { action, time, playback })
    }

    /// Goes on at the pace that the action had when the visitor took it.
    pub(crate) fn play_consequences(&mut self) {
        self.playback.set_playing(true);
        if !self.slow_down() {
            self.playback.pace_the_lease(self.timeline.world());
        }
    }

    pub(crate) fn end_clip(&mut self, clip: ClipReplay) {
        (self.timeline, self.playback) = (clip.time, clip.playback);
    }
}
