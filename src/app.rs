//! The app's plugins and the order of systems in a frame.

use bevy::a11y::AccessibilityPlugin;
use bevy::app::{PanicHandlerPlugin, TaskPoolPlugin};
use bevy::input::InputPlugin;
use bevy::log::Level;
use bevy::prelude::*;
use bevy::time::TimePlugin;
use bevy::window::WindowResolution;
use bevy::winit::WinitPlugin;
use tracing_wasm::WASMLayerConfigBuilder;

use crate::{
    access, baseline, camera, captions, compare, driver, export, host, input, labs, link, panels, redraw,
    render, scene, theme, web,
};

/// The order of a frame.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum AppSystems {
    /// Devices become intents.
    Input,
    /// Intents become actions.
    Decide,
    /// Actions are applied, and the world advances within its budget.
    Simulate,
    /// Views and the picture follow the world.
    Mirror,
    /// Camera, labels, panels.
    Present,
    /// Link, host page, live region.
    Publish,
}

/// Whether anybody could see the page since the last frame: not in a hidden tab, nor scrolled away.
#[derive(Resource, PartialEq)]
pub(crate) struct InSight(pub(crate) bool);

/// Builds the app and runs it.
pub(crate) fn run() {
    let warnings = WASMLayerConfigBuilder::new().set_max_level(Level::WARN).build();
    tracing_wasm::set_as_global_default_with_config(warnings);
    let mut app = App::new();
    // What of Bevy the page needs, one by one: its own renderer and assets are most of Bevy's weight.
    app.add_plugins((
        PanicHandlerPlugin,
        TaskPoolPlugin::default(),
        TimePlugin,
        InputPlugin,
        WindowPlugin { primary_window: Some(window()), ..default() },
        AccessibilityPlugin,
        WinitPlugin::default(),
    ));
    app.insert_resource(InSight(true));
    app.configure_sets(
        Update,
        (
            AppSystems::Input,
            AppSystems::Decide,
            AppSystems::Simulate,
            AppSystems::Mirror,
            AppSystems::Present,
            AppSystems::Publish,
        )
            .chain(),
    );
    app.add_plugins((theme::plugin, render::plugin, scene::plugin, camera::plugin, driver::plugin));
    app.add_plugins((input::plugin, panels::plugin, web::plugin, redraw::plugin));
    app.add_plugins((baseline::plugin, compare::plugin, crate::now::plugin, labs::plugin, captions::plugin));
    app.add_plugins((export::plugin, access::plugin, link::plugin, host::plugin, crate::planner::plugin));
    app.add_plugins((crate::present::plugin, crate::classroom::plugin));
    app.run();
}

fn window() -> Window {
    Window {
        title: "Switchyard".into(),
        canvas: Some("#switchyard-canvas".into()),
        fit_canvas_to_parent: true,
        // A canvas that takes the focus would scroll the page that embeds it.
        focused: false,
        // The parent sets the size; a big start size can exceed a phone's largest texture.
        resolution: WindowResolution::new(640, 360),
        ..default()
    }
}
