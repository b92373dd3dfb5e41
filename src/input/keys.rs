//! Turns keys into intents, using the same keymap as the help page.

use std::collections::VecDeque;

use bevy::ecs::message::MessageCursor;
use bevy::input::keyboard::{Key as WindowKey, KeyboardInput};
use bevy::prelude::*;
use bevy_window::WindowFocused;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::{Intent, PresentIntent, Tab};
use switchyard_controls::keymap::{Key, intent_of, key_of};
use switchyard_view::embed::Controls;
use switchyard_view::layout::stepping::{Direction, Step, step_node, step_part, step_wire};

use crate::app::InputSource;
use crate::platform::gui::EguiContext;
use crate::state::display::InputCapture;
use crate::state::messages::IntentMessage;
use crate::state::page::Page;

/// The terminal can only take the focus after the browser has laid out Details, which takes fewer frames than this.
const TERMINAL_FRAMES: u8 = 5;

pub(crate) fn plugin(app: &mut App) {
    app.add_systems(First, queue_keys);
    app.add_systems(Update, (read_keys, release_keys_without_focus).chain().in_set(InputSource::Keys));
}

/// Defers keys to the next frame if they follow one that may move the focus, which is only known after
/// drawing. Text typed right after the terminal's shortcut then reaches the terminal at any frame rate.
fn queue_keys(
    mut keyboard: ResMut<Messages<KeyboardInput>>,
    mut unread: Local<MessageCursor<KeyboardInput>>,
    mut waiting: Local<VecDeque<KeyboardInput>>,
    mut frames_to_wait: Local<u8>,
    mut context: Single<&mut EguiContext>,
) {
    waiting.extend(unread.read(&keyboard).cloned());
    keyboard.clear();
    let typing = !waiting.is_empty() && context.get_mut().text_edit_focused();
    *frames_to_wait = if typing { 0 } else { frames_to_wait.saturating_sub(1) };
    if *frames_to_wait > 0 {
        unread.clear(&keyboard);
        return;
    }
    let may_move_focus = |input: &KeyboardInput| {
        let navigates = matches!(input.logical_key, WindowKey::Tab | WindowKey::Enter | WindowKey::Escape);
        input.state.is_pressed() && !input.repeat && (navigates || !typing)
    };
    let due = match waiting.iter().position(may_move_focus) {
        // What Tab does depends on what was typed before it.
        Some(place) if place > 0 && waiting[place].logical_key == WindowKey::Tab => place,
        Some(place) => place + 1,
        None => waiting.len(),
    };
    // bevy_egui reads all keys of a frame with the modifiers that are held at its end. So a modifier that changes
    // after a key waits for the next frame, or a quick Ctrl+V would type "v".
    let is_modifier = |input: &KeyboardInput| {
        use WindowKey::{Alt, Control, Meta, Shift, Super};
        matches!(input.logical_key, Alt | Control | Meta | Shift | Super)
    };
    let first_key = waiting.iter().position(|input| input.state.is_pressed() && !is_modifier(input));
    let due = (first_key.unwrap_or(due)..due).find(|&place| is_modifier(&waiting[place])).unwrap_or(due);
    if !typing && waiting.range(..due).any(opens_terminal) {
        *frames_to_wait = TERMINAL_FRAMES;
    }
    keyboard.write_batch(waiting.drain(..due));
    unread.clear(&keyboard);
}

fn opens_terminal(input: &KeyboardInput) -> bool {
    let WindowKey::Character(written) = &input.logical_key else { return false };
    let intent = written.chars().next().map(Key::Char).and_then(intent_of);
    input.state.is_pressed() && intent == Some(Intent::OpenTab(Tab::Terminal))
}

/// Releases all keys when the page loses focus, since their key-up events never arrive.
fn release_keys_without_focus(
    mut focus: MessageReader<WindowFocused>,
    mut keys: ResMut<ButtonInput<KeyCode>>,
) {
    if focus.read().any(|change| !change.focused) {
        keys.reset_all();
    }
}

/// Modifiers reserved for browser and system shortcuts. The shell passes on a key with Alt only if it types a character.
pub(crate) const COMMAND_KEYS: [KeyCode; 4] =
    [KeyCode::ControlLeft, KeyCode::ControlRight, KeyCode::SuperLeft, KeyCode::SuperRight];

fn read_keys(
    mut keyboard: MessageReader<KeyboardInput>,
    held: Res<ButtonInput<KeyCode>>,
    (captured, page, scene): (Res<InputCapture>, Res<Page>, Res<CurrentScene>),
    mut context: Single<&mut EguiContext>,
    mut intents: MessageWriter<IntentMessage>,
) {
    for input in keyboard.read() {
        if !input.state.is_pressed() || input.repeat {
            continue;
        }
        let key = match &input.logical_key {
            WindowKey::Space => Some(Key::Space),
            WindowKey::Escape => Some(Key::Escape),
            WindowKey::Home => Some(Key::Home),
            WindowKey::Character(written) => match written.as_str() {
                " " => Some(Key::Space),
                written => written.chars().next().map(|c| Key::Char(c.to_ascii_lowercase())),
            },
            _ => None,
        };
        let key = match key {
            _ if !held.any_pressed(COMMAND_KEYS) => key,
            // Ctrl + Z undoes, as U does.
            Some(Key::Char('z'))
                if !held.any_pressed([KeyCode::AltLeft, KeyCode::ShiftLeft, KeyCode::ShiftRight]) =>
            {
                key_of(&Intent::Undo)
            }
            _ => continue,
        };
        if page.is_blank() {
            intents.write(IntentMessage(Intent::Present(PresentIntent::ToggleBlank)));
            continue;
        }
        let is_ignored = if key == Some(Key::Escape) {
            // egui closes its own menus.
            egui::Popup::is_any_open(context.get_mut())
        } else {
            // Without controls, the host alone decides what happens and what is selected.
            page.options.controls == Controls::None || page.page().is_some()
        };
        if is_ignored {
            continue;
        }
        // Letter shortcuts still work while a button is focused, since screen readers leave the focus on what
        // they last read.
        let takes_letters = context.get_mut().text_edit_focused() || page.layers().menu.is_some();
        if captured.keyboard && (takes_letters || !matches!(key, Some(Key::Char(_)))) {
            continue;
        }
        // A clicker's blank-screen button sends one of these.
        if page.has_slides() && matches!(key, Some(Key::Char('b' | '.'))) {
            intents.write(IntentMessage(Intent::Present(PresentIntent::ToggleBlank)));
        } else if let Some(Key::Char(letter @ ('q' | 'y' | ';' | ':'))) = key {
            let has_shift = held.any_pressed([KeyCode::ShiftLeft, KeyCode::ShiftRight]);
            // Some keyboards need Shift for a semicolon.
            let is_backward = letter == ':' || has_shift && letter != ';';
            let direction = if is_backward { Direction::Backward } else { Direction::Forward };
            let step = match letter {
                'y' => step_node,
                'q' => step_part,
                _ => step_wire,
            };
            if let Some(Step { open, select }) = step(&scene.0, page.selected(), direction) {
                intents.write_batch(open.map(|node| IntentMessage(Intent::OpenNode(Some(node)))));
                intents.write(IntentMessage(Intent::Select(Some(select))));
            }
        } else if let Some(intent) = key.and_then(intent_of) {
            intents.write(IntentMessage(intent));
        }
    }
}
