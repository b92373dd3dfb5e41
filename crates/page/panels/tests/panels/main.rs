//! The integration tests of the panels, in one executable.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod controls;
mod harness;
mod lanes;
mod layout;
mod tabs;
mod workspaces;
