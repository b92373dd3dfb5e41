//! The first frames find the canvas's size and lay the panels out behind the loading card; then the page is ready.

use bevy::prelude::*;

use crate::link::Opener;

/// The frame that is shown first, counted from 0.
const FIRST_SHOWN: u32 = 2;

/// How many frames have been painted.
#[derive(Resource, Default)]
pub(super) struct Painted(u32);

impl Painted {
    /// Nobody sees the frames before, and without a graphics card their scene would take a second.
    pub(super) const fn is_shown(&self) -> bool {
        self.0 >= FIRST_SHOWN
    }
}

/// Whether the first picture is still to come.
pub(super) fn is_due(painted: Res<Painted>) -> bool {
    painted.0 <= FIRST_SHOWN
}

/// Counts a frame, and tells the page when it was the first picture.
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
