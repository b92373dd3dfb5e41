//! Startup frames, which size the canvas and lay out the panels behind the loading card.

use bevy::prelude::*;

use crate::state::link::Opener;

/// The frame that is shown first, counted from 0. By then, the browser has reported its layout, and the camera has followed it.
const FIRST_SHOWN: u32 = 4;

/// How many frames have been painted.
#[derive(Resource, Default)]
pub(super) struct Painted(u32);

impl Painted {
    /// Whether frames are visible yet. Earlier ones skip the scene, which can take a second to render without a GPU.
    pub(super) const fn is_shown(&self) -> bool {
        self.0 >= FIRST_SHOWN
    }
}

/// Whether the first visible frame is still to be painted.
pub(super) fn is_due(painted: Res<Painted>) -> bool {
    painted.0 <= FIRST_SHOWN
}

/// Counts a frame, and notifies the page after the first visible one.
pub(super) fn count(mut painted: ResMut<Painted>, opener: NonSend<Opener>) {
    if !painted.is_shown() && opener.holds_first_picture() {
        return;
    }
    if painted.is_shown()
        && let Some(root) = web_sys::window().and_then(|window| window.document()?.document_element())
    {
        drop(root.set_attribute("data-ready", "1"));
    }
    painted.0 += 1;
}
