//! Stands in for `src/platform/clock.rs`, so that a test's frames do the same work on every machine.

use std::cell::Cell;
use std::ops::Add;
use std::time::Duration;

/// The app reads the clock after each slice of work, so this is what a slice appears to cost.
const STEP: Duration = Duration::from_micros(100);

thread_local! {
    static NOW: Cell<Duration> = const { Cell::new(Duration::ZERO) };
}

/// A reading of this thread's clock, which advances by a fixed step each time it is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Instant(Duration);

impl Instant {
    pub(crate) fn now() -> Self {
        NOW.set(NOW.get() + STEP);
        Instant(NOW.get())
    }

    pub(crate) fn elapsed(self) -> Duration {
        Self::now().0.saturating_sub(self.0)
    }
}

impl Add<Duration> for Instant {
    type Output = Self;

    fn add(self, duration: Duration) -> Self {
        Instant(self.0 + duration)
    }
}
