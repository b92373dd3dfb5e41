//! Times how long the scene points at the caption's subject.
//!
//! The narrator never holds a sentence back. Playback slows down instead, so that there is time to read.

use super::caption::{Caption, Focus};

/// A visitor who asks for a higher speed wants to get ahead, and not to read about each failure.
pub const FASTEST_NARRATED: f64 = 600.0;

#[derive(Clone, Debug, Default)]
pub struct Narrator {
    shown: Caption,
    /// For how many seconds of play its topic has been on screen.
    secs: f64,
}

impl Narrator {
    /// Shows a caption, `played_secs` of play after the last one. Returns whether a new topic began, as it does whenever the visitor
    /// `interrupts`.
    pub fn update(&mut self, caption: Caption, interrupts: bool, played_secs: Option<f64>) -> bool {
        let is_new = interrupts || caption.topic != self.shown.topic;
        let secs = if is_new { 0.0 } else { self.secs + played_secs.unwrap_or(0.0) };
        *self = Narrator { shown: caption, secs };
        if self.shown.focus.secs.is_some_and(|limit| secs >= limit) {
            self.shown.focus = Focus::default();
        }
        is_new
    }

    pub const fn shown(&self) -> &Caption {
        &self.shown
    }
}
