//! Paints the scene and the panels on the page's canvas.

#[cfg(target_arch = "wasm32")]
pub(crate) mod webgl;

pub(crate) use switchyard_cluster3d::render::Picture;
pub(crate) use switchyard_cluster3d::render::quality::{self};
