//! Where panels put their intents. egui may draw a frame twice, so the box is emptied as a drawing begins and
//! read once after the last one.

use switchyard_actions::intent::Intent;

/// Intents of one frame, in order.
pub type Outbox = Vec<Intent>;
