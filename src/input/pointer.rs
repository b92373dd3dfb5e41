//! Hover and click detection in the scene.

use bevy::input::touch::Touches;
use bevy::prelude::*;
use bevy_window::Window;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::{LookAt, Projection};
use switchyard_cluster3d::shapes::{CurrentScene, Hovered};
use switchyard_controls::intent::Intent;

use crate::app::InputSource;
use crate::features::split::Split;
use crate::state::display::InputCapture;
use crate::state::messages::{Clicked, IntentMessage};
use crate::state::page::Page;

/// How far the pointer may move between press and release of a click, in pixels.
const STILL: f32 = 5.0;
/// The longest pause within a double click, in seconds.
pub(crate) const DOUBLE: f32 = 0.4;
/// The duration of a long press, in seconds. A long press acts as a right click.
const LONG: f32 = 0.5;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, (hover, click, touch, double_click).chain().in_set(InputSource::Pointer));
}

fn hover(
    scene: Res<CurrentScene>,
    captured: Res<InputCapture>,
    window: Single<&Window>,
    (projection, split): (Res<Projection>, Res<Split>),
    (buttons, page): (Res<ButtonInput<MouseButton>>, Res<Page>),
    mut hovered: ResMut<Hovered>,
) {
    let free = !captured.pointer && !buttons.any_pressed([MouseButton::Left, MouseButton::Right]);
    let thing = (window.cursor_position())
        .filter(|_| free)
        .and_then(|at| split.pick(&scene.0, &projection, at, MouseButton::Left));
    // A wire stays lit while its menu is open.
    let in_menu = page.layers().menu.and_then(|menu| menu.on).filter(|thing| matches!(thing, Thing::Wire(_)));
    hovered.set_if_neq(Hovered(thing.or(in_menu)));
}

fn click(
    scene: Res<CurrentScene>,
    captured: Res<InputCapture>,
    window: Single<&Window>,
    (projection, split): (Res<Projection>, Res<Split>),
    buttons: Res<ButtonInput<MouseButton>>,
    keys: Res<ButtonInput<KeyCode>>,
    mut pressed: Local<Option<(MouseButton, Vec2)>>,
    mut clicks: MessageWriter<Clicked>,
) {
    let Some(at) = window.cursor_position() else { return };
    for button in [MouseButton::Left, MouseButton::Right] {
        if buttons.just_pressed(button) {
            *pressed = (!captured.pointer).then_some((button, at));
        }
        if buttons.just_released(button)
            && let Some((down, from)) = pressed.take()
            && down == button
            && from.distance(at) <= STILL
        {
            let adds = keys.any_pressed([KeyCode::ShiftLeft, KeyCode::ShiftRight]);
            clicks.write(Clicked { thing: split.pick(&scene.0, &projection, at, button), button, at, adds });
        }
    }
}

/// Taps and long presses of one finger that began on the scene.
fn touch(
    scene: Res<CurrentScene>,
    captured: Res<InputCapture>,
    (projection, split): (Res<Projection>, Res<Split>),
    touches: Res<Touches>,
    time: Res<Time<Real>>,
    mut began: Local<Option<(u64, f32)>>,
    mut clicks: MessageWriter<Clicked>,
) {
    let now = time.elapsed_secs();
    if let Some(touch) = touches.iter_just_pressed().last() {
        // In a slow frame, the touch may already have ended.
        let alone = touches.iter().chain(touches.iter_just_pressed()).all(|other| other.id() == touch.id());
        *began = (alone && !captured.pointer).then_some((touch.id(), now));
    }
    let Some((id, since)) = *began else { return };
    let (finger, button) = match touches.get_pressed(id) {
        Some(finger) if now - since >= LONG => (finger, MouseButton::Right),
        Some(_) => return,
        None => match touches.get_released(id) {
            Some(finger) => (finger, MouseButton::Left),
            None => return *began = None,
        },
    };
    *began = None;
    let at = finger.position();
    if finger.start_position().distance(at) <= 2.0 * STILL {
        clicks.write(Clicked {
            thing: split.pick(&scene.0, &projection, at, button),
            button,
            at,
            adds: false,
        });
    }
}

/// The second click on a node opens it, and on anything else frames it. On the empty floor it shows everything.
fn double_click(
    mut clicks: MessageReader<Clicked>,
    time: Res<Time<Real>>,
    mut last: Local<Option<(Clicked, f32)>>,
    scene: Res<CurrentScene>,
    mut requests: MessageWriter<LookAt>,
    mut intents: MessageWriter<IntentMessage>,
) {
    for click in clicks.read().filter(|click| click.button == MouseButton::Left && !click.adds) {
        let now = time.elapsed_secs();
        let again = last.is_some_and(|(first, at)| {
            now - at < DOUBLE && first.thing == click.thing && first.at.distance(click.at) <= 2.0 * STILL
        });
        *last = (!again).then_some((*click, now));
        match (click.thing, click.thing.and_then(Thing::node)) {
            _ if !again => {}
            (Some(Thing::Wire(_)), _) => {}
            (_, Some(node)) if scene.0.hardware.open_node() == Some(node) => {}
            (_, Some(node)) => drop(intents.write(IntentMessage(Intent::OpenNode(Some(node))))),
            (Some(thing), None) => drop(requests.write(LookAt::Thing(thing))),
            (None, _) => drop(intents.write(IntentMessage(Intent::Home))),
        }
    }
}
