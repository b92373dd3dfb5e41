//! Where panels put their intents. egui may draw a frame twice, so the box is emptied as a drawing begins and
//! read once after the last one.

use switchyard_operator::intent::Intent;

/// Intents of one frame, in order.
#[derive(Debug, Default)]
pub struct Outbox(Vec<Intent>);

impl Outbox {
    /// Adds an intent.
    pub fn send(&mut self, intent: Intent) {
        self.0.push(intent);
    }

    /// Begins anew.
    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// Takes all intents out.
    pub fn take(&mut self) -> Vec<Intent> {
        std::mem::take(&mut self.0)
    }
}
