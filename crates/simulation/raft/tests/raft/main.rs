//! Tests of the consensus core through its public API.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod harness;

mod basic;
mod durability;
mod elections;
mod hostile;
mod lease;
mod members;
mod paper;
mod reads;
mod replication;
mod rules;
mod search;
mod single;
mod snapshots;
mod transfer;
mod watchdog;
