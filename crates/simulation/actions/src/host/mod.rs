//! What the page and the hero tell a host page. docs/reference/messages.md describes the messages.

mod events;
mod state;

pub use events::{EventCursor, HostEvent};
pub use state::{PageState, State};
