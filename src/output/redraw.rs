//! Skips redraws when nothing changed.

use bevy::prelude::*;
use bevy_window::WindowEvent;
use egui::Event;
use switchyard_cluster3d::camera::Projection;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_view::layout::control::formation;

use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::driver::capture::Capture;
use crate::platform::gui::{EguiInput, EguiPostUpdateSet};
use crate::state::display::{CurrentSurroundings, InputCapture, Observed};
use crate::state::messages::{Interacted, Notice};
use crate::state::redraw::RedrawState;

/// Drawing continues for this many seconds after the last change, so that every animation can finish.
const SETTLES: f64 = 2.0;
/// The panels are laid out in every frame for this many seconds after the last input.
const FOLLOWS: f64 = 0.8;
/// The camera is at rest once it has stood still for this many seconds.
const RESTS: f64 = 0.3;
/// Seconds between panel layouts during playback without input. Their views don't change more often.
const PANELS_EVERY: f64 = 0.1;
/// While an animation keeps calling [`RedrawState::wake`], the panels are laid out once in this many frames.
const WOKEN_PANELS_EVERY: u32 = 3;

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(RedrawState { picture: true, panels: true, ..default() });
    app.add_systems(Update, decide_redraw.after(AppSystems::Draw));
    let sets =
        (EguiPostUpdateSet::EndPass, EguiPostUpdateSet::ProcessOutput, EguiPostUpdateSet::PostProcessOutput);
    app.configure_sets(PostUpdate, sets.run_if(|redraw: Res<RedrawState>| redraw.panels));
}

fn decide_redraw(
    time: Res<Time<Real>>,
    mut window: MessageReader<WindowEvent>,
    mut interactions: MessageReader<Interacted>,
    mut notices: MessageReader<Notice>,
    mut input: Query<&mut EguiInput>,
    (projection, captured, around): (Res<Projection>, Res<InputCapture>, Res<CurrentSurroundings>),
    (scene, capture): (Res<CurrentScene>, Option<Res<Capture>>),
    (simulation, observed): (Res<Simulation>, Res<Observed>),
    mut redraw: ResMut<RedrawState>,
) {
    let now = time.elapsed_secs_f64();
    let touched = window.read().count() + interactions.read().count() + notices.read().count();
    // bevy_egui reports the modifier keys every frame.
    let is_new = |event: &Event| !matches!(event, Event::ModifiersChanged(_));
    if touched > 0 || around.is_changed() || input.iter().flat_map(|input| &input.events).any(is_new) {
        redraw.touched = now;
    }
    let playing = simulation.playback.is_playing();
    // Text that is written on the scene has to keep up with it.
    let is_gliding = || !scene.0.replicas.iter().map(|replica| replica.pose).eq(formation(&scene.0));
    if projection.is_changed() || scene.is_changed() && is_gliding() {
        redraw.moved = now;
    }
    let has_moved = now - redraw.moved < RESTS;
    redraw.is_moving = playing || has_moved;
    // A text field has a cursor that blinks.
    let moves = projection.is_changed() || captured.keyboard;
    let is_rearranged = std::mem::take(&mut redraw.is_rearranged);
    let is_woken = std::mem::take(&mut redraw.is_woken) || is_rearranged;
    if is_woken || observed.is_changed() || playing || moves || scene.is_changed() || redraw.touched >= now {
        redraw.changed = now;
    }
    redraw.is_settled = now - redraw.changed >= SETTLES;
    redraw.picture = !redraw.is_settled && around.0.in_sight;
    redraw.stale += 1;
    redraw.panels = redraw.picture
        && !around.0.is_hero
        && (!playing
            || has_moved
            || is_rearranged
            || observed.is_changed()
            || now - redraw.touched < FOLLOWS
            || is_woken && redraw.stale >= WOKEN_PANELS_EVERY
            || now - redraw.laid_out >= PANELS_EVERY);
    if let Some(capture) = capture {
        (redraw.picture, redraw.panels) = (!capture.is_waiting(), !capture.is_waiting());
    }
    if redraw.panels {
        (redraw.stale, redraw.laid_out) = (0, now);
    } else {
        // Discard the events, since they have nothing new and egui won't consume them.
        input.iter_mut().for_each(|mut input| input.events.clear());
    }
}
