//! Camera controls. Dragging and arrow keys rotate, and right-drag or Shift-drag pans. The wheel, pinching,
//! `+` and `-` zoom. Home shows everything, and F frames the selection.

use std::cell::Cell;

use bevy::ecs::system::SystemParam;
use bevy::input::keyboard::{Key, KeyboardInput};
use bevy::input::mouse::{MouseScrollUnit, MouseWheel};
use bevy::input::touch::Touches;
use bevy::prelude::*;
use bevy_window::{CursorMoved, Window};
use switchyard_cluster3d::camera::{FreeRect, LookAt, Orbit, Projection, free_rect};
use switchyard_cluster3d::shapes::{CurrentScene, Selected};
use switchyard_controls::intent::Intent;
use switchyard_view::embed::Controls;
use switchyard_view::layout::home::FOV_DEG;
use switchyard_view::layout::pick::pick;

use crate::app::AppSystems;
use crate::features::split::Split;
use crate::input::keys::COMMAND_KEYS;
use crate::platform::frames::request_frames;
use crate::state::display::InputCapture;
use crate::state::messages::IntentMessage;
use crate::state::page::Page;

/// Degrees per pixel of a drag.
const TURN_PER_PX: f32 = 0.25;
/// Degrees per second while an arrow is held.
const TURN_PER_S: f32 = 50.0;
/// Zoom per pixel of wheel movement, as a fraction of the camera distance. `ZOOM_PER_S` applies while a key is held.
const ZOOM_PER_PX: f32 = 0.0012;
const ZOOM_PER_S: f32 = 1.4;
/// Pixels per line of wheel movement.
const PX_PER_LINE: f32 = 100.0;

thread_local! {
    /// The factor by which the fingers on a trackpad have moved apart since the last frame.
    static PINCH: Cell<Option<f32>> = const { Cell::new(None) };
}

/// Reports a trackpad pinch, for `web/shell/pointer.mjs`.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[allow(unreachable_pub, reason = "exported to JavaScript")]
pub fn switchyard_pinch(scale: f32) {
    request_frames();
    PINCH.set(Some(PINCH.get().unwrap_or(1.0) * scale));
}

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, (mouse, touch, keys).in_set(AppSystems::Input));
}

/// Turns gestures on the canvas into movements of the camera.
#[derive(SystemParam)]
struct Screen<'w> {
    projection: Res<'w, Projection>,
    free: Res<'w, FreeRect>,
    scene: Res<'w, CurrentScene>,
    page: Res<'w, Page>,
    split: Res<'w, Split>,
    intents: MessageWriter<'w, IntentMessage>,
}

impl Screen<'_> {
    /// Converts screen pixels to fractions of the camera distance, with y up.
    fn shares(&self, px: Vec2) -> Vec2 {
        Vec2::new(px.x, -px.y) * 2.0 * (FOV_DEG / 2.0).to_radians().tan() / self.projection.canvas.y
    }

    /// Zooms toward what is at this point, or else in the middle. Zooming all the way in on a node opens it.
    fn zoom(&mut self, orbit: &mut Orbit, factor: f32, at: Option<Vec2>) {
        let is_open = self.page.open_node().is_some();
        // The rest of the gesture that opened the node would stop the camera on its way there.
        if is_open && factor < 1.0 && orbit.is_gliding() {
            return;
        }
        let at = at.unwrap_or_else(|| free_rect(&self.free, self.projection.canvas).center());
        let second = self.split.second_at(at);
        let ray = second.map_or(&*self.projection, |second| second.projection()).ray(at);
        let hit = pick(&self.scene.0, &ray);
        let node = hit
            .and_then(|(thing, _)| thing.node())
            .filter(|_| !is_open && second.is_none() && self.page.options.controls != Controls::None);
        if node.is_some() && factor < 1.0 && orbit.goal.distance <= orbit.nearest {
            self.intents.write(IntentMessage(Intent::OpenNode(node)));
        }
        orbit.zoom(
            factor,
            ray.origin + ray.direction * hit.map_or(orbit.now.distance, |(_, distance)| distance),
        );
    }
}

