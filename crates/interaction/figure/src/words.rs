//! Times as a figure's sentences write them.

use switchyard_drawing::{Axis, time_step};
use switchyard_model::{SimDuration, SimTime};

/// A figure that covers less time than this shows seconds instead of hours and minutes.
const SHORT: SimDuration = SimDuration::from_secs(300);

/// The part of a run that a figure plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Window {
    pub(crate) from: SimTime,
    pub(crate) until: SimTime,
}

impl Window {
    pub(crate) const fn length(self) -> SimDuration {
        self.until.since(self.from)
    }

    /// The time that is `part` out of `parts` of the way through.
    pub(crate) fn part(self, part: u64, parts: u64) -> SimTime {
        self.from + SimDuration::from_micros(self.length().as_micros().saturating_mul(part) / parts)
    }

    /// `01:40`, or `4.2 s` in a short figure.
    pub(crate) fn clock(self, at: SimTime) -> String {
        let tenths = at.as_micros() / 100_000;
        if self.length() < SHORT {
            return format!("{}.{} s", tenths / 10, tenths % 10);
        }
        format!("{:02}:{:02}", tenths / 36_000, tenths / 600 % 60)
    }

    /// A time axis in seconds, with about `ticks` ticks at round times.
    pub(crate) fn axis(self, ticks: u64) -> Axis {
        let finest = if self.length() < SHORT { 1.0 } else { 60.0 };
        let step = time_step((self.length().as_secs_f64() / ticks as f64).max(finest));
        let label = |secs: f64| match self.length() < SHORT {
            true => format!("{} s", secs as u64),
            false => self.clock(SimTime::from_secs(secs as u64)),
        };
        Axis::stepped(self.from.as_secs_f64(), self.until.as_secs_f64(), step, &label)
    }
}
