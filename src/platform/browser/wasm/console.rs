//! Prints the warnings of Bevy and its plugins to the browser's console.
//!
//! A general subscriber would also keep track of spans, which adds to the download, and which the page doesn't use.

use std::fmt::Debug;

use bevy::log::tracing::field::Field;
use bevy::log::tracing::span::{Attributes, Id, Record};
use bevy::log::tracing::{Event, Level, Metadata, Subscriber, subscriber};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = console)]
    fn warn(message: &str);
}

pub(super) fn print_warnings() {
    let result = subscriber::set_global_default(Console);
    debug_assert!(result.is_ok(), "the app starts only once");
}

struct Console;

impl Subscriber for Console {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        metadata.is_event() && *metadata.level() <= Level::WARN
    }

    fn event(&self, event: &Event<'_>) {
        let mut parts = vec![event.metadata().target().to_owned()];
        event.record(&mut |field: &Field, value: &dyn Debug| parts.push(format!("{field}={value:?}")));
        warn(&parts.join(" "));
    }

    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}

    fn record_follows_from(&self, _: &Id, _: &Id) {}

    fn enter(&self, _: &Id) {}

    fn exit(&self, _: &Id) {}
}
