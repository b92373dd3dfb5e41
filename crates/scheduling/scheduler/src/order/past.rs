//! A run's past attempts, from which a new scheduler recomputes the fair-share usage.

use switchyard_model::{JobSpec, SharedSort, SimTime};

/// One attempt of a job, as the accounting records have it. See [`Scheduler::replay_usage`](crate::Scheduler::replay_usage).
#[derive(Clone, Copy, Debug)]
pub struct PastAttempt<'a> {
    /// The job.
    pub job: &'a JobSpec,
    /// When the job was submitted or requeued.
    pub queued: SimTime,
    /// When the attempt started, if it has.
    pub start: Option<SimTime>,
    /// When the attempt ended or was canceled, if it has.
    pub end: Option<SimTime>,
    /// The [usage that is charged](crate::Policy::billing_on) for each second that it runs.
    pub rate: f64,
}

impl<'a> PastAttempt<'a> {
    /// An attempt that has been pending since `queued`.
    pub const fn pending(job: &'a JobSpec, queued: SimTime) -> Self {
        PastAttempt { job, queued, start: None, end: None, rate: 0.0 }
    }
}

/// What happens to an attempt. Within one instant, a scheduler sees these in the order in which they are declared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Event {
    Ended,
    Queued,
    Started,
}

/// The events of these attempts, in the order in which a scheduler would have seen them.
pub(super) fn events<'a>(attempts: &'a [PastAttempt<'a>]) -> Vec<(SimTime, Event, &'a PastAttempt<'a>)> {
    let mut events = Vec::new();
    for attempt in attempts {
        events.push((attempt.queued, Event::Queued, attempt));
        // An attempt that took no time has no usage, and its end would come before its start.
        if let Some(start) = attempt.start.filter(|&start| attempt.end.is_none_or(|end| end > start)) {
            events.push((start, Event::Started, attempt));
            events.extend(attempt.end.map(|end| (end, Event::Ended, attempt)));
        }
    }
    events.shared_sort_by_key(|&(at, event, _)| (at, event));
    events
}
