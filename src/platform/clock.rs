//! The wall clock that limits how much work a frame does. Native tests replace it with `src/tests/clock.rs`.

pub(crate) use bevy::platform::time::Instant;
