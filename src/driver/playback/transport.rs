//! Carries out the commands that control playback.

use bevy::prelude::*;
use switchyard_actions::pace;
use switchyard_actions::timeline::BOUNDS;
use switchyard_controls::page_command::PlaybackCommand;
use switchyard_model::{SimDuration, SimTime};

use super::Seek;
use super::advance::run_to;
use crate::driver::Simulation;
use crate::state::messages::{Notice, TimeJump};

pub(crate) fn control_playback(world: &mut World, command: PlaybackCommand) {
    let simulation = world.resource_mut::<Simulation>().into_inner();
    let (mut jump, mut notice) = (None, None);
    // A user's seek or pause cancels the host's seek.
    let ends_goal = if command == PlaybackCommand::PlayPause {
        matches!(simulation.playback.seek, Some(Seek::Jump(_)))
    } else {
        matches!(command, PlaybackCommand::Seek { .. } | PlaybackCommand::RunTo(_) | PlaybackCommand::GoLive)
    };
    if ends_goal {
        simulation.playback.cancel_goal();
    }
    let Simulation { playback, timeline, .. } = simulation;
    #[deny(clippy::wildcard_enum_match_arm)]
    match command {
        PlaybackCommand::PlayPause => playback.is_playing ^= true,
        PlaybackCommand::Play => playback.is_playing = true,
        PlaybackCommand::Pause => playback.is_playing = false,
        PlaybackCommand::SetSpeed(speed) => match pace::checked(speed) {
            Ok(speed) => playback.request_speed(speed, true),
            Err(error) => notice = Some(error.to_string()),
        },
        PlaybackCommand::Faster => playback.request_speed(pace::faster(playback.speed), true),
        PlaybackCommand::Slower => playback.request_speed(pace::slower(playback.speed), true),
        PlaybackCommand::BoundHistory { mb } => timeline.set_bound(mb.clamp(BOUNDS[0], BOUNDS[1])),
        PlaybackCommand::GoToBusiest => simulation.go_to_busiest(),
        PlaybackCommand::RunTo(condition) => {
            (notice, jump) = (run_to(simulation, condition), Some(TimeJump::RunTo));
        }
        PlaybackCommand::Seek { secs } => {
            // Round so that a time survives a round trip through seconds.
            let at = SimTime::from_micros((secs.max(0.0) * 1e6).round() as u64);
            if timeline.is_slow_to_seek(at) {
                playback.resume_normally();
                playback.seek = Some(Seek::Scrub(at));
            } else {
                timeline.seek(at);
                playback.seek = None;
            }
            (playback.has_ended, jump) = (false, Some(TimeJump::Seek));
        }
        PlaybackCommand::GoTo { secs } => {
            simulation.go_to(SimTime::ZERO + SimDuration::from_secs_f64(secs).unwrap_or_default());
            jump = Some(TimeJump::Seek);
        }
        PlaybackCommand::GoLive => {
            timeline.go_live();
            jump = Some(TimeJump::Seek);
        }
        PlaybackCommand::SwitchBranch(branch) => {
            timeline.switch_to(branch);
            jump = Some(TimeJump::SwitchBranch);
        }
    }
    world.write_message_batch(jump);
    world.write_message_batch(notice.map(Notice));
}

impl Simulation {
    /// Completes a slow seek at once, because the next command has to apply at its target.
    pub(crate) fn finish_seek(&mut self) {
        if let Some(Seek::Scrub(at)) = self.playback.seek {
            self.playback.seek = None;
            self.timeline.seek(at);
        }
    }
}
