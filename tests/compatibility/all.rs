//! Programs, scripts and files written against earlier releases, which every later version must run unchanged.
//!
//! docs/compatibility.md says what is promised. Add to this folder; do not adapt it to a change.
//! It is a test of `switchyard-cli`, and not named `main.rs`, which the root package would take for its own.
#![allow(deprecated, clippy::unwrap_used, clippy::panic)]

mod compare;
mod rust;
mod session;
