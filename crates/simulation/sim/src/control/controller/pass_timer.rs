//! When the leader's next scheduling pass is due.
//!
//! Passes are triggered by events and by timers, such as backfill cycles, priority updates and begin times.
//! Queued events can't be canceled, so each is checked against the current deadline when it fires.

use switchyard_model::SimTime;

/// Timer for the next scheduling pass; the earliest request counts, and stale events are ignored.
#[derive(Clone, Debug, Default)]
pub(super) struct PassTimer {
    due: Option<SimTime>,
    /// The times that already have an event in the queue.
    events: Vec<SimTime>,
}

impl PassTimer {
    pub(super) const fn due(&self) -> Option<SimTime> {
        self.due
    }

    /// Requests a pass at `at`, unless one is due earlier. Returns whether the caller must schedule an event.
    #[must_use]
    pub(super) fn set(&mut self, at: SimTime) -> bool {
        if self.due.is_some_and(|due| due <= at) {
            return false;
        }
        self.due = Some(at);
        let new = !self.events.contains(&at);
        if new {
            self.events.push(at);
        }
        new
    }

    /// Handles a timer event. Returns whether a pass is due, and clears the request if so.
    #[must_use]
    pub(super) fn fire(&mut self, now: SimTime) -> bool {
        self.events.retain(|at| *at > now);
        self.due.take_if(|due| *due <= now).is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn at(secs: u64) -> SimTime {
        SimTime::from_secs(secs)
    }

    #[test]
    fn an_earlier_request_goes_before_a_later_one_and_no_event_is_scheduled_twice() {
        let mut pass_timer = PassTimer::default();
        assert!(pass_timer.set(at(30)));
        assert!(!pass_timer.set(at(40)), "it fires before");
        assert!(pass_timer.set(at(10)));
        assert!(pass_timer.fire(at(10)));
        assert!(!pass_timer.set(at(30)), "that event is on the list still");
        assert!(pass_timer.fire(at(30)));
        assert!(!pass_timer.fire(at(30)), "nobody asks for more");
    }

    #[test]
    fn a_stale_event_is_ignored() {
        let mut pass_timer = PassTimer::default();
        assert!(pass_timer.set(at(30)) && pass_timer.set(at(10)) && pass_timer.fire(at(10)));
        assert!(pass_timer.set(at(50)), "the timer has moved on");
        assert!(!pass_timer.fire(at(30)));
        assert!(pass_timer.fire(at(50)));
    }
}
