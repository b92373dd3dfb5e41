//! What a host page may ask. docs/reference/messages.md describes the messages.

mod request;

pub use request::{Refusal, Request};

#[cfg(test)]
mod tests;
