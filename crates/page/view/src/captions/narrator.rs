//! Times how long the scene points at the caption's subject.
//!
//! The narrator never holds a sentence back. Playback slows down instead, so that there is time to read.

use super::caption::{Caption, Focus, Shot};

#[derive(Clone, Debug, Default)]
pub struct Narrator {
    shown: Caption,
    /// For how many seconds of play its topic has been on screen.
    secs: f64,
    /// For how many seconds of play the replicas have been the subject since the last action or election. This goes on across
    /// topics, or else each new one would take the camera back to them.
    replica_secs: f64,
}

impl Narrator {
    /// Shows a caption, `played_secs` of play after the last one. Returns whether a new topic began, as it does whenever the visitor
    /// `interrupts`.
    pub fn update(&mut self, caption: Caption, interrupts: bool, played_secs: Option<f64>) -> bool {
        let is_new = interrupts || caption.topic != self.shown.topic;
        let secs = if is_new { 0.0 } else { self.secs + played_secs.unwrap_or(0.0) };
        let is_on_replicas = caption.focus.shot == Shot::ControlPlane;
        let replica_secs = match (is_on_replicas, caption.focus.secs) {
            (true, Some(limit)) if caption.focus.is_old && (interrupts || self.replica_secs <= 0.0) => limit,
            _ if interrupts => 0.0,
            (true, None) => 0.0,
            (true, Some(_)) => self.replica_secs + played_secs.unwrap_or(0.0),
            (false, _) => self.replica_secs,
        };
        *self = Narrator { shown: caption, secs, replica_secs };
        let secs = if is_on_replicas { replica_secs } else { secs };
        if self.shown.focus.secs.is_some_and(|limit| secs >= limit) {
            self.shown.focus = Focus::default();
        }
        is_new
    }

    pub const fn shown(&self) -> &Caption {
        &self.shown
    }
}
