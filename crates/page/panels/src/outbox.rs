//! Collects intents from panels. egui may run two passes per frame, so the outbox is cleared before each pass
//! and read after the last.

use switchyard_controls::intent::Intent;

/// Intents of one frame, in order.
pub type Outbox = Vec<Intent>;
