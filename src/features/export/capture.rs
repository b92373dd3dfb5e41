//! Draws the frames of an exported picture or clip, one at a time, as `web/shell/studio/` asks for them.
//!
//! The app's clock moves by a fixed step for each frame and stands still in between, so a slow machine draws the same frames.

use std::cell::RefCell;
use std::time::Duration;
use switchyard_cluster3d::shapes::ReducedMotion;
use switchyard_controls::location::{Location, Navigate};

use bevy::prelude::*;
use bevy::time::{TimeSystems, TimeUpdateStrategy};
use serde::Deserialize;
use switchyard_actions::thing::Thing;
use switchyard_sim::Command as Action;
use switchyard_view::embed::Controls;

use crate::app::Painting;
use crate::driver::Simulation;
use crate::driver::capture::{Capture, SETTLING_FRAMES, Settings};
use crate::features::baseline::Baseline;
use crate::platform::browser::{Browser, Command};
use crate::platform::frames::request_frames;
use crate::state::display::CurrentSurroundings;
use crate::state::messages::MovedOn;
use crate::state::page::{Navigator, Page};
use crate::state::redraw::RedrawState;

/// The app's clock first jumps to a multiple of this, so that whatever blinks starts in the same phase.
const CLOCK_GRID_SECS: u64 = 600;
/// A clip of a broken part starts inside its node, and pulls back after this long.
const CLOSE_UP: Duration = Duration::from_secs(3);

thread_local! {
    static INBOX: RefCell<Vec<Request>> = const { RefCell::new(Vec::new()) };
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Request {
    Start(Settings),
    Frame,
    Stop,
}

/// Takes a [`Request`] as JSON.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[allow(unreachable_pub, reason = "exported to JavaScript")]
pub fn switchyard_studio(json: &str) {
    request_frames();
    let request = serde_json::from_str(json);
    debug_assert!(request.is_ok(), "{json}");
    INBOX.with_borrow_mut(|inbox| inbox.extend(request));
}

pub(super) fn plugin(app: &mut App) {
    app.add_systems(First, (receive, step.run_if(resource_exists::<Capture>)).chain().before(TimeSystems));
    app.add_systems(Last, hand_over.after(Painting).run_if(resource_exists::<Capture>));
}

fn receive(world: &mut World) {
    for request in INBOX.take() {
        match request {
            Request::Start(settings) => start(world, settings),
            Request::Frame => match world.get_resource_mut::<Capture>() {
                Some(mut capture) => capture.is_frame_wanted = true,
                None => debug_assert!(false, "a frame was requested before the start"),
            },
            Request::Stop => stop(world),
        }
    }
}

fn start(world: &mut World, settings: Settings) {
    let mut simulation = world.resource_mut::<Simulation>();
    let (run, clip) = (simulation.run_id, if settings.frame_ms > 0 { simulation.begin_clip() } else { None });
    let mut page = world.resource_mut::<Page>();
    let (location, options) = (Location::clone(&page), std::mem::take(&mut page.options));
    let bare = match clip.as_ref().map(|clip| &clip.action.command) {
        None => location.bare(location.open_node(), location.selection()),
        Some(Action::Inject(fault)) => {
            location.bare(fault.part().and_then(|part| Thing::of_part(part).node()), &[])
        }
        Some(_) => location.bare(None, &[]),
    };
    world.navigate(Navigate::Swap(Box::new(bare)));
    world.write_message(MovedOn);
    world.insert_resource(Capture {
        settings,
        frames: 0,
        is_frame_wanted: false,
        is_waiting: true,
        clip,
        has_acted: false,
        run,
        location,
        options,
    });
}

fn stop(world: &mut World) {
    let Some(capture) = world.remove_resource::<Capture>() else { return };
    // A link or a host page may have replaced the run.
    if world.resource::<Simulation>().run_id == capture.run {
        world.navigate(Navigate::Swap(Box::new(capture.location)));
        world.resource_mut::<Page>().options = capture.options;
        if let Some(clip) = capture.clip {
            world.resource_mut::<Simulation>().end_clip(clip);
        }
    }
    let around = world.resource::<CurrentSurroundings>().0;
    world.resource_mut::<Page>().options.controls = around.controls;
    world.resource_mut::<ReducedMotion>().0 = around.reduced_motion;
    world.insert_resource(TimeUpdateStrategy::Automatic);
    world.resource_mut::<RedrawState>().wake();
}

fn step(
    mut capture: ResMut<Capture>,
    (baseline, time, mut clock): (Res<Baseline>, Res<Time<Real>>, ResMut<TimeUpdateStrategy>),
    (mut simulation, mut page, mut reduced): (ResMut<Simulation>, ResMut<Page>, ResMut<ReducedMotion>),
    (mut moved_on, mut commands): (MessageWriter<MovedOn>, Commands),
) {
    // Captions quote the baseline, so it must not lag behind.
    capture.is_waiting = !capture.is_frame_wanted || baseline.is_busy();
    let (frame, is_settling) = (Duration::from_millis(capture.settings.frame_ms), capture.is_settling());
    *clock = TimeUpdateStrategy::ManualDuration(match capture.is_waiting {
        true => Duration::ZERO,
        false if capture.frames == 0 => {
            let start = (time.elapsed().as_secs() + 1).next_multiple_of(CLOCK_GRID_SECS);
            Duration::from_secs(start).saturating_sub(time.elapsed())
        }
        false if is_settling => Duration::from_secs(1),
        false => frame,
    });
    (page.options.controls, reduced.0) = (Controls::None, is_settling);
    if capture.is_waiting || is_settling || capture.clip.is_none() {
        return;
    }
    if capture.frames == SETTLING_FRAMES {
        simulation.playback.set_playing(true);
    } else if !simulation.playback.is_playing() && !std::mem::replace(&mut capture.has_acted, true) {
        simulation.play_consequences();
        moved_on.write(MovedOn);
    }
    if page.open_node().is_some() && frame * (capture.frames - SETTLING_FRAMES) >= CLOSE_UP {
        commands.navigate(Navigate::Swap(Box::new(page.bare(None, &[]))));
    }
}

fn hand_over(mut capture: ResMut<Capture>, browser: Res<Browser>) {
    if capture.is_waiting {
        return;
    }
    capture.frames += 1;
    if capture.frames > SETTLING_FRAMES {
        capture.is_frame_wanted = false;
        browser.run(Command::FrameDrawn);
    }
}
