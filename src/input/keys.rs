//! Turns keys and clicks into intents, using the same keymap as the help page.

use std::collections::VecDeque;

use bevy::ecs::message::MessageCursor;
use bevy::input::keyboard::{Key as WindowKey, KeyboardInput};
use bevy::prelude::*;
use bevy_window::WindowFocused;
use switchyard_actions::intent::{Intent, MenuPlace, PresentIntent, Tab};
use switchyard_actions::keymap::{Key, intent_of, key_of};
use switchyard_actions::thing::Thing;
use switchyard_scene::queries::job_of;
use switchyard_view::embed::Controls;
use switchyard_view::layout::racks::distant_pod;
use switchyard_view::layout::stepping::{Direction, step_node, step_part};
use switchyard_view::page::PageState;

use crate::app::InputSource;
use crate::driver::Simulation;
use crate::input::intents::IntentMessage;
use crate::input::pointer::{Clicked, DOUBLE};
use crate::navigation::location::Location;
use crate::navigation::modes::Lesson;
use crate::output::camera::{InputCapture, Orbit, Projection};
use crate::output::panels::Page;
use crate::output::scene::{CurrentScene, Selected};
use crate::output::split::Split;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::EguiContext;
use crate::platform::web::embed::CurrentSurroundings;

pub(crate) fn plugin(app: &mut App) {
    app.add_systems(First, queue_keys);
    app.add_systems(Update, read_clicks.in_set(InputSource::Clicks));
    app.add_systems(Update, (read_keys, release_keys_without_focus).chain().in_set(InputSource::Keys));
}

/// Defers keys to the next frame if they follow one that may move the focus, which is only known after
/// drawing. Text typed right after the terminal's shortcut then reaches the terminal at any frame rate.
fn queue_keys(
    mut keyboard: ResMut<Messages<KeyboardInput>>,
    mut unread: Local<MessageCursor<KeyboardInput>>,
    mut waiting: Local<VecDeque<KeyboardInput>>,
    mut context: Single<&mut EguiContext>,
) {
    waiting.extend(unread.read(&keyboard).cloned());
    keyboard.clear();
    let typing = !waiting.is_empty() && context.get_mut().text_edit_focused();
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
    keyboard.write_batch(waiting.drain(..due));
    unread.clear(&keyboard);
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
    (held, browser): (Res<ButtonInput<KeyCode>>, Res<Browser>),
    (captured, page, scene): (Res<InputCapture>, Res<Page>, Res<CurrentScene>),
    (around, location, selected): (Res<CurrentSurroundings>, Res<Location>, Res<Selected>),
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
        if page.0.is_blank {
            intents.write(IntentMessage(Intent::Present(PresentIntent::ToggleBlank)));
            continue;
        }
        // Without controls the host alone decides what happens and what is selected.
        let is_driven = around.0.controls == Controls::None;
        if key == Some(Key::Escape) {
            // egui closes its own menus.
            if egui::Popup::is_any_open(context.get_mut()) {
                continue;
            }
            let can_go_up = !is_driven && (!selected.0.is_empty() || location.0.parent().is_some());
            if around.0.framed && !can_go_up && !has_overlay(context.get_mut(), &page.0) {
                browser.run(Command::ReleaseKeyboard);
                continue;
            }
        } else if is_driven || page.0.full_page.is_some() {
            continue;
        }
        // Letter shortcuts still work while a button is focused, since screen readers leave the focus on what
        // they last read.
        let takes_letters = context.get_mut().text_edit_focused() || page.0.menu.is_some();
        if captured.keyboard && (takes_letters || !matches!(key, Some(Key::Char(_)))) {
            continue;
        }
        // A clicker's blank-screen button sends one of these.
        if page.0.projector && matches!(key, Some(Key::Char('b' | '.'))) {
            intents.write(IntentMessage(Intent::Present(PresentIntent::ToggleBlank)));
        } else if let Some(Key::Char(letter @ ('q' | 'y'))) = key {
            let has_shift = held.any_pressed([KeyCode::ShiftLeft, KeyCode::ShiftRight]);
            let direction = if has_shift { Direction::Backward } else { Direction::Forward };
            let step = if letter == 'y' { step_node } else { step_part };
            for intent in step(&scene.0, selected.thing(), direction) {
                intents.write(IntentMessage(intent));
            }
        } else if let Some(intent) = key.and_then(intent_of) {
            intents.write(IntentMessage(intent));
        }
    }
}

/// Whether a dialog, a menu, an open node or the pen is there for Escape to put away.
fn has_overlay(ctx: &egui::Context, page: &PageState) -> bool {
    has_dialog(ctx, page) || page.open_node.is_some() || page.pen.is_some()
}

pub(crate) fn has_dialog(ctx: &egui::Context, page: &PageState) -> bool {
    page.help
        || page.legend
        || page.settings
        || page.new_cluster
        || page.replay_check
        || page.menu.is_some()
        || egui::Popup::is_any_open(ctx)
        || ctx.memory(|memory| memory.top_modal_layer().is_some())
}

fn read_clicks(
    mut clicks: MessageReader<Clicked>,
    (around, simulation, split): (Res<CurrentSurroundings>, Res<Simulation>, Res<Split>),
    (scene, projection, orbit): (Res<CurrentScene>, Res<Projection>, Res<Orbit>),
    (page, selected, lesson): (Res<Page>, Res<Selected>, Res<State<Lesson>>),
    (time, mut opened_at): (Res<Time<Real>>, Local<Option<f32>>),
    mut intents: MessageWriter<IntentMessage>,
) {
    // In Details and in labs, a click asks about a node, and a double click opens it.
    let (opens, open) = (page.0.open_tab().is_none() && !lesson.is_active(), page.0.open_node);
    // Next to the job list, a busy GPU stands for its job.
    let lists_jobs = page.0.open_tab() == Some(Tab::Queue) && open.is_none() && !lesson.is_active();
    for click in clicks.read().filter(|_| around.0.controls != Controls::None) {
        intents.write_batch(split.before_click(click.thing, click.at).map(IntentMessage));
        intents.write(IntentMessage(match (click.button, click.thing) {
            (MouseButton::Right, on) => {
                Intent::ShowMenu(Some(MenuPlace { on, at: (click.at.x, click.at.y) }))
            }
            (_, Some(thing)) if click.adds => Intent::SelectAlso(thing),
            (_, Some(thing))
                if !orbit.is_zoomed()
                    && let Some(pod) = distant_pod(&scene.0, &projection, thing) =>
            {
                Intent::ShowPod(pod)
            }
            // The second half of a double click would hit whatever the moving camera has put there.
            _ if opened_at.is_some_and(|at| time.elapsed_secs() - at < DOUBLE) => continue,
            (_, Some(thing)) if opens && thing.node().is_some() && thing.node() != open => {
                *opened_at = Some(time.elapsed_secs());
                Intent::OpenNode(thing.node())
            }
            (_, None) if opens && open.is_some() && selected.0.is_empty() => Intent::OpenNode(None),
            (_, Some(thing)) if lists_jobs && let Some(job) = job_of(simulation.world(), thing) => {
                Intent::Select(Some(Thing::Job(job)))
            }
            // A Shift-click on nothing must not clear the selection.
            (_, None) if click.adds => continue,
            (_, thing) => Intent::Select(thing),
        }));
    }
}
