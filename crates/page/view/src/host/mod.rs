//! What a host page may ask and is told. docs/reference/messages.md describes the messages.

mod events;
mod request;
mod state;

pub use events::{EventCursor, HostEvent};
pub use request::{Refusal, Request};
pub use state::{PageState, State};

#[cfg(test)]
mod tests;
