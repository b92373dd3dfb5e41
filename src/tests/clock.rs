//! Stands in for `src/clock.rs`, so that a test's frames can do the same work on every machine.

use std::cell::Cell;
use std::ops::Add;
use std::time::Duration;

/// The app reads the clock after each slice of work, so this is what a slice appears to cost.
const STEP: Duration = Duration::from_micros(100);

thread_local! {
static STEPPED: Cell<Option<Instant>> = const { Cell::new(None) };
}

/// From now on, this thread's clock advances only by a fixed step each time it is read.
pub(crate) fn use_fixed_steps() {
    STEPPED.set(Some(Instant::now()));
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Instant(bevy::platform::time::Instant);

impl Instant {
    pub(crate) fn now() -> Self {
        STEPPED.set(STEPPED.get().map(|last| last + STEP));
        STEPPED.get().unwrap_or_else(|| Instant(bevy::platform::time::Instant::now()))
    }

    pub(crate) fn elapsed(self) -> Duration {
        Self::now().0.duration_since(self.0)
    }
}

impl Add<Duration> for Instant {
    type Output = Self;

    fn add(self, duration: Duration) -> Self {
        Instant(self.0 + duration)
    }
}
