//! The integration tests of Kueue, Volcano and KAI, in one executable.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod kai;
mod kueue;
mod recorded_schedulers;
mod shortcuts;
mod volcano;
