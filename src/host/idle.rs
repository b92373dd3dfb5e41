//! Skips most frames while the page is paused and nothing is happening.
//!
//! Input ends that in the same frame. Anything else, such as a download, is noticed by the frames that still run.
//!
//! Two seconds after its last change, a paused page stops drawing. Unless it is embedded, it then runs only ten frames
//! per second. A function that JavaScript calls must wake it with `request_frames`.

use bevy::ecs::schedule::ScheduleLabel;
use bevy::prelude::*;
use bevy_window::WindowEvent;

use crate::driver::Simulation;
use crate::driver::capture::Capture;
use crate::platform::frames::take_requested_frame;
use crate::platform::runtime::advance_clock;
use crate::state::display::CurrentSurroundings;
use crate::state::modes::LinkState;
use crate::state::redraw::RedrawState;

/// An idle page runs a frame this often.
const POLL_SECS: f64 = 0.1;
/// Runs in every animation frame, in place of [`Main`].
#[derive(ScheduleLabel, Clone, Debug, PartialEq, Eq, Hash)]
struct AnimationFrame;

pub(crate) fn plugin(app: &mut App) {
    app.add_systems(AnimationFrame, run_or_skip);
    app.main_mut().update_schedule = Some(AnimationFrame.intern());
}

fn run_or_skip(world: &mut World, mut last_run: Local<f64>) {
    let now = world.resource::<Time<Real>>().elapsed_secs_f64();
    let is_requested = take_requested_frame();
    if is_requested || now - *last_run >= POLL_SECS || !is_idle(world) {
        *last_run = now;
        world.run_schedule(Main);
    } else {
        // Otherwise the next frame would seem long, and playback would start with a jump.
        advance_clock(world);
    }
}

fn is_idle(world: &World) -> bool {
    let simulation = world.resource::<Simulation>();
    world.resource::<RedrawState>().is_settled
        && world.resource::<Messages<WindowEvent>>().is_empty()
        && simulation.playback.goal().is_none()
        && !simulation.imports.is_busy()
        && *world.resource::<State<LinkState>>() == LinkState::Idle
        && !world.contains_resource::<Capture>()
        // A host page's requests are polled, and must not wait.
        && !world.resource::<CurrentSurroundings>().0.framed
}
