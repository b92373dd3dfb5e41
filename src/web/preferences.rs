//! What the visitor's system asks of pages: dark or light, less motion, and the size of text, which projector mode raises too.

use bevy::prelude::*;
use bevy::window::PrimaryWindow;
use switchyard_panels::Theme;
use switchyard_view::page_scale::page_scale;

use crate::panels::Page;
use crate::scene::ReducedMotion;
use crate::theme::Look;

/// The text size that browsers begin with, in pixels.
const USUAL_PX: f32 = 16.0;
/// The smallest and the largest share of it that the page follows.
const SIZES: (f32, f32) = (0.75, 2.0);

pub(super) fn plugin(app: &mut App) {
    app.add_systems(PreStartup, ask);
    let size = text_size().unwrap_or(1.0).clamp(SIZES.0, SIZES.1);
    app.add_systems(Last, move |window: Single<&mut Window, With<PrimaryWindow>>, page: Res<Page>| {
        grow(window.into_inner(), size, page.0.projector());
    });
}

fn ask(mut look: ResMut<Look>, mut reduced: ResMut<ReducedMotion>) {
    if prefers("(prefers-color-scheme: light)") {
        look.0 = Theme::Light;
    }
    reduced.0 = prefers("(prefers-reduced-motion: reduce)");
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

fn prefers(query: &str) -> bool {
    let answer = web_sys::window().and_then(|window| window.match_media(query).ok().flatten());
    answer.is_some_and(|list| list.matches())
}
