//! Times what surrounds the caption: how long the scene points at its subject, and when an aside appears.
//!
//! The narrator never holds a sentence back. Playback slows down instead, so that there is time to read.

use super::caption::{Caption, Focus};

/// The time that it takes to read a caption, in seconds.
pub const LEAST_SECS: f64 = 4.0;
/// A visitor who asks for a higher speed wants to get ahead, and not to read about each failure.
pub const FASTEST_NARRATED: f64 = 600.0;

#[derive(Clone, Debug, Default)]
pub struct Narrator {
    shown: Caption,
    /// For how many seconds of play its topic has been on screen.
    secs: f64,
    /// The aside in place of the supporting line, and the value of `secs` when that was decided.
    aside: (Option<String>, f64),
}

impl Narrator {
    /// Shows a caption, `played_secs` of play after the last one. Returns whether a new topic began, as it does whenever the visitor
    /// `interrupts`.
    pub fn update(&mut self, caption: Caption, interrupts: bool, played_secs: Option<f64>) -> bool {
        let is_new = interrupts || caption.topic != self.shown.topic;
        let (secs, aside) = (self.secs + played_secs.unwrap_or(0.0), std::mem::take(&mut self.aside));
        *self = if is_new {
            Narrator { shown: caption, ..Self::default() }
        } else {
            Narrator { shown: caption, secs, aside }
        };
        // An aside is in the past tense, so it can stay until it has been read. After a seek during a pause, it appears at once.
        if self.secs - self.aside.1 >= LEAST_SECS || played_secs.is_none() && self.secs == 0.0 {
            self.aside = (self.shown.reversal.clone(), self.secs);
        }
        if let Some(aside) = &self.aside.0 {
            self.shown.body.clone_from(aside);
        }
        if self.shown.focus.secs.is_some_and(|secs| self.secs >= secs) {
            self.shown.focus = Focus::default();
        }
        is_new
    }

    pub const fn shown(&self) -> &Caption {
        &self.shown
    }
}
