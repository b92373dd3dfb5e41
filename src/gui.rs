//! Connects egui to the window, through bevy_egui. That crate needs winit, so native tests use `tests/gui.rs` instead.

use bevy::camera::RenderTargetInfo;
use bevy::prelude::*;
use bevy_egui::EguiPlugin;
pub(crate) use bevy_egui::{
    EguiContext, EguiContexts, EguiInput, EguiOutput, EguiPostUpdateSet, EguiPrimaryContextPass,
};

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins(EguiPlugin::default());
    app.add_systems(PreStartup, spawn_camera);
    app.add_systems(First, fit_camera);
}

/// bevy_egui hangs its context on a camera. Nothing looks through this one.
fn spawn_camera(mut commands: Commands) {
    commands.spawn(Camera::default());
}

/// The panels have the whole window.
fn fit_camera(window: Single<&Window>, mut camera: Single<&mut Camera>) {
    let info =
        RenderTargetInfo { physical_size: window.physical_size(), scale_factor: window.scale_factor() };
    camera.computed.target_info = Some(info);
}
