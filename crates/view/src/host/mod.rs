//! What a host page may ask and is told. docs/messages.md describes the messages.

mod events;
mod request;
mod state;

use serde_json::{Map, Value};

pub use events::EventCursor;
pub use request::{Refusal, Request};
pub use state::{Shown, state};

/// Takes fewer bytes of the module than `json!` or a derived `Serialize`.
fn object(entries: Vec<(&str, Value)>) -> Value {
    let mut object = Map::new();
    for (key, value) in entries {
        object.insert(key.to_owned(), value);
    }
    Value::Object(object)
}

#[cfg(test)]
mod tests;
