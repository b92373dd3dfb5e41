//! The [`Picture`], which holds the scene as draw lists, and the renderer that paints it.
//!
//! Bevy provides the window, input and the order of a frame, but it doesn't draw. Its renderer would enlarge the
//! download, and on WebGL2 it batches only about 23 instances per draw call.

mod arena;
mod picture;
mod quality;
mod record;
mod uniforms;
#[cfg(target_arch = "wasm32")]
mod webgl;

use bevy::prelude::*;

pub(crate) use self::picture::{DrawList, Picture, Zone};
pub(crate) use self::quality::SLOW_FRAME_SECS;
pub(crate) use self::record::{Block, Curtain, Glow, Opacity, Pen, Segment, Triangle};
pub(crate) use self::uniforms::{Dimming, Materials};

/// The system set that renders the scene and panels at the end of a frame.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Painting;

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<Picture>();
    #[cfg(target_arch = "wasm32")]
    app.add_plugins(webgl::plugin);
}
