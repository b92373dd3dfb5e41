//! Lets a function that JavaScript calls keep an idle page from skipping frames.

use std::cell::Cell;

/// How many frames [`request_frames`] asks for.
pub(crate) const REQUESTED_FRAMES: u32 = 30;

thread_local! {
    static FRAMES_DUE: Cell<u32> = const { Cell::new(REQUESTED_FRAMES) };
}

/// Keeps the next frames from being skipped, without redrawing anything. Call it when work arrives from JavaScript.
pub(crate) fn request_frames() {
    FRAMES_DUE.set(REQUESTED_FRAMES);
}

/// Whether this frame has been requested. Call it once in each.
pub(crate) fn take_requested_frame() -> bool {
    FRAMES_DUE.replace(FRAMES_DUE.get().saturating_sub(1)) > 0
}
