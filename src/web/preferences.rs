//! The size of the visitor's text, which projector mode and a figure in full screen raise too.

use bevy::prelude::*;
use switchyard_view::embed::Controls;
use switchyard_view::page_scale::page_scale;

use super::guest::CurrentSurroundings;
use crate::panels::Page;

/// The text size that browsers begin with, in pixels.
const USUAL_PX: f32 = 16.0;
/// The smallest and the largest share of it that the page follows.
const SIZES: (f32, f32) = (0.75, 2.0);

pub(super) fn plugin(app: &mut App) {
    let size = text_size().unwrap_or(1.0).clamp(SIZES.0, SIZES.1);
    app.add_systems(
        Last,
        move |window: Single<&mut Window>, page: Res<Page>, around: Res<CurrentSurroundings>| {
            let is_shown_large = around.0.full_screen == Some(true) && around.0.controls != Controls::Full;
            grow(window.into_inner(), size, page.0.projector || is_shown_large);
        },
    );
}

/// Has all that is measured in logical pixels grow, as the browser's zoom does.
fn grow(mut window: Mut<Window>, size: f32, projector: bool) {
    let density = window.resolution.base_scale_factor();
    let scale = page_scale((window.physical_size().as_vec2() / density).into(), size, projector);
    let wished = density * scale;
    if (window.scale_factor() - wished).abs() > 0.001 {
        window.resolution.set_scale_factor_override(((scale - 1.0).abs() > f32::EPSILON).then_some(wished));
    }
}

/// The size of the visitor's text, as a share of what browsers begin with.
fn text_size() -> Option<f32> {
    let window = web_sys::window()?;
    let root = window.document()?.document_element()?;
    let size = window.get_computed_style(&root).ok()??.get_property_value("font-size").ok()?;
    Some(size.strip_suffix("px")?.parse::<f32>().ok()? / USUAL_PX)
}
