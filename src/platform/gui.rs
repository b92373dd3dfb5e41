//! Connects egui to the window, through bevy_egui. That crate needs winit, so native tests use `src/tests/gui.rs` instead.

use bevy::camera::RenderTargetInfo;
use bevy::prelude::*;
use bevy::window::{CursorLeft, WindowEvent};
pub(crate) use bevy_egui::{
    EguiContext, EguiContexts, EguiInput, EguiOutput, EguiPostUpdateSet, EguiPrimaryContextPass,
};
use bevy_egui::{EguiGlobalSettings, EguiInputSet, EguiPlugin, EguiPreUpdateSet};

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins(EguiPlugin::default());
    // The only context is the window's, winit reports no pinch gestures in a browser, and the shell handles dropped files.
    let input = &mut app.world_mut().resource_mut::<EguiGlobalSettings>().into_inner().input_system_settings;
    input.run_write_non_window_pointer_moved_messages_system = false;
    input.run_write_non_window_touch_messages_system = false;
    input.run_write_pinch_gesture_messages_system = false;
    input.run_write_file_dnd_messages_system = false;
    app.configure_sets(PreUpdate, EguiInputSet::FocusContext.run_if(on_message::<WindowEvent>));
    app.add_systems(PreStartup, spawn_camera);
    app.add_systems(First, fit_camera);
    app.add_systems(
        PreUpdate,
        forget_pointer.after(EguiPreUpdateSet::ProcessInput).before(EguiPreUpdateSet::BeginPass),
    );
}

/// `bevy_egui` doesn't say when the pointer moves from the canvas onto HTML, so the last widget would stay hovered.
fn forget_pointer(
    mut exits: MessageReader<CursorLeft>,
    window: Single<&Window>,
    mut input: Single<&mut EguiInput>,
) {
    if exits.read().count() > 0 && window.cursor_position().is_none() {
        input.events.push(egui::Event::PointerGone);
    }
}

/// Spawns the camera that `bevy_egui` attaches its context to. It renders nothing.
fn spawn_camera(mut commands: Commands) {
    commands.spawn(Camera::default());
}

/// Sizes egui's camera to the whole window.
fn fit_camera(window: Single<&Window>, mut camera: Single<&mut Camera>) {
    let info =
        RenderTargetInfo { physical_size: window.physical_size(), scale_factor: window.scale_factor() };
    camera.computed.target_info = Some(info);
}