/// Only a drag that began on the scene, not on a panel, moves the camera.
fn mouse(
    mut orbit: ResMut<Orbit>,
    captured: Res<InputCapture>,
    mut screen: Screen,
    window: Single<&Window>,
    buttons: Res<ButtonInput<MouseButton>>,
    keys: Res<ButtonInput<KeyCode>>,
    mut motion: MessageReader<CursorMoved>,
    mut wheel: MessageReader<MouseWheel>,
    mut held: Local<bool>,
) {
    let used = [MouseButton::Left, MouseButton::Right, MouseButton::Middle];
    if buttons.any_just_pressed(used) && !captured.pointer {
        *held = true;
    }

    let moved: Vec2 = motion.read().filter_map(|motion| motion.delta).sum();
    if *held && moved != Vec2::ZERO && buttons.any_pressed(used) {
        let shift = keys.any_pressed([KeyCode::ShiftLeft, KeyCode::ShiftRight]);
        if buttons.pressed(MouseButton::Left) && !shift {
            orbit.turn(-moved.x * TURN_PER_PX, moved.y * TURN_PER_PX);
        } else {
            orbit.pan(-screen.shares(moved));
        }
    }
    if !buttons.any_pressed(used) {
        *held = false;
    }
    let rolled: f32 = (wheel.read())
        .map(|wheel| match wheel.unit {
            MouseScrollUnit::Line => wheel.y * PX_PER_LINE,
            MouseScrollUnit::Pixel => wheel.y / window.scale_factor(),
        })
        .sum();
    if rolled.abs() > 0.0 && !captured.pointer {
        screen.zoom(&mut orbit, (-rolled.clamp(-400.0, 400.0) * ZOOM_PER_PX).exp(), window.cursor_position());
    }
    if let Some(scale) = PINCH.take().filter(|&scale| scale > 0.0 && !captured.pointer) {
        screen.zoom(&mut orbit, scale.recip(), window.cursor_position());
    }
}

/// One finger rotates. Two fingers pan and pinch to zoom.
fn touch(
    mut orbit: ResMut<Orbit>,
    captured: Res<InputCapture>,
    mut screen: Screen,
    touches: Res<Touches>,
    mut input: MessageReader<TouchInput>,
    mut held: Local<bool>,
) {
    // A finger that rests keeps the delta of its last move.
    if input.read().count() == 0 {
        return;
    }
    let fingers: Vec<_> = touches.iter().collect();
    if fingers.is_empty() {
        *held = false;
        return;
    }
    if touches.any_just_pressed() && !captured.pointer {
        *held = true;
    }
    if !*held {
        return;
    }

    match fingers.as_slice() {
        [one] if one.delta() != Vec2::ZERO => {
            orbit.turn(-one.delta().x * TURN_PER_PX, one.delta().y * TURN_PER_PX);
        }
        [a, b, ..] if a.delta() != Vec2::ZERO || b.delta() != Vec2::ZERO => {
            let before = a.previous_position().distance(b.previous_position()).max(1.0);
            let after = a.position().distance(b.position()).max(1.0);
            let middle = (a.position() + b.position()) / 2.0;
            orbit.pan(-screen.shares((a.delta() + b.delta()) / 2.0));
            screen.zoom(&mut orbit, before / after, Some(middle));
        }
        _ => {}
    }
}

fn keys(
    mut orbit: ResMut<Orbit>,
    captured: Res<InputCapture>,
    (selected, mut screen): (Res<Selected>, Screen),
    time: Res<Time<Real>>,
    keys: Res<ButtonInput<KeyCode>>,
    mut keyboard: MessageReader<KeyboardInput>,
    mut zoom_key: Local<Option<(KeyCode, f32)>>,
    mut requests: MessageWriter<LookAt>,
) {
    if captured.keyboard || keys.any_pressed(COMMAND_KEYS) {
        keyboard.clear();
        *zoom_key = None;
        return;
    }
    // A key is tracked by its position once it is down, because releasing Shift first changes its character.
    zoom_key.take_if(|(code, _)| !keys.pressed(*code));
    for input in keyboard.read().filter(|input| input.state.is_pressed() && !input.repeat) {
        let Key::Character(character) = &input.logical_key else { continue };
        match character.as_str() {
            "+" | "=" => *zoom_key = Some((input.key_code, -1.0)),
            "-" | "_" => *zoom_key = Some((input.key_code, 1.0)),
            "f" | "F" => drop(requests.write_batch(selected.thing().map(LookAt::Thing))),
            _ => {}
        }
    }
    let axis = |less, more| f32::from(keys.pressed(more)) - f32::from(keys.pressed(less));
    let seconds = time.delta_secs().min(0.1);
    let yaw = axis(KeyCode::ArrowLeft, KeyCode::ArrowRight);
    let pitch = axis(KeyCode::ArrowDown, KeyCode::ArrowUp);
    // In Present, the arrow keys turn the slides.
    if yaw.abs() + pitch.abs() > 0.0 && !screen.page.has_slides() {
        orbit.turn(yaw * TURN_PER_S * seconds, pitch * TURN_PER_S * seconds * 0.7);
    }
    if let Some((_, zoom)) = *zoom_key {
        screen.zoom(&mut orbit, (zoom * ZOOM_PER_S * seconds).exp(), None);
    }
    if keys.just_pressed(KeyCode::Home) {
        requests.write(LookAt::Home);
    }
}
