//! The [`Picture`], which holds the scene as draw lists, and the renderer that paints it.
//!
//! Bevy provides the order of a frame, but it doesn't draw. Its renderer would enlarge the
//! download and lengthen the build.
#![cfg_attr(
    not(target_arch = "wasm32"),
    allow(dead_code, reason = "the renderer exists only in the browser")
)]

mod arena;
mod picture;
pub mod quality;
mod record;
mod uniforms;
#[cfg(target_arch = "wasm32")]
mod webgl {
    mod cube;
    pub(super) mod gl;
    mod list;
    pub(super) mod scene;
}

pub use self::picture::Picture;
pub(crate) use self::picture::{DrawList, Zone};
pub use self::record::Field;
pub(crate) use self::record::{Block, Curtain, Glow, Opacity, Pen, Segment, Triangle};
pub(crate) use self::uniforms::{Dimming, Materials};
#[cfg(target_arch = "wasm32")]
pub use self::webgl::{gl::Gl, scene::ScenePainter};
