//! Paints the scene and the panels on the page's canvas.

#[cfg(target_arch = "wasm32")]
pub(crate) mod webgl;

use bevy::prelude::*;
pub(crate) use switchyard_cluster3d::render::Picture;
pub(crate) use switchyard_cluster3d::render::quality::{self, SLOW_FRAME_SECS};

/// The system set that renders the scene and panels at the end of a frame.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Painting;
