//! Whether a script is watching the page, and what any system may add to the state that it reads.

use std::cell::Cell;

use bevy::prelude::*;

thread_local! {
    pub(crate) static IS_SCRIPTED: Cell<bool> = const { Cell::new(false) };
    pub(crate) static WATCHED: Cell<u32> = const { Cell::new(0) };
}

/// Keys that other plugins add to the state.
#[derive(Resource, Default)]
pub(crate) struct StateExtras(pub(crate) serde_json::Map<String, serde_json::Value>);

impl StateExtras {
    /// Sets a key. Call this every frame. `value` is evaluated only while a script is polling the state.
    pub(crate) fn set(&mut self, key: &str, value: impl FnOnce() -> serde_json::Value) {
        if WATCHED.get() > 0 {
            self.0.insert(key.to_owned(), value());
        }
    }
}
/// Whether a script has ever sent an intent, read the state or asked for a time.
pub(crate) fn is_scripted() -> bool {
    IS_SCRIPTED.get()
}
