//! Shows the views: the 3D scene and its labels, the painted panels, the HTML, and the tree for screen readers.

pub(crate) mod accessibility;
pub(crate) mod camera;
mod html;
pub(crate) mod labels;
pub(crate) mod panels;
mod redraw;
pub(crate) mod render;
pub(crate) mod scene;
pub(crate) mod theme;

use bevy::prelude::*;

pub(crate) fn plugin(app: &mut App) {
    #[cfg(target_arch = "wasm32")]
    app.add_plugins(render::webgl::plugin);
    app.add_plugins((theme::plugin, scene::plugin, camera::plugin, panels::plugin, labels::plugin));
    app.add_plugins((accessibility::plugin, redraw::plugin, html::plugin));
}
