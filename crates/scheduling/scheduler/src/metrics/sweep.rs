//! Sweeps through a schedule in time order, reporting each change and the interval until the next.
//!
//! Intervals are half-open, so ends come before simultaneous starts, and zero-length attempts are skipped. It
//! takes O(n log n) for n attempts, plus the observer's work.

use switchyard_model::{SimDuration, SimTime};

use super::horizon::Window;
use crate::Span;

/// An event in the sweep over a schedule.
#[derive(Clone, Copy, Debug)]
pub(super) enum Change<'a> {
    /// An attempt ends.
    End(&'a Span),
    /// An attempt starts.
    Start(&'a Span),
    /// The pending queue changes.
    Queue(Queued),
}

/// A job enters or leaves the set of eligible pending jobs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Queued {
    pub(super) joins: bool,
    /// The CPUs that the job requests on each of its nodes.
    pub(super) cpus: u32,
    pub(super) gpus: u32,
}

impl Change<'_> {
    const fn rank(&self) -> u8 {
        match self {
            Change::End(_) => 0,
            Change::Start(_) => 1,
            Change::Queue(_) => 2,
        }
    }
}

/// Receives the events of a sweep.
pub(super) trait Observer {
    /// Called for each change.
    fn change(&mut self, change: &Change<'_>);
    /// Called when the state stays unchanged for `length`.
    fn hold(&mut self, length: SimDuration);
}

impl<A: Observer, B: Observer> Observer for (A, B) {
    fn change(&mut self, change: &Change<'_>) {
        self.0.change(change);
        self.1.change(change);
    }

    fn hold(&mut self, length: SimDuration) {
        self.0.hold(length);
        self.1.hold(length);
    }
}

/// The starts and ends of a schedule, in no order.
pub(super) fn starts_and_ends(spans: &[Span]) -> Vec<(SimTime, Change<'_>)> {
    let lasting = spans.iter().filter(|span| span.start < span.end);
    lasting.flat_map(|span| [(span.start, Change::Start(span)), (span.end, Change::End(span))]).collect()
}

/// Reports every change to the observer, along with the time between changes that lies within the window.
pub(super) fn walk(mut changes: Vec<(SimTime, Change<'_>)>, window: Window, observer: &mut impl Observer) {
    changes.sort_by_key(|(at, change)| (*at, change.rank()));
    let mut now = SimTime::ZERO;
    for (at, change) in &changes {
        if *at > now {
            observer.hold(window.overlap(now, *at));
            now = *at;
        }
        observer.change(change);
    }
    observer.hold(window.overlap(now, window.to));
}
