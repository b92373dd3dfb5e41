//! Scales the page for the user's text size, projector mode and full-screen figures.

use bevy::prelude::*;
use bevy_window::Window;
use switchyard_view::embed::Controls;
use switchyard_view::page_scale::page_scale;

use crate::driver::capture::Capture;
use crate::platform::browser::Browser;
use crate::state::display::CurrentSurroundings;
use crate::state::page::Page;

/// The default browser font size, in pixels.
const USUAL_PX: f32 = 16.0;
/// Minimum and maximum text scale, relative to the default size.
const SIZES: (f32, f32) = (0.75, 2.0);

pub(super) fn plugin(app: &mut App) {
    let font_size = app.world().resource::<Browser>().font_size();
    let size = font_size.map_or(1.0, |px| px / USUAL_PX).clamp(SIZES.0, SIZES.1);
    app.add_systems(
        Last,
        move |window: Single<&mut Window>,
              page: Res<Page>,
              around: Res<CurrentSurroundings>,
              capture: Option<Res<Capture>>| {
            let is_shown_large = around.0.full_screen == Some(true) && around.0.controls != Controls::Full;
            let css_size = window.physical_size().as_vec2() / window.resolution.base_scale_factor();
            let scale = match capture {
                Some(capture) => css_size.x / capture.logical_width(),
                None => page_scale(css_size.into(), size, page.has_slides() || is_shown_large),
            };
            grow(window.into_inner(), scale);
        },
    );
}

/// Scales everything measured in logical pixels, like browser zoom.
fn grow(mut window: Mut<Window>, scale: f32) {
    let wished = window.resolution.base_scale_factor() * scale;
    if (window.scale_factor() - wished).abs() > 0.001 {
        window.resolution.set_scale_factor_override(((scale - 1.0).abs() > f32::EPSILON).then_some(wished));
    }
}
