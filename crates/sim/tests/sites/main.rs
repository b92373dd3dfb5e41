//! The world at a site: it starts jobs as a replay does, preempts through faults, and begins from a given state.
#![allow(clippy::unwrap_used)]

mod case;
mod equality;
#[path = "../all/harness/mod.rs"]
mod harness;
mod initial;
mod ledger;
mod preemption;
