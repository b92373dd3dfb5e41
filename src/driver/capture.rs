//! The picture or clip that is being exported. Meanwhile, frames have no time budget.

use bevy::prelude::*;
use serde::Deserialize;
use switchyard_controls::location::Location;
use switchyard_view::options::ViewOptions;

use super::ClipReplay;

/// The number of warm-up frames. They last a second each, so that the new layout and the camera come to rest.
pub(crate) const SETTLING_FRAMES: u32 = 8;

#[derive(Clone, Copy, Deserialize)]
pub(crate) struct Settings {
    pub(crate) width: u32,
    pub(crate) height: u32,
    pub(crate) is_transparent: bool,
    pub(crate) has_captions: bool,
    /// The time between the frames of a clip, or 0 for a picture.
    pub(crate) frame_ms: u64,
}

/// This resource exists only while a picture or a clip is being drawn.
#[derive(Resource)]
pub(crate) struct Capture {
    pub(crate) settings: Settings,
    pub(crate) frames: u32,
    pub(crate) is_frame_wanted: bool,
    pub(crate) is_waiting: bool,
    pub(crate) clip: Option<ClipReplay>,
    pub(crate) has_acted: bool,
    /// The number of the run to restore afterward, along with its location and options.
    pub(crate) run: u64,
    pub(crate) location: Location,
    pub(crate) options: ViewOptions,
}

impl Capture {
    pub(crate) const fn pixels(&self) -> UVec2 {
        UVec2::new(self.settings.width, self.settings.height)
    }

    /// The page's width in logical pixels. Every size of one shape has the same layout, with text that can be read in a feed or on
    /// a slide.
    pub(crate) fn logical_width(&self) -> f32 {
        540.0 * self.settings.width as f32 / self.pixels().min_element().max(1) as f32
    }

    pub(crate) const fn is_transparent(&self) -> bool {
        self.settings.is_transparent
    }

    pub(crate) const fn has_captions(&self) -> bool {
        self.settings.has_captions
    }

    pub(crate) const fn is_settling(&self) -> bool {
        self.frames < SETTLING_FRAMES
    }

    /// Whether the app skips this frame, because the encoder or the baseline isn't ready.
    pub(crate) const fn is_waiting(&self) -> bool {
        self.is_waiting
    }
}

pub(crate) fn is_waiting(capture: Option<Res<Capture>>) -> bool {
    capture.is_some_and(|capture| capture.is_waiting)
}
